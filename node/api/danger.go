package api

import (
	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
)

func (a caseCalls) dangerRoutes() {
	r, cases := a.chapter("danger and incidents"), a.cases
	r.get("/cases/{id}/danger", "getDanger", casework.ReadCase, or(access.Assist), or(casework.Entrust)).does(
		"The mark of danger on the person, who knows of it, and the safety plan; also for the team and whoever is on duty",
		noInput(func(c call) (caseload.DangerView, error) { return cases.Danger(c, c.by, c.caseID(), c.lang) }))
	r.post("/cases/{id}/danger/known", "knowDanger", access.Assist, or(casework.Assign), or(casework.Entrust)).does(
		"Say that you know of these signs",
		withBody(func(c call, b knownSigns) (noContent, error) {
			return done(cases.KnowDanger(c, c.by, c.caseID(), b.Signs))
		}))
	r.post("/cases/{id}/danger/lower", "lowerDanger", casework.Assign).does(
		"Take signs off the person, with a reason (supervisor or head); the answer is what is left", passIDBody(cases.LowerDanger))
	r.post("/cases/{id}/danger/follow-up", "followUpDanger", casework.Assign).does(
		"Say what was done about the signs of a closed case (supervisor or head); that ends their task",
		withBody(func(c call, b caseload.RiskFollowUp) (noContent, error) {
			return done(cases.FollowUpDanger(c, c.by, c.caseID(), b))
		}))
	r.post("/cases/{id}/warnings/{row}/end", "endWarning", casework.WriteCase).does(
		"End a warning from another case of the person; the case lists them under protection",
		withBody(func(c call, b warningEnd) (noContent, error) {
			return done(cases.EndWarning(c, c.by, c.caseID(), string(c.row()), b.Why))
		}))
	r.post("/cases/{id}/incident-reports", "reportIncident", casework.AddToCase, or(access.Assist), created).does(
		"Report an incident, whatever your profession; it waits for the social worker and the supervisor", passIDBody(cases.ReportIncident))
	r.get("/cases/{id}/incident-reports", "listIncidentReports", casework.ReadCase).does(
		"All incidents of a case, also those written as notes or into the register; what is still open first",
		noInput(func(c call) (casework.Page[caseload.ReportedIncident], error) {
			return onePage(cases.Incidents(c, c.by, c.caseID()))
		}))
	r.post("/cases/{id}/incident-reports/{row}/handling", "handleIncident", casework.AddToCase).does(
		"Say what was done about an incident, and what is still to do",
		withBody(func(c call, b caseload.IncidentHandling) (caseload.ReportedIncident, error) {
			return cases.HandleIncident(c, c.by, c.caseID(), string(c.row()), b)
		}))
}

type warningEnd struct {
	Why string `json:"why"`
}

type knownSigns struct {
	Signs []string `json:"signs" maxItems:"200" doc:"Their ids"`
}
