package web

import (
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/counter"
	"serasi/node/health"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const settingsPath = "/pengaturan"

func (s *Site) settingsRoutes() {
	s.page("GET "+settingsPath, (*visit).settingsPage, "ownProfile getCalendar getDuty getPublicPort listDesks listForms", noRight)
	s.setting("/penjangkauan", (*visit).outreachState)
}

// A settingLine leads to one setting of the balai, and is shown to those who have the right to change it.
type settingLine struct {
	group, words, href string
	right              casework.Action
}

// settingLines are all that a balai sets, in the order of the page.
func settingLines() []settingLine {
	return []settingLine{
		{"balai", "settings.profile", "/direktori/balai", casework.SetUp},
		{"balai", "care.board", "/hunian/asrama", casework.SetUp},
		{"balai", "settings.calendar", "/kalender", casework.SetUp},
		{"balai", "settings.letters", "/surat/pengaturan", casework.Offer},
		{"balai", "ownlists.title", "/daftar-balai", casework.SetUp},
		{"staff", "settings.accounts", "/pengguna", casework.ManageUsers},
		{"staff", "staff.title", "/pegawai", casework.WriteReport},
		{"staff", "duty.nav", "/piket", casework.SetDuty},
		{"staff", "settings.grants", "/izin", casework.Oversee},
		{"staff", "offline.rule", fieldVisitPath, access.AllowOffline},
		{"staff", "alerts.setting", "/akun/kabar", casework.ManageNode},
		{"staff", "trust.setting", certificatePath, casework.ManageNode},
		{"doors", "counter.title", "/loket/meja", casework.SetUp},
		{"doors", "settings.public", requestsPath + "/pengaturan", casework.SetUp},
		{"doors", "settings.partners", "/mitra", casework.SetUp},
		{"doors", "app.title", "/aplikasi", access.OpenPublicPort},
		{"activities", "workshop.title", "/bengkel/janji", casework.SetUp},
		{"activities", "course.title", "/kursus", access.RunCourses},
		{"activities", "trip.title", "/penjangkauan", access.Outreach},
		{"data", "form.nav", "/formulir", casework.SetUp},
		{"data", "circular.title", "/edaran", casework.SetUp},
		{"data", "import.nav", "/impor", casework.PrepareImport},
		{"data", "privacy.nav", "/privasi", casework.Oversee},
		{"data", "keepers.title", "/titipan", access.ChooseKeepers},
		{"data", "console.backups", "/cadangan", casework.ManageNode},
	}
}

// settingsUnder are the other addresses that belong to an entry of the menu.
func (v *visit) settingsUnder(e *menuEntry) []string {
	under := slices.Clone(e.under)
	if e == toSettings {
		for _, line := range settingLines() {
			under = append(under, line.href)
		}
	}
	return under
}

// settingsPage shows every line even if the state of one cannot be read: its own page may mend it.
func (v *visit) settingsPage() error {
	var groups []ui.SettingGroup
	amiss := 0
	for _, line := range settingLines() {
		if !v.may(line.right) {
			continue
		}
		s, err := v.settingState(line.href)
		if err != nil {
			v.cfg.Log.Warn("a setting could not be read", "request", v.id, "setting", line.href, "err", err)
			s = ui.Setting{State: v.t("settings.unknown")}
		}
		if s.Label, s.Href = v.t(line.words), line.href; s.Kind == ui.Bad {
			amiss++
		}
		if title := v.t("settings.group." + line.group); len(groups) == 0 || groups[len(groups)-1].Title != title {
			groups = append(groups, ui.SettingGroup{Title: title})
		}
		groups[len(groups)-1].Lines = append(groups[len(groups)-1].Lines, s)
	}
	if len(groups) == 0 {
		return v.to("/akun")
	}
	lead := v.t("settings.complete")
	if amiss > 0 {
		lead = v.n("settings.amiss", amiss)
	}
	return v.show(ui.PageProps{Title: v.t("settings.title"), Lead: lead}, ui.Settings(groups))
}

// counted is the state of a setting that is a list; none is the kind of an empty one.
func (v *visit) counted(id string, n int, none string) ui.Setting {
	if n == 0 {
		return ui.Setting{State: v.t("settings.none"), Kind: none}
	}
	return ui.Setting{State: v.n(id, n)}
}

func (v *visit) switched(on bool, ifOn, ifOff string) ui.Setting {
	if on {
		return ui.Setting{State: v.t(ifOn), Kind: ui.Good}
	}
	return ui.Setting{State: v.t(ifOff)}
}

func countOf[T any](list []T, counts func(T) bool) (n int) {
	for _, item := range list {
		if counts(item) {
			n++
		}
	}
	return n
}

func (v *visit) profileState() (ui.Setting, error) {
	p, err := v.cfg.Directory.Profile(v.ctx, v.by)
	if p.Phone == "" {
		return ui.Setting{State: v.t("settings.profile.phone"), Kind: ui.Bad}, err
	}
	return ui.Setting{State: words.Dotted(v.code("mode", string(p.Mode)), v.t("settings.profile.number", "phone", p.Phone))}, err
}

func (v *visit) housesState() (ui.Setting, error) {
	p, err := v.cfg.Directory.Profile(v.ctx, v.by)
	_, beds := p.FreeFor("", -1)
	return v.counted("settings.beds", beds, ""), err
}

func (v *visit) calendarState() (ui.Setting, error) {
	c, err := v.cfg.Care.Calendar(v.ctx, v.by)
	if year := c.Missing(v.thisDay()); year != 0 {
		return ui.Setting{State: v.t("settings.calendar.missing", "year", year), Kind: ui.Bad}, err
	}
	return ui.Setting{State: v.t("settings.calendar.known")}, err
}

func (v *visit) lettersState() (ui.Setting, error) {
	s, err := v.cfg.Letters.Settings(v.ctx, v.by)
	if head, _ := s.HeadOn(string(v.thisDay())); len(head.Lines) > 0 {
		return ui.Setting{State: v.t("settings.letters.known", "place", head.Place)}, err
	}
	return ui.Setting{State: v.t("settings.none"), Kind: ui.Bad}, err
}

func (v *visit) ownListsState() (ui.Setting, error) {
	own, err := v.cfg.Proposals.Lists(v.ctx, v.by)
	return v.counted("settings.ownlists", len(own.Programmes)+len(own.Laws), ""), err
}

func (v *visit) accountsState() (ui.Setting, error) {
	all, err := v.cfg.People.List(v.by)
	return v.counted("settings.accounts.active", countOf(all, func(u casework.User) bool { return !u.Disabled }), ""), err
}

func (v *visit) staffState() (ui.Setting, error) {
	all, err := v.cfg.Reports.Staff(v.ctx, v.by, false)
	return v.counted("settings.staff", len(all), ""), err
}

func (v *visit) dutyState() (ui.Setting, error) {
	d, err := v.cfg.People.Duty(v.ctx, v.by)
	if len(d.Users) == 0 {
		return ui.Setting{State: v.t("settings.duty.none"), Kind: ui.Bad}, err
	}
	names, _ := v.people()
	var who []string
	for _, id := range d.Users {
		who = append(who, names[id])
	}
	return ui.Setting{State: strings.Join(who, ", ")}, err
}

func (v *visit) grantsState() (ui.Setting, error) {
	all, err := v.cfg.People.Grants(v.ctx, v.by)
	return v.counted("settings.grants.held", countOf(all, func(g access.Grant) bool { return g.Holds(v.now()) }), ""), err
}

func (v *visit) offlineState() (ui.Setting, error) {
	rule, err := v.cfg.Cases.Assistance().Offline(v.ctx, v.by)
	return v.switched(rule.Allowed, "settings.allowed", "settings.forbidden"), err
}

func (v *visit) desksState() (ui.Setting, error) {
	list, err := v.cfg.Counter.Desks(v.ctx, v.by)
	return v.counted("settings.desks", countOf(list.Desks, func(d counter.Desk) bool { return !d.Closed }), ui.Bad), err
}

func (v *visit) publicState() (ui.Setting, error) {
	port, err := v.cfg.Requests.PublicPort(v.ctx, v.by)
	return v.switched(port.On, "settings.open", "settings.closed"), err
}

func (v *visit) partnersState() (ui.Setting, error) {
	all, err := v.cfg.Partners.Partners(v.ctx, v.by, "")
	return v.counted("settings.partners.known", len(all), ""), err
}

func (v *visit) workshopState() (ui.Setting, error) {
	p, err := v.cfg.Workshop.Promises(v.ctx, v.by)
	return v.counted("settings.devices", len(p.Items), ""), err
}

func (v *visit) coursesState() (ui.Setting, error) {
	has, err := v.cfg.Cases.Facilities()
	return v.switched(has.Courses, "settings.kept", "settings.none"), err
}

func (v *visit) outreachState() (ui.Setting, error) {
	has, err := v.cfg.Cases.Facilities()
	return v.switched(has.Outreach, "settings.kept", "settings.none"), err
}

func (v *visit) formsState() (ui.Setting, error) {
	all, err := v.cfg.Forms.Library(v.ctx, v.by)
	own := countOf(all, forms.Form.IsOwn)
	return ui.Setting{State: v.t("settings.forms", "national", len(all)-own, "own", own)}, err
}

func (v *visit) importsState() (ui.Setting, error) {
	all, err := v.cfg.Imports.Uploads(v.ctx, v.by)
	return v.counted("settings.imports", len(all), ""), err
}

func (v *visit) privacyState() (ui.Setting, error) {
	all, err := v.privacyMatters()
	if open := countOf(all, func(m privacyMatter) bool { return m.outcome == "" }); open > 0 {
		return ui.Setting{State: v.n("privacy.waiting", open)}, err
	}
	return ui.Setting{State: v.t("privacy.clear")}, err
}

func (v *visit) backupsState() (ui.Setting, error) {
	b, err := v.cfg.Console.Backups(v.ctx, v.by)
	if b.Made.IsZero() {
		return ui.Setting{State: v.t("settings.none"), Kind: ui.Bad}, err
	}
	return ui.Setting{State: v.t("settings.backups.made", "when", words.Time(v.ctx, b.Made))}, err
}

func (v *visit) alertsState() (ui.Setting, error) {
	c, err := v.cfg.Console.Checkup(v.ctx, v.by)
	if len(c.Alerts) == 0 {
		return ui.Setting{State: v.t("settings.none")}, err
	}
	switch last := slices.MaxFunc(c.Alerts, func(a, b health.AlertWay) int { return a.Delivered.Compare(b.Delivered) }).Delivered; {
	case slices.ContainsFunc(c.Alerts, func(w health.AlertWay) bool { return w.Failing }):
		return ui.Setting{State: v.t("alerts.failing"), Kind: ui.Bad}, err
	case !last.IsZero():
		return ui.Setting{State: v.t("alerts.last", "when", v.dayAndTime(last)), Kind: ui.Good}, err
	}
	return ui.Setting{State: v.t("alerts.untried")}, err
}

// settingState asks the area that has the page of a setting.
func (v *visit) settingState(href string) (ui.Setting, error) {
	if state := v.settings[href]; state != nil {
		return state(v)
	}
	return ui.Setting{State: v.t("settings.none")}, nil
}
