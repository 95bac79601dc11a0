package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

type entriesParams struct {
	Paging
	Kind string `query:"kind" pattern:"^[a-z ]{0,40}$" doc:"Only the entries of this kind"`
	ID   string `query:"id" pattern:"^([0-9a-f]{32})?$" doc:"Only this entry, with what stands against taking it back"`
}

func (a caseCalls) retractionRoutes() {
	r, cases := a.chapter("entered in error"), a.cases
	r.get("/cases/{id}/entries", "listEntries", domain.ReadCase, or(domain.FollowUp), or(access.Assist)).does(
		"The entries of a file that you may mark as entered in error, newest first",
		withParams(func(c call, q entriesParams) (domain.Page[caseload.FileEntry], error) {
			return cases.Entries(c, c.by, c.caseID(), caseload.EntryQuery{Kind: table.Name(q.Kind), ID: q.ID, Cursor: q.Cursor, Limit: q.Limit})
		}))
	r.post("/cases/{id}/retractions", "retractEntry", domain.AddToCase, or(domain.Assign), or(access.Assist)).does(
		"Mark any entry as entered in error (its author or a supervisor); it leaves the file here and at other balai",
		passIDBody(cases.Retract))
	r.post("/cases/{id}/retractions/preview", "previewMove", domain.AddToCase, or(domain.Assign), or(access.Assist)).does(
		"Whose case retractEntry would move the entry into; nothing changes",
		passIDBody(cases.PreviewMove))
	r.get("/cases/{id}/requests/{request}/changes", "listRequestChanges", domain.KeepPrivacy).does(
		"What was written or marked as entered in error since a data subject request; answering a correction request confirms it",
		noInput(func(c call) (caseload.CaseChanges, error) {
			return cases.ChangesSince(c, c.by, c.caseID(), c.param("request"))
		}))
	r.get("/cases/{id}/retractions", "listRetractions", domain.ReadCase, or(domain.FollowUp), or(access.Assist)).does(
		"What was marked as entered in error: who, when and why",
		noInput(func(c call) (domain.Page[caseload.Retraction], error) {
			return onePage(cases.Retractions(c, c.by, c.caseID()))
		}))
	r.post("/cases/{id}/retractions/{row}/review", "reviewRetraction", domain.Assign, or(domain.AddToCase), or(access.Assist)).does(
		"Agree that an entry stays out, or bring it back, which takes two people within 30 days",
		withBody(func(c call, b caseload.RetractionReview) (caseload.Retraction, error) {
			return cases.ReviewRetraction(c, c.by, c.caseID(), string(c.row()), b)
		}))
}
