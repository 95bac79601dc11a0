package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
)

// FamilyCalls returns the calls about the people around a person.
func FamilyCalls(cases *caseload.Cases, care *caseload.Care, requests *publicrequest.Service) Calls {
	return func(a *API) {
		calls := familyCalls{a, cases, care, requests}
		calls.circleRoutes()
		calls.familyRoutes()
	}
}

type familyCalls struct {
	*API
	cases    *caseload.Cases
	care     *caseload.Care
	requests *publicrequest.Service
}

func (a familyCalls) circleRoutes() {
	r, cases := a.chapter("care"), a.cases
	row := func(c call) care.ID { return care.ID(c.param("row")) }
	version := etag(func(x caseload.RelatedPersonView) uint64 { return x.Version })
	r.get("/cases/{id}/people", "getCircle", domain.ReadCase).does("The people around the person, and what each may hear",
		noInput(func(c call) (caseload.Circle, error) { return cases.Circle(c, c.by, c.caseID(), c.lang) }))
	r.post("/cases/{id}/people", "addSomeone", domain.WriteCase, created, version).does("Add somebody to them", passIDBody(cases.AddSomeone))
	r.put("/cases/{id}/people/{row}", "changeSomeone", domain.WriteCase, ifMatch, version).does("Correct, bar or remove one of them",
		withBody(func(c call, b care.RelatedPersonDetails) (caseload.RelatedPersonView, error) {
			return cases.ChangeSomeone(c, c.by, c.caseID(), row(c), c.version, b)
		}))
	r.post("/cases/{id}/people/{row}/answer", "recordNewsAnswer", domain.WriteCase, version).does("Record whether the person lets them hear",
		withBody(func(c call, b caseload.NewsAnswer) (caseload.RelatedPersonView, error) {
			return cases.RecordAnswer(c, c.by, c.caseID(), row(c), b)
		}))
	r.post("/cases/{id}/people/{row}/code", "giveCodeToSomeone", access.AnswerRequests, created, shownOnce).does(
		"Make a code for one who may hear, in place of any earlier one",
		noInput(func(c call) (publicrequest.IssuedCode, error) {
			return a.requests.GiveCodeTo(c, c.by, c.caseID(), row(c))
		}))
}
