package directoryui

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func directoryRoutes(r router) {
	r.Page("GET /direktori", (*pageRequest).directoryPage, "directory", access.ReadDirectory)
	r.Page("GET /direktori/balai", (*pageRequest).profilePage, "ownProfile", domain.ReadStatus)
	r.Page("POST /direktori/balai", (*pageRequest).saveProfile, "setOwnProfile", domain.SetUp)
	r.Page("GET /direktori/nama", (*pageRequest).identityPage, web.OnlyForm, domain.SetUp)
	r.Page("POST /direktori/nama", (*pageRequest).saveIdentity, "identifyBalai", domain.SetUp)
	r.Page("GET /direktori/lks", (*pageRequest).institutionsPage, "directory", access.ReadDirectory)
	r.Page("GET /direktori/lokasi", (*pageRequest).sitesPage, "ownProfile listSitesCSV", domain.ReadStatus)
	r.Page("GET /direktori/lokasi/periksa", (*pageRequest).siteCheckPage, web.OnlyForm, domain.SetUp)
	r.Page("POST /direktori/lokasi/periksa", (*pageRequest).saveSiteCheck, "checkSite", domain.SetUp)
	r.Page("POST /direktori/lokasi/{row}/hapus", (*pageRequest).dropSiteCheck, "dropSiteCheck", domain.SetUp)
	r.Open("GET /layanan", (*pageRequest).servicesPage, "ownProfile")
	r.Public().Open("GET /layanan", (*pageRequest).servicesPage, "ownProfile")
	r.Setting("/direktori/balai", (*pageRequest).profileState)
	r.Setting("/hunian/asrama", (*pageRequest).housesState)
}

func (v *pageRequest) profilePage() error {
	p, err := v.Directory.Profile(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.DraftForm("direktori", "")
	fillProfile(f, p)
	return v.showProfile(f, max(len(p.Places), parts.RowsOf(f, "places", "name"))+parts.EmptyRows)
}

func fillProfile(f *ui.Form, p directory.Profile) {
	if f.Values.Has("name") { // a draft is there
		return
	}
	f.SetVersion(p.Version)
	f.Set("region", domain.Place(p.Region))
	f.Set("sites", strings.Join(p.Sites, "\n"))
	f.Set("areas", strings.Join(areaNames(p.Areas), ", "))
	isStandard := func(code string) bool { return slices.Contains(directory.StandardCapabilities(), code) }
	f.Set("otherCapabilities", strings.Join(slices.DeleteFunc(slices.Clone(p.Capabilities), isStandard), ", "))
	ui.Fill(f, p, "name", "mode", "capabilities", "clusters", "components", "address", "postcode", "opening", "phone", "asks", "places")
	f.Set("latitude", positionOf(p))
	for i, b := range p.Places {
		at := parts.RowPrefix("places", i)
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

func (v *pageRequest) showProfile(f *ui.Form, rows int) error {
	counted, err := v.Directory.CountsBeds()
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("directory.own"), Lead: v.T("directory.own.about"), Form: f},
		profileBody(v, f, rows, counted))
}

func (v *pageRequest) saveProfile() error {
	f := v.DraftForm("direktori", "")
	p := ui.Read[directory.Profile](f, "name", "mode", "region", "clusters", "components", "address", "postcode", "opening", "phone", "asks")
	p.Latitude, p.Longitude = readPosition(f.Trim("latitude"))
	p.Areas = splitList(f.Value("areas"), ",;\n")
	p.Capabilities = splitList(strings.Join(f.Values["capabilities"], ",")+","+f.Value("otherCapabilities"), ",;\n ")
	p.Sites = splitList(f.Value("sites"), "\n")
	if f.Value("counted") != "" {
		p.PlacesAt = v.Now()
	}
	count := func(field string) int {
		n, err := strconv.Atoi(cmp.Or(f.Trim(field), "0"))
		if err != nil {
			f.FieldErrors = append(f.FieldErrors, domain.FieldError{Field: field, Words: v.T("directory.number")})
		}
		return n
	}
	rows := parts.RowsOf(f, "places", "name")
	for i := range rows {
		if at := parts.RowPrefix("places", i); f.Trim(at+"name") != "" {
			b := ui.Read[directory.Places](f.Under(at))
			b.AgeMin, b.AgeMax, b.Total, b.Free = count(at+"ageMin"), count(at+"ageMax"), count(at+"total"), count(at+"free")
			p.Places = append(p.Places, b)
		}
	}
	if f.Bad() {
		return v.showProfile(f, rows)
	}
	_, err := v.Directory.SetProfile(v.Ctx, v.By, v.Version(), p)
	return v.Finish(f, err, func(f *ui.Form) error { return v.showProfile(f, rows) }, "/direktori", v.T("directory.saved"))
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
			code = domain.Place(code)
		}
		names = append(names, code)
	}
	return names
}

// profileFacts are what a balai says of itself.
func (v *pageRequest) profileFacts(c directory.Candidate) []ui.Fact {
	var f parts.Facts
	p := c.Profile
	f.Add(v.T("directory.location"), format.JoinNonEmpty(p.Address, c.Location, p.Postcode))
	f.Add(v.T("directory.position"), positionOf(p))
	f.Add(v.T("identity.zone"), p.Zone)
	f.Add(v.T("field.mode"), v.Code("mode", string(p.Mode)))
	f.Add(v.T("directory.phone"), p.Phone)
	f.Add(v.T("directory.opening"), p.Opening)
	f.Prose(v.T("refer.asks"), p.Asks)
	f.Prose(v.T("directory.sites"), strings.Join(p.Sites, "\n"))
	f.Add(v.T("directory.clusters"), reportparts.GroupNames(v.PageRequest, report.ByCluster, p.Clusters...))
	f.Add(v.T("directory.components"), strings.Join(parts.Codes(v.PageRequest, "care.component", p.Components), "; "))
	f.Add(v.T("directory.capabilities"), referralparts.CapabilityWords(v.PageRequest, p.AllCapabilities()))
	f.Add(v.T("directory.areas"), strings.Join(areaNames(p.Areas), ", "))
	var before, merged []string
	for _, u := range c.Former {
		if name := u.Name + " (" + u.Short + "), " + u.Location; u.Merged() {
			merged = append(merged, name)
		} else {
			before = append(before, name)
		}
	}
	f.Add(v.T("directory.before"), strings.Join(before, "; "))
	for _, old := range p.Earlier {
		f.Add(v.T("directory.earlier", "day", v.Day(v.DayOf(old.Until))), old.Name)
	}
	f.Add(v.T("directory.merged"), strings.Join(merged, "; "))
	return f
}

func (v *pageRequest) capabilityOptions() []ui.Option {
	return sliceutil.Map(directory.StandardCapabilities(), func(code string) ui.Option {
		return ui.Option{Value: code, Label: referralparts.CapabilityWords(v.PageRequest, []string{code})}
	})
}

func (v *pageRequest) profileState() (ui.Setting, error) {
	p, err := v.Directory.Profile(v.Ctx, v.By)
	if p.Phone == "" {
		return ui.Setting{State: v.T("settings.profile.phone"), Kind: ui.Bad}, err
	}
	return ui.Setting{State: i18n.Dotted(v.Code("mode", string(p.Mode)), v.T("settings.profile.number", "phone", p.Phone))}, err
}

func (v *pageRequest) housesState() (ui.Setting, error) {
	p, err := v.Directory.Profile(v.Ctx, v.By)
	_, beds := p.FreeFor("", -1)
	return v.CountedSetting("settings.beds", beds, ""), err
}
