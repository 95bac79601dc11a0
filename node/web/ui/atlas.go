package ui

import (
	"fmt"
	"image"
	"slices"
	"unicode/utf8"
)

// A Mark is a place on an Atlas, in the units of the outline.
type Mark struct {
	At    image.Point
	Label string
	Here  bool // a square: the reader's own balai
	Faint bool // a small ring
	Blank bool // not drawn: it only keeps its place in view
}

// An atlasView is the part of an outline that holds some marks. It scales the land and not
// the picture, so that letters have one size however near the marks are to each other.
type atlasView struct {
	size, middle image.Point
	scale        float64
}

func viewOf(size image.Point, marks []Mark) atlasView {
	const margin, maxScale = 48, 2.5
	var all image.Rectangle
	for _, m := range marks {
		all = all.Union(around(m.At, 1, 1))
	}
	scale := min(maxScale, float64(size.X-margin)/float64(all.Dx()), float64(size.Y-margin)/float64(all.Dy()))
	return atlasView{size, all.Min.Add(all.Max).Div(2), scale}
}

func around(p image.Point, halfWidth, halfHeight int) image.Rectangle {
	return image.Rect(p.X-halfWidth, p.Y-halfHeight, p.X+halfWidth, p.Y+halfHeight)
}

func (v atlasView) project(p image.Point) image.Point {
	p = p.Sub(v.middle)
	return image.Pt(int(float64(p.X)*v.scale), int(float64(p.Y)*v.scale)).Add(v.size.Div(2))
}

// A placedMark is a Mark in the units of the picture.
type placedMark struct {
	Mark
	labelAt image.Point
}

// place finds room for each label near its mark. A label without room is left out.
func (v atlasView) place(marks []Mark) (placed []placedMark) {
	const halfLetter, halfLine, halfPin = 3, 6, 5
	var taken []image.Rectangle
	for _, m := range marks {
		m.At = v.project(m.At)
		placed = append(placed, placedMark{Mark: m})
		if !m.Faint {
			taken = append(taken, around(m.At, halfPin, halfPin))
		} else {
			taken = append(taken, around(m.At, 2, 2))
		}
	}
	for i, m := range placed {
		placed[i].Label = ""
		half := halfLetter * (utf8.RuneCountInString(m.Label) + 1)
		steps := []image.Point{
			{0, -12}, {4 - half, 12}, {half - 4, 12}, {half - 4, -12}, {4 - half, -12},
			{half - 4, 22}, {half - 4, -22}, {4 - half, 26}, {0, -36},
		}
		if m.Here { // below, which leaves the room above to its neighbours
			steps[0], steps[2] = steps[2], steps[0]
		}
		for _, step := range steps {
			box := around(m.At.Add(step), half, halfLine)
			if m.Label != "" && box.In(image.Rectangle{Max: v.size}) && !slices.ContainsFunc(taken, box.Overlaps) {
				placed[i] = placedMark{m.Mark, m.At.Add(step)}
				taken = append(taken, box)
				break
			}
		}
	}
	slices.Reverse(placed) // what is drawn last lies on top
	return placed
}

// leader is the line from a mark to the near edge of its label.
func (m placedMark) leader() string {
	gap := m.labelAt.Y - m.At.Y
	return fmt.Sprintf("M%d %dv%d", m.At.X, m.At.Y, gap-max(-6, min(6, gap)))
}
