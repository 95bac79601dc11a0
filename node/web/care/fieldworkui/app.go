package fieldworkui

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/ui"
)

// appSetup is the type Setup of the script.
type appSetup struct {
	Words           map[string]string                      `json:"words"`
	Entries         forms.Form                             `json:"entries"`
	Dangers         []dangerWords                          `json:"dangers"`
	Incidents       map[string]incidentDangers             `json:"incidents"`
	Confidentiality map[string]domain.ConfidentialityGroup `json:"secrecy"`
	ConsentText     string                                 `json:"consentText"`
	TrainingCookie  string                                 `json:"trainingCookie"`
}

type dangerWords struct {
	Kind   danger.Kind `json:"kind"`
	Name   string      `json:"name"`
	Advice string      `json:"advice"`
}

// incidentDangers are the dangers that one kind of incident signals, by the answer whether it is serious. Each may be empty.
type incidentDangers struct {
	Serious  danger.Kind `json:"serious"`
	Ordinary danger.Kind `json:"ordinary"`
}

// dangersOfIncidents gives the script the rule by which the node marks a person. The event "" is one that is not chosen yet.
func dangersOfIncidents() map[string]incidentDangers {
	all := map[string]incidentDangers{}
	for _, event := range append(caseload.IncidentEvents(), "") {
		all[event] = incidentDangers{
			Serious:  caseload.IncidentReport{Event: event, Serious: true}.Fears(),
			Ordinary: caseload.IncidentReport{Event: event}.Fears(),
		}
	}
	return all
}

// appPage is stored unencrypted, so it is the same for everybody.
func (v *pageRequest) appPage() error {
	if v.Practice { // the script would touch what this browser keeps for the real balai
		return v.showRefusal(v.T("fieldapp.training"))
	}
	setup := appSetup{
		Words: i18n.ForScript(v.Ctx, "fieldapp."), Entries: v.entryForms(), Confidentiality: map[string]domain.ConfidentialityGroup{},
		ConsentText: consentparts.Text, TrainingCookie: v.TrainingCookie(), Incidents: dangersOfIncidents(),
	}
	for _, kind := range danger.Kinds {
		setup.Dangers = append(setup.Dangers, dangerWords{kind, kind.Name().In(v.Lang), danger.Advice([]danger.Kind{kind}, v.Lang)})
	}
	for _, category := range domain.Categories() {
		if category.Confidentiality != "" {
			setup.Confidentiality[category.Code] = category.Confidentiality
		}
	}
	text, err := json.Marshal(setup)
	header := v.Response.Header()
	header.Set("Content-Security-Policy", header.Get("Content-Security-Policy")+"; manifest-src 'self'")
	v.By = domain.Actor{}
	return v.Present(err, ui.PageProps{Title: v.T("fieldwork.title")}, ui.FieldApp(string(text), v.T("fieldwork.noscript")))
}

func (v *pageRequest) showRefusal(why string) error {
	return v.Show(ui.PageProps{Title: v.T("fieldwork.title")}, refusalBody(v, why))
}

// choosePeople hands a selection of the case list to the script, which asks before it takes anybody.
func (v *pageRequest) choosePeople() error {
	if !v.May(domain.AddToCase) {
		return errRole
	}
	f := v.Form()
	ids := ui.Chosen[domain.CaseID](f, "kasus")
	rule, err := v.Fieldwork.Rule(v.Ctx, v.By)
	if err == nil && f.Value("semua") == "1" {
		ids, err = v.Lists.Matches(v.Ctx, v.By, f.Value("saring"), fieldwork.MaxPeople)
	}
	if err != nil {
		return err
	}
	if !rule.Allowed {
		return v.showRefusal(v.T("fieldwork.askhead"))
	}
	if err := fieldwork.CheckSelection(ids); err != nil {
		return v.showRefusal(v.explain(err))
	}
	return v.Redirect(appPath + "#ambil=" + strings.Join(domain.StringsOf(ids...), ","))
}

func (v *pageRequest) manifest() error {
	return v.sendJSON(http.StatusOK, map[string]any{
		"name": i18n.Dotted("SERASI", v.T("fieldwork.title")), "short_name": "SERASI",
		"start_url": appPath, "scope": "/", "display": "standalone", // the scope includes signing in and the case list
		"icons": []map[string]string{
			{"src": appPath + "/ikon-192.png", "sizes": "192x192", "type": "image/png"},
			{"src": appPath + "/ikon-512.png", "sizes": "512x512", "type": "image/png"},
		},
	})
}

//go:embed icon.svg
var iconFile []byte

func (v *pageRequest) icon() error { return v.SendBytes("image/svg+xml", iconFile) }

func (v *pageRequest) takePack() error {
	f := v.Form()
	in := fieldwork.NewFieldPack{Device: f.Value("device"), Label: f.Trim("label")}
	for id := range strings.FieldsFuncSeq(f.Value("cases"), func(r rune) bool { return r == ',' }) {
		in.Cases = append(in.Cases, domain.CaseID(id))
	}
	return v.answerScript(v.Fieldwork.Take(v.Ctx, v.By, in, v.Lang))
}

func (v *pageRequest) packStatus() error {
	return v.answerScript(v.Fieldwork.Status(v.Ctx, v.By, v.Query("paket")))
}

func (v *pageRequest) receiveEntry() error {
	f := v.Form()
	clock, _ := time.Parse(time.RFC3339, f.Value("clock")) // an unreadable clock is a wrong clock
	in := fieldwork.SealedEntry{Writer: domain.UserID(f.Value("writer")), Sealed: f.Value("sealed"), Clock: clock}
	return v.answerScript(v.Fieldwork.Receive(v.Ctx, v.By, in))
}

// answerScript puts into JSON the refusals that a worker can act on. Any other error gets its usual page and log line.
func (v *pageRequest) answerScript(result any, err error) error {
	if errors.Is(err, domain.Invalid) || errors.Is(err, domain.Conflict) {
		return v.sendJSON(http.StatusUnprocessableEntity, map[string]string{"error": v.explain(err)})
	}
	if err != nil {
		return err
	}
	return v.sendJSON(http.StatusOK, result)
}

func (v *pageRequest) explain(err error) string {
	if faults := domain.FieldErrors(err); len(faults) > 0 {
		return v.Say(faults[0].Words)
	}
	return v.ErrorText(err)
}

func (v *pageRequest) sendJSON(status int, content any) error {
	text, err := json.Marshal(content)
	if err != nil {
		return fmt.Errorf("answer the field page: %w", err)
	}
	v.Response.Header().Set("Content-Type", "application/json")
	v.Response.WriteHeader(status)
	_, _ = v.Response.Write(text) // if this is lost, the phone asks again
	return nil
}
