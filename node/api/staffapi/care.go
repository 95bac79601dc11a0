package staffapi

import (
	"cmp"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/tasklist"
)

type planRecord = care.Record[care.Plan]

// CareCalls returns the calls about plans, services, tasks, beds and the assisting professions.
func CareCalls(
	cases *caseload.Cases,
	forms *caseload.Forms,
	care *caseload.Care,
	letters *letter.Service,
	taskIndex *tasklist.Index,
) Calls {
	return func(a *API) {
		calls := careCalls{a, cases, forms, care, letters, taskIndex}
		calls.careRoutes()
		calls.taskRoutes()
		calls.assistRoutes()
		calls.stayRoutes()
	}
}

type careCalls struct {
	*API
	cases     *caseload.Cases
	forms     *caseload.Forms
	care      *caseload.Care
	letters   *letter.Service
	taskIndex *tasklist.Index
}

func (a careCalls) careRoutes() {
	r, records := a.chapter("plan and services"), a.care
	earlierAidRoutes(r, records)
	sheets := records.Kept()
	recordRoutes(r, sheets.Conferences, "conferences", "Conference", domain.WriteCase, "a case conference (pembahasan kasus)")
	recordRoutes(r, sheets.Services, "services", "Service", domain.AddToCase, "a service that was given")
	recordRoutes(r, sheets.Provisions, "provisions", "Provision", domain.AddToCase, "an assistive device or a training on its way")
	recordRoutes(r, sheets.Incidents, "incidents", "CaseIncident", domain.AddToCase, "something out of the ordinary (kejadian khusus)")
	recordRoutes(r, sheets.Civil, "civil-papers", "CivilPaper", domain.AddToCase, "a paper of the civil registry (adminduk)")
	recordRoutes(r, sheets.Programmes, "programmes", "Programme", domain.AddToCase, "what is known of the part in a social programme")
	recordRoutes(r, sheets.Visits, "visits", "Visit", domain.AddToCase, "a visit or call after the end of the service (form F11)")

	planETag := recordETag[care.Plan]()
	putGoal := withBody(func(c call, b planGoal) (planRecord, error) {
		goal := into[care.Goal](b)
		goal.ID = c.row() // empty for a new goal
		return records.PutGoal(c, c.by, c.caseID(), c.version, goal)
	})
	r.get("/cases/{id}/plan", "getPlan", domain.ReadCase, etag(planVersion)).does(
		"The plan in force, the draft, and older versions; the ETag is what an edit names",
		a.carePart(care.PartPlan))
	r.put("/cases/{id}/plan", "editPlan", domain.WriteCase, ifMatch, planETag).does("What the draft says beside its goals",
		passIDVersionBody(records.EditPlan))
	r.post("/cases/{id}/plan/goals", "addGoal", domain.WriteCase, created, ifMatch, planETag).does(
		"Add a goal to the draft (form F5); after an approval this begins the next version", putGoal)
	r.put("/cases/{id}/plan/goals/{row}", "editGoal", domain.WriteCase, ifMatch, planETag).does("Change a goal of the draft", putGoal)
	r.delete("/cases/{id}/plan/goals/{row}", "dropGoal", domain.WriteCase, ifMatch, planETag).does("Take a goal out of the draft",
		noInput(func(c call) (planRecord, error) { return records.DropGoal(c, c.by, c.caseID(), c.version, c.row()) }))
	r.post("/cases/{id}/plan/goals/{row}/result", "endGoal", domain.WriteCase, ifMatch, planETag).does(
		"How far a goal of the plan in force was reached; the ETag is that of this plan",
		withBody(func(c call, b care.GoalResult) (planRecord, error) {
			return records.EndGoal(c, c.by, c.caseID(), c.version, c.row(), b)
		}))
	r.post("/cases/{id}/plan/approve", "approvePlan", domain.Assign, ifMatch, planETag).does(
		"Put the draft into force (supervisor or head)", passIDVersion(records.ApprovePlan))

	r = a.chapter("cases")
	r.post("/cases/{id}/discharge", "dischargeCase", domain.WriteCase, ifMatch, caseETag).does(
		"End a case with its record of termination (form F10)", passIDVersionBody(records.Discharge))
	r.post("/cases/{id}/settle", "settleCase", domain.WriteCase, ifMatch, caseETag).does(
		"End a case on the spot: with information, or with a service given at once", passIDVersionBody(records.Settle))
	r.get("/cases/{id}/ending", "getEnding", domain.ReadCase, etag(caseVersion)).does("How a case ended, and the visits since",
		a.carePart(care.PartEnding))
}

// recordRoutes adds the three calls that each kind of record has.
func recordRoutes[T care.Checked](r chapter, sheet care.Sheet[T], path, name string, write domain.Action, what string) {
	path = "/cases/{id}/" + path
	r.post(path, "add"+name, write, created, recordETag[T]()).does("Add "+what,
		withBody(func(c call, b T) (care.Record[T], error) { return sheet.Add(c, c.by, c.caseID(), b) }))
	r.get(path, "list"+name+"s", domain.ReadCase).does("List: "+what+"; newest first",
		noInput(func(c call) (domain.Page[care.Record[T]], error) {
			return onePage(sheet.List(c, c.by, c.caseID()))
		}))
	r.put(path+"/{row}", "edit"+name, write, ifMatch, recordETag[T]()).does("Correct "+what,
		withBody(func(c call, b T) (care.Record[T], error) {
			return sheet.Edit(c, c.by, c.caseID(), c.row(), c.version, b)
		}))
}

func recordETag[T any]() option { return etag(func(r care.Record[T]) uint64 { return r.Version }) }

// carePart answers with one part of the care of a case.
func (a careCalls) carePart(part string) handler {
	return noInput(func(c call) (care.File, error) { return a.care.File(c, c.by, c.caseID(), part) })
}

func caseVersion(f care.File) uint64 { return f.Case.Version }

// planVersion is what an edit of the plan must name: the draft, else the plan in force, else 0.
func planVersion(f care.File) uint64 {
	return orZero(cmp.Or(f.Plan.Draft, f.Plan.Current)).Version
}

// planGoal is what a caller may write of a goal. Its result has a call of its own.
type planGoal struct {
	Problem   string `json:"problem"`
	Aim       string `json:"aim" doc:"Measurable"`
	Kind      string `json:"kind,omitempty" doc:"rehabilitasi or habilitasi"`
	Indicator string `json:"indicator,omitempty"`
	Component string `json:"component" doc:"K1, K2, K3, K4a, K4b, K4c, K5, K6 or K7"`
	Activity  string `json:"activity"`
	Base      string `json:"base" doc:"keluarga, komunitas, residensial or harian"`
	Lead      string `json:"lead,omitempty" doc:"Id of the account that is responsible; without it: the lead of the case"`
	Partner   string `json:"partner,omitempty"`
	From      string `json:"from" doc:"2006-01-02"`
	Until     string `json:"until" doc:"2006-01-02"`
	Sessions  int    `json:"sessions,omitempty" doc:"How often its service is planned"`
	Cost      int64  `json:"cost,omitempty" doc:"Whole rupiah"`
	Funds     string `json:"funds,omitempty"`
}
