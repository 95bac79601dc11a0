package web

import (
	"net/url"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/web/ui"
)

// siteItems are the parts of a check, by the words of their headings.
var siteItems = []struct {
	title string
	items []string
}{
	{"site.access", directory.AccessItems},
	{"site.environment", directory.EnvironmentItems},
	{"site.rooms", directory.RoomItems},
}

func (v *visit) sitesPage() error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.Directory.SiteTable(v.ctx, v.by, v.query("lihat"), v.display.Lang))
	}
	list, err := v.cfg.Directory.Sites(v.ctx, v.by, v.query("lihat"))
	if err != nil {
		return err
	}
	chips := mapped(directory.SiteFilters, func(filter string) ui.NavItem {
		return ui.NavItem{Href: "/direktori/lokasi?lihat=" + filter, Label: v.code("site.filter", filter), Count: list.Counts[filter], Current: filter == list.Show}
	})
	return v.showAmongOthers(ui.PageProps{Title: v.t("site.title"), Lead: v.t("site.about")}, sitesBody(v, list.Items, chips))
}

func (v *visit) siteLine(c directory.SiteCheck) ui.LineProps {
	path := address("/direktori/lokasi/periksa", url.Values{"site": {c.Site}})
	line := ui.LineProps{What: v.siteChecked(c), Act: ui.GoTo(path, v.t("site.check"))}
	if c.Day != "" {
		line.When, line.WhenNote, line.Late = v.briefDay(c.Due()), v.t("site.next"), c.Due() < v.thisDay()
	}
	return line
}

func (v *visit) siteChecked(c directory.SiteCheck) string {
	switch {
	case c.Day == "":
		return v.t("site.never")
	case c.Due() < v.thisDay():
		return v.t("site.old", "day", v.day(c.Day))
	}
	return v.t("site.checked", "day", v.day(c.Day))
}

func (v *visit) openCoursePlaces(c directory.OpenCourse) string {
	switch {
	case c.Free == 0:
		return v.t("refer.full")
	case v.signedIn():
		return v.t("refer.places", "free", c.Free, "total", c.Places)
	}
	return v.t("course.room")
}

// siteFacts lists the items by their condition.
func (v *visit) siteFacts(c directory.SiteCheck) []ui.Fact {
	var f facts
	for _, condition := range directory.Conditions {
		var names []string
		for _, found := range c.Findings {
			if found.Condition == condition && v.knows("site.item."+found.Item) {
				names = append(names, v.code("site.item", found.Item))
			}
		}
		f.add(v.code("site.condition", condition), strings.ToLower(strings.Join(names, ", ")))
	}
	f.add(v.t("site.remark"), c.Remark)
	return f
}

// siteCheckPage keeps the rooms of the last check. It leaves access and environment empty,
// so that nobody renews the day without looking.
func (v *visit) siteCheckPage() error {
	p, err := v.cfg.Directory.Profile(v.ctx, v.by)
	if err != nil {
		return err
	}
	f := v.filterForm("site")
	f.SetDate("day", string(v.thisDay()))
	last, _ := casework.First(p.Registers.SiteChecks, func(c directory.SiteCheck) bool { return c.IsOf(f.Value("site")) })
	f.Set("lalu", last.ID)
	for _, room := range directory.RoomItems {
		f.Set(room, last.Condition(room))
	}
	return v.showSiteCheck(f)
}

func (v *visit) showSiteCheck(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("site.form"), Lead: v.t("site.about"), Form: f}, siteCheckBody(v, f))
}

// conditionOptions records nothing for a room that a site does not have.
func (v *visit) conditionOptions(item string) []ui.Option {
	options := v.options("site.condition", directory.Conditions...)
	if slices.Contains(directory.RoomItems, item) {
		options[len(options)-1].Value = ""
	}
	return options
}

func (v *visit) saveSiteCheck() error {
	f := v.plain()
	report := ui.Read[directory.SiteReport](f, "site", "day", "remark")
	fields := map[string]string{}
	for _, item := range slices.Concat(directory.AccessItems, directory.EnvironmentItems, directory.RoomItems) {
		if condition := f.Value(item); condition != "" || !slices.Contains(directory.RoomItems, item) {
			fields[casework.Indexed("findings", len(report.Findings))+".condition"] = item
			report.Findings = append(report.Findings, directory.SiteFinding{Item: item, Condition: condition})
		}
	}
	_, err := v.cfg.Directory.CheckSite(v.ctx, v.by, report)
	return v.finish(f, err, withFaultsAt(fields, v.showSiteCheck), "/direktori/lokasi", v.t("care.saved"))
}

// withFaultsAt moves faults to the fields that the page has for them, and then shows the form.
func withFaultsAt(fields map[string]string, show func(*ui.Form) error) func(*ui.Form) error {
	return func(f *ui.Form) error {
		for i, fault := range f.Faults {
			if field, moved := fields[fault.Field]; moved {
				f.Faults[i].Field = field
			}
		}
		return show(f)
	}
}

func (v *visit) dropSiteCheck() error {
	return v.pressed(v.cfg.Directory.DropSiteCheck(v.ctx, v.by, v.part("row")), "/direktori/lokasi", v.t("care.saved"))
}
