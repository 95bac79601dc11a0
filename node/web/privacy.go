package web

import (
	"bytes"
	"errors"
	"strconv"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/web/ui"
)

func (s *Site) privacyRoutes() {
	s.page("GET /privasi", (*visit).privacyPage, "listRequests listErasures listIncidents listEmergencies", casework.Oversee)
	s.page("GET /privasi/darurat/{case}/{glass}", unfilled((*visit).showGlassReview), "listEmergencies", casework.Oversee)
	s.page("POST /privasi/darurat/{case}/{glass}", (*visit).glassReview, "reviewEmergency", casework.Review)
	s.page("GET /privasi/permintaan/{case}/{request}", unfilled((*visit).showRequest), "listRequests", casework.Oversee)
	s.page("POST /privasi/permintaan/{case}/{request}", (*visit).answerRequest, "answerRequest", casework.KeepPrivacy)
	s.page("GET /privasi/hapus/{erasure}", (*visit).erasurePage, "listErasures", casework.Oversee)
	s.page("POST /privasi/hapus/{erasure}", (*visit).decideErasure, "confirmErasure spareTraces dropErasure", casework.Erase)
	s.page("GET /privasi/insiden/baru", (*visit).newIncidentPage, OnlyForm, casework.KeepPrivacy)
	s.page("POST /privasi/insiden/baru", (*visit).newIncident, "noteIncident", casework.KeepPrivacy)
	s.page("GET /privasi/insiden/{incident}", unfilled((*visit).showIncident), "listIncidents listAffected", casework.KeepPrivacy)
	s.page("POST /privasi/insiden/{incident}", (*visit).changeIncident, "changeIncident", casework.KeepPrivacy)
	s.page("GET /privasi/insiden/{incident}/daftar", (*visit).affectedList, "listAffected", casework.KeepPrivacy)
	s.page("GET /kasus/{id}/privasi", unfilled((*visit).showCasePrivacy), "getRestriction listRequests listConsents", casework.ReadCase, casework.KeepPrivacy)
	s.page("POST /kasus/{id}/privasi/permintaan", (*visit).askRequest, "askRequest", casework.KeepPrivacy)
	s.page("POST /kasus/{id}/privasi/batasi", (*visit).restrict, "restrictCase", casework.KeepPrivacy)
	s.page("POST /kasus/{id}/privasi/cabut", (*visit).lift, "liftRestriction", casework.KeepPrivacy)
	s.page("POST /kasus/{id}/privasi/hapus", (*visit).askErasure, "askErasure", casework.Erase)
	s.page("POST /kasus/{id}/privasi/simpan", (*visit).hold, "holdCase endHold getHold", casework.KeepPrivacy)
	s.setting("/privasi", (*visit).privacyState)
}

// dueTag says how long is left until due, if it is still to be done.
func (v *visit) dueTag(done bool, due time.Time) (kind, text string) {
	if done {
		return ui.Good, v.t("privacy.done")
	}
	left := casework.Left(v.now(), due)
	if left < 0 {
		return ui.Bad, v.t("privacy.late")
	}
	return ui.Wait, v.n("privacy.hours", int(left.Hours()))
}

func (v *visit) showGlassReview(f *ui.Form) error {
	all, err := v.cfg.People.Emergencies(v.ctx, v.by)
	g, err := oneOf(all, err, casework.NotFound.Because("there is no such emergency"), func(g access.Glass) bool {
		return string(g.Case) == v.part("case") && g.ID == v.part("glass")
	})
	return v.present(err, ui.PageProps{Title: v.t("review.title"), Lead: g.Number, Form: f}, glassReviewBody(v, f, g))
}

func (v *visit) glassReview() error {
	f := v.plain()
	_, err := v.cfg.People.JudgeEmergency(v.ctx, v.by, casework.CaseID(v.part("case")), v.part("glass"), ui.Read[access.GlassReview](f))
	return v.finish(f, err, v.showGlassReview, "/privasi", v.t("review.done"))
}

func (v *visit) showRequest(f *ui.Form) error {
	all, err := v.cfg.People.Requests(v.ctx, v.by)
	r, err := oneOf(all, err, casework.NotFound.Because("there is no such request"), func(r access.SubjectRequest) bool {
		return string(r.Case) == v.part("case") && r.ID == v.part("request")
	})
	return v.present(err, ui.PageProps{Title: v.t("request.title"), Lead: r.Number, Form: f}, requestBody(v, f, r))
}

func (v *visit) answerRequest() error {
	f := v.plain()
	_, err := v.cfg.People.AnswerRequest(v.ctx, v.by, casework.CaseID(v.part("case")), v.part("request"),
		access.SubjectAnswer{Refused: f.Value("outcome") == "tolak", Answer: f.Trim("answer")})
	return v.finish(f, err, v.showRequest, "/privasi", v.t("request.answered"))
}

// casePrivacy is what the tab Privasi shows.
type casePrivacy struct {
	restriction access.Restriction
	restricted  bool
	hold        access.Hold
	inCare      bool

	reads    bool // else the visitor keeps the rights of a person whose file is closed to them
	file     caseFile
	consents []casework.Consent
}

func (v *visit) showCasePrivacy(f *ui.Form) (err error) {
	var p casePrivacy
	if p.restriction, p.restricted, err = v.cfg.People.Restriction(v.ctx, v.by, v.caseID()); err != nil {
		return err
	}
	if v.may(casework.KeepPrivacy) {
		if p.hold, _, err = v.cfg.People.Held(v.ctx, v.by, v.caseID()); err != nil {
			return err
		}
		if p.inCare, err = v.cfg.People.InCare(v.ctx, v.by, v.caseID()); err != nil {
			return err
		}
	}
	if v.may(casework.ReadCase) {
		if p.file, err = v.file(); err == nil {
			p.consents, err = v.cfg.Cases.Consents(v.ctx, v.by, v.caseID())
		}
		if p.reads = err == nil; !p.reads && !errors.Is(err, casework.Forbidden) && !errors.Is(err, casework.NotFound) {
			return err
		}
	}
	return v.show(ui.PageProps{Title: v.t("tab.privacy"), OwnHead: p.reads, Form: f}, casePrivacyBody(v, f, p))
}

// toPrivacy leads back to the page of a case, or shows it again if the form must be
// mended.
func (v *visit) toPrivacy(f *ui.Form, err error, told string) error {
	return v.finish(f, err, v.showCasePrivacy, v.casePath("privasi"), told)
}

func (v *visit) askRequest() error {
	f := v.plain()
	_, err := v.cfg.People.AskRequest(v.ctx, v.by, v.caseID(), access.NewSubjectRequest{
		Kind: f.Value("kind"), From: f.Value("from"), Words: f.Trim("words"), At: v.dayIn(f, "at"),
	})
	return v.toPrivacy(f, err, v.t("request.made"))
}

func (v *visit) restrict() error {
	f := v.plain()
	_, err := v.cfg.People.Restrict(v.ctx, v.by, v.caseID(), access.NewRestriction{Why: f.Trim("why")})
	return v.toPrivacy(f, err, v.t("restrict.made"))
}

func (v *visit) lift() error {
	return v.toPrivacy(v.plain(), v.cfg.People.Lift(v.ctx, v.by, v.caseID()), v.t("restrict.lifted"))
}

// hold keeps a case from being erased, or lets it be erased again.
func (v *visit) hold() error {
	f := v.plain()
	if f.Value("simpan") == "lepas" {
		return v.toPrivacy(f, v.cfg.People.EndHold(v.ctx, v.by, v.caseID()), v.t("hold.ended"))
	}
	_, err := v.cfg.People.Hold(v.ctx, v.by, v.caseID(), ui.Read[access.NewHold](f))
	return v.toPrivacy(f, err, v.t("hold.made"))
}

func (v *visit) askErasure() error {
	f := v.plain()
	_, err := v.cfg.People.AskErasure(v.ctx, v.by, v.caseID(), ui.Read[access.NewErasure](f))
	return v.toPrivacy(f, err, v.t("erase.asked"))
}

func (v *visit) erasurePage() error {
	all, err := v.cfg.People.Erasures(v.ctx, v.by)
	e, err := oneOf(all, err, casework.NotFound.Because("nobody asked for this erasure"), func(e access.Erasure) bool { return e.ID == v.part("erasure") })
	if err != nil {
		return err
	}
	names, _, err := v.allNames()
	if err != nil {
		return err
	}
	f := v.plain()
	f.Values["lain"] = e.Spared
	return v.show(ui.PageProps{Title: v.t("erase.title")}, erasureBody(v, f, e, names))
}

// traceOptions are the traces that wait for an answer, or those that do not.
func (v *visit) traceOptions(e access.Erasure, waiting bool) (list []ui.Option) {
	for _, t := range e.Traces {
		if t.Waits == waiting {
			list = append(list, ui.Option{Value: t.ID, Label: strings.TrimSpace(t.What.In(v.display.Lang) + " " + t.Number), Hint: v.day(t.Day)})
		}
	}
	return list
}

func (v *visit) decideErasure() error {
	if v.plain().Value("putusan") == "batal" {
		return v.pressed(v.cfg.People.DropErasure(v.ctx, v.by, v.part("erasure")), "/privasi", v.t("erase.dropped"))
	}
	if f := v.plain(); f.Value("jejak") != "" {
		if _, err := v.cfg.People.Spare(v.ctx, v.by, v.part("erasure"), access.SparedTraces{Traces: f.Values["lain"]}); err != nil {
			return err
		}
		if f.Value("putusan") == "simpan" {
			return v.done(nil, v.r.URL.Path, v.t("erase.traces.saved"))
		}
	}
	_, err := v.cfg.People.ConfirmErasure(v.ctx, v.by, v.part("erasure"))
	return v.pressed(err, v.r.URL.Path, v.t("erase.done"))
}

func (v *visit) newIncidentPage() error { return v.showNewIncident(v.form("insiden", "")) }

func (v *visit) showNewIncident(f *ui.Form) error {
	if !v.may(casework.KeepPrivacy) {
		return casework.Forbidden.Because("your role may not do this")
	}
	_, list, err := v.allNames()
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("incident.new"), Lead: v.t("incident.what"), Form: f}, newIncidentBody(v, f, v.colleagueOptions(list)))
}

// momentIn reads a day and a time of that day.
func (v *visit) momentIn(f *ui.Form, name string) time.Time {
	day := v.dayIn(f, name)
	clock, err := time.Parse("15:04", typedTimeOfDay(f.Trim(name+".t")))
	if day.IsZero() || err != nil {
		return day
	}
	return day.Add(time.Duration(clock.Hour())*time.Hour + time.Duration(clock.Minute())*time.Minute)
}

// endIn is momentIn for the end of a span: all of the minute that is named, all
// of the day if no time is, and of what goes on still, until now.
func (v *visit) endIn(f *ui.Form, name string) time.Time {
	begun := v.momentIn(f, name)
	if begun.IsZero() {
		return begun
	}
	end := begun.Add(time.Minute)
	if f.Trim(name+".t") == "" {
		end = begun.AddDate(0, 0, 1)
	}
	if now := v.now(); end.After(now) && !begun.After(now) {
		return now
	}
	return end
}

func (v *visit) newIncident() error {
	f := v.form("insiden", "")
	in := ui.Read[access.NewBreach](f, "kinds", "how", "measures", "user", "token", "case", "digest")
	in.Known, in.From, in.To = v.momentIn(f, "known"), v.momentIn(f, "from"), v.endIn(f, "to")
	i, err := v.cfg.People.NoteIncident(v.ctx, v.by, in)
	return v.finish(f, err, v.showNewIncident, "/privasi/insiden/"+i.ID, v.t("incident.made"))
}

func (v *visit) showIncident(f *ui.Form) error {
	i, affected, err := v.cfg.People.Affected(v.ctx, v.by, v.part("incident"))
	if err != nil {
		return err
	}
	page, next := pageOf(v, affected, func(a access.Affected) string { return string(a.Case) })
	if !f.Bad() {
		f.Set("measures", i.Measures)
	}
	return v.show(ui.PageProps{Title: v.t("incident.title"), Form: f}, incidentBody(v, f, i, page, len(affected), next))
}

func (v *visit) changeIncident() error {
	f := v.plain()
	measures, now, yes := f.Trim("measures"), v.now(), true
	p := access.BreachPatch{Measures: &measures}
	switch f.Value("kabar") {
	case "lembaga":
		p.ToldAgency = &now
	case "orang":
		p.ToldPeople = &now
	case "tutup":
		p.Closed = &yes
	}
	_, err := v.cfg.People.ChangeIncident(v.ctx, v.by, v.part("incident"), v.version(), p)
	return v.finish(f, err, v.showIncident, v.r.URL.Path, v.t("incident.saved"))
}

// affectedList is the list of those affected as a table for a spreadsheet.
func (v *visit) affectedList() error {
	_, affected, err := v.cfg.People.Affected(v.ctx, v.by, v.part("incident"))
	if err != nil {
		return err
	}
	rows := [][]listing.Cell{listing.Texts(v.t("incident.number"), v.t("incident.name"), v.t("user.unit"), v.t("incident.times"), v.t("incident.first"), v.t("incident.last"))}
	for _, a := range affected {
		rows = append(rows, listing.Texts(a.Number, a.Name, a.Unit, strconv.Itoa(a.Times), v.csvTime(a.First), v.csvTime(a.Last)))
	}
	var file bytes.Buffer
	_ = listing.WriteCSV(&file, ';', rows) // a buffer takes all
	return v.download("text/csv; charset=utf-8", "terdampak.csv", file.Bytes())
}

func (v *visit) csvTime(t time.Time) string { return t.In(v.cfg.Zone).Format("2006-01-02 15:04") }

// privacyForm is f sent to an address below that of the case's page.
func (v *visit) privacyForm(f *ui.Form, name string) *ui.Form {
	f.Action = "/kasus/" + v.part("id") + "/privasi/" + name
	return f
}
