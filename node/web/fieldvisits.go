package web

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"io"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const fieldVisitPath = "/lapangan"

func (s *Site) fieldVisitRoutes() {
	s.page("GET /lapangan", (*visit).fieldVisitPage, "listAssisted getOfflineRule listOverdueVisits", access.Assist, access.AllowOffline)
	s.page("POST /lapangan", (*visit).addFieldVisit, "addOwnNote", access.Assist, access.AllowOffline)
	s.page("GET /lapangan/luring", (*visit).offlinePage, OnlyForm, noRight)
	s.open("GET /lapangan/pekerja.js", (*visit).offlineWorker, onlyAsset)
	s.page("GET /lapangan/peramban", (*visit).visitsOfBrowser, onlyAsset, noRight)
	s.page("POST /lapangan/kirim", (*visit).receiveSealedVisit, "sendSealedVisit", access.Assist)
	s.page("POST /lapangan/izin", (*visit).allowOffline, "setOfflineRule", access.AllowOffline)
	s.page("POST /lapangan/alihkan", (*visit).passVisit, "passVisit", access.AllowOffline)
	s.setting(fieldVisitPath, (*visit).offlineState)
}

// fieldState is what a page knows about the visits of its reader.
type fieldState struct {
	ui.OfflineProps
	unfiled []caseload.Draft
	overdue []ui.Option // for the head: the visits that colleagues have not filed
	workers []ui.Option // and who can take one over
}

func (v *visit) fieldState() (state fieldState, err error) {
	rule, err := v.cfg.Cases.Assistance().Offline(v.ctx, v.by)
	if err != nil {
		return state, err
	}
	state.User, state.Key, state.TrainingCookie = string(v.by.User), rule.Key, v.trainingCookie()
	drafts, err := v.cfg.Cases.Drafts(v.ctx, v.by)
	state.unfiled = slices.DeleteFunc(drafts, func(d caseload.Draft) bool { return !d.IsVisit() })
	return state, err
}

// fieldStateOfDay is for the first page, which must open whatever else fails.
func (v *visit) fieldStateOfDay() fieldState {
	if !v.may(access.Assist) || v.cfg.Practice {
		return fieldState{}
	}
	state, err := v.fieldState()
	v.warnIf(err, "the visits from the field could not be read")
	return state
}

func (v *visit) ownPeoplePath() string {
	if v.onlyAssists() {
		return assistedPath
	}
	return "/kasus"
}

func unfiledVisitPath(d caseload.Draft) string {
	return fieldVisitPath + "?draf=" + strings.TrimPrefix(d.Form, caseload.UnfiledVisit)
}

// unfiledDraft is the name of the draft that the address names, or "".
func (v *visit) unfiledDraft() string {
	if !casework.IsID(v.query("draf")) {
		return ""
	}
	return caseload.UnfiledVisit + v.query("draf")
}

// fieldVisitForm is a new visit, or the unfiled one that the address names.
func (v *visit) fieldVisitForm() *ui.Form {
	if v.unfiledDraft() == "" {
		return v.plain()
	}
	f := v.form(v.unfiledDraft(), "")
	f.Action, f.Draft = v.r.URL.RequestURI(), "" // saving as one types would overwrite the only copy
	if day := f.Value("day"); day != "" {
		f.SetDate("at", day)
	}
	return f
}

func (v *visit) fieldVisitPage() error { return v.showFieldVisit(v.fieldVisitForm()) }

func (v *visit) showFieldVisit(f *ui.Form) error {
	state, err := v.fieldState()
	if err != nil {
		return err
	}
	state.Keep = true
	if err := v.addOverdueVisits(&state); err != nil {
		return err
	}
	if v.may(access.AllowOffline) && !v.may(access.Assist) {
		return v.show(ui.PageProps{Title: v.t("offline.rule")}, offlineRule(v, state))
	}
	people, err := v.cfg.Cases.Assistance().People(v.ctx, v.by)
	if err != nil {
		return err
	}
	options := []ui.Option{{Label: v.t("team.choose")}}
	for _, p := range people {
		options = append(options, ui.Option{Value: p.Number, Label: words.Dotted(p.Name, p.Number)})
	}
	return v.show(ui.PageProps{Title: v.t("offline.title"), Form: f}, fieldVisitBody(v, f, state, options))
}

func (v *visit) addFieldVisit() (err error) {
	f, assistance := v.fieldVisitForm(), v.cfg.Cases.Assistance()
	id := assistance.CaseNumbered(v.by, cmp.Or(f.Trim("number"), f.Value("who")))
	note := caseload.OwnNote{Kind: "visit", Text: longText(f, "text")}
	if note.At, err = v.moment(f, "at"); id == "" {
		err = casework.Faulty(casework.Fault{Field: "who", Words: "is not in the list"})
	}
	if err == nil {
		_, err = assistance.AddNote(v.ctx, v.by, id, note)
	}
	if err != nil {
		return v.showFaults(f, err, v.showFieldVisit)
	}
	f.Draft = v.unfiledDraft()
	return v.done(f, fieldVisitPath, v.t("assist.saved"))
}

func (v *visit) addOverdueVisits(state *fieldState) error {
	if !v.may(access.AllowOffline) {
		return nil
	}
	visits, err := v.cfg.Cases.Assistance().OverdueVisits(v.ctx, v.by)
	if err != nil || len(visits) == 0 {
		return err
	}
	for _, x := range visits {
		state.overdue = append(state.overdue, ui.Option{Value: x.ID, Label: words.Dotted(x.Holder, words.Time(v.ctx, x.Since))})
	}
	state.workers, err = v.workerOptions()
	return err
}

func (v *visit) passVisit() error {
	f := v.plain()
	err := v.cfg.Cases.Assistance().PassVisit(v.ctx, v.by, f.Value("visit"), casework.UserID(f.Value("to")))
	return v.pressed(err, fieldVisitPath, v.t("offline.passed"))
}

// offlinePage is the form that a telephone stores. It names nobody, and its writer by initials only.
func (v *visit) offlinePage() error {
	state, err := v.fieldState()
	if err != nil {
		return err
	}
	if state.Key == "" || v.cfg.Practice || !v.may(access.Assist) {
		return casework.Forbidden.Because("this balai does not let your telephone keep visits")
	}
	f := v.plain()
	writer := casework.Person{Claims: []casework.Claim{{Kind: casework.ClaimName, Value: v.by.Name}}}.Initials()
	f.Action, v.by = fieldVisitPath, casework.Actor{}
	props := ui.PageProps{Title: v.t("offline.title"), Lead: v.t("offline.lead") + " " + v.t("offline.writer", "initials", writer)}
	return v.show(props, offlineBody(v, f, state.OfflineProps))
}

// visitsOfBrowser lets any page load the script that sends visits, if its browser keeps some.
func (v *visit) visitsOfBrowser() error {
	p := ui.OfflineProps{User: string(v.by.User), TrainingCookie: v.trainingCookie()}
	if v.may(access.Assist) {
		rule, err := v.cfg.Cases.Assistance().Offline(v.ctx, v.by)
		if err != nil {
			return err
		}
		p.Key = rule.Key
	}
	data := p.Data(v.ctx)
	data["src"] = partFiles["offline.js"]
	v.w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(v.w).Encode(data) // fails only if the reader has gone
	return nil
}

//go:embed offlineworker.js
var offlineWorkerScript []byte

// offlineWorker has an address that never changes, because browsers look there for a newer one.
func (v *visit) offlineWorker() error {
	v.w.Header().Set("Service-Worker-Allowed", fieldVisitPath)
	return v.sendBytes(typeOf(".js"), offlineWorkerScript)
}

func (v *visit) receiveSealedVisit() error {
	receipt, err := v.cfg.Cases.Assistance().ReceiveVisit(v.ctx, v.by, v.plain().Value("sealed"))
	if err != nil {
		return err
	}
	word := "unfiled"
	if receipt.Filed {
		word = "filed"
	}
	_, _ = io.WriteString(v.w, word) // if this is lost, the telephone asks again
	return nil
}

func (v *visit) allowOffline() error {
	_, err := v.cfg.Cases.Assistance().AllowOffline(v.ctx, v.by, v.plain().Value("allowed") == "yes")
	return v.pressed(err, fieldVisitPath, "")
}
