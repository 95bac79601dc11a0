package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/report"
)

func earlierAidRoutes(r chapter, records *caseload.Care) {
	r.post("/cases/{id}/earlier-aid", "listEarlierAid", domain.ReadCase, readOnly).does(
		"When the person got an item, in any spelling and any of their cases that you may read. Ask before addService, which refuses none",
		withBody(func(c call, b earlierAidInBody) (domain.Page[care.ReceivedAid], error) {
			return onePage(records.EarlierAid(c, c.by, c.caseID(), b.Item))
		}))
}

func aidChangeRoutes(r chapter, reports *report.Service) {
	r.get("/reports/{month}/aid-changes", "listAidChanges", domain.ReadReport).does(
		"The rupiah of a period as signed and today, and how its aid was changed, 25 a page",
		withParams(func(c call, q aidChangesQuery) (report.AidAudit, error) {
			return reports.AidChanges(c, c.by, c.month(), report.AidQuery{AfterSigning: q.AfterSigning == "true", Cursor: q.Cursor})
		}))
}

type earlierAidInBody struct {
	Item string `json:"item" doc:"Or the activity, for aid that has a value and no item"`
}

type aidChangesQuery struct {
	AfterSigning string `query:"afterSigning" enum:"true,false" doc:"true: only changes after the period was first signed"`
	Cursor       string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
}
