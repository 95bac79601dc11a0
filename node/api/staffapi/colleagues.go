package staffapi

import (
	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
)

func (a careCalls) ownPartRoutes() {
	r, assistance, sheets := a.chapter("professions"), a.cases.Assistance(), a.forms
	request := func(c call) forms.RequestID { return forms.RequestID(c.row()) }
	r.post("/assisted/{id}/sessions", "recordSession", access.Assist).does("Record a service from its goal, once a day unless you say again",
		passIDBody(assistance.RecordSession))
	r.delete("/assisted/{id}/sessions/{row}", "takeBackSession", access.Assist).does("Take back a service that you wrote today or yesterday",
		noInput(func(c call) (noContent, error) { return done(assistance.TakeBackSession(c, c.by, c.caseID(), c.row())) }))

	r.post("/cases/{id}/forms/{sheet}/requests", "askForSection", domain.WriteCase).does("Ask a colleague to fill in a section and to sign it",
		withBody(func(c call, b caseforms.NewSectionRequest) (forms.Request, error) {
			return sheets.AskForSection(c, c.by, c.caseID(), forms.InstanceID(c.param("sheet")), b)
		}))
	r.delete("/cases/{id}/section-requests/{row}", "withdrawSectionRequest", domain.WriteCase).does("Ask the colleague no more",
		noInput(func(c call) (noContent, error) { return done(sheets.WithdrawRequest(c, c.by, c.caseID(), request(c))) }))
	at := "/assisted/{id}/sections/{row}"
	r.get(at, "getAskedSection", access.Assist, etag(askedVersion)).does("The section that you are asked for; row is the request",
		noInput(func(c call) (caseforms.AskedSection, error) {
			return sheets.AskedSection(c, c.by, c.caseID(), request(c))
		}))
	r.put(at, "saveAskedSection", access.Assist, ifMatch, etag(func(f forms.SavedSection) uint64 { return f.Version })).does("Answer that section",
		withBody(func(c call, b askedAnswers) (forms.SavedSection, error) {
			return sheets.SaveAsked(c, c.by, c.caseID(), request(c), c.version, b.Values)
		}))
	r.post(at+"/signature", "signAskedSection", access.Assist, ifMatch).does("Sign that section as you saw it; the worker is told",
		noInput(func(c call) (forms.Signature, error) {
			return sheets.SignAsked(c, c.by, c.caseID(), request(c), c.version)
		}))
	r.post(at+"/decline", "declineAskedSection", access.Assist).does("Give the request back; the worker is told",
		withBody(func(c call, b sectionRefusal) (noContent, error) {
			return done(sheets.DeclineAsked(c, c.by, c.caseID(), request(c), b.Why))
		}))
}

func askedVersion(a caseforms.AskedSection) uint64 { return orZero(a.Section.Answer).Version }

type chartQuery struct {
	Day string `query:"day" maxLength:"10" doc:"2006-01-02; without it: today"`
}

type askedAnswers struct {
	Values forms.Values `json:"values" doc:"By the key of the field, a list even of one"`
}

type sectionRefusal struct {
	Why string `json:"why"`
}
