package staffapi

import (
	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
)

type medicineRecord = care.Record[care.Medicine]

func (a careCalls) medicineRoutes() {
	r, service := a.chapter("professions"), medicines.Over(a.cases)
	orderRoutes(r, service)
	doseRoutes(r, service)
	allergyStep := etag(func(x care.Record[care.Allergies]) uint64 { return x.Data.Step })
	r.put("/cases/{id}/allergies", "setAllergies", access.Assist, ifMatch, allergyStep).does(
		`Say what the person does not bear; the ETag is the step, "0" if nobody has asked`,
		withBody(func(c call, b allergyInput) (care.Record[care.Allergies], error) {
			return service.SetAllergies(c, c.by, c.caseID(), c.version, b.To, b.StrikeOut)
		}))
	r.post("/cases/{id}/reported/{row}/compared", "compareReported", access.Assist).does(
		"Say that you have compared what a partner reported with the chart; row is an entry of reported that waits",
		noInput(func(c call) (noContent, error) {
			return done(service.CompareReported(c, c.by, c.caseID(), c.row()))
		}))
}

// TravelSheetCalls serves the sheet that goes with a transferred person.
func TravelSheetCalls(cases *caseload.Cases, names *directory.Names) Calls {
	return func(a *API) {
		r := a.chapter("professions")
		r.get("/cases/{id}/travel-sheet", "getTravelSheet", access.Assist, or(domain.ReadCase)).does(
			"What to print for the journey of a case that is on offer",
			noInput(func(c call) (medicines.TravelSheet, error) {
				return medicines.Over(cases).TravelSheet(c, c.by, c.caseID(), names)
			}))
	}
}

func orderRoutes(r chapter, service medicines.Service) {
	at, step := "/cases/{id}/medicines", etag(func(m medicineRecord) uint64 { return m.Data.Step })
	r.get(at, "getMedicines", access.Assist, or(domain.ReadCase)).does("The medicines that you may know of, and the doses of a day",
		withParams(func(c call, q chartQuery) (medicines.MedicineChart, error) {
			return service.Chart(c, c.by, c.caseID(), domain.Day(q.Day))
		}))
	r.post(at, "addMedicine", access.Assist, created, step).does("Put a medicine on the list (a nurse of the team, or the lead)",
		passIDBody(service.Add))
	r.post("/cases/{id}/medicine-preview", "previewMedicine", access.Assist).does("The last dose and the next three; nothing is saved",
		withBody(func(c call, b medicineDraft) (medchart.Preview, error) {
			return service.Preview(c, c.by, c.caseID(), b.Line, b.Order)
		}))
	r.put(at+"/{row}", "changeMedicine", access.Assist, ifMatch, step).does("Change a medicine; row is its line, and the ETag its step",
		withBody(func(c call, b medicines.NewPrescription) (medicineRecord, error) {
			return service.Change(c, c.by, c.caseID(), c.row(), c.version, b)
		}))
	r.post(at+"/{row}/continue", "continueMedicine", access.Assist, ifMatch, step).does("Go on with a medicine that came from another balai",
		noInput(func(c call) (medicineRecord, error) {
			return service.Confirm(c, c.by, c.caseID(), c.row(), c.version, medicines.MedicineConfirmation{})
		}))
	r.post(at+"/{row}/confirm", "confirmMedicine", access.Assist, ifMatch, step).does("Go on despite a stop, an allergy or a second line",
		withBody(func(c call, b medicines.MedicineConfirmation) (medicineRecord, error) {
			return service.Confirm(c, c.by, c.caseID(), c.row(), c.version, b)
		}))
	r.post(at+"/{row}/stop", "stopMedicine", access.Assist, ifMatch, step).does("Stop a medicine, whichever balai began it",
		withBody(func(c call, b medicines.MedicineStop) (medicineRecord, error) {
			return service.Stop(c, c.by, c.caseID(), c.row(), c.version, b)
		}))
}

func doseRoutes(r chapter, service medicines.Service) {
	r.post("/cases/{id}/doses", "writeDose", access.Assist).does("Say what became of a dose; 409 if a colleague has",
		passIDBody(service.WriteDose))
	r.post("/cases/{id}/doses/backlog", "answerBacklog", access.Assist).does("Give one answer for all overdue daily doses",
		passIDBody(service.AnswerBacklog))
	r.post("/cases/{id}/doses/return", "checkReturn", access.Assist).does("Say what was given or changed during an absence or a journey",
		withBody(func(c call, b medicines.ReturnReport) (noContent, error) {
			return done(service.CheckReturn(c, c.by, c.caseID(), b))
		}))
	r.post("/cases/{id}/rounds", "recordRound", access.Assist).does("Record one person's doses of one time; 409 if a colleague has",
		withBody(func(c call, b medicines.GivenRound) (noContent, error) {
			return done(service.RecordRound(c, c.by, c.caseID(), b))
		}))
	r.post("/cases/{id}/rounds/take-back", "takeBackRound", access.Assist).does("Take back a round that you recorded for the wrong person",
		withBody(func(c call, b medicines.WrongRound) (noContent, error) {
			return done(service.TakeBackRound(c, c.by, c.caseID(), b))
		}))
}

type medicineDraft struct {
	Line  care.ID                   `json:"line,omitempty" doc:"Left out: a new medicine"`
	Order medicines.NewPrescription `json:"order"`
}

type allergyInput struct {
	To string `json:"to,omitempty" doc:"Left out: there are none"`

	StrikeOut care.ID `json:"strikeOut,omitempty" doc:"One of unlistedAllergies that is no allergy of this person"`
}
