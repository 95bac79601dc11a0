package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// PrivacyCalls returns the calls about data protection and the audit trail.
func PrivacyCalls(cases *caseload.Cases, people *access.Privacy, trail Trail) Calls {
	return func(a *API) { privacyCalls{a, cases, people, trail}.privacyRoutes() }
}

type privacyCalls struct {
	*API
	cases  *caseload.Cases
	people *access.Privacy
	trail  Trail
}

func (a privacyCalls) privacyRoutes() {
	r, privacy := a.chapter("privacy"), a.people
	r.get("/cases/{id}/looks", "listLooks", domain.ReadAudit).does(
		"What the person is told about who saw their file: day by day, in which role and for what, without names",
		passID(privacy.Looks))
	r.post("/cases/{id}/requests", "askRequest", domain.KeepPrivacy, created).does(
		"Write down what a person asks of their data; 3x24 hours run from then", passIDBody(privacy.AskRequest))
	r.post("/cases/{id}/requests/{request}/answer", "answerRequest", domain.KeepPrivacy).does(
		"Refuse a request, or say what was done about it; 409 if the node knows that it was not done",
		withBody(func(c call, b access.SubjectAnswer) (access.SubjectRequest, error) {
			return privacy.AnswerRequest(c, c.by, c.caseID(), c.param("request"), b)
		}))
	r.get("/requests", "listRequests", domain.Oversee).does("What people asked of their data, the most urgent first",
		passActor(privacy.Requests))
	r.post("/data-subjects/search", "findDataSubject", domain.KeepPrivacy, readOnly).does(
		"Find a case by its number without reading it, to record a request", passBody(privacy.FindSubject))
	r.get("/withdrawals", "listWithdrawals", domain.Oversee).does(
		"Withdrawn consents to be served that wait for a decision, the oldest first", passActor(a.cases.Withdrawals))
	r.post("/cases/{id}/basis", "decideBasis", domain.WriteCase, or(domain.KeepPrivacy)).does(
		"Continue the service on another legal basis after its consent was withdrawn",
		withBody(func(c call, b caseload.BasisDecision) (noContent, error) {
			return done(a.cases.DecideBasis(c, c.by, c.caseID(), b))
		}))

	r.get("/cases/{id}/restriction", "getRestriction", domain.ReadCase, or(domain.FollowUp, domain.KeepPrivacy)).does(
		"Why the use of a case is restricted; not found if it is not",
		noInput(func(c call) (access.Restriction, error) {
			restriction, found, err := privacy.Restriction(c, c.by, c.caseID())
			if err == nil && !found {
				err = domain.NotFound.Because("the use of this case is not restricted")
			}
			return restriction, err
		}))
	r.put("/cases/{id}/restriction", "restrictCase", domain.KeepPrivacy).does("Stop new offers and exports of a case",
		passIDBody(privacy.Restrict))
	r.delete("/cases/{id}/restriction", "liftRestriction", domain.KeepPrivacy).does("Let offers and exports of a case be made again",
		passIDNoContent(privacy.Lift))
	r.get("/cases/{id}/hold", "getHold", domain.KeepPrivacy).does(
		"Who still needs a case, so that it is not erased; not found if nobody does",
		noInput(func(c call) (access.Hold, error) {
			hold, found, err := privacy.Held(c, c.by, c.caseID())
			if err == nil && !found {
				err = domain.NotFound.Because("nobody keeps this case from being erased")
			}
			return hold, err
		}))
	r.put("/cases/{id}/hold", "holdCase", domain.KeepPrivacy).does("Keep a case from being erased: a court or another authority needs it",
		passIDBody(privacy.Hold))
	r.delete("/cases/{id}/hold", "endHold", domain.KeepPrivacy).does("Let a case be erased again", passIDNoContent(privacy.EndHold))

	r.post("/cases/{id}/erasure", "askErasure", domain.Erase, created).does(
		"Ask to erase the person of a case with all their cases here; the first of two people, with step-up",
		passIDBody(privacy.AskErasure))
	r.post("/erasures/{erasure}/confirm", "confirmErasure", domain.Erase).does(
		"Confirm an erasure and do it; the second person, with step-up", passID(privacy.ConfirmErasure))
	r.put("/erasures/{erasure}/spared", "spareTraces", domain.Erase).does("Say which traces of an erasure are about somebody else, and stay",
		passIDBody(privacy.Spare))
	r.delete("/erasures/{erasure}", "dropErasure", domain.Erase).does("Take back an erasure that nobody confirmed",
		passIDNoContent(privacy.DropErasure))
	r.get("/erasures", "listErasures", domain.Oversee).does("All erasures, newest first", passActor(privacy.Erasures))

	incidentETag := etag(func(b access.Breach) uint64 { return b.Version })
	r.post("/incidents", "noteIncident", domain.KeepPrivacy, created, incidentETag).does(
		"Write down that data may have got out; 3x24 hours run from when you came to know",
		passBody(privacy.NoteIncident))
	r.patch("/incidents/{incident}", "changeIncident", domain.KeepPrivacy, ifMatch, incidentETag).does("Say how far an incident is",
		passIDVersionBody(privacy.ChangeIncident))
	r.get("/incidents", "listIncidents", domain.Oversee).does("All incidents, newest first", passActor(privacy.Incidents))
	r.get("/incidents/{incident}/affected", "listAffected", domain.KeepPrivacy).does(
		"The cases an incident may concern, computed from the audit trail",
		noInput(func(c call) (affectedOut, error) {
			incident, items, err := privacy.Affected(c, c.by, c.id())
			return affectedOut{incident, items}, err
		}))

	r = a.chapter("audit")
	r.get("/audit", "audit", domain.ReadAudit).does("Who read or changed a case, or what one account did; newest first",
		withParams(func(c call, q auditQuery) (domain.Page[domain.Line], error) {
			f := LineFilter{Case: domain.CaseID(q.Case), User: domain.UserID(q.User)}
			if f.Case != "" && f.User == "" { // only caseload knows who may see the trail of one case
				return a.cases.WhoLooked(c, c.by, f.Case, q.Cursor, q.Limit)
			}
			return a.trail.Lines(c, c.by, f, q.Cursor, q.Limit)
		}))
}

type affectedOut struct {
	Incident access.Breach     `json:"incident"`
	Items    []access.Affected `json:"items"`
}

type auditQuery struct {
	Case hexID `query:"case"`
	User hexID `query:"user"`
	Paging
}
