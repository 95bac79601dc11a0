package api

import (
	"cmp"

	"serasi/node/casework"
)

type planRecord = casework.Record[casework.Plan]

func (a *API) careRoutes() {
	r, care := a.chapter("plan and services"), a.cfg.Care
	sheets := care.Kept()
	recordRoutes(r, sheets.Conferences, "conferences", "Conference", "a case conference (pembahasan kasus)")
	recordRoutes(r, sheets.Services, "services", "Service",
		"a service that was given; before a plan is approved only K1")
	recordRoutes(r, sheets.Provisions, "provisions", "Provision", "an assistive device or a training on its way")
	recordRoutes(r, sheets.Incidents, "incidents", "CaseIncident", "something out of the ordinary (kejadian khusus)")
	recordRoutes(r, sheets.Civil, "civil-papers", "CivilPaper", "a paper of the civil registry (adminduk)")
	recordRoutes(r, sheets.Programmes, "programmes", "Programme", "what is known of the part in a social programme")
	recordRoutes(r, sheets.Visits, "visits", "Visit", "a visit or call after the end of the service (form F11)")

	planETag := recordETag[casework.Plan]()
	putGoal := withBody(func(c call, b planGoal) (planRecord, error) {
		goal := into[casework.Goal](b)
		goal.ID = c.row() // empty for a new goal
		return care.PutGoal(c, c.by, c.caseID(), c.version, goal)
	})
	r.get("/cases/{id}/plan", "getPlan", etag(planVersion)).does(
		"The plan in force, the draft, and older versions; the ETag is what an edit names",
		a.carePart(casework.PartPlan))
	r.put("/cases/{id}/plan", "editPlan", ifMatch, planETag).does("What the draft says beside its goals",
		passIDVersionBody(care.EditPlan))
	r.post("/cases/{id}/plan/goals", "addGoal", created, ifMatch, planETag).does(
		"Add a goal to the draft (form F5); after an approval this begins the next version", putGoal)
	r.put("/cases/{id}/plan/goals/{row}", "editGoal", ifMatch, planETag).does("Change a goal of the draft", putGoal)
	r.delete("/cases/{id}/plan/goals/{row}", "dropGoal", ifMatch, planETag).does("Take a goal out of the draft",
		noInput(func(c call) (planRecord, error) { return care.DropGoal(c, c.by, c.caseID(), c.version, c.row()) }))
	r.post("/cases/{id}/plan/goals/{row}/result", "endGoal", ifMatch, planETag).does(
		"How far a goal of the plan in force was reached; the ETag is that of this plan",
		withBody(func(c call, b casework.GoalResult) (planRecord, error) {
			return care.EndGoal(c, c.by, c.caseID(), c.version, c.row(), b)
		}))
	r.post("/cases/{id}/plan/approve", "approvePlan", ifMatch, planETag).does(
		"Put the draft into force (supervisor or head)", passIDVersion(care.ApprovePlan))

	r = a.chapter("cases")
	r.post("/cases/{id}/discharge", "dischargeCase", ifMatch, caseETag).does(
		"End a case with its record of termination (form F10)", passIDVersionBody(care.Discharge))
	r.post("/cases/{id}/settle", "settleCase", ifMatch, caseETag).does(
		"End a case on the spot: with information, or with a service given at once", passIDVersionBody(care.Settle))
	r.get("/cases/{id}/ending", "getEnding", etag(caseVersion)).does("How a case ended, and the visits since",
		a.carePart(casework.PartEnding))
}

// recordRoutes adds the three calls that each kind of record has.
func recordRoutes[T casework.Checked](r chapter, sheet casework.Sheet[T], path, name, what string) {
	path = "/cases/{id}/" + path
	r.post(path, "add"+name, created, recordETag[T]()).does("Add "+what,
		withBody(func(c call, b T) (casework.Record[T], error) { return sheet.Add(c, c.by, c.caseID(), b) }))
	r.get(path, "list"+name+"s").does("List: "+what+"; newest first",
		noInput(func(c call) (casework.Page[casework.Record[T]], error) {
			return onePage(sheet.List(c, c.by, c.caseID()))
		}))
	r.put(path+"/{row}", "edit"+name, ifMatch, recordETag[T]()).does("Correct "+what,
		withBody(func(c call, b T) (casework.Record[T], error) {
			return sheet.Edit(c, c.by, c.caseID(), c.row(), c.version, b)
		}))
}

func recordETag[T any]() option { return etag(func(r casework.Record[T]) uint64 { return r.Version }) }

// carePart answers with one part of the care of a case.
func (a *API) carePart(part string) handler {
	return noInput(func(c call) (casework.CareFile, error) { return a.cfg.Care.File(c, c.by, c.caseID(), part) })
}

func caseVersion(f casework.CareFile) uint64 { return f.Case.Version }

// planVersion is what an edit of the plan must name: the draft, else the plan in force, else 0.
func planVersion(f casework.CareFile) uint64 {
	return orZero(cmp.Or(f.Plan.Draft, f.Plan.Current)).Version
}

// planGoal is what a caller may write of a goal. Its result has a call of its own.
type planGoal struct {
	Problem   string `json:"problem"`
	Aim       string `json:"aim" doc:"Measurable"`
	Indicator string `json:"indicator,omitempty"`
	Component string `json:"component" doc:"K1, K2, K3, K4a, K4b, K4c, K5, K6 or K7"`
	Activity  string `json:"activity"`
	Base      string `json:"base" doc:"keluarga, komunitas, residensial or harian"`
	Lead      string `json:"lead,omitempty" doc:"Id of the account that is responsible; without it: the lead of the case"`
	Partner   string `json:"partner,omitempty"`
	From      string `json:"from" doc:"2006-01-02"`
	Until     string `json:"until" doc:"2006-01-02"`
	Cost      int64  `json:"cost,omitempty" doc:"Whole rupiah"`
	Funds     string `json:"funds,omitempty"`
}
