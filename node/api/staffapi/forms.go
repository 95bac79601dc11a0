package staffapi

import (
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// FormCalls returns the calls about forms and assessments.
func FormCalls(forms *caseload.Forms) Calls {
	return func(a *API) { formCalls{a, forms}.formRoutes() }
}

type formCalls struct {
	*API
	forms *caseload.Forms
}

func (a formCalls) formRoutes() {
	r, library := a.chapter("forms"), a.forms
	sheetID := func(c call) forms.InstanceID { return forms.InstanceID(c.param("sheet")) }
	answerETag := etag(func(f forms.SavedSection) uint64 { return f.Version })
	r.get("/forms", "listForms", domain.ReadStatus).does("Every form this node knows, with all its versions and questions",
		passActor(library.Library))
	r.post("/forms", "putForm", domain.SetUp, created).does(
		"Put the next version of a form of this balai into use; what was answered keeps its version",
		passBody(library.PutForm))
	r.post("/forms/preview", "previewForm", domain.SetUp, readOnly).does(
		"What a version of a form would change, refused as putting it would be; nothing is kept",
		withBody(func(c call, b forms.Form) (forms.Preview, error) {
			p, err := library.Preview(c, c.by, b)
			p.Changes = orEmpty(p.Changes)
			return p, err
		}))
	r.get("/cases/{id}/forms", "listSheets", domain.ReadCase).does("The forms of a case, newest first, and which may be begun",
		noInput(func(c call) (forms.CaseForms, error) {
			f, err := library.Sheets(c, c.by, c.caseID())
			f.Sheets = orEmpty(f.Sheets)
			return f, err
		}))
	r.post("/cases/{id}/forms", "beginSheet", domain.AddToCase, created).does(
		"Begin a form; one of that code that is open already is that one",
		withBody(func(c call, b beginInBody) (forms.FormInstance, error) {
			return library.Begin(c, c.by, c.caseID(), b.Form)
		}))
	r.get("/cases/{id}/forms/{sheet}", "getSheet", domain.ReadCase).does("A form as it was filled in, with its questions and scores",
		noInput(func(c call) (forms.InstanceView, error) {
			v, err := library.Sheet(c, c.by, c.caseID(), sheetID(c))
			v.Sections = orEmpty(v.Sections)
			return v, err
		}))
	r.put("/cases/{id}/forms/{sheet}/sections/{section}", "saveSection", domain.AddToCase, ifMatch, answerETag).does(
		`Answer one section; If-Match is the version of its answer, "0" for none yet`,
		withParams(func(c call, in sectionIn) (forms.SavedSection, error) {
			return library.Save(c, c.by, c.caseID(), sheetID(c), in.Section, c.version, in.Body.Values)
		}))
	r.post("/cases/{id}/forms/{sheet}/signatures", "signSheet", domain.AddToCase, created).does(
		"Sign a form; the social worker's signature ends it",
		withBody(func(c call, b sheetSignatureBody) (forms.FormInstance, error) {
			return library.Sign(c, c.by, c.caseID(), sheetID(c), into[forms.Signature](b))
		}))

	r = a.chapter("cases")
	r.post("/registrations", "register", domain.Register, created).does(
		"Open a case for each of those who came, with the answers to form F1; all or none",
		withBody(func(c call, b registrationInput) ([]caseload.Registered, error) {
			list, err := library.Register(c, c.by, into[caseload.Registration](b))
			for i := range list {
				list[i].Warnings = orEmpty(list[i].Warnings)
			}
			return list, sharedFaults(err)
		}))
	r.get("/cases/{id}/readiness", "readiness", domain.ReadCase).does("What the case lacks before each stage that may follow",
		noInput(func(c call) (forms.Readiness, error) {
			ready, err := library.Readiness(c, c.by, c.caseID())
			ready.Reached, ready.Ways = orEmpty(ready.Reached), orEmpty(ready.Ways)
			for i := range ready.Ways {
				ready.Ways[i].Missing = orEmpty(ready.Ways[i].Missing)
			}
			return ready, err
		}))
}

// sharedFaults moves the faults of a registration's intake under "shared", where the body has these fields.
func sharedFaults(err error) error {
	faults := domain.FieldErrors(err)
	if len(faults) == 0 {
		return err
	}
	for i, f := range faults {
		if part, _, _ := strings.Cut(f.Field, "."); part != "people" && part != "answers" {
			faults[i].Field = "shared." + f.Field
		}
	}
	return domain.JoinFieldErrors(faults...)
}

type registrationInput struct {
	Intake  intakeInput             `json:"shared" doc:"What holds for all of them"`
	People  []newcomerInput         `json:"people" minItems:"1" maxItems:"50"`
	Answers map[string]forms.Values `json:"answers,omitempty" doc:"Form F1 beside the claims: sections by key, values by field, of rows by field, row from 0 and question: bawaan.0.barang"`
}

// newcomerInput is one person of a group that came together.
type newcomerInput struct {
	Claims []claimInput `json:"claims,omitempty"`
	Unborn bool         `json:"unborn,omitempty"`
	Ragam  []string     `json:"ragam,omitempty"`
	Need   string       `json:"need,omitempty"`
}

type sectionIn struct {
	Section string `path:"section" pattern:"^[a-z][a-z0-9_]{0,39}$" patternDescription:"the key of a section"`
	Body    struct {
		Values forms.Values `json:"values" doc:"By the key of the field, a list even of one; of rows by field, row from 0 and question: bawaan.0.barang"`
	}
}

type beginInBody struct {
	Form string `json:"form" doc:"Code of the form: F2"`
}

type sheetSignatureBody struct {
	Profession string `json:"profession" doc:"pekerja sosial, or that of a member of the team"`
	Name       string `json:"name,omitempty" doc:"Of the member of the team, if it is not you"`
}
