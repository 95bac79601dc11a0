package ui

import (
	"cmp"
	"image"
	"math"
	"slices"
	"unicode/utf8"
)

// A ServerState decides the shape of a server on a ServerMap.
type ServerState int

// The states, in the order in which their servers get room for a label.
const (
	ServerLeading   ServerState = iota // a square
	ServerMissing                      // a cross: it does not answer
	ServerResting                      // a ring: it is off, and that is no fault
	ServerStarting                     // a ring too, which the key does not explain
	ServerAnswering                    // a dot
)

func (s ServerState) isRing() bool { return s == ServerResting || s == ServerStarting }

// serverKeys are the texts of the map's key. The dot needs none.
var serverKeys = map[ServerState]string{ServerMissing: "ui.map.missing", ServerLeading: "ui.map.leader", ServerResting: "ui.map.resting"}

// A Server is one member on a ServerMap, at a point of the outline.
type Server struct {
	At    image.Point
	Label string
	State ServerState
}

// A placedServer is a Server in the units of the picture.
type placedServer struct {
	Server
	labelBox image.Rectangle // empty if the label is left out
}

// The measures of a ServerMap, in the units of the picture.
const (
	serverMapWidth  = 396
	serverMapHeight = 136
	serverKeyHeight = 14
	serverRadius    = 4
	letterWidth     = 7
	labelHeight     = 12
	labelClearance  = 4 // between a label and any mark or other label

	// fewServers is up to how many servers all get a label and a line to the leader.
	fewServers = 8
)

// serverView fits the servers into the picture above its key. The margins leave room for the labels of a few.
func serverView(servers []Server) atlasView {
	const maxScale = 2.5
	margin := image.Pt(110, 56)
	if len(servers) > fewServers {
		margin = image.Pt(24, 12)
	}
	var all image.Rectangle
	for _, s := range servers {
		all = all.Union(around(s.At, 1, 1))
	}
	room := image.Pt(serverMapWidth, serverMapHeight-serverKeyHeight).Sub(margin)
	scale := min(maxScale, float64(room.X)/float64(all.Dx()), float64(room.Y)/float64(all.Dy()))
	middle := all.Min.Add(all.Max).Div(2)
	middle.Y += int(serverKeyHeight / 2 / scale)
	return atlasView{image.Pt(serverMapWidth, serverMapHeight), middle, scale}
}

// A serverLayout is the room on a ServerMap that marks and labels have taken.
type serverLayout struct{ taken []image.Rectangle }

// take reserves a box, if it is inside the picture and still free.
func (l *serverLayout) take(box image.Rectangle) bool {
	frame := image.Rect(0, 0, serverMapWidth, serverMapHeight-serverKeyHeight)
	if !box.In(frame) || slices.ContainsFunc(l.taken, box.Overlaps) {
		return false
	}
	l.taken = append(l.taken, box)
	return true
}

// isClear reports whether a label in this box would keep its distance from all that is placed.
func (l *serverLayout) isClear(box image.Rectangle, clearance int) bool {
	return !slices.ContainsFunc(l.taken, box.Inset(-clearance).Overlaps)
}

// placeServers moves servers of one town apart, and finds room for their labels.
// A mark's place depends on no server's state, so that no mark moves when a server fails.
func placeServers(view atlasView, servers []Server) (placed []placedServer) {
	for _, s := range servers {
		placed = append(placed, placedServer{Server: s})
	}
	slices.SortStableFunc(placed, func(a, b placedServer) int {
		return cmp.Or(a.At.X-b.At.X, a.At.Y-b.At.Y, cmp.Compare(a.Label, b.Label))
	})
	var layout serverLayout
	for i, s := range placed {
		placed[i].At = layout.placeMark(view.project(s.At))
	}
	isCrowded := len(placed) > fewServers
	if isCrowded {
		slices.SortStableFunc(placed, func(a, b placedServer) int { return cmp.Compare(a.State, b.State) })
	}
	for i, s := range placed {
		if !isCrowded || s.State == ServerLeading || s.State == ServerMissing {
			placed[i].labelBox = layout.placeLabel(s.At, s.Label)
		}
	}
	return placed
}

// placeMark returns the free place that is nearest to a point.
func (l *serverLayout) placeMark(at image.Point) image.Point {
	const farthest, directions = 60, 12
	for distance := 0.0; distance < farthest; distance += 2 {
		for turn := range directions {
			sin, cos := math.Sincos(2 * math.Pi * float64(turn) / directions)
			moved := at.Add(image.Pt(int(distance*cos), int(distance*sin)))
			if l.take(around(moved, serverRadius, serverRadius)) {
				return moved
			}
		}
	}
	return at
}

// placeLabel returns a free box near a mark, or an empty one if there is none. On a crowded map the label may touch others.
func (l *serverLayout) placeLabel(at image.Point, label string) image.Rectangle {
	if box := l.placeLabelApart(at, label, labelClearance, 3*labelHeight); !box.Empty() {
		return box
	}
	return l.placeLabelApart(at, label, 0, 8*labelHeight)
}

func (l *serverLayout) placeLabelApart(at image.Point, label string, clearance, farthest int) image.Rectangle {
	half := letterWidth*utf8.RuneCountInString(label)/2 + 1
	for gap := serverRadius + max(1, clearance); gap <= farthest; gap += labelHeight / 2 {
		dx, dy := half+gap, labelHeight/2+gap
		corner := half - serverRadius
		for _, step := range []image.Point{{0, -dy}, {0, dy}, {dx, 0}, {-dx, 0}, {-corner, dy}, {corner, dy}, {corner, -dy}, {-corner, -dy}} {
			if box := around(at.Add(step), half, labelHeight/2); l.isClear(box, clearance) && l.take(box) {
				return box
			}
		}
	}
	return image.Rectangle{}
}

func (s placedServer) labelAt() image.Point { return s.labelBox.Min.Add(s.labelBox.Max).Div(2) }

// labelEdge is the point of the label that is nearest to the mark.
func (s placedServer) labelEdge() image.Point {
	box := s.labelBox
	return image.Pt(min(max(s.At.X, box.Min.X), box.Max.X), min(max(s.At.Y, box.Min.Y), box.Max.Y))
}

// linkedLeader is the leader of a few servers. Lines to many would cover the map.
func linkedLeader(placed []placedServer) (at image.Point, found bool) {
	i := slices.IndexFunc(placed, func(s placedServer) bool { return s.State == ServerLeading })
	if i < 0 || len(placed) > fewServers {
		return image.Point{}, false
	}
	return placed[i].At, true
}

// A keyEntry explains one shape of a ServerMap.
type keyEntry struct {
	state ServerState
	text  string
	x     int
}

// serverKey explains the shapes that the map has.
func serverKey(servers []Server, say func(id string) string) (key []keyEntry) {
	x := 3 * serverRadius
	for _, state := range []ServerState{ServerLeading, ServerMissing, ServerResting} {
		if slices.ContainsFunc(servers, func(s Server) bool { return s.State == state }) {
			text := say(serverKeys[state])
			key = append(key, keyEntry{state, text, x})
			x += (letterWidth-1)*utf8.RuneCountInString(text) + 6*serverRadius
		}
	}
	return key
}
