package web

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

const settingsPath = "/pengaturan"

func settingsRoutes(r router) {
	r.Page("GET "+settingsPath, (*PageRequest).settingsPage, "ownProfile getCalendar getDuty getPublicPort listDesks listForms", NoRight)
	r.Setting("/penjangkauan", (*PageRequest).outreachState)
}

// A settingLine leads to one setting of the balai, and is shown to those who have the right to change it.
type settingLine struct {
	group, words, href string
	right              domain.Action
}

// settingLines are all that a balai sets, in the order of the page.
func settingLines() []settingLine {
	return []settingLine{
		{"balai", "settings.profile", "/direktori/balai", domain.SetUp},
		{"balai", "care.board", "/hunian/asrama", domain.SetUp},
		{"balai", "settings.calendar", "/kalender", domain.SetUp},
		{"balai", "settings.letters", "/surat/pengaturan", domain.Offer},
		{"balai", "ownlists.title", "/daftar-balai", domain.SetUp},
		{"balai", "expiry.title", "/masa-berlaku", domain.WriteReport},
		{"balai", "merger.title", "/penggabungan", domain.SetUp},
		{"staff", "settings.accounts", "/pengguna", domain.ManageUsers},
		{"staff", "staff.title", "/pegawai", domain.WriteReport},
		{"staff", "duty.nav", "/piket", domain.SetDuty},
		{"staff", "settings.grants", "/izin", domain.Oversee},
		{"staff", "offline.rule", paths.FieldVisit, access.AllowOffline},
		{"staff", "fieldwork.rule", "/lapangan/aturan", access.AllowOffline},
		{"staff", "alerts.setting", "/akun/kabar", domain.ManageNode},
		{"staff", "trust.setting", paths.Certificate, domain.ManageNode},
		{"doors", "counter.title", "/loket/meja", domain.SetUp},
		{"doors", "settings.public", paths.Requests + "/pengaturan", domain.SetUp},
		{"doors", "settings.partners", "/mitra", domain.SetUp},
		{"doors", "app.title", "/aplikasi", access.OpenPublicPort},
		{"activities", "workshop.title", "/bengkel/janji", domain.SetUp},
		{"activities", "course.title", "/kursus", access.RunCourses},
		{"activities", "trip.title", "/penjangkauan", access.Outreach},
		{"data", "editor.title", "/susun-formulir", domain.SetUp},
		{"data", "form.nav", "/formulir", domain.SetUp},
		{"data", "circular.title", "/edaran", domain.SetUp},
		{"data", "import.nav", "/impor", domain.PrepareImport},
		{"data", "privacy.nav", "/privasi", domain.Oversee},
		{"data", "keepers.title", "/titipan", access.ChooseKeepers},
		{"data", "console.backups", "/cadangan", domain.ManageNode},
	}
}

// settingsUnder are the other addresses that belong to an entry of the menu.
func (v *PageRequest) settingsUnder(e *menuEntry) []string {
	under := slices.Clone(e.under)
	if e == toSettings {
		for _, line := range settingLines() {
			under = append(under, line.href)
		}
	}
	return under
}

// settingsPage shows every line even if the state of one cannot be read: its own page may mend it.
func (v *PageRequest) settingsPage() error {
	var groups []ui.SettingGroup
	amiss := 0
	for _, line := range settingLines() {
		if !v.May(line.right) {
			continue
		}
		s, err := v.settingState(line.href)
		if err != nil {
			v.Log.Warn("a setting could not be read", "request", v.RequestID, "setting", line.href, "err", err)
			s = ui.Setting{State: v.T("settings.unknown")}
		}
		if s.Label, s.Href = v.T(line.words), line.href; s.Kind == ui.Bad {
			amiss++
		}
		if title := v.T("settings.group." + line.group); len(groups) == 0 || groups[len(groups)-1].Title != title {
			groups = append(groups, ui.SettingGroup{Title: title})
		}
		groups[len(groups)-1].Lines = append(groups[len(groups)-1].Lines, s)
	}
	if len(groups) == 0 {
		return v.Redirect("/akun")
	}
	lead := v.T("settings.complete")
	if amiss > 0 {
		lead = v.N("settings.amiss", amiss)
	}
	return v.Show(ui.PageProps{Title: v.T("settings.title"), Lead: lead}, ui.Settings(groups))
}

// CountedSetting is the state of a setting that is a list; none is the kind of an empty one.
func (v *PageRequest) CountedSetting(id string, n int, none string) ui.Setting {
	if n == 0 {
		return ui.Setting{State: v.T("settings.none"), Kind: none}
	}
	return ui.Setting{State: v.N(id, n)}
}

// SwitchedSetting is the state of a setting that is on or off. It takes the ids of both texts.
func (v *PageRequest) SwitchedSetting(on bool, ifOn, ifOff string) ui.Setting {
	if on {
		return ui.Setting{State: v.T(ifOn), Kind: ui.Good}
	}
	return ui.Setting{State: v.T(ifOff)}
}

func (v *PageRequest) outreachState() (ui.Setting, error) {
	has, err := v.site.cfg.Cases.Facilities()
	return v.SwitchedSetting(has.Outreach, "settings.kept", "settings.none"), err
}

// settingState asks the area that has the page of a setting.
func (v *PageRequest) settingState(href string) (ui.Setting, error) {
	if state := v.site.settings[href]; state != nil {
		return state(v)
	}
	return ui.Setting{State: v.T("settings.none")}, nil
}
