package directory

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// mainSite is what the first check calls the balai itself. Checks are public, so it is Indonesian.
const mainSite = "Gedung utama"

// SiteNoticeDays is how many days before its day the next check is asked for.
const SiteNoticeDays = 28

const (
	everySite     = "semua"
	sitesToCheck  = "periksa"
	sitesToRepair = "perbaikan"
)

// SiteFilters narrow the list of sites. The first leaves nothing out.
var SiteFilters = []string{everySite, sitesToCheck, sitesToRepair}

// AllSites returns the checks of a balai, and one without a day for each site that has none.
func (p Profile) AllSites() []SiteCheck {
	all, names := slices.Clone(p.Registers.SiteChecks), p.Sites
	if !slices.ContainsFunc(all, func(c SiteCheck) bool { return !slices.ContainsFunc(p.Sites, c.IsOf) }) {
		names = append([]string{mainSite}, names...)
	}
	for _, name := range names {
		if !slices.ContainsFunc(all, func(c SiteCheck) bool { return c.IsOf(name) }) {
			all = append(all, SiteCheck{SiteReport: SiteReport{Site: name}})
		}
	}
	slices.SortStableFunc(all, func(a, b SiteCheck) int { // the main site first
		return slices.IndexFunc(p.Sites, a.IsOf) - slices.IndexFunc(p.Sites, b.IsOf)
	})
	return all
}

// A SiteList holds the sites under one filter, and how many each filter has.
type SiteList struct {
	Show   string
	Items  []SiteCheck
	Counts map[string]int
}

// Sites returns the sites of this balai. Like its profile, anybody may know them.
func (d *Directory) Sites(ctx context.Context, by domain.Actor, show string) (SiteList, error) {
	list := SiteList{Show: cmp.Or(show, everySite), Counts: map[string]int{}}
	var f domain.Checker
	f.OneOf("show", list.Show, SiteFilters...)
	p, err := d.Profile(ctx, by)
	if err := cmp.Or(domain.JoinFieldErrors(f...), err); err != nil {
		return list, err
	}
	soon := d.cfg.Today().Plus(SiteNoticeDays)
	for _, c := range p.AllSites() {
		under := []string{everySite}
		if c.Day == "" || c.Due() <= soon {
			under = append(under, sitesToCheck)
		}
		if slices.ContainsFunc(c.Findings, func(x SiteFinding) bool { return x.Condition == NeedsRepair }) {
			under = append(under, sitesToRepair)
		}
		for _, filter := range under {
			list.Counts[filter]++
		}
		if slices.Contains(under, list.Show) {
			list.Items = append(list.Items, c)
		}
	}
	return list, nil
}

// SiteTable returns the list to be taken away, with a column for each item.
func (d *Directory) SiteTable(ctx context.Context, by domain.Actor, show string, lang domain.Language) (paging.Table, error) {
	t := paging.New("lokasi", lang, "Lokasi|Diperiksa|Keterangan", "Site|Checked|Remark")
	items := slices.Concat(AccessItems, EnvironmentItems, RoomItems)
	for _, item := range items {
		t.Columns = append(t.Columns, siteWords[item].In(lang))
	}
	list, err := d.Sites(ctx, by, show)
	for _, c := range list.Items {
		row := []string{c.Site, string(c.Day), c.Remark}
		for _, item := range items {
			row = append(row, siteWords[c.Condition(item)].In(lang))
		}
		t.Rows = append(t.Rows, row)
	}
	return t, err
}
