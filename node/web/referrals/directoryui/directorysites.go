package directoryui

import (
	"net/url"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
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

func (v *pageRequest) sitesPage() error {
	if v.WantsTable() {
		return v.TakeAway(v.Directory.SiteTable(v.Ctx, v.By, v.Query("lihat"), v.Lang))
	}
	list, err := v.Directory.Sites(v.Ctx, v.By, v.Query("lihat"))
	if err != nil {
		return err
	}
	chips := sliceutil.Map(directory.SiteFilters, func(filter string) ui.NavItem {
		return ui.NavItem{Href: "/direktori/lokasi?lihat=" + filter, Label: v.Code("site.filter", filter), Count: list.Counts[filter], Current: filter == list.Show}
	})
	return v.ShowAmongOthers(ui.PageProps{Title: v.T("site.title"), Lead: v.T("site.about")}, sitesBody(v, list.Items, chips))
}

func (v *pageRequest) siteLine(c directory.SiteCheck) ui.LineProps {
	path := paths.WithQuery("/direktori/lokasi/periksa", url.Values{"site": {c.Site}})
	line := ui.LineProps{What: v.siteChecked(c), Act: ui.GoTo(path, v.T("site.check"))}
	if c.Day != "" {
		line.When, line.WhenNote, line.Late = v.BriefDay(c.Due()), v.T("site.next"), c.Due() < v.Today()
	}
	return line
}

func (v *pageRequest) siteChecked(c directory.SiteCheck) string {
	switch {
	case c.Day == "":
		return v.T("site.never")
	case c.Due() < v.Today():
		return v.T("site.old", "day", v.Day(c.Day))
	}
	return v.T("site.checked", "day", v.Day(c.Day))
}

func (v *pageRequest) openCoursePlaces(c directory.OpenCourse) string {
	switch {
	case c.Free == 0:
		return v.T("refer.full")
	case v.SignedIn():
		return v.T("refer.places", "free", c.Free, "total", c.Places)
	}
	return v.T("course.room")
}

// siteFacts lists the items by their condition.
func (v *pageRequest) siteFacts(c directory.SiteCheck) []ui.Fact {
	var f parts.Facts
	for _, condition := range directory.Conditions {
		var names []string
		for _, found := range c.Findings {
			if found.Condition == condition && v.HasText("site.item."+found.Item) {
				names = append(names, v.Code("site.item", found.Item))
			}
		}
		f.Add(v.Code("site.condition", condition), strings.ToLower(strings.Join(names, ", ")))
	}
	f.Add(v.T("site.remark"), c.Remark)
	return f
}

// fieldLastDay is the day of the check from which the form takes the rooms.
const fieldLastDay = "lalu.day"

// siteCheckPage keeps the rooms of the last check. It leaves access and environment empty,
// so that nobody renews the day without looking.
func (v *pageRequest) siteCheckPage() error {
	p, err := v.Directory.Profile(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.FilterForm("site")
	f.SetDate("day", string(v.Today()))
	last, _ := domain.First(p.Registers.SiteChecks, func(c directory.SiteCheck) bool { return c.IsOf(f.Value("site")) })
	f.Set("lalu", last.ID)
	f.Set(fieldLastDay, string(last.Day))
	for _, room := range directory.RoomItems {
		if condition := last.Condition(room); condition != "" {
			f.Set(room, condition)
		}
	}
	return v.showSiteCheck(f)
}

func (v *pageRequest) showSiteCheck(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("site.form"), Lead: v.T("site.about"), Form: f}, siteCheckBody(v, f))
}

// conditionOptions records nothing for a room that a site does not have.
func (v *pageRequest) conditionOptions(item string) []ui.Option {
	options := v.Options("site.condition", directory.Conditions...)
	if slices.Contains(directory.RoomItems, item) {
		options[len(options)-1].Value = ""
	}
	return options
}

func (v *pageRequest) saveSiteCheck() error {
	f := v.Form()
	report := ui.Read[directory.SiteReport](f, "site", "day", "remark")
	fields := map[string]string{}
	for _, item := range slices.Concat(directory.AccessItems, directory.EnvironmentItems, directory.RoomItems) {
		if condition := f.Value(item); condition != "" || !slices.Contains(directory.RoomItems, item) {
			fields[domain.IndexedFieldName("findings", len(report.Findings))+".condition"] = item
			report.Findings = append(report.Findings, directory.SiteFinding{Item: item, Condition: condition})
		}
	}
	_, err := v.Directory.CheckSite(v.Ctx, v.By, report)
	return v.Finish(f, err, parts.WithFaultsAt(fields, v.showSiteCheck), "/direktori/lokasi", v.T("care.saved"))
}

func (v *pageRequest) dropSiteCheck() error {
	return v.Pressed(v.Directory.DropSiteCheck(v.Ctx, v.By, v.Part("row")), "/direktori/lokasi", v.T("care.saved"))
}
