package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

func earlierImportRoutes(r chapter, cases *caseload.Cases) {
	r.get("/earlier-imports", "listEarlierImports", domain.PrepareImport).does(
		"The days on which earlier releases imported people who are not corrected yet; only cases that you may assign",
		passActor(cases.RegisterImport().EarlierImports))
	r.post("/earlier-imports/repair", "repairEarlierImports", domain.Import).does(
		"Count these people as served from their day of intake, and give them their worker, their region and a turn in the backlog",
		withBody(func(c call, b repairEarlierImportsInBody) (registerimport.ImportRepair, error) {
			return cases.RegisterImport().RepairEarlierImports(c, c.by, b.Days)
		}))
}

func dayDoubtRoutes(r chapter, cases *caseload.Cases) {
	r.get("/cases/{id}/day-doubts", "listDayDoubts", domain.ReadCase, or(access.Assist)).does(
		"Why a day is unlikely for an entry in this case. Ask before you write: no call refuses such a day",
		withParams(func(c call, q dayDoubtsQuery) (domain.Page[domain.Warning], error) {
			if q.Of == "end" {
				return onePage(cases.Care().EndDoubts(c, c.by, c.caseID(), domain.Day(q.Day)))
			}
			return onePage(cases.DayDoubts(c, c.by, c.caseID(), domain.Day(q.Day)))
		}))
}

type repairEarlierImportsInBody struct {
	Days []domain.Day `json:"days,omitempty" maxItems:"1000" doc:"Days of listEarlierImports; without it: all"`
}

type dayDoubtsQuery struct {
	Day string `query:"day" maxLength:"10" doc:"2006-01-02"`
	Of  string `query:"of" pattern:"^(end)?$" doc:"end: it is the day of a death, or the last of a stay or a case"`
}
