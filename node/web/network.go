package web

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/health"
	"serasi/node/web/ui"
)

// networkView is a checkup in the visitor's language, with the ill balai first.
type networkView struct {
	health.Checkup
	sites   balaiSites
	figures map[string]figure
	report  string // to send to whoever helps
}

type balaiSite struct{ name, town, region, phone string }

type balaiSites map[casework.BalaiCode]balaiSite

// name is what people call a balai, or else its code.
func (s balaiSites) name(code casework.BalaiCode) string {
	return cmp.Or(strings.TrimPrefix(strings.TrimPrefix(s[code].name, "Sentra "), "Terpadu "), string(code))
}

// note is what stands behind the name.
func (s balaiSites) note(code casework.BalaiCode) string {
	if s[code].name == "" {
		return ""
	}
	return strings.TrimPrefix(s[code].town+" · "+string(code), " · ")
}

// title is that of an ailment, with the name of its balai in place of the code.
func (s balaiSites) title(a health.Ailment) string {
	if a.Balai == "" {
		return a.Title
	}
	return strings.Replace(a.Title, string(a.Balai), s.name(a.Balai), 1)
}

// balaiSites knows each balai as it describes itself, or else by the list of the ministry.
func (v *visit) balaiSites() balaiSites {
	sites := balaiSites{}
	for _, s := range directory.Sentras() {
		town, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(s.Location, "Kota "), "Kab. "), ",")
		town, _, _ = strings.Cut(town, " (")
		sites[s.Code] = balaiSite{name: s.Name, town: town, region: s.Region}
	}
	all, err := v.cfg.Directory.All(v.ctx, v.by)
	if err != nil { // names and pins may then be missing, but the list is complete
		v.cfg.Log.Warn("the map has no directory", "request", v.id, "err", err)
	}
	for _, c := range all {
		p, s := c.Profile, sites[c.Profile.Code]
		if p.Region != "" && !strings.HasPrefix(p.Region, s.region) {
			s.town = ""
		}
		sites[p.Code] = balaiSite{name: cmp.Or(p.Name, s.name), town: s.town, region: cmp.Or(p.Region, s.region), phone: p.Phone}
	}
	return sites
}

func (v *visit) networkView() (networkView, error) {
	c, err := v.cfg.Console.Checkup(v.ctx, v.by)
	if err != nil {
		return networkView{}, err
	}
	n := networkView{Checkup: c.In(v.display.Lang), sites: v.balaiSites(), report: c.Report(v.display.Lang, v.cfg.Zone)}
	n.figures = v.figures(n.Checkup)
	order := []health.Lamp{health.CutOff, health.Unsure, health.Healthy}
	n.Balais = slices.SortedStableFunc(slices.Values(n.Balais), func(a, b health.Contact) int {
		return slices.Index(order, a.Lamp) - slices.Index(order, b.Lamp)
	})
	return n, nil
}

// statePage says in its heading how the node and the network are.
func (v *visit) statePage() error {
	n, err := v.networkView()
	if err != nil {
		return err
	}
	p := ui.PageProps{Title: v.t("console.state"), Again: v.reloads(), State: stateOf(n.Checkup)}
	switch {
	case len(n.Ailments) > 0:
		p.Head, p.Lead = n.sites.title(n.Ailments[0]), n.Ailments[0].Impact
		if more := len(n.Ailments) - 1; more > 0 {
			p.Lead += " " + v.n("network.more", more)
		}
	case len(n.Balais) == 0:
		p.Head = v.t("network.alone")
	case n.Balais[0].Lamp != health.Healthy:
		p.Head, p.Lead = v.t("network.unsure", "balai", n.sites.name(n.Balais[0].Balai)), v.t("network.unsure.more")
	default:
		p.Head, p.Lead = v.t("network.well", "all", len(n.Balais)+1), v.t("network.well.more")
	}
	return v.showConsole(p, stateBody(v, n))
}

// contactPage is one balai as this node knows it.
func (v *visit) contactPage() error {
	n, err := v.networkView()
	if err != nil {
		return err
	}
	code := casework.BalaiCode(v.part("balai"))
	i := slices.IndexFunc(n.Balais, func(x health.Contact) bool { return x.Balai == code })
	if i < 0 {
		return casework.NotFound.Because("there is no such balai")
	}
	return v.showConsole(ui.PageProps{
		Title: v.t("console.one") + " " + string(code),
		Head:  n.sites.name(code),
		Lead:  n.sites.note(code),
		Again: v.reloads(),
		State: stateOf(n.Checkup),
	}, contactBody(v, n, n.Balais[i]))
}

// remedy does the first step itself where one press can, and else leads there.
func (v *visit) remedy(a health.Ailment) ui.Act {
	switch page := "/simpul/" + string(a.Balai); {
	case a.Code == "outbox.old", a.Code == "packet.waiting":
		return ui.PostTo("/antrean/sekarang", v.t("queue.now"))
	case a.Code == "backup.old", a.Code == "backup.failed", a.Code == "backup.unproven":
		return ui.PostTo("/cadangan", v.t("console.backup.now"))
	case a.Balai != "" && page != v.r.URL.Path:
		return ui.GoTo(page, v.t("console.look", "balai", string(a.Balai)))
	case a.Page != "" && a.Page != v.r.URL.Path:
		return ui.GoTo(a.Page, v.t("console.go"))
	}
	return ui.Act{}
}
