package ui

import (
	"fmt"
	"image"
	"math"
	"strconv"
	"strings"
)

// grain is the step in which the coast is drawn: small numbers weigh less.
func (v atlasView) grain() int { return 1 + v.size.X/400 }

// coast returns the land in view, without small bays and islets, in steps of grain. The
// whole outline would be half the weight of a page. Each island of land is "M x y l dx dy ... z".
func (v atlasView) coast(land string) string {
	const fewestCorners = 4 // a triangle, with its first corner again
	var path strings.Builder
	for island := range strings.SplitSeq(strings.NewReplacer("M", "", "l", " ").Replace(land), "z") {
		line := v.corners(strings.Fields(island))
		if len(line) == 0 {
			continue
		}
		if line = straighten(append(line, line[0])); len(line) < fewestCorners {
			continue
		}
		fmt.Fprintf(&path, "M%d %dl", line[0].X, line[0].Y)
		for i := 1; i < len(line)-1; i++ {
			fmt.Fprintf(&path, " %d %d", line[i].X-line[i-1].X, line[i].Y-line[i-1].Y)
		}
		path.WriteString("z")
	}
	return strings.ReplaceAll(path.String(), " -", "-")
}

// corners follows pairs of steps. It moves what is out of view to just outside the frame.
func (v atlasView) corners(steps []string) (corners []image.Point) {
	frame := image.Rectangle{Max: v.size}.Inset(-4)
	var at image.Point
	for ; len(steps) > 1; steps = steps[2:] {
		x, _ := strconv.Atoi(steps[0]) // the outline is generated
		y, _ := strconv.Atoi(steps[1])
		at = at.Add(image.Pt(x, y))
		p := v.project(at)
		p.X, p.Y = min(max(p.X, frame.Min.X), frame.Max.X), min(max(p.Y, frame.Min.Y), frame.Max.Y)
		corners = append(corners, p.Div(v.grain()))
	}
	return corners
}

// straighten drops the corners that lie close to a line between others (Douglas and Peucker).
func straighten(line []image.Point) []image.Point {
	const tolerance = 1.6
	first, last := line[0], line[len(line)-1]
	along := last.Sub(first)
	farthest, most := 0, tolerance
	for i, corner := range line {
		p := corner.Sub(first)
		distance := math.Hypot(float64(p.X), float64(p.Y))
		if first != last {
			distance = math.Abs(float64(p.X*along.Y-p.Y*along.X)) / math.Hypot(float64(along.X), float64(along.Y))
		}
		if distance > most {
			farthest, most = i, distance
		}
	}
	if farthest == 0 {
		return []image.Point{first, last}
	}
	return append(straighten(line[:farthest+1]), straighten(line[farthest:])[1:]...)
}
