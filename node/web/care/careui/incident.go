package careui

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"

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

func incidentRoutes(r router) {
	r.Page("GET /kasus/{id}/kejadian/baru", (*pageRequest).incidentFormPage, web.OnlyForm, domain.AddToCase)
	r.Page("POST /kasus/{id}/kejadian/baru", (*pageRequest).reportIncident, "reportIncident addCaseIncident", domain.AddToCase)
	r.Page("GET /kasus/{id}/kejadian/{row}", (*pageRequest).reportedIncidentPage, "listIncidentReports", domain.ReadCase)
	r.Page("POST /kasus/{id}/kejadian/{row}", func(v *pageRequest) error { return v.saveRecord(incidentRegister) },
		"editCaseIncident", domain.AddToCase)
	r.Page("POST /kasus/{id}/kejadian/{row}/tindakan", (*pageRequest).handleIncident, "handleIncident", domain.AddToCase)
	r.Page("GET /dampingan/{id}/kejadian", (*pageRequest).incidentFormPage, "getBrief", access.Assist)
	r.Page("POST /dampingan/{id}/kejadian", (*pageRequest).reportIncident, "reportIncident", access.Assist)
}

// incidentRegister corrects what earlier releases and programs have written into the register.
var incidentRegister = careparts.SheetOf("kejadian", "incidents", care.PartWelfare, []careparts.Input{
	{Name: "day", Kind: careparts.InDay, Shown: true},
	{Name: "kind", Kind: careparts.InPick, Label: "incident.kind", List: "incident", Codes: care.IncidentKinds, Names: true},
	{Name: "place", Optional: true},
	{Name: "account", Kind: careparts.InText, Shown: true},
	{Name: "done", Kind: careparts.InText, Optional: true, Shown: true},
	{Name: "told", Optional: true},
}, func(s care.Sheets) care.Sheet[care.Incident] { return s.Incidents }, func(c care.Care) []care.Record[care.Incident] { return c.Incidents })

func (v *pageRequest) reportsAsColleague() bool {
	return v.Request.URL.Path == paths.OwnIncident(v.CaseID())
}

func (v *pageRequest) incidentForm() *ui.Form { return v.DraftForm("care incidents ", v.CaseID()) }

func (v *pageRequest) incidentFormPage() error { return v.showIncidentForm(v.incidentForm()) }

func (v *pageRequest) showIncidentForm(form *ui.Form) error {
	props := ui.PageProps{Title: v.T("front.incident"), Form: form}
	if v.reportsAsColleague() {
		return v.showOwn(http.StatusOK, props, incidentFormBody(v, form, paths.Brief(v.CaseID())))
	}
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	if !f.MayAdd() {
		return v.Redirect(v.CasePath("layanan") + "#kejadian")
	}
	return v.Show(props, incidentFormBody(v, form, v.CasePath()))
}

func (v *pageRequest) reportIncident() error {
	form := v.incidentForm()
	in := ui.Read[caseload.IncidentReport](form, "place", "told", "serious")
	in.Event, in.Account, in.Done = form.Value("kind"), parts.LongText(form, "account"), parts.LongText(form, "done")
	var i caseload.ReportedIncident
	var err error
	if in.At, err = v.Moment(form, "day"); err == nil {
		i, err = v.Cases.ReportIncident(v.Ctx, v.By, v.CaseID(), in)
	}
	if err != nil {
		return v.ShowFaults(form, web.FaultsAt(web.FaultsAt(err, "kind", "event"), "day", "at"), v.showIncidentForm)
	}
	if v.reportsAsColleague() {
		return v.FormDone(form, paths.Brief(v.CaseID()), v.T("incident.report.saved"))
	}
	return v.FormDone(form, v.CasePath("kejadian", i.ID), v.T("incident.report.saved"))
}

func (v *pageRequest) reportedIncidentPage() error {
	if v.Query("ubah") != "" {
		return v.recordPage(incidentRegister, nil, nil)
	}
	return v.showReportedIncident(v.handlingForm())
}

func (v *pageRequest) handlingForm() *ui.Form {
	form := v.DraftForm("kejadian "+v.Part("row"), v.CaseID())
	form.Action = v.CasePath("kejadian", v.Part("row"), "tindakan")
	return form
}

func (v *pageRequest) showReportedIncident(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	all, err := v.Cases.Incidents(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	i, found := domain.First(all, func(i caseload.ReportedIncident) bool { return i.ID == v.Part("row") })
	if !found {
		return domain.NotFound.Because("there is no such record")
	}
	props := ui.PageProps{Title: v.T("incident.group"), Head: v.incidentName(i), Lead: v.incidentByline(i), Form: form}
	return v.Show(props, reportedIncidentBody(v, form, f, i))
}

func (v *pageRequest) handleIncident() error {
	form := v.handlingForm()
	in := ui.Read[caseload.IncidentHandling](form, "next", "due")
	in.Done = parts.LongText(form, "done")
	_, err := v.Cases.HandleIncident(v.Ctx, v.By, v.CaseID(), v.Part("row"), in)
	if errors.Is(err, domain.Conflict) { // what was typed stays as a draft
		return v.Done(v.CasePath("kejadian", v.Part("row")), v.ErrorText(err))
	}
	return v.Finish(form, err, v.showReportedIncident, v.CasePath(), v.T("incident.handled"))
}

func (v *pageRequest) incidentName(i caseload.ReportedIncident) string {
	if i.Event == "" || i.Event == "lainnya" {
		return v.T("incident.group")
	}
	return v.Code("event", i.Event)
}

func (v *pageRequest) incidentWhen(i caseload.ReportedIncident) string {
	if i.At.IsZero() {
		return v.Day(i.Day)
	}
	return v.DayAndTime(i.At)
}

func (v *pageRequest) incidentReporter(i caseload.ReportedIncident) string {
	return format.JoinNonEmpty(v.Author(i.By, i.Balai, i.Written), v.Code("staff.profession", i.Profession))
}

func (v *pageRequest) incidentByline(i caseload.ReportedIncident) string {
	return i18n.Dotted(format.Capitalize(v.incidentWhen(i)), i.Place, v.incidentReporter(i))
}

// incidentCorrection leads to where the reader can correct an incident, or is "".
func (v *pageRequest) incidentCorrection(f web.CaseFile, i caseload.ReportedIncident) string {
	switch {
	case !f.MayAdd() || i.Balai != v.Balai:
	case i.Note == "" && f.Case.State != domain.Open: // it stays as it was offered
	case i.Note == "":
		return v.CasePath("kejadian", i.ID) + "?ubah=1"
	case i.By == v.By.User:
		return v.CasePath("catatan") + "?perbaiki=" + string(i.Note)
	}
	return ""
}

// incidentLine is an incident in the tab of services, with what is left to do.
func (v *pageRequest) incidentLine(i caseload.ReportedIncident, mayAdd bool) (string, ui.LineProps) {
	p := ui.LineProps{Href: v.CasePath("kejadian", i.ID), Note: v.incidentWhen(i), What: "“" + format.Excerpt(i.Account, 2*web.FrontNeedLetters) + "”"}
	if i.Hidden {
		p.What = v.T("casefile.hidden")
	}
	switch h := i.Handling; {
	case i.Waits:
		p.When, p.Danger, p.Act = v.T("incident.waits"), true, ui.GoTo(p.Href, v.T("today.act.incident"))
	case i.IsOpen():
		p.When, p.WhenNote, p.Late = h.Next, v.T("incident.until", "day", i18n.ShortDate(v.Ctx, h.Due.In(v.Zone))), h.Due < v.Today()
		if mayAdd {
			p.Act = ui.PostTo(v.CasePath("tugas", string(h.Task), "selesai"), v.T("incident.finish"), "kembali", v.CasePath("layanan")).About(h.Next)
		}
	}
	return v.incidentName(i), p
}

// incidentsOfCase is the group Kejadian of the tab of services.
func (v *pageRequest) incidentsOfCase(mayAdd bool) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		all, err := v.Cases.Incidents(v.Ctx, v.By, v.CaseID())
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
