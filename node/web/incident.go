package web

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"

	"github.com/a-h/templ"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) incidentRoutes() {
	s.leadsTo("GET /kasus/{id}/kejadian", "layanan#kejadian", "listIncidentReports listCaseIncidents", casework.ReadCase)
	s.page("GET /kasus/{id}/kejadian/baru", (*visit).incidentFormPage, OnlyForm, casework.AddToCase)
	s.page("POST /kasus/{id}/kejadian/baru", (*visit).reportIncident, "reportIncident addCaseIncident", casework.AddToCase)
	s.page("GET /kasus/{id}/kejadian/{row}", (*visit).reportedIncidentPage, "listIncidentReports", casework.ReadCase)
	s.page("POST /kasus/{id}/kejadian/{row}", func(v *visit) error { return v.saveRecord(incidentRegister) }, "editCaseIncident", casework.AddToCase)
	s.page("POST /kasus/{id}/kejadian/{row}/tindakan", (*visit).handleIncident, "handleIncident", casework.AddToCase)
	s.page("GET /dampingan/{id}/kejadian", (*visit).incidentFormPage, "getBrief", access.Assist)
	s.page("POST /dampingan/{id}/kejadian", (*visit).reportIncident, "reportIncident", access.Assist)
}

// incidentRegister corrects what earlier releases and programs have written into the register.
var incidentRegister = sheetOf("kejadian", "incidents", care.PartWelfare, []careInput{
	{name: "day", kind: inDay, shown: true},
	{name: "kind", kind: inPick, label: "incident.kind", list: "incident", codes: care.IncidentKinds, names: true},
	{name: "place", optional: true},
	{name: "account", kind: inText, shown: true},
	{name: "done", kind: inText, optional: true, shown: true},
	{name: "told", optional: true},
}, func(s care.Sheets) care.Sheet[care.Incident] { return s.Incidents }, func(c care.Care) []care.Record[care.Incident] { return c.Incidents })

// ownIncidentPath is the form of an incident for a profession that reads no files.
func ownIncidentPath(id casework.CaseID) string { return briefPath(id) + "/kejadian" }

func (v *visit) reportsAsColleague() bool { return v.r.URL.Path == ownIncidentPath(v.caseID()) }

// incidentForm keeps a draft for those who may have one under the case.
func (v *visit) incidentForm() *ui.Form {
	if v.reportsAsColleague() {
		return v.plain()
	}
	return v.form("care incidents ", v.caseID())
}

func (v *visit) incidentFormPage() error { return v.showIncidentForm(v.incidentForm()) }

func (v *visit) showIncidentForm(form *ui.Form) error {
	props := ui.PageProps{Title: v.t("front.incident"), Form: form}
	if v.reportsAsColleague() {
		return v.showOwn(http.StatusOK, props, incidentFormBody(v, form, briefPath(v.caseID())))
	}
	f, err := v.file()
	if err != nil {
		return err
	}
	if !f.mayAdd() {
		return v.to(v.casePath("layanan") + "#kejadian")
	}
	return v.show(props, incidentFormBody(v, form, v.casePath()))
}

func (v *visit) reportIncident() error {
	form := v.incidentForm()
	in := ui.Read[caseload.IncidentReport](form, "place", "told", "serious")
	in.Event, in.Account, in.Done = form.Value("kind"), longText(form, "account"), longText(form, "done")
	var i caseload.ReportedIncident
	var err error
	if in.At, err = v.moment(form, "day"); err == nil {
		i, err = v.cfg.Cases.ReportIncident(v.ctx, v.by, v.caseID(), in)
	}
	if err != nil {
		return v.showFaults(form, faultsAt(faultsAt(err, "kind", "event"), "day", "at"), v.showIncidentForm)
	}
	if v.reportsAsColleague() {
		return v.done(form, briefPath(v.caseID()), v.t("incident.report.saved"))
	}
	return v.done(form, v.casePath("kejadian", i.ID), v.t("incident.report.saved"))
}

func (v *visit) reportedIncidentPage() error {
	if v.query("ubah") != "" {
		return v.recordPage(incidentRegister, nil, nil)
	}
	return v.showReportedIncident(v.handlingForm())
}

func (v *visit) handlingForm() *ui.Form {
	form := v.form("kejadian "+v.part("row"), v.caseID())
	form.Action = v.casePath("kejadian", v.part("row"), "tindakan")
	return form
}

func (v *visit) showReportedIncident(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	all, err := v.cfg.Cases.Incidents(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	i, found := casework.First(all, func(i caseload.ReportedIncident) bool { return i.ID == v.part("row") })
	if !found {
		return casework.NotFound.Because("there is no such record")
	}
	props := ui.PageProps{Title: v.t("incident.group"), Head: v.incidentName(i), Lead: v.incidentByline(i), Form: form}
	return v.show(props, reportedIncidentBody(v, form, f, i))
}

func (v *visit) handleIncident() error {
	form := v.handlingForm()
	in := ui.Read[caseload.IncidentHandling](form, "next", "due")
	in.Done = longText(form, "done")
	_, err := v.cfg.Cases.HandleIncident(v.ctx, v.by, v.caseID(), v.part("row"), in)
	if errors.Is(err, casework.Conflict) { // what was typed stays as a draft
		return v.done(nil, v.casePath("kejadian", v.part("row")), v.say(err))
	}
	return v.finish(form, err, v.showReportedIncident, v.casePath(), v.t("incident.handled"))
}

func (v *visit) incidentName(i caseload.ReportedIncident) string {
	if i.Event == "" || i.Event == "lainnya" {
		return v.t("incident.group")
	}
	return v.code("event", i.Event)
}

func (v *visit) incidentWhen(i caseload.ReportedIncident) string {
	if i.At.IsZero() {
		return v.day(i.Day)
	}
	return v.dayAndTime(i.At)
}

func (v *visit) incidentReporter(i caseload.ReportedIncident) string {
	return joinNonEmpty(v.nameOrBalai(i.By, i.Balai), v.code("staff.profession", i.Profession))
}

func (v *visit) incidentByline(i caseload.ReportedIncident) string {
	return words.Dotted(withCapital(v.incidentWhen(i)), i.Place, v.incidentReporter(i))
}

// incidentCorrection leads to where the reader can correct an incident, or is "".
func (v *visit) incidentCorrection(f caseFile, i caseload.ReportedIncident) string {
	switch {
	case !f.mayAdd() || i.Balai != v.cfg.Balai:
	case i.Note == "" && f.Case.State != casework.Open: // it stays as it was offered
	case i.Note == "":
		return v.casePath("kejadian", i.ID) + "?ubah=1"
	case i.By == v.by.User:
		return v.casePath("catatan") + "?perbaiki=" + string(i.Note)
	}
	return ""
}

// incidentLine is an incident in the tab of services, with what is left to do.
func (v *visit) incidentLine(i caseload.ReportedIncident, mayAdd bool) (string, ui.LineProps) {
	p := ui.LineProps{Href: v.casePath("kejadian", i.ID), Note: v.incidentWhen(i), What: "“" + excerpt(i.Account, 2*frontNeedLetters) + "”"}
	if i.Hidden {
		p.What = v.t("casefile.hidden")
	}
	switch h := i.Handling; {
	case i.Waits:
		p.When, p.Late, p.Act = v.t("incident.waits"), true, ui.GoTo(p.Href, v.t("today.act.incident"))
	case i.IsOpen():
		p.When, p.WhenNote, p.Late = h.Next, v.t("incident.until", "day", words.ShortDate(v.ctx, h.Due.In(v.cfg.Zone))), h.Due < v.thisDay()
		if mayAdd {
			p.Act = ui.PostTo(v.casePath("tugas", string(h.Task), "selesai"), v.t("incident.finish"), "kembali", v.casePath("layanan")).About(h.Next)
		}
	}
	return v.incidentName(i), p
}

// incidentsOfCase is the group Kejadian of the tab of services.
func (v *visit) incidentsOfCase(mayAdd bool) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		all, err := v.cfg.Cases.Incidents(v.ctx, v.by, v.caseID())
		if err != nil {
			return err
		}
		open := slices.IndexFunc(all, func(i caseload.ReportedIncident) bool { return !i.IsOpen() })
		if open < 0 {
			open = len(all)
		}
		return incidentGroup(v, all[:open], all[open:], mayAdd).Render(ctx, w)
	})
}

// plainNoteKinds are the kinds of note that a form offers. An incident, a conference and a rapid
// assessment have forms of their own, so only a correction keeps such a kind.
func (v *visit) plainNoteKinds(kinds []string) []string {
	return slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return kind != "progress" && kind != "visit" && v.query("perbaiki") == "" })
}
