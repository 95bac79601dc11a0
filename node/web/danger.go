package web

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/danger"
	"serasi/node/casework/forms"
	"serasi/node/casework/referral"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) dangerRoutes() {
	s.page("GET /kasus/{id}/bahaya", unfilled((*visit).showDanger), "getDanger", casework.ReadCase)
	s.page("POST /kasus/{id}/bahaya", (*visit).lowerDanger, "lowerDanger", casework.Assign)
	s.page("GET /bahaya/{id}", (*visit).dangerNotice, "getDanger", casework.ReadCase, access.Assist, casework.Entrust)
	s.page("POST /bahaya/{id}", (*visit).knowDanger, "knowDanger", access.Assist, casework.Assign, casework.Entrust)
	s.incidentRoutes()
}

// dangerPath is the page of a mark for those who do not read the case.
func dangerPath(id casework.CaseID) string { return "/bahaya/" + string(id) }

func (v *visit) showDanger(form *ui.Form) error {
	d, err := v.cfg.Cases.Danger(v.ctx, v.by, v.caseID(), v.display.Lang)
	if err != nil {
		return err
	}
	if !d.Reads {
		return v.to(dangerPath(d.Case))
	}
	if len(form.Values) == 0 {
		form.Values["signs"] = signIDs(d.Mark)
	}
	return v.show(ui.PageProps{Title: v.t("danger.title"), Form: form}, dangerBody(v, form, d))
}

// dangerNotice says who is in danger, where, and what to do, to somebody who may know no more.
func (v *visit) dangerNotice() error {
	d, err := v.cfg.Cases.Danger(v.ctx, v.by, v.caseID(), v.display.Lang)
	if err != nil {
		return err
	}
	if d.Reads {
		return v.to(casePath(d.Case, "bahaya"))
	}
	return v.show(ui.PageProps{Title: words.Dotted(v.t("danger.title"), d.Number), OwnHead: true}, dangerNoticeBody(v, d))
}

func (v *visit) knowDanger() error {
	form := v.plain()
	err := v.cfg.Cases.KnowDanger(v.ctx, v.by, v.caseID(), strings.Fields(form.Value("signs")))
	return v.pressed(err, localPath(form.Value("kembali")), v.t("danger.known"))
}

func (v *visit) lowerDanger() error {
	form := v.plain()
	l := ui.Read[danger.Lowering](form, "signs", "reason")
	l.Words = longText(form, "words")
	left, err := v.cfg.Cases.LowerDanger(v.ctx, v.by, v.caseID(), l)
	switch {
	case errors.Is(err, casework.Conflict):
		form.Words = v.say(err)
		return v.showDanger(form)
	case err != nil:
		return v.showFaults(form, err, v.showDanger)
	case left.Stands():
		return v.done(nil, v.casePath("bahaya"), v.t("danger.lowered.some"))
	}
	return v.done(nil, v.casePath(), v.t("danger.lowered"))
}

func signIDs(m danger.Mark) []string {
	return mapped(m.Signs, func(s danger.Sign) string { return s.ID })
}

// dangerWords says what is feared.
func (v *visit) dangerWords(kinds []danger.Kind) string {
	return v.t("danger.is", "what", danger.Names(kinds, v.display.Lang))
}

// dangerWarning says what is feared and what to do, or "" if nothing is.
func (v *visit) dangerWarning(kinds []danger.Kind) string {
	if len(kinds) == 0 {
		return ""
	}
	return v.dangerWords(kinds) + ". " + danger.Advice(kinds, v.display.Lang)
}

// dangersOf is what is feared for the person of a handoff that is under way.
func dangersOf(h referral.Handoff) []danger.Kind {
	if h.Summary == nil || !h.Ended.IsZero() {
		return nil
	}
	return h.Summary.Dangers
}

// driverAdvice is what to do on the way, and not why: paper gets lost.
func (v *visit) driverAdvice(kinds []danger.Kind) string {
	if len(kinds) == 0 {
		return ""
	}
	return v.t("danger.driver") + " " + danger.Advice(kinds, v.display.Lang)
}

func (v *visit) alarmProps(id casework.CaseID, m danger.Mark) ui.AlarmProps {
	p := ui.AlarmProps{ToldLabel: v.t("danger.told")}
	for _, t := range m.Told {
		as := v.code("role", t.As)
		if t.As == danger.OnDuty {
			as = v.t("danger.told.duty")
		}
		reader := ui.AlarmReader{Who: t.Name + ", " + strings.ToLower(as), State: v.t("danger.told.unread"), Knows: !t.Knows.IsZero()}
		if reader.Knows {
			reader.State = v.t("danger.told.knows", "when", v.nearMoment(t.Knows))
		}
		p.Told = append(p.Told, reader)
	}
	if back := v.r.URL.Path; m.Unread {
		if v.r.Method != http.MethodGet {
			back = dangerPath(id)
		}
		p.Act = ui.PostTo(dangerPath(id), v.t("danger.know"), "signs", strings.Join(signIDs(m), " "), "kembali", back)
	}
	return p
}

// dayAndTime is a moment as people say it: "hari ini 09.40".
func (v *visit) dayAndTime(t time.Time) string {
	if v.daysUntil(t) == 0 {
		return v.t("danger.today", "time", v.hourAndMinute(t))
	}
	return v.nearMoment(t) + " " + v.hourAndMinute(t)
}

// signOrigin says since when a sign stands, from what, and who wrote it.
func (v *visit) signOrigin(s danger.Sign) string {
	when, form := v.dayAndTime(s.Since), strings.ToLower(s.Form.In(v.display.Lang))
	var origin string
	switch {
	case s.Episode:
		return v.t("danger.from.episode", "when", when)
	case (s.Kind == danger.Incident || s.Incident != "") && form == "":
		origin = v.t("danger.from.incident", "when", when)
	case form == "":
		origin = v.t("danger.from.elsewhere", "when", when)
	case s.Draft:
		origin = v.t("danger.from.draft", "when", when, "form", form)
	default:
		origin = v.t("danger.from.form", "when", when, "form", form)
	}
	return words.Sentences(origin, v.tOf("danger.by", "who", v.nameOrBalai(s.By, s.Balai)))
}

func (v *visit) nameOrBalai(by casework.UserID, balai casework.BalaiCode) string {
	if balai != v.cfg.Balai {
		return spokenBalai(balai)
	}
	return v.nameOf(by)
}

// signPath leads to what was written, or is "".
func signPath(id casework.CaseID, s danger.Sign) string {
	switch {
	case s.Incident != "":
		return casePath(id, "kejadian/"+s.Incident)
	case s.Sheet != "" && !s.Draft:
		return casePath(id, "formulir/"+s.Sheet+"/"+s.Section)
	}
	return ""
}

// alarmLinks are the ways on from the band of a case.
func (v *visit) alarmLinks(f caseFile) (links []ui.NavItem) {
	id, m := f.Case.ID, f.Danger
	add := func(possible bool, href, label string) {
		if possible && href != "" && href != v.r.URL.Path {
			links = append(links, ui.NavItem{Href: href, Label: label})
		}
	}
	add(true, signPath(id, m.Signs[0]), v.t("danger.read"))
	add(m.Planned.IsZero() && f.mayAdd() && f.Case.State != casework.Arriving, casePath(id, "formulir/"+forms.SafetyPlan), v.t("today.act.safety"))
	add(!m.Planned.IsZero(), casePath(id, "bahaya"), v.t("danger.plan.see"))
	add(m.Planned.IsZero() && m.MayLower, casePath(id, "bahaya"), v.t("today.act.danger review"))
	return links
}

func (v *visit) signOptions(m danger.Mark) (options []ui.Option) {
	for _, s := range m.Signs {
		options = append(options, ui.Option{Value: s.ID, Label: withCapital(s.Kind.Name().In(v.display.Lang)), Hint: v.signOrigin(s)})
	}
	return options
}

// ledBy says who answers for a person, if somebody does.
func (v *visit) ledBy(worker string) string {
	return v.tOf("front.lead", "name", worker)
}

// dangerDetail is errandDetail for an errand about danger or an incident, or "".
func (v *visit) dangerDetail(e waits.Errand) string {
	switch {
	case e.Kind == waits.IncidentOpen && e.Words != "":
		return v.t("incident.by", "who", e.Words)
	case e.Kind == waits.DangerUnheard:
		return v.callAdvice("danger.call", e.Balai)
	case e.Kind == waits.InDanger:
		return danger.Advice(e.Dangers, v.display.Lang)
	}
	return ""
}
