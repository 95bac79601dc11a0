package api

import (
	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
)

type medicineRecord = care.Record[care.Medicine]

func (a careCalls) medicineRoutes() {
	r, medicines, at := a.chapter("professions"), a.cases.Medicines(), "/cases/{id}/medicines"
	step := etag(func(m medicineRecord) uint64 { return m.Data.Step })
	r.get(at, "getMedicines", access.Assist, or(casework.ReadCase)).does("The medicines that you may know of, and the doses of a day",
		withParams(func(c call, q chartQuery) (caseload.MedicineChart, error) {
			return medicines.Chart(c, c.by, c.caseID(), casework.Day(q.Day))
		}))
	r.post(at, "addMedicine", access.Assist, created, step).does("Put a medicine on the list (a nurse of the team, or the lead)",
		passIDBody(medicines.Add))
	r.put(at+"/{row}", "changeMedicine", access.Assist, ifMatch, step).does("Change a medicine; row is its line, and the ETag its step",
		withBody(func(c call, b caseload.NewPrescription) (medicineRecord, error) {
			return medicines.Change(c, c.by, c.caseID(), c.row(), c.version, b)
		}))
	r.post(at+"/{row}/continue", "continueMedicine", access.Assist, ifMatch, step).does("Go on with a medicine that came from another balai",
		noInput(func(c call) (medicineRecord, error) {
			return medicines.Continue(c, c.by, c.caseID(), c.row(), c.version)
		}))
	r.post(at+"/{row}/stop", "stopMedicine", access.Assist, ifMatch, step).does("Stop a medicine, whichever balai began it",
		withBody(func(c call, b medicineStop) (medicineRecord, error) {
			return medicines.Stop(c, c.by, c.caseID(), c.row(), c.version, b.Why)
		}))
	r.put("/cases/{id}/allergies", "setAllergies", access.Assist, ifMatch, etag(func(x care.Record[care.Allergies]) uint64 { return x.Data.Step })).does(
		`Say what the person does not bear; the ETag is the step, "0" if nobody has asked`,
		withBody(func(c call, b allergyInput) (care.Record[care.Allergies], error) {
			return medicines.SetAllergies(c, c.by, c.caseID(), c.version, b.To)
		}))
	r.post("/cases/{id}/doses", "writeDose", access.Assist).does("Say what became of a dose; 409 if a colleague has",
		passIDBody(medicines.WriteDose))
}

func (a careCalls) ownPartRoutes() {
	r, assistance, sheets := a.chapter("professions"), a.cases.Assistance(), a.forms
	request := func(c call) forms.RequestID { return forms.RequestID(c.row()) }
	r.post("/assisted/{id}/sessions", "recordSession", access.Assist).does("Record a service from its goal, once a day unless you say again",
		passIDBody(assistance.RecordSession))
	r.delete("/assisted/{id}/sessions/{row}", "takeBackSession", access.Assist).does("Take back a service that you wrote today or yesterday",
		noInput(func(c call) (noContent, error) { return done(assistance.TakeBackSession(c, c.by, c.caseID(), c.row())) }))

	r.post("/cases/{id}/forms/{sheet}/requests", "askForSection", casework.WriteCase).does("Ask a colleague to fill in a section and to sign it",
		withBody(func(c call, b caseload.NewSectionRequest) (forms.Request, error) {
			return sheets.AskForSection(c, c.by, c.caseID(), forms.SheetID(c.param("sheet")), b)
		}))
	r.delete("/cases/{id}/section-requests/{row}", "withdrawSectionRequest", casework.WriteCase).does("Ask the colleague no more",
		noInput(func(c call) (noContent, error) { return done(sheets.WithdrawRequest(c, c.by, c.caseID(), request(c))) }))
	at := "/assisted/{id}/sections/{row}"
	r.get(at, "getAskedSection", access.Assist, etag(askedVersion)).does("The section that you are asked for; row is the request",
		noInput(func(c call) (caseload.AskedSection, error) {
			return sheets.AskedSection(c, c.by, c.caseID(), request(c))
		}))
	r.put(at, "saveAskedSection", access.Assist, ifMatch, etag(func(f forms.Answer) uint64 { return f.Version })).does("Answer that section",
		withBody(func(c call, b askedAnswers) (forms.Answer, error) {
			return sheets.SaveAsked(c, c.by, c.caseID(), request(c), c.version, b.Values)
		}))
	r.post(at+"/signature", "signAskedSection", access.Assist, ifMatch).does("Sign that section as you saw it; the worker is told",
		noInput(func(c call) (forms.Signature, error) {
			return sheets.SignAsked(c, c.by, c.caseID(), request(c), c.version)
		}))
	r.post(at+"/decline", "declineAskedSection", access.Assist).does("Give the request back; the worker is told",
		withBody(func(c call, b sectionRefusal) (noContent, error) {
			return done(sheets.DeclineAsked(c, c.by, c.caseID(), request(c), b.Why))
		}))
}

func askedVersion(a caseload.AskedSection) uint64 { return orZero(a.Section.Answer).Version }

type chartQuery struct {
	Day string `query:"day" maxLength:"10" doc:"2006-01-02; without it: today"`
}

type medicineStop struct {
	Why string `json:"why" doc:"Who decided it, and why"`
}

type allergyInput struct {
	To string `json:"to,omitempty" doc:"Left out: there are none"`
}

type askedAnswers struct {
	Values forms.Values `json:"values" doc:"By the key of the field, a list even of one"`
}

type sectionRefusal struct {
	Why string `json:"why"`
}
