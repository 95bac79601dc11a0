package web

import (
	"cmp"
	"fmt"
	"image"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/health"
	"serasi/node/web/ui"
)

// networkMap is cut to where the balai stand. The list below it says the same in words.
func (v *visit) networkMap(n networkView) templ.Component {
	var pins []ui.NetworkPin
	var lost []string
	var bounds image.Rectangle
	for _, b := range append([]health.Contact{{Balai: n.Balai}}, n.Balais...) {
		site := n.sites[b.Balai]
		at, known := townOf(site.region)
		if !known {
			lost = append(lost, string(b.Balai))
			continue
		}
		p := ui.NetworkPin{
			Kind:  lampKind(b.Lamp),
			X:     int((at[0] - mapWest) * mapScale),
			Y:     int((mapNorth - at[1]) * mapScale),
			Label: cmp.Or(site.town, string(b.Balai)),
		}
		state := v.inWords(string(b.Lamp))
		if p.Here = b.Balai == n.Balai; p.Here {
			p.Kind, state = ui.Wait, v.t("network.here")
		}
		if p.Summary = string(b.Balai) + ": " + state; b.Lamp != health.Healthy {
			p.Label += ", " + state
		}
		pins, bounds = append(pins, p), bounds.Union(image.Rect(p.X, p.Y, p.X+1, p.Y+1))
	}
	if len(pins) == 0 {
		return templ.NopComponent
	}
	const maxZoom, margin = 2, 35 // the coast is too coarse for more
	zoom := min(maxZoom, (ui.NetworkWidth-2*margin)/float64(bounds.Dx()), (ui.NetworkHeight-2*margin)/float64(bounds.Dy()))
	middle := bounds.Min.Add(bounds.Max).Div(2)
	left, top := ui.NetworkWidth/2-zoom*float64(middle.X), ui.NetworkHeight/2-zoom*float64(middle.Y)
	for i, p := range pins {
		pins[i].X, pins[i].Y = int(left+zoom*float64(p.X)), int(top+zoom*float64(p.Y))
	}
	labelNetworkPins(pins)
	caption := v.t("console.map.key")
	if len(lost) > 0 {
		caption += " " + v.t("console.map.lost", "list", strings.Join(lost, ", "))
	}
	transform := fmt.Sprintf("translate(%.0f %.0f) scale(%.3f)", left, top, zoom)
	seen := image.Rect(int(-left/zoom), int(-top/zoom), int((ui.NetworkWidth-left)/zoom), int((ui.NetworkHeight-top)/zoom))
	return ui.NetworkMap(v.t("console.map", "balai", string(n.Balai)), caption, islandsWithin(seen), transform, pins)
}

// labelNetworkPins finds room beside each pin. Where many stand close, the last ones get no label.
func labelNetworkPins(pins []ui.NetworkPin) {
	box := func(x, y, halfWidth int) image.Rectangle { return image.Rect(x-halfWidth, y-6, x+halfWidth, y+6) }
	var taken []image.Rectangle
	for _, p := range pins {
		taken = append(taken, box(p.X, p.Y, 6))
	}
	for i, p := range pins {
		half := 7 * len(p.Label) / 2
		aside := half * 2 / 3
		pins[i].Label = ""
		side := 14 // away from the line that leads to the first pin
		if p.Y < pins[0].Y-side {
			side = -side
		}
		for _, by := range [][2]int{{aside, side}, {-aside, side}, {0, side}, {0, -side}, {aside, -side}, {-aside, -side}} {
			room := box(p.X+by[0], p.Y+by[1], half)
			if room.In(image.Rect(0, 0, ui.NetworkWidth, ui.NetworkHeight)) && !slices.ContainsFunc(taken, room.Overlaps) {
				pins[i].Label, pins[i].LabelX, pins[i].LabelY = p.Label, p.X+by[0], p.Y+by[1]+4
				taken = append(taken, room)
				break
			}
		}
	}
}

// islandsWithin is mapOutline without what lies outside a view: the outline is half the weight of the page.
func islandsWithin(view image.Rectangle) string {
	var kept strings.Builder
	for island := range strings.SplitAfterSeq(mapOutline, "z") {
		var at image.Point
		var bounds image.Rectangle
		for step := range slices.Chunk(strings.FieldsFunc(island, func(r rune) bool { return strings.ContainsRune("Mlz ", r) }), 2) {
			x, _ := strconv.Atoi(step[0]) // the generator writes pairs of whole numbers
			y, _ := strconv.Atoi(step[1])
			at = at.Add(image.Pt(x, y))
			bounds = bounds.Union(image.Rect(at.X, at.Y, at.X+1, at.Y+1))
		}
		if bounds.Overlaps(view) {
			kept.WriteString(island)
		}
	}
	return kept.String()
}
