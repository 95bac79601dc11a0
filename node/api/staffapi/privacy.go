package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
)

// PrivacyCalls returns the calls about data protection and the audit trail.
func PrivacyCalls(cases *caseload.Cases, desk *privacy.Service, trail Trail) Calls {
	return func(a *API) { privacyCalls{a, cases, desk, trail}.privacyRoutes() }
}

type privacyCalls struct {
	*API
	cases *caseload.Cases
	desk  *privacy.Service
	trail Trail
}

func (a privacyCalls) privacyRoutes() {
	r, desk := a.chapter("privacy"), a.desk
	r.get("/cases/{id}/looks", "listLooks", domain.ReadAudit).does(
		"What the person is told about who saw their file: day by day, in which role and for what, without names",
		passID(desk.Looks))
	r.post("/cases/{id}/requests", "askRequest", domain.KeepPrivacy, created).does(
		"Write down what a person asks of their data; 3x24 hours run from then", passIDBody(desk.AskRequest))
	r.post("/cases/{id}/requests/{request}/answer", "answerRequest", domain.KeepPrivacy).does(
		"Refuse a request, or say what was done about it; 409 if the node knows that it was not done",
		withBody(func(c call, b privacy.SubjectAnswer) (privacy.SubjectRequest, error) {
			return desk.AnswerRequest(c, c.by, c.caseID(), c.param("request"), b)
		}))
	r.get("/requests", "listRequests", domain.Oversee).does("What people asked of their data, the most urgent first",
		passActor(desk.Requests))
	r.post("/data-subjects/search", "findDataSubject", domain.KeepPrivacy, readOnly).does(
		"Find a case by its number without reading it, to record a request", passBody(desk.FindSubject))
	r.get("/withdrawals", "listWithdrawals", domain.Oversee).does(
		"Withdrawn consents to be served that wait for a decision, the oldest first", passActor(a.cases.Withdrawals))
	r.post("/cases/{id}/basis", "decideBasis", domain.WriteCase, or(domain.KeepPrivacy)).does(
		"Continue the service on another legal basis after its consent was withdrawn",
		withBody(func(c call, b caseload.BasisDecision) (noContent, error) {
			return done(a.cases.DecideBasis(c, c.by, c.caseID(), b))
		}))

	r.get("/cases/{id}/restriction", "getRestriction", domain.ReadCase, or(domain.FollowUp, domain.KeepPrivacy)).does(
		"Why the use of a case is restricted; not found if it is not",
		noInput(func(c call) (privacy.Restriction, error) {
			restriction, found, err := desk.Restriction(c, c.by, c.caseID())
			if err == nil && !found {
				err = domain.NotFound.Because("the use of this case is not restricted")
			}
			return restriction, err
		}))
	r.put("/cases/{id}/restriction", "restrictCase", domain.KeepPrivacy).does("Stop new offers and exports of a case",
		passIDBody(desk.Restrict))
	r.delete("/cases/{id}/restriction", "liftRestriction", domain.KeepPrivacy).does("Let offers and exports of a case be made again",
		passIDNoContent(desk.Lift))
	r.get("/cases/{id}/hold", "getHold", domain.KeepPrivacy).does(
		"Who still needs a case, so that it is not erased; not found if nobody does",
		noInput(func(c call) (privacy.Hold, error) {
			hold, found, err := desk.Held(c, c.by, c.caseID())
			if err == nil && !found {
				err = domain.NotFound.Because("nobody keeps this case from being erased")
			}
			return hold, err
		}))
	r.put("/cases/{id}/hold", "holdCase", domain.KeepPrivacy).does("Keep a case from being erased: a court or another authority needs it",
		passIDBody(desk.Hold))
	r.delete("/cases/{id}/hold", "endHold", domain.KeepPrivacy).does("Let a case be erased again", passIDNoContent(desk.EndHold))

	r.post("/cases/{id}/erasure", "askErasure", domain.Erase, created).does(
		"Ask to erase the person of a case with all their cases here; the first of two people, with step-up",
		passIDBody(desk.AskErasure))
	r.post("/erasures/{erasure}/confirm", "confirmErasure", domain.Erase).does(
		"Confirm an erasure and do it; the second person, with step-up", passID(desk.ConfirmErasure))
	r.put("/erasures/{erasure}/spared", "spareTraces", domain.Erase).does("Say which traces of an erasure are about somebody else, and stay",
		passIDBody(desk.Spare))
	r.delete("/erasures/{erasure}", "dropErasure", domain.Erase).does("Take back an erasure that nobody confirmed",
		passIDNoContent(desk.DropErasure))
	r.get("/erasures", "listErasures", domain.Oversee).does("All erasures, newest first", passActor(desk.Erasures))

	incidentETag := etag(func(b privacy.Breach) uint64 { return b.Version })
	r.post("/incidents", "noteIncident", domain.KeepPrivacy, created, incidentETag).does(
		"Write down that data may have got out; 3x24 hours run from when you came to know",
		passBody(desk.NoteIncident))
	r.patch("/incidents/{incident}", "changeIncident", domain.KeepPrivacy, ifMatch, incidentETag).does("Say how far an incident is",
		passIDVersionBody(desk.ChangeIncident))
	r.get("/incidents", "listIncidents", domain.Oversee).does("All incidents, newest first", passActor(desk.Incidents))
	r.get("/incidents/{incident}/affected", "listAffected", domain.KeepPrivacy).does(
		"The cases an incident may concern, computed from the audit trail",
		noInput(func(c call) (affectedOut, error) {
			incident, items, err := desk.Affected(c, c.by, c.id())
			return affectedOut{incident, items}, err
		}))

	r = a.chapter("audit")
	r.get("/audit", "audit", domain.ReadAudit).does("Who read or changed a case, or what one account did; newest first",
		withParams(func(c call, q auditQuery) (domain.Page[domain.AuditEntry], error) {
			f := LineFilter{Case: domain.CaseID(q.Case), User: domain.UserID(q.User)}
			if f.Case != "" && f.User == "" { // only caseload knows who may see the trail of one case
				return a.cases.WhoLooked(c, c.by, f.Case, q.Cursor, q.Limit)
			}
			return a.trail.Lines(c, c.by, f, q.Cursor, q.Limit)
		}))
}

type affectedOut struct {
	Incident privacy.Breach     `json:"incident"`
	Items    []privacy.Affected `json:"items"`
}

type auditQuery struct {
	Case hexID `query:"case"`
	User hexID `query:"user"`
	Paging
}
