package web

import (
	"cmp"
	"fmt"
	"image"
	"math"
	"strings"
	"sync"

	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/web/ui"
)

// The sizes of a ui.Atlas in the main column and at the side.
var wideAtlas, sideAtlas = image.Pt(620, 260), image.Pt(230, 130)

// wholeCountry keeps all islands in view, also those without a balai.
var wholeCountry = []ui.Mark{{At: image.Pt(30, 30), Blank: true}, {At: image.Pt(920, 340), Blank: true}}

// roughOutline is mapOutline without its small bays and islets. The full one would be half
// the weight of a page.
var roughOutline = sync.OnceValue(func() string {
	const fewestCorners = 4 // a triangle, with its first corner again
	var path strings.Builder
	for island := range strings.SplitSeq(strings.NewReplacer("M", "", "l", " ").Replace(mapOutline), "z") {
		coast := cornersOf(island)
		if len(coast) == 0 {
			continue
		}
		if coast = straighten(append(coast, coast[0])); len(coast) < fewestCorners {
			continue
		}
		fmt.Fprintf(&path, "M%d %dl", coast[0].X, coast[0].Y)
		for i := 1; i < len(coast)-1; i++ {
			fmt.Fprintf(&path, " %d %d", coast[i].X-coast[i-1].X, coast[i].Y-coast[i-1].Y)
		}
		path.WriteString("z")
	}
	return strings.ReplaceAll(path.String(), " -", "-")
})

// cornersOf reads pairs of numbers, each a step from the corner before.
func cornersOf(steps string) (corners []image.Point) {
	var at, step image.Point
	for text := strings.NewReader(steps); ; {
		if _, err := fmt.Fscan(text, &step.X, &step.Y); err != nil {
			return corners
		}
		at = at.Add(step)
		corners = append(corners, at)
	}
}

// straighten drops the corners that lie close to a line between others (Douglas and Peucker).
func straighten(line []image.Point) []image.Point {
	const tolerance = 2.5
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

// withMark adds m at the town of a balai, if that is known.
func withMark(marks []ui.Mark, c directory.Candidate, m ui.Mark) []ui.Mark {
	at, known := townOf(cmp.Or(c.Profile.Region, c.Region))
	if !known {
		return marks
	}
	m.At = image.Pt(int((at[0]-mapWest)*mapScale), int((mapNorth-at[1])*mapScale))
	return append(marks, m)
}

// shortTown cuts a location to the name that people say: "Cibinong, Kab. Bogor" is Cibinong.
func shortTown(location string) string {
	if i := strings.IndexAny(location, ",("); i > 0 {
		location = strings.TrimSpace(location[:i])
	}
	return strings.TrimPrefix(strings.TrimPrefix(location, "Kota "), "Kab. ")
}

// townOrCode calls a balai by its town if it is one of the Sentra.
func townOrCode(code casework.BalaiCode) string {
	s, _ := casework.First(directory.Sentras(), func(s directory.Sentra) bool { return s.Code == code && code != "" })
	return cmp.Or(shortTown(s.Location), string(code))
}

// balaiIn finds a balai in the directory. Of one that is not there only the code is known.
func balaiIn(all []directory.Candidate, code casework.BalaiCode) directory.Candidate {
	c, _ := casework.First(all, func(c directory.Candidate) bool { return c.Profile.Code == code })
	c.Profile.Name = cmp.Or(c.Profile.Name, string(code))
	return c
}
