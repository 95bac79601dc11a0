package web

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// Sessions and medicines have their pages twice: under a case for those who read its file, and under the
// page of a profession for those who do not. The handlers are the same.

func (s *Site) ownPartRoutes() {
	for _, at := range []string{"/kasus/{id}", assistedPath + "/{id}"} {
		s.page("POST "+at+"/sesi", (*visit).recordSession, "recordSession", access.Assist)
		s.page("POST "+at+"/sesi/{row}/batal", (*visit).takeBackSession, "takeBackSession", access.Assist)
		s.medicineRoutes(at)
	}
	s.sectionRequestRoutes()
}

func (v *visit) underBrief() bool { return strings.HasPrefix(v.r.URL.Path, assistedPath+"/") }

// ownPath is a page about the person of this visit, on the side that the visitor came by.
func (v *visit) ownPath(rest ...string) string {
	if v.underBrief() {
		return briefPath(v.caseID()) + "/" + strings.Join(rest, "/")
	}
	return v.casePath(rest...)
}

// ownHome is a group on the page that has goals, sessions and today's medicines.
func (v *visit) ownHome(group string) string {
	if v.underBrief() {
		return briefPath(v.caseID()) + "#" + group
	}
	return v.casePath("layanan") + "#" + group
}

func (v *visit) readBrief() (caseload.Brief, error) {
	return v.cfg.Cases.Assistance().Brief(v.ctx, v.by, v.caseID(), v.display.Lang, v.query("dari"))
}

// showOwn writes such a page in its frame.
func (v *visit) showOwn(status int, p ui.PageProps, body templ.Component) error {
	if v.underBrief() {
		b, err := v.readBrief()
		if err != nil {
			return err
		}
		p.Title, p.Head, p.Frame = words.Dotted(p.Title, b.Number), p.Title, briefFrame(v, b)
	}
	if status == http.StatusOK {
		return v.show(p, body)
	}
	return v.write(status, p, body)
}

// sessionWork is what the group of goals shows.
type sessionWork struct {
	goals   []caseload.BriefGoal
	leads   map[care.ID]string // who gives the service of a goal
	form    *ui.Form
	records bool // the visitor may record a session
	free    bool // also one that serves no goal

	thenToCase bool // the click is the next step of the case, and leads back there
}

// sessionFormOf returns sent if it is the form of a session. Else it is a new one, for today or for the
// session that the address asks to correct.
func (v *visit) sessionFormOf(sent *ui.Form, own []caseload.BriefSession) *ui.Form {
	if strings.HasSuffix(v.r.URL.Path, "/sesi") {
		return sent
	}
	f := formTo(v.ownPath("sesi"))
	if i := slices.IndexFunc(own, func(s caseload.BriefSession) bool { return s.Own && string(s.ID) == v.query("sesi") }); i >= 0 {
		s := own[i]
		ui.Fill(f, caseload.Session{Goal: s.Goal, Activity: s.Activity, Remark: s.Remark, Corrects: s.ID}, "goal", "activity", "remark", "corrects")
		if f.SetDate("day", string(s.Day)); s.Minutes > 0 {
			f.Set("minutes", strconv.Itoa(s.Minutes))
		}
		return f
	}
	f.SetDate("day", string(v.thisDay()))
	return f
}

// shortActivity is how many letters of an activity fit on a button.
const shortActivity = 20

func (v *visit) goalWithBeads(w sessionWork, g caseload.BriefGoal) (string, ui.GoalProps) {
	p := ui.GoalProps{
		What:  v.t("session.until", "activity", withCapital(g.Activity), "day", words.ShortDate(v.ctx, g.Until.In(v.cfg.Zone))),
		Count: v.t("session.given", "n", g.Given), Given: g.Given, Planned: g.Sessions, Today: g.GivenToday,
	}
	if name := w.leads[g.ID]; name != "" {
		p.What = v.t("session.with", "activity", withCapital(g.Activity), "name", name, "day", words.ShortDate(v.ctx, g.Until.In(v.cfg.Zone)))
	}
	if g.Sessions > 0 {
		p.Count = v.t("session.of", "n", g.Given, "all", g.Sessions)
	} else if g.Given == 0 {
		p.Count = v.t("session.notyet")
	}
	label := v.t("session.click", "what", strings.ToLower(g.Activity))
	if len(g.Activity) > shortActivity {
		label = v.t("session.click.long")
	}
	if g.GivenToday {
		p.Note = v.t("session.today")
	} else if w.thenToCase {
		p.Act = ui.PostTo(v.ownPath("sesi"), label, "goal", string(g.ID), "ke", "kasus")
	} else if w.records {
		p.Act = ui.PostTo(v.ownPath("sesi"), label, "goal", string(g.ID))
	}
	return g.Aim, p
}

func (v *visit) sessionGoals(w sessionWork) (options []ui.Option) {
	for _, g := range w.goals {
		options = append(options, ui.Option{Value: string(g.ID), Label: withCapital(g.Activity) + ": " + excerpt(g.Aim, 60)})
	}
	if chosen := w.form.Value("goal"); chosen != "" && !slices.ContainsFunc(options, func(o ui.Option) bool { return o.Value == chosen }) {
		options = append(options, ui.Option{Value: chosen, Label: withCapital(cmp.Or(w.form.Value("activity"), v.t("care.f.goal")))}) // it has ended since
	}
	if w.free {
		options = append(options, ui.Option{Label: v.t("session.other")})
	}
	return options
}

// sessionDetails is the line below a session.
func (v *visit) sessionDetails(s caseload.BriefSession, more ...string) string {
	if s.Minutes > 0 {
		more = append(more, v.t("session.minutes", "n", s.Minutes))
	}
	return words.Dotted(append([]string{s.Author}, more...)...)
}

func (v *visit) recordSession() error {
	f := v.plain()
	in := ui.Read[caseload.Session](f, "goal", "activity", "again", "corrects")
	in.Day, in.Remark = casework.Day(f.Date("day")), longText(f, "remark")
	var err error
	if typed := f.Trim("minutes"); typed != "" {
		if in.Minutes, err = strconv.Atoi(typed); err != nil {
			err = casework.Faulty(casework.Fault{Field: "minutes", Words: "is not a number"})
		}
	}
	var s caseload.BriefSession
	if err == nil {
		s, err = v.cfg.Cases.Assistance().RecordSession(v.ctx, v.by, v.caseID(), in)
	}
	switch {
	case err != nil && v.underBrief():
		return v.showFaults(f, err, v.showBrief)
	case err != nil:
		return v.showFaults(f, err, v.showServices)
	case !s.Own:
		return v.done(nil, v.ownHome("tujuan"), v.t("session.already"))
	case f.Value("ke") == "kasus":
		return v.done(nil, v.casePath(), v.t("session.saved", "day", v.day(s.Day)))
	}
	return v.done(nil, v.ownHome("tujuan"), v.t("session.saved", "day", v.day(s.Day)))
}

func (v *visit) takeBackSession() error {
	err := v.cfg.Cases.Assistance().TakeBackSession(v.ctx, v.by, v.caseID(), care.ID(v.part("row")))
	return v.pressed(err, v.ownHome("tujuan"), v.t("session.undone"))
}

func linkIf(href, label string) []ui.NavItem {
	if href == "" {
		return nil
	}
	return []ui.NavItem{{Href: href, Label: label}}
}

func ownSessionLink(b caseload.Brief, s caseload.BriefSession) string {
	if !s.Own {
		return ""
	}
	return briefPath(b.Case) + "?sesi=" + string(s.ID) + "#sesi"
}

// briefTabs are the pages that a profession has about a person.
func (v *visit) briefTabs(b caseload.Brief) []ui.Tab {
	at := briefPath(b.Case)
	tabs := []ui.Tab{{Href: at, Label: v.t("assist.own")}}
	if b.As == access.Nurse {
		tabs = append(tabs, ui.Tab{Href: at + "/obat", Label: v.t("medicine.list")})
	}
	for _, r := range b.Requests {
		tabs = append(tabs, ui.Tab{Href: at + "/bagian/" + string(r.ID), Label: r.Title.In(v.display.Lang), Waits: 1})
	}
	here := 1 + slices.IndexFunc(tabs[1:], func(t ui.Tab) bool { return strings.HasPrefix(v.r.URL.Path, t.Href) })
	tabs[here].Current = true
	return tabs
}
