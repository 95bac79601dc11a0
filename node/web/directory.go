package web

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/report"
	"serasi/node/web/ui"
)

func (s *Site) directoryRoutes() {
	s.page("GET /direktori", (*visit).directoryPage, "directory", casework.ReadStatus)
	s.page("GET /direktori/balai", (*visit).profilePage, "ownProfile", casework.ReadStatus)
	s.page("POST /direktori/balai", (*visit).saveProfile, "setOwnProfile", casework.SetUp)
	s.page("GET /direktori/lks", (*visit).institutionsPage, "directory", casework.ReadStatus)
	s.page("GET /direktori/lokasi", (*visit).sitesPage, "ownProfile listSitesCSV", casework.ReadStatus)
	s.page("GET /direktori/lokasi/periksa", (*visit).siteCheckPage, OnlyForm, casework.SetUp)
	s.page("POST /direktori/lokasi/periksa", (*visit).saveSiteCheck, "checkSite", casework.SetUp)
	s.page("POST /direktori/lokasi/{row}/hapus", (*visit).dropSiteCheck, "dropSiteCheck", casework.SetUp)
	s.open("GET /layanan", (*visit).servicesPage, "ownProfile")
	s.public.open("GET /layanan", (*visit).servicesPage, "ownProfile")
	s.setting("/direktori/balai", (*visit).profileState)
	s.setting("/hunian/asrama", (*visit).housesState)
}

// showAmongOthers shows a page of the section Balai lain under its tabs.
func (v *visit) showAmongOthers(p ui.PageProps, body templ.Component) error {
	for _, tab := range []struct {
		href, label string
		right       casework.Action
	}{
		{"/direktori", "others.directory", casework.ReadStatus},
		{sentListPath, "inbox.title.out", casework.PrepareAnswer},
		{questionsPath, "others.questions", casework.PrepareAnswer},
		{noticesPath, "tracing.board.tab", casework.Find},
		{"/mitra", "partner.title", casework.Find},
		{"/direktori/lks", "others.institutions", casework.ReadStatus},
		{"/antrean", "queue.title", casework.ReadStatus},
	} {
		if v.may(tab.right) {
			p.Tabs = append(p.Tabs, ui.Tab{Href: tab.href, Label: v.t(tab.label), Current: tab.href == v.r.URL.Path})
		}
	}
	return v.show(p, body)
}

// emptyRows are how many places more than there are the form has room for.
const emptyRows = 3

func (v *visit) profilePage() error {
	p, err := v.cfg.Directory.Profile(v.ctx, v.by)
	if err != nil {
		return err
	}
	f := v.form("direktori", "")
	fillProfile(f, p)
	return v.showProfile(f, max(len(p.Places), rowsOf(f, "places", "name"))+emptyRows)
}

func fillProfile(f *ui.Form, p directory.Profile) {
	if f.Values.Has("name") { // a draft is there
		return
	}
	f.SetVersion(p.Version)
	f.Set("region", casework.Place(p.Region))
	f.Set("sites", strings.Join(p.Sites, "\n"))
	f.Set("areas", strings.Join(areaNames(p.Areas), ", "))
	isStandard := func(code string) bool { return slices.Contains(directory.StandardCapabilities(), code) }
	f.Set("otherCapabilities", strings.Join(slices.DeleteFunc(slices.Clone(p.Capabilities), isStandard), ", "))
	ui.Fill(f, p, "name", "mode", "capabilities", "clusters", "components", "address", "postcode", "opening", "phone", "asks", "places")
	f.Set("latitude", positionOf(p))
	for i, b := range p.Places {
		at := rowPrefix("places", i)
		f.Set(at+"total", strconv.Itoa(b.Total))
		f.Set(at+"free", strconv.Itoa(b.Free))
		if b.AgeMin > 0 {
			f.Set(at+"ageMin", strconv.Itoa(b.AgeMin))
		}
		if b.AgeMax > 0 {
			f.Set(at+"ageMax", strconv.Itoa(b.AgeMax))
		}
	}
}

// rowsOf counts the rows of a list in a form, by a column that every row has.
func rowsOf(f *ui.Form, list, column string) (n int) {
	for f.Values.Has(rowPrefix(list, n) + column) {
		n++
	}
	return n
}

func (v *visit) showProfile(f *ui.Form, rows int) error {
	counted, err := v.cfg.Directory.CountsBeds()
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("directory.own"), Lead: v.t("directory.own.about"), Form: f},
		profileBody(v, f, rows, counted))
}

func (v *visit) saveProfile() error {
	f := v.form("direktori", "")
	p := ui.Read[directory.Profile](f, "name", "mode", "region", "clusters", "components", "address", "postcode", "opening", "phone", "asks")
	p.Latitude, p.Longitude = readPosition(f.Trim("latitude"))
	p.Areas = splitList(f.Value("areas"), ",;\n")
	p.Capabilities = splitList(strings.Join(f.Values["capabilities"], ",")+","+f.Value("otherCapabilities"), ",;\n ")
	p.Sites = splitList(f.Value("sites"), "\n")
	if f.Value("counted") != "" {
		p.PlacesAt = v.now()
	}
	count := func(field string) int {
		n, err := strconv.Atoi(cmp.Or(f.Trim(field), "0"))
		if err != nil {
			f.Faults = append(f.Faults, casework.Fault{Field: field, Words: v.t("directory.number")})
		}
		return n
	}
	rows := rowsOf(f, "places", "name")
	for i := range rows {
		if at := rowPrefix("places", i); f.Trim(at+"name") != "" {
			b := ui.Read[directory.Places](f.Under(at))
			b.AgeMin, b.AgeMax, b.Total, b.Free = count(at+"ageMin"), count(at+"ageMax"), count(at+"total"), count(at+"free")
			p.Places = append(p.Places, b)
		}
	}
	if f.Bad() {
		return v.showProfile(f, rows)
	}
	_, err := v.cfg.Directory.SetProfile(v.ctx, v.by, v.version(), p)
	return v.finish(f, err, func(f *ui.Form) error { return v.showProfile(f, rows) }, "/direktori", v.t("directory.saved"))
}

// positionOf writes a position as maps give it and take it.
func positionOf(p directory.Profile) string {
	if !p.HasPosition() {
		return ""
	}
	return strconv.FormatFloat(p.Latitude, 'f', -1, 64) + ", " + strconv.FormatFloat(p.Longitude, 'f', -1, 64)
}

// aPosition has points or, as a map in Indonesian writes it, commas before the decimals.
var aPosition = regexp.MustCompile(`^\(?(-?\d+(?:[.,]\d+)?)[,; ]+(-?\d+(?:[.,]\d+)?)\)?$`)

// readPosition makes of what is no position one that the profile refuses, with an example.
func readPosition(text string) (latitude, longitude float64) {
	parts := aPosition.FindStringSubmatch(text)
	if parts == nil {
		if text != "" {
			latitude = -90
		}
		return latitude, 0
	}
	latitude, _ = strconv.ParseFloat(strings.Replace(parts[1], ",", ".", 1), 64) // the pattern has passed
	longitude, _ = strconv.ParseFloat(strings.Replace(parts[2], ",", ".", 1), 64)
	return latitude, longitude
}

// splitList returns the parts of a text, which any of the separators set apart.
func splitList(text, separators string) (list []string) {
	for _, s := range strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(separators, r) }) {
		if s = strings.TrimSpace(s); s != "" && !slices.Contains(list, s) {
			list = append(list, s)
		}
	}
	return list
}

// areaNames are regions as they can be typed again: the name of a kecamatan has
// a comma of its own.
func areaNames(codes []string) (names []string) {
	for _, code := range codes {
		if len(code) <= 5 {
			code = casework.Place(code)
		}
		names = append(names, code)
	}
	return names
}

// profileFacts are what a balai says of itself.
func (v *visit) profileFacts(c directory.Candidate) []ui.Fact {
	var f facts
	p := c.Profile
	f.add(v.t("directory.location"), joinNonEmpty(p.Address, c.Location, p.Postcode))
	f.add(v.t("directory.position"), positionOf(p))
	f.add(v.t("field.mode"), v.code("mode", string(p.Mode)))
	f.add(v.t("directory.phone"), p.Phone)
	f.add(v.t("directory.opening"), p.Opening)
	f.prose(v.t("refer.asks"), p.Asks)
	f.prose(v.t("directory.sites"), strings.Join(p.Sites, "\n"))
	f.add(v.t("directory.clusters"), v.groups(report.ByCluster, p.Clusters...))
	f.add(v.t("directory.components"), strings.Join(v.codes("care.component", p.Components), "; "))
	f.add(v.t("directory.capabilities"), v.capabilityWords(p.AllCapabilities()))
	f.add(v.t("directory.areas"), strings.Join(areaNames(p.Areas), ", "))
	var before, merged []string
	for _, u := range c.Former {
		if name := u.Name + " (" + u.Short + "), " + u.Location; u.Merged() {
			merged = append(merged, name)
		} else {
			before = append(before, name)
		}
	}
	f.add(v.t("directory.before"), strings.Join(before, "; "))
	for _, old := range p.Earlier {
		f.add(v.t("directory.earlier", "day", v.day(v.dayOf(old.Until))), old.Name)
	}
	f.add(v.t("directory.merged"), strings.Join(merged, "; "))
	return f
}

// capabilityWords are what a balai can do, from the codes that matching goes by.
func (v *visit) capabilityWords(codes []string) string {
	var names []string
	for _, code := range codes {
		name := v.code("capability.name", code)
		if device, ok := strings.CutPrefix(code, directory.MakesDevice); ok {
			name = strings.ToLower(v.deviceName(device))
		} else if trade, ok := strings.CutPrefix(code, directory.TeachesTrade); ok {
			name = v.t("capability.trade") + ": " + strings.ToLower(v.code("course.trade", trade))
		}
		names = append(names, strings.ReplaceAll(name, "_", " "))
	}
	return strings.Join(names, ", ")
}

func (v *visit) capabilityOptions() []ui.Option {
	return mapped(directory.StandardCapabilities(), func(code string) ui.Option { return ui.Option{Value: code, Label: v.capabilityWords([]string{code})} })
}

// registerReasons say on the page Rujuk how long the list of a workshop is, and whether
// the courses have room.
func (v *visit) registerReasons(c directory.Choice) (reasons []ui.Reason) {
	var waiting, free int
	for _, q := range c.Workshop {
		waiting += q.Waiting
	}
	if len(c.Workshop) == 1 {
		reasons = append(reasons, ui.Reason{Text: strings.ToLower(v.t("workshop.title")) + ": " + v.queueWords(c.Workshop[0])})
	} else if len(c.Workshop) > 1 {
		reasons = append(reasons, ui.Reason{Text: v.t("workshop.waiting", "n", waiting)})
	}
	for _, course := range c.Courses {
		free += course.Free
	}
	if free > 0 {
		reasons = append(reasons, ui.Reason{Text: v.t("course.free", "n", free)})
	}
	return reasons
}
