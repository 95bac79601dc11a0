package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

type takeBackDeathInBody struct {
	Why string `json:"why" doc:"How the mistake came about"`
}

func deathRoutes(r chapter, cases *caseload.Cases) {
	r.post("/cases/{id}/death", "recordDeath", domain.WriteCase, caseETag).does(
		"Say that the person has died, or correct the day; it holds in all of their cases",
		withBody(func(c call, b caseload.DeathReport) (domain.Case, error) {
			return cases.RecordDeath(c, c.by, c.caseID(), b)
		}))
	r.post("/cases/{id}/death/take-back", "takeBackDeath", domain.WriteCase, caseETag).does("Take back a death that was entered by mistake",
		withBody(func(c call, b takeBackDeathInBody) (domain.Case, error) {
			return cases.TakeBackDeath(c, c.by, c.caseID(), b.Why)
		}))
}
