package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

type takeBackClosureInBody struct {
	Why string `json:"why,omitempty" doc:"How the mistake came about"`
}

type takeBackRegistrationInBody struct {
	Why string `json:"why" doc:"How the mistake came about"`
}

type correctClosureInBody struct {
	Reason string `json:"reason" doc:"As in closeCase"`
}

func mistakeRoutes(r chapter, cases *caseload.Cases) {
	r.post("/cases/{id}/closure/take-back", "takeBackClosure", domain.WriteCase, ifMatch, caseETag).does(
		"Take back a mistaken closure: it counts nowhere, and the stage and a bed that is still free come back",
		withBody(func(c call, b takeBackClosureInBody) (domain.Case, error) {
			return cases.TakeBackClosure(c, c.by, c.caseID(), c.version, b.Why)
		}))
	r.post("/cases/{id}/closure/reason", "correctClosure", domain.WriteCase, ifMatch, caseETag).does(
		"Correct why a case ended; it stays closed. redateCase corrects the day",
		withBody(func(c call, b correctClosureInBody) (domain.Case, error) {
			return cases.CorrectClosure(c, c.by, c.caseID(), c.version, b.Reason)
		}))
	r.post("/cases/{id}/registration/take-back", "takeBackRegistration", domain.Assign, ifMatch, caseETag).does(
		"End a case that was registered by mistake; no report counts anything of it",
		withBody(func(c call, b takeBackRegistrationInBody) (domain.Case, error) {
			return cases.TakeBackRegistration(c, c.by, c.caseID(), c.version, b.Why)
		}))
}
