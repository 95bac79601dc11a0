package tasklistui

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"io"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

func fieldVisitRoutes(r router) {
	r.Page("GET /lapangan", (*pageRequest).fieldVisitPage, "listAssisted getOfflineRule listOverdueVisits", access.Assist, access.AllowOffline)
	r.Page("POST /lapangan", (*pageRequest).addFieldVisit, "addOwnNote", access.Assist, access.AllowOffline)
	r.Page("GET /lapangan/luring", (*pageRequest).offlinePage, web.OnlyForm, web.NoRight)
	r.Open("GET /lapangan/pekerja.js", (*pageRequest).offlineWorker, web.OnlyAsset)
	r.Page("GET /lapangan/peramban", (*pageRequest).visitsOfBrowser, web.OnlyAsset, web.NoRight)
	r.Page("POST /lapangan/kirim", (*pageRequest).receiveSealedVisit, "sendSealedVisit", access.Assist)
	r.Page("POST /lapangan/izin", (*pageRequest).allowOffline, "setOfflineRule", access.AllowOffline)
	r.Page("POST /lapangan/alihkan", (*pageRequest).passVisit, "passVisit", access.AllowOffline)
	r.Setting(paths.FieldVisit, (*pageRequest).offlineState)
}

const fieldPagePath = "/lapangan/bawa"

// usesFieldPage reports whether the field page takes the place of the offline note for this reader.
func (v *pageRequest) usesFieldPage() bool {
	if v.Fieldwork == nil || v.Practice || !v.May(domain.AddToCase) {
		return false
	}
	rule, err := v.Fieldwork.Rule(v.Ctx, v.By)
	v.WarnIf(err, "the rule for field work could not be read")
	return rule.Allowed
}

// fieldState is what a page knows about the visits of its reader.
type fieldState struct {
	ui.OfflineProps
	unfiled []caseload.Draft
	overdue []ui.Option // for the head: the visits that colleagues have not filed
	workers []ui.Option // and who can take one over
}

func (v *pageRequest) fieldState() (state fieldState, err error) {
	rule, err := v.Cases.Assistance().Offline(v.Ctx, v.By)
	if err != nil {
		return state, err
	}
	state.User, state.Key, state.TrainingCookie = string(v.By.User), rule.Key, v.TrainingCookie()
	state.unfiled, err = v.Cases.Drafts().Visits(v.By)
	return state, err
}

// fieldStateOfDay is for the first page, which must open whatever else fails.
func (v *pageRequest) fieldStateOfDay() fieldState {
	if !v.May(access.Assist) || v.Practice {
		return fieldState{}
	}
	state, err := v.fieldState()
	v.WarnIf(err, "the visits from the field could not be read")
	return state
}

func (v *pageRequest) ownPeoplePath() string {
	if v.onlyAssists() {
		return paths.Assisted
	}
	return "/kasus"
}

func unfiledVisitPath(d caseload.Draft) string {
	return paths.FieldVisit + "?draf=" + strings.TrimPrefix(d.Form, caseload.UnfiledVisit)
}

// unfiledDraft is the name of the draft that the address names, or "".
func (v *pageRequest) unfiledDraft() string {
	if !domain.IsID(v.Query("draf")) {
		return ""
	}
	return caseload.UnfiledVisit + v.Query("draf")
}

// fieldVisitForm is a new visit, or the unfiled one that the address names.
func (v *pageRequest) fieldVisitForm() *ui.Form {
	if v.unfiledDraft() == "" {
		return v.Form()
	}
	f := v.DraftForm(v.unfiledDraft(), "")
	f.Action, f.Draft = v.Request.URL.RequestURI(), "" // saving as one types would overwrite the only copy
	if day := f.Value("day"); day != "" {
		f.SetDate("at", day)
	}
	return f
}

// withoutDraft is for a form that the browser seals and sends by itself. The node never sees that form being saved,
// so a draft would offer the sent visit again. The browser keeps what is being typed instead (parts/offline.js).
func withoutDraft(form templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return form.Render(ui.WithDrafts(ctx, nil), w) })
}

// fieldVisitPage leads to the field page, unless the reader has something to do here. The field page links back with
// a query, for a note about somebody who cannot be taken along.
func (v *pageRequest) fieldVisitPage() error {
	if v.Request.URL.RawQuery != "" || v.May(access.AllowOffline) || !v.usesFieldPage() {
		return v.showFieldVisit(v.fieldVisitForm())
	}
	state, err := v.fieldState()
	if err != nil {
		return err
	}
	if len(state.unfiled) > 0 {
		return v.showFieldVisit(v.fieldVisitForm())
	}
	return v.Redirect(fieldPagePath)
}

func (v *pageRequest) showFieldVisit(f *ui.Form) error {
	state, err := v.fieldState()
	if err != nil {
		return err
	}
	state.Keep = true
	if err := v.addOverdueVisits(&state); err != nil {
		return err
	}
	if v.May(access.AllowOffline) && !v.May(access.Assist) {
		return v.Show(ui.PageProps{Title: v.T("offline.rule")}, offlineRule(v, state))
	}
	people, err := v.Cases.Assistance().People(v.Ctx, v.By)
	if err != nil {
		return err
	}
	options := []ui.Option{{Label: v.T("team.choose")}}
	for _, p := range people {
		options = append(options, ui.Option{Value: p.Number, Label: i18n.Dotted(p.Name, p.Number)})
	}
	return v.Show(ui.PageProps{Title: v.T("offline.title"), Form: f}, fieldVisitBody(v, f, state, options))
}

func (v *pageRequest) addFieldVisit() (err error) {
	f, assistance := v.fieldVisitForm(), v.Cases.Assistance()
	id := assistance.CaseNumbered(v.By, cmp.Or(f.Trim("number"), f.Value("who")))
	note := caseload.OwnNote{Kind: "visit", Text: parts.LongText(f, "text")}
	if note.At, err = v.Moment(f, "at"); id == "" {
		err = domain.JoinFieldErrors(domain.FieldError{Field: "who", Words: "is not in the list"})
	}
	if err == nil {
		_, err = assistance.AddNote(v.Ctx, v.By, id, note)
	}
	if err != nil {
		return v.ShowFaults(f, err, v.showFieldVisit)
	}
	f.Draft = v.unfiledDraft()
	return v.FormDone(f, paths.FieldVisit, v.T("assist.saved"))
}

func (v *pageRequest) addOverdueVisits(state *fieldState) error {
	if !v.May(access.AllowOffline) {
		return nil
	}
	visits, err := v.Cases.Assistance().OverdueVisits(v.Ctx, v.By)
	if err != nil || len(visits) == 0 {
		return err
	}
	for _, x := range visits {
		state.overdue = append(state.overdue, ui.Option{Value: x.ID, Label: i18n.Dotted(x.Holder, i18n.Time(v.Ctx, x.Since))})
	}
	state.workers, err = reportparts.WorkerOptions(v.PageRequest, v.Registers)
	return err
}

func (v *pageRequest) passVisit() error {
	f := v.Form()
	err := v.Cases.Assistance().PassVisit(v.Ctx, v.By, f.Value("visit"), domain.UserID(f.Value("to")))
	return v.Pressed(err, paths.FieldVisit, v.T("offline.passed"))
}

// offlinePage is the form that a telephone stores. It names nobody, and its writer by initials only.
func (v *pageRequest) offlinePage() error {
	state, err := v.fieldState()
	if err != nil {
		return err
	}
	if state.Key == "" || v.Practice || !v.May(access.Assist) {
		return domain.Forbidden.Because("this balai does not let your phone keep visits")
	}
	f := v.Form()
	writer := domain.Person{Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: v.By.Name}}}.Initials()
	f.Action, v.By = paths.FieldVisit, domain.Actor{}
	props := ui.PageProps{Title: v.T("offline.title"), Lead: v.T("offline.lead") + " " + v.T("offline.writer", "initials", writer)}
	return v.Show(props, offlineBody(v, f, state.OfflineProps))
}

// visitsOfBrowser lets any page load the script that sends visits, if its browser keeps some.
func (v *pageRequest) visitsOfBrowser() error {
	p := ui.OfflineProps{User: string(v.By.User), TrainingCookie: v.TrainingCookie()}
	if v.May(access.Assist) {
		rule, err := v.Cases.Assistance().Offline(v.Ctx, v.By)
		if err != nil {
			return err
		}
		p.Key = rule.Key
	}
	data := p.Data(v.Ctx)
	data["src"] = web.PartFiles["offline.js"]
	v.Response.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(v.Response).Encode(data) // fails only if the reader has gone
	return nil
}

//go:embed offlineworker.js
var offlineWorkerScript []byte

// offlineWorker has an address that never changes, because browsers look there for a newer one.
func (v *pageRequest) offlineWorker() error {
	v.Response.Header().Set("Service-Worker-Allowed", paths.FieldVisit)
	return v.SendBytes(web.MediaTypeOf(".js"), offlineWorkerScript)
}

func (v *pageRequest) receiveSealedVisit() error {
	receipt, err := v.Cases.Assistance().ReceiveVisit(v.Ctx, v.By, v.Form().Value("sealed"))
	if err != nil {
		return err
	}
	word := "unfiled"
	if receipt.Filed {
		word = "filed"
	}
	_, _ = io.WriteString(v.Response, word) // if this is lost, the telephone asks again
	return nil
}

func (v *pageRequest) allowOffline() error {
	_, err := v.Cases.Assistance().AllowOffline(v.Ctx, v.By, v.Form().Value("allowed") == "yes")
	return v.Pressed(err, paths.FieldVisit, "")
}

func (v *pageRequest) offlineState() (ui.Setting, error) {
	rule, err := v.Cases.Assistance().Offline(v.Ctx, v.By)
	return v.SwitchedSetting(rule.Allowed, "settings.allowed", "settings.forbidden"), err
}
