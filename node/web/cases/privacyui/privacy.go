package privacyui

import (
	"bytes"
	"errors"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func privacyRoutes(r router) {
	r.Page("GET /privasi", (*pageRequest).privacyPage,
		"listRequests listErasures listWithdrawals listWishes listIncidents listEmergencies", domain.Oversee)
	r.Page("GET /privasi/darurat/{case}/{glass}", web.Unfilled((*pageRequest).showGlassReview), "listEmergencies", domain.Oversee)
	r.Page("POST /privasi/darurat/{case}/{glass}", (*pageRequest).glassReview, "reviewEmergency", domain.Review)
	r.Page("GET /privasi/hapus/{erasure}", (*pageRequest).erasurePage, "listErasures", domain.Oversee)
	r.Page("POST /privasi/hapus/{erasure}", (*pageRequest).decideErasure, "confirmErasure spareTraces dropErasure", domain.Erase)
	r.Page("GET /privasi/insiden/baru", (*pageRequest).newIncidentPage, web.OnlyForm, domain.KeepPrivacy)
	r.Page("POST /privasi/insiden/baru", (*pageRequest).newIncident, "noteIncident", domain.KeepPrivacy)
	r.Page("GET /privasi/insiden/{incident}", web.Unfilled((*pageRequest).showIncident), "listIncidents listAffected", domain.KeepPrivacy)
	r.Page("POST /privasi/insiden/{incident}", (*pageRequest).changeIncident, "changeIncident", domain.KeepPrivacy)
	r.Page("GET /privasi/insiden/{incident}/daftar", (*pageRequest).affectedList, "listAffected", domain.KeepPrivacy)
	r.Page("GET /kasus/{id}/privasi", web.Unfilled((*pageRequest).showCasePrivacy),
		"getRestriction listRequests listConsents", domain.ReadCase, domain.KeepPrivacy)
	r.Page("POST /kasus/{id}/privasi/batasi", (*pageRequest).restrict, "restrictCase", domain.KeepPrivacy)
	r.Page("POST /kasus/{id}/privasi/cabut", (*pageRequest).lift, "liftRestriction", domain.KeepPrivacy)
	r.Page("POST /kasus/{id}/privasi/hapus", (*pageRequest).askErasure, "askErasure", domain.Erase)
	r.Page("POST /kasus/{id}/privasi/simpan", (*pageRequest).hold, "holdCase endHold getHold", domain.KeepPrivacy)
	r.Setting("/privasi", (*pageRequest).privacyState)
}

// dueTag says how long is left until due, if it is still to be done.
func (v *pageRequest) dueTag(done bool, due time.Time) (kind, text string) {
	if done {
		return ui.Good, v.T("privacy.done")
	}
	left := domain.Left(v.Now(), due)
	if left < 0 {
		return ui.Bad, v.T("privacy.late")
	}
	return ui.Wait, v.N("privacy.hours", int(left.Hours()))
}

func (v *pageRequest) showGlassReview(f *ui.Form) error {
	all, err := v.Accounts.Emergencies(v.Ctx, v.By)
	g, err := sliceutil.Find(all, err, domain.NotFound.Because("there is no such emergency"), func(g access.Glass) bool {
		return string(g.Case) == v.Part("case") && g.ID == v.Part("glass")
	})
	return v.Present(err, ui.PageProps{Title: v.T("review.title"), Lead: g.Number, Form: f}, glassReviewBody(v, f, g))
}

func (v *pageRequest) glassReview() error {
	f := v.Form()
	_, err := v.Accounts.JudgeEmergency(v.Ctx, v.By, domain.CaseID(v.Part("case")), v.Part("glass"), ui.Read[access.GlassReview](f))
	return v.Finish(f, err, v.showGlassReview, "/privasi", v.T("review.done"))
}

// casePrivacy is what the tab Privasi shows.
type casePrivacy struct {
	restriction privacy.Restriction
	restricted  bool
	hold        privacy.Hold
	inCare      bool
	requests    []deskItem // those that are open

	reads    bool // else the visitor keeps the rights of a person whose file is closed to them
	file     web.CaseFile
	consents []domain.Consent
}

func (v *pageRequest) showCasePrivacy(f *ui.Form) (err error) {
	var p casePrivacy
	if p.restriction, p.restricted, err = v.Privacy.Restriction(v.Ctx, v.By, v.CaseID()); err != nil {
		return err
	}
	if v.May(domain.KeepPrivacy) {
		if p.hold, _, err = v.Privacy.Held(v.Ctx, v.By, v.CaseID()); err != nil {
			return err
		}
		if p.requests, err = v.openRequests(); err != nil {
			return err
		}
		if p.inCare, err = v.Privacy.InCare(v.Ctx, v.By, v.CaseID()); err != nil {
			return err
		}
	}
	if v.May(domain.ReadCase) {
		if p.file, err = v.CaseFile(); err == nil {
			p.consents, err = v.Cases.Consents(v.Ctx, v.By, v.CaseID())
		}
		if p.reads = err == nil; !p.reads && !errors.Is(err, domain.Forbidden) && !errors.Is(err, domain.NotFound) {
			return err
		}
	}
	page := ui.PageProps{Title: v.T("tab.privacy"), OwnHead: p.reads, Form: f}
	if !p.reads && v.May(domain.Oversee) {
		if page.Lead, err = v.whose(v.CaseID(), ""); err != nil {
			return err
		}
	}
	return v.Show(page, casePrivacyBody(v, f, p))
}

// toPrivacy leads back to the page of a case, or shows it again if the form must be
// mended.
func (v *pageRequest) toPrivacy(f *ui.Form, err error, told string) error {
	return v.Finish(f, err, v.showCasePrivacy, v.CasePath("privasi"), told)
}

func (v *pageRequest) restrict() error {
	f := v.Form()
	_, err := v.Privacy.Restrict(v.Ctx, v.By, v.CaseID(), privacy.NewRestriction{Why: f.Trim("why")})
	return v.toPrivacy(f, err, v.T("restrict.made"))
}

func (v *pageRequest) lift() error {
	return v.toPrivacy(v.Form(), v.Privacy.Lift(v.Ctx, v.By, v.CaseID()), v.T("restrict.lifted"))
}

// hold keeps a case from being erased, or lets it be erased again.
func (v *pageRequest) hold() error {
	f := v.Form()
	if f.Value("simpan") == "lepas" {
		return v.toPrivacy(f, v.Privacy.EndHold(v.Ctx, v.By, v.CaseID()), v.T("hold.ended"))
	}
	_, err := v.Privacy.Hold(v.Ctx, v.By, v.CaseID(), ui.Read[privacy.NewHold](f))
	return v.toPrivacy(f, err, v.T("hold.made"))
}

func (v *pageRequest) askErasure() error {
	f := v.Form()
	_, err := v.Privacy.AskErasure(v.Ctx, v.By, v.CaseID(), ui.Read[privacy.NewErasure](f))
	return v.toPrivacy(f, err, v.T("erase.asked"))
}

func (v *pageRequest) erasurePage() error {
	all, err := v.Privacy.Erasures(v.Ctx, v.By)
	isAsked := func(e privacy.Erasure) bool { return e.ID == v.Part("erasure") }
	e, err := sliceutil.Find(all, err, domain.NotFound.Because("nobody asked for this erasure"), isAsked)
	if err != nil {
		return err
	}
	f := v.Form()
	f.Values["lain"] = e.Spared
	page := ui.PageProps{Title: v.T("erase.title")}
	if e.Open() && len(e.Cases) > 0 {
		page.Lead, err = v.whose(e.Cases[0], "")
	}
	return v.Present(err, page, erasureBody(v, f, e))
}

// traceOptions are the traces that wait for an answer, or those that do not.
func (v *pageRequest) traceOptions(e privacy.Erasure, waiting bool) (list []ui.Option) {
	for _, t := range e.Traces {
		if t.Waits == waiting {
			list = append(list, ui.Option{Value: t.ID, Label: strings.TrimSpace(t.What.In(v.Lang) + " " + t.Number), Hint: v.Day(t.Day)})
		}
	}
	return list
}

func (v *pageRequest) decideErasure() error {
	if v.Form().Value("putusan") == "batal" {
		return v.Pressed(v.Privacy.DropErasure(v.Ctx, v.By, v.Part("erasure")), "/privasi", v.T("erase.dropped"))
	}
	if f := v.Form(); f.Value("jejak") != "" {
		if _, err := v.Privacy.Spare(v.Ctx, v.By, v.Part("erasure"), privacy.SparedTraces{Traces: f.Values["lain"]}); err != nil {
			return err
		}
		if f.Value("putusan") == "simpan" {
			return v.Done(v.Request.URL.Path, v.T("erase.traces.saved"))
		}
	}
	_, err := v.Privacy.ConfirmErasure(v.Ctx, v.By, v.Part("erasure"))
	return v.Pressed(err, v.Request.URL.Path, v.T("erase.done"))
}

func (v *pageRequest) newIncidentPage() error { return v.showNewIncident(v.DraftForm("insiden", "")) }

func (v *pageRequest) showNewIncident(f *ui.Form) error {
	if !v.May(domain.KeepPrivacy) {
		return domain.Forbidden.Because("your role may not do this")
	}
	_, list, err := v.AllNames()
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("incident.new"), Lead: v.T("incident.what"), Form: f},
		newIncidentBody(v, f, parts.ColleagueOptions(v.PageRequest, list)))
}

// momentIn reads a day and a time of that day.
func (v *pageRequest) momentIn(f *ui.Form, name string) time.Time {
	day := parts.DayIn(v.PageRequest, f, name)
	clock, err := time.Parse("15:04", parts.TypedTimeOfDay(f.Trim(name+".t")))
	if day.IsZero() || err != nil {
		return day
	}
	return day.Add(time.Duration(clock.Hour())*time.Hour + time.Duration(clock.Minute())*time.Minute)
}

// endIn is momentIn for the end of a span: all of the minute that is named, all
// of the day if no time is, and of what goes on still, until now.
func (v *pageRequest) endIn(f *ui.Form, name string) time.Time {
	begun := v.momentIn(f, name)
	if begun.IsZero() {
		return begun
	}
	end := begun.Add(time.Minute)
	if f.Trim(name+".t") == "" {
		end = begun.AddDate(0, 0, 1)
	}
	if now := v.Now(); end.After(now) && !begun.After(now) {
		return now
	}
	return end
}

func (v *pageRequest) newIncident() error {
	f := v.DraftForm("insiden", "")
	in := ui.Read[privacy.NewBreach](f, "kinds", "how", "measures", "user", "token", "case", "digest")
	in.Known, in.From, in.To = v.momentIn(f, "known"), v.momentIn(f, "from"), v.endIn(f, "to")
	i, err := v.Privacy.NoteIncident(v.Ctx, v.By, in)
	return v.Finish(f, err, v.showNewIncident, "/privasi/insiden/"+i.ID, v.T("incident.made"))
}

func (v *pageRequest) showIncident(f *ui.Form) error {
	i, affected, err := v.Privacy.Affected(v.Ctx, v.By, v.Part("incident"))
	if err != nil {
		return err
	}
	page, rest := parts.PageOf(v.PageRequest, affected, func(a privacy.Affected) string { return string(a.Case) })
	if !f.Bad() {
		f.Set("measures", i.Measures)
	}
	return v.Show(ui.PageProps{Title: v.T("incident.title"), Form: f}, incidentBody(v, f, i, page, len(affected), rest))
}

func (v *pageRequest) changeIncident() error {
	f := v.Form()
	measures, now, yes := f.Trim("measures"), v.Now(), true
	p := privacy.BreachPatch{Measures: &measures}
	switch f.Value("kabar") {
	case "lembaga":
		p.ToldAgency = &now
	case "orang":
		p.ToldPeople = &now
	case "tutup":
		p.Closed = &yes
	}
	_, err := v.Privacy.ChangeIncident(v.Ctx, v.By, v.Part("incident"), v.Version(), p)
	return v.Finish(f, err, v.showIncident, v.Request.URL.Path, v.T("incident.saved"))
}

// affectedList is the list of those affected as a table for a spreadsheet.
func (v *pageRequest) affectedList() error {
	_, affected, err := v.Privacy.Affected(v.Ctx, v.By, v.Part("incident"))
	if err != nil {
		return err
	}
	rows := [][]paging.Cell{paging.Texts(v.T("incident.number"), v.T("incident.name"), v.T("user.unit"), v.T("incident.times"), v.T("incident.first"), v.T("incident.last"))}
	for _, a := range affected {
		rows = append(rows, paging.Texts(a.Number, a.Name, a.Unit, strconv.Itoa(a.Times), v.csvTime(a.First), v.csvTime(a.Last)))
	}
	var file bytes.Buffer
	_ = paging.WriteCSV(&file, ';', rows) // a buffer takes all
	return v.SendSandboxed("text/csv; charset=utf-8", "terdampak.csv", file.Bytes())
}

func (v *pageRequest) csvTime(t time.Time) string { return t.In(v.Zone).Format("2006-01-02 15:04") }

// privacyForm is f sent to an address below that of the case's page.
func (v *pageRequest) privacyForm(f *ui.Form, name string) *ui.Form {
	f.Action = "/kasus/" + v.Part("id") + "/privasi/" + name
	return f
}
