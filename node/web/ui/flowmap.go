package ui

import (
	"fmt"
	"image"
	"math"
	"slices"
)

// A Flow is an arrow on a FlowMap, between two servers that it names by their labels.
type Flow struct {
	From, To string
	Size     int
}

// An arrow is a Flow in the units of the picture.
type arrow struct {
	curve, head string
	width       string
}

// arrowsOf bends each arrow to its right, so that those of both directions between two servers stay apart.
func arrowsOf(placed []placedServer, flows []Flow) (arrows []arrow) {
	const thinnest, thickest = 0.7, 4.0
	largest := 1
	for _, f := range flows {
		largest = max(largest, f.Size)
	}
	for _, f := range flows {
		from := slices.IndexFunc(placed, func(s placedServer) bool { return s.Label == f.From })
		to := slices.IndexFunc(placed, func(s placedServer) bool { return s.Label == f.To })
		if min(from, to) < 0 || placed[from].At == placed[to].At {
			continue
		}
		width := thinnest + (thickest-thinnest)*float64(f.Size)/float64(largest)
		arrows = append(arrows, arrowBetween(placed[from].At, placed[to].At, width))
	}
	return arrows
}

// arrowBetween puts the head at the middle of the curve, where no server covers it.
func arrowBetween(from, to image.Point, width float64) arrow {
	along := to.Sub(from)
	length := math.Hypot(float64(along.X), float64(along.Y))
	// at returns the point that lies so far ahead of the straight line's middle, and so far to its right.
	at := func(ahead, right float64) string {
		x := float64(from.X+to.X)/2 + (ahead*float64(along.X)-right*float64(along.Y))/length
		y := float64(from.Y+to.Y)/2 + (ahead*float64(along.Y)+right*float64(along.X))/length
		return fmt.Sprintf("%.0f %.0f", x, y)
	}
	bend, head := length/10+2, width/2+2
	return arrow{
		curve: fmt.Sprintf("M%d %dQ%s %d %d", from.X, from.Y, at(0, 2*bend), to.X, to.Y),
		head:  fmt.Sprintf("M%sL%s %sz", at(head, bend), at(-head, bend+head), at(-head, bend-head)),
		width: fmt.Sprintf("%.1f", width),
	}
}
