package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

func (a caseCalls) dangerRoutes() {
	r, cases := a.chapter("danger and incidents"), a.cases
	r.get("/cases/{id}/danger", "getDanger", domain.ReadCase, or(access.Assist), or(domain.Entrust)).does(
		"The mark of danger on the person, who knows of it, and the safety plan; also for the team and whoever is on duty",
		noInput(func(c call) (caseload.DangerView, error) { return cases.Danger(c, c.by, c.caseID(), c.lang) }))
	r.post("/cases/{id}/danger/known", "knowDanger", access.Assist, or(domain.Assign), or(domain.Entrust)).does(
		"Say that you know of these signs",
		withBody(func(c call, b knownSigns) (noContent, error) {
			return done(cases.KnowDanger(c, c.by, c.caseID(), b.Signs))
		}))
	r.post("/cases/{id}/danger/lower", "lowerDanger", domain.Assign).does(
		"Take signs off the person, with a reason (supervisor or head); the answer is what is left", passIDBody(cases.LowerDanger))
	r.post("/cases/{id}/danger/follow-up", "followUpDanger", domain.Assign).does(
		"Say what was done about the signs of a closed case (supervisor or head); that ends their task",
		withBody(func(c call, b caseload.RiskFollowUp) (noContent, error) {
			return done(cases.FollowUpDanger(c, c.by, c.caseID(), b))
		}))
	r.post("/cases/{id}/warnings/{row}/end", "endWarning", domain.WriteCase).does(
		"End a warning from another case of the person; the case lists them under protection",
		withBody(func(c call, b warningEnd) (noContent, error) {
			return done(cases.EndWarning(c, c.by, c.caseID(), string(c.row()), b.Why))
		}))
	r.post("/cases/{id}/incident-reports", "reportIncident", domain.AddToCase, or(access.Assist), created).does(
		"Report an incident, whatever your profession; it waits for the social worker and the supervisor", passIDBody(cases.ReportIncident))
	r.get("/cases/{id}/incident-reports", "listIncidentReports", domain.ReadCase).does(
		"All incidents of a case, also those written as notes or into the register; what is still open first",
		noInput(func(c call) (domain.Page[caseload.ReportedIncident], error) {
			return onePage(cases.Incidents(c, c.by, c.caseID()))
		}))
	r.post("/cases/{id}/incident-reports/{row}/handling", "handleIncident", domain.AddToCase).does(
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
