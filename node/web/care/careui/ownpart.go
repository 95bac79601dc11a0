package careui

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// Sessions and medicines have their pages twice: under a case for those who read its file, and under the
// page of a profession for those who do not. The handlers are the same.

func ownPartRoutes(r router) {
	for _, at := range []string{"/kasus/{id}", paths.Assisted + "/{id}"} {
		r.Page("POST "+at+"/sesi", (*pageRequest).recordSession, "recordSession", access.Assist)
		r.Page("POST "+at+"/sesi/{row}/batal", (*pageRequest).takeBackSession, "takeBackSession", access.Assist)
		medicineRoutes(r, at)
	}
}

// ownHome is a group on the page that has goals, sessions and today's medicines.
func (v *pageRequest) ownHome(group string) string {
	if careparts.UnderBrief(v.PageRequest) {
		return paths.Brief(v.CaseID()) + "#" + group
	}
	return v.CasePath("layanan") + "#" + group
}

// showOwn writes such a page in its frame.
func (v *pageRequest) showOwn(status int, p ui.PageProps, body templ.Component) error {
	if careparts.UnderBrief(v.PageRequest) {
		b, err := careparts.ReadBrief(v.PageRequest, v.Cases)
		if err != nil {
			return err
		}
		p.Title, p.Head = i18n.Dotted(p.Title, b.Number), p.Title
		p = careparts.InBrief(v.PageRequest, p, b)
	}
	if status == http.StatusOK {
		return v.Show(p, body)
	}
	return v.ShowStatus(status, p, body)
}

// sessionFormOf returns sent if it is the form of a session. Else it is a new one, for today or for the
// session that the address asks to correct.
func (v *pageRequest) sessionFormOf(sent *ui.Form, own []caseload.BriefSession) *ui.Form {
	if strings.HasSuffix(v.Request.URL.Path, "/sesi") {
		return sent
	}
	f := web.FormTo(careparts.OwnPath(v.PageRequest, "sesi"))
	if i := slices.IndexFunc(own, func(s caseload.BriefSession) bool { return s.Own && string(s.ID) == v.Query("sesi") }); i >= 0 {
		s := own[i]
		ui.Fill(f, caseload.Session{Goal: s.Goal, Activity: s.Activity, Remark: s.Remark, Corrects: s.ID}, "goal", "activity", "remark", "corrects")
		if f.SetDate("day", string(s.Day)); s.Minutes > 0 {
			f.Set("minutes", strconv.Itoa(s.Minutes))
		}
		return f
	}
	f.SetDate("day", string(v.Today()))
	return f
}

func (v *pageRequest) sessionGoals(w careparts.SessionWork) (options []ui.Option) {
	for _, g := range w.Goals {
		options = append(options, ui.Option{Value: string(g.ID), Label: format.Capitalize(g.Activity) + ": " + format.Excerpt(g.Aim, 60)})
	}
	if chosen := w.Form.Value("goal"); chosen != "" && !slices.ContainsFunc(options, func(o ui.Option) bool { return o.Value == chosen }) {
		options = append(options, ui.Option{Value: chosen, Label: format.Capitalize(cmp.Or(w.Form.Value("activity"), v.T("care.f.goal")))}) // it has ended since
	}
	if w.Free {
		options = append(options, ui.Option{Label: v.T("session.other")})
	}
	return options
}

// sessionDetails is the line below a session.
func (v *pageRequest) sessionDetails(s caseload.BriefSession, more ...string) string {
	if s.Minutes > 0 {
		more = append(more, v.T("session.minutes", "n", s.Minutes))
	}
	return i18n.Dotted(append([]string{s.Author}, more...)...)
}

func (v *pageRequest) recordSession() error {
	f := v.Form()
	in := ui.Read[caseload.Session](f, "goal", "activity", "again", "corrects")
	in.Day, in.Remark = domain.Day(f.Date("day")), parts.LongText(f, "remark")
	var err error
	if typed := f.Trim("minutes"); typed != "" {
		if in.Minutes, err = strconv.Atoi(typed); err != nil {
			err = domain.JoinFieldErrors(domain.FieldError{Field: "minutes", Words: "is not a number"})
		}
	}
	if err == nil {
		err = v.askIfSureOfDay(f)
	}
	var s caseload.BriefSession
	if err == nil {
		s, err = v.Cases.Assistance().RecordSession(v.Ctx, v.By, v.CaseID(), in)
	}
	switch {
	case err != nil && careparts.UnderBrief(v.PageRequest):
		return v.ShowFaults(f, err, v.showBrief)
	case err != nil:
		return v.ShowFaults(f, err, v.showServices)
	case !s.Own:
		return v.Done(v.ownHome("tujuan"), v.T("session.already"))
	case f.Value("ke") == "kasus":
		return v.Done(v.CasePath(), v.T("session.saved", "day", v.Day(s.Day)))
	}
	return v.Done(v.ownHome("tujuan"), v.T("session.saved", "day", v.Day(s.Day)))
}

func (v *pageRequest) takeBackSession() error {
	err := v.Cases.Assistance().TakeBackSession(v.Ctx, v.By, v.CaseID(), care.ID(v.Part("row")))
	return v.Pressed(err, v.ownHome("tujuan"), v.T("session.undone"))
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
	return paths.Brief(b.Case) + "?sesi=" + string(s.ID) + "#sesi"
}
