package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

func sendBackRoutes(r chapter, cases *caseload.Cases) {
	records := cases.Care()
	r.post("/cases/{id}/send-back", "sendBack", domain.Assign).does(
		"Send a plan, a signed assessment or a closure back with a reason (supervisor or head); a closed case is reopened",
		passIDBody(cases.SendBack))
	r.post("/cases/{id}/closure", "requestClosure", domain.WriteCase).does(
		"Ask the supervisor to close the case, with a follow-up contact; the case shows the request under review",
		passIDBody(records.RequestClosure))
	r.delete("/cases/{id}/closure", "withdrawClosure", domain.WriteCase).does(
		"Say that the case goes on, after its closure was requested or sent back", passIDNoContent(records.WithdrawClosure))
	r.post("/cases/{id}/closure/{row}/approve", "approveClosure", domain.Assign, caseETag).does(
		"Close the case as requested (supervisor or head); row is the id of the request",
		noInput(func(c call) (domain.Case, error) { return records.ApproveClosure(c, c.by, c.caseID(), c.row()) }))
}
