package web

import (
	"cmp"
	"image"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/health"
	"serasi/node/web/ui"
)

// networkAtlas is small, so that its labels can be read on a telephone.
var networkAtlas = image.Pt(396, 170)

// networkMap is cut to where the balai stand. The list below it says the same in words.
func (v *visit) networkMap(n networkView) templ.Component {
	var marks []ui.Mark
	var lost []string
	for _, b := range append([]health.Contact{{Balai: n.Balai}}, n.Balais...) {
		site := n.sites[b.Balai]
		at, known := pointOf(site.region)
		if !known {
			lost = append(lost, string(b.Balai))
			continue
		}
		m := ui.Mark{At: at, Label: cmp.Or(site.town, string(b.Balai)), Link: lampKind(b.Lamp)}
		state := v.inWords(string(b.Lamp))
		if m.Here = b.Balai == n.Balai; m.Here {
			m.Link, state = "", v.t("network.here")
		}
		if m.Summary = string(b.Balai) + ": " + state; b.Lamp != health.Healthy {
			m.Label += ", " + state
		}
		marks = append(marks, m)
	}
	caption := v.t("console.map.key")
	if len(lost) > 0 {
		caption += " " + v.t("console.map.lost", "list", strings.Join(lost, ", "))
	}
	return ui.Atlas(v.t("console.map", "balai", string(n.Balai)), caption, mapOutline, networkAtlas, marks)
}
