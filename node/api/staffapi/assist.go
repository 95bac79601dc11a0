package staffapi

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/office/training"
	"serasi/node/platform/access"
)

func (a careCalls) assistRoutes() {
	r, assistance, letters := a.chapter("professions"), a.cases.Assistance(), a.letters
	r.get("/assisted", "listAssisted", access.Assist).does("The people whom the caller helps, with the caller's tasks",
		passActor(assistance.People))
	r.get("/assisted.csv", "listAssistedCSV", access.Assist, streams).does("The same as a table, without names",
		noInput(func(c call) (download, error) {
			people, err := assistance.People(c, c.by)
			return c.takeAway(caseload.AssistedTable(people, c.lang), err)
		}))
	r.get("/assisted/{id}", "getBrief", access.Assist).does("What the caller's profession needs of a case",
		withParams(func(c call, q briefQuery) (caseload.Brief, error) {
			return assistance.Brief(c, c.by, c.caseID(), c.lang, q.Cursor)
		}))
	r.post("/assisted/{id}/notes", "addOwnNote", access.Assist, created).does("Write a note under one's own profession",
		passIDBody(assistance.AddNote))
	r.post("/assisted/{id}/tasks/{row}/done", "finishOwnTask", access.Assist).does("Say that a task of one's own is done",
		noInput(func(c call) (noContent, error) { return done(assistance.FinishTask(c, c.by, c.caseID(), c.row())) }))

	a.medicineRoutes()
	a.ownPartRoutes()

	r.get("/offline", "getOfflineRule", domain.ReadStatus).does("Whether phones may keep visits, and the key to seal them to",
		passActor(assistance.Offline))
	r.put("/offline", "setOfflineRule", access.AllowOffline).does("Allow or forbid that phones keep visits",
		withBody(func(c call, b offlineSwitch) (caseload.OfflineRule, error) {
			return assistance.AllowOffline(c, c.by, b.Allowed)
		}))
	r.post("/offline/visits", "sendSealedVisit", access.Assist).does("Hand in a sealed visit; sending it again changes nothing",
		withBody(func(c call, b sealedVisit) (caseload.VisitReceipt, error) {
			return assistance.ReceiveVisit(c, c.by, b.Sealed)
		}))
	r.get("/offline/visits", "listOverdueVisits", access.AllowOffline).does("Visits that nobody has filed for a week, without their content",
		passActor(assistance.OverdueVisits))
	r.post("/offline/visits/{id}/pass", "passVisit", access.AllowOffline).does("Give such a visit to a social worker or a supervisor",
		withBody(func(c call, b visitRecipient) (noContent, error) {
			return done(assistance.PassVisit(c, c.by, c.id(), b.To))
		}))

	r.get("/dispatches", "listDispatches", domain.KeepLetters).does("Signed letters that wait to be sent, or were sent in the last 90 days",
		passActor(letters.Dispatches))
	r.get("/dispatches.csv", "listDispatchesCSV", domain.KeepLetters, streams).does("The same as a table",
		noInput(func(c call) (download, error) {
			list, err := letters.Dispatches(c, c.by)
			return c.takeAway(letter.DispatchTable(list, c.lang), err)
		}))
	r.post("/dispatches/{id}", "noteDispatch", domain.KeepLetters).does("Note how a letter was sent",
		withBody(func(c call, b dispatchNote) (letter.Dispatch, error) {
			return letters.NoteDispatch(c, c.by, c.letterID(), b.Note)
		}))
}

// TrainingCalls returns the calls about the training mode.
func TrainingCalls(training *training.Mode) Calls {
	return func(a *API) { trainingCalls{a, training}.trainingRoutes() }
}

type trainingCalls struct {
	*API
	training *training.Mode
}

func (a trainingCalls) trainingRoutes() {
	r, mode := a.chapter("training"), a.training
	r.get("/training", "getTraining", domain.ReadStatus).does("Whether staff can practise on invented people",
		noInput(func(c call) (trainingSetting, error) {
			s, err := mode.Setting(c, c.by)
			return trainingSetting(s), err
		}))
	r.put("/training", "switchTraining", access.RunTraining).does("Switch the training mode; off destroys what was practised",
		withBody(func(c call, b trainingSetting) (trainingSetting, error) {
			s, err := mode.Switch(c, c.by, training.Setting(b))
			return trainingSetting(s), err
		}))
	r.post("/training/reset", "resetTraining", access.RunTraining).does("Begin again with the invented people",
		noInput(func(c call) (noContent, error) { return done(mode.Reset(c, c.by)) }))
}

type trainingSetting training.Setting

type briefQuery struct {
	Cursor string `query:"cursor" maxLength:"1000" doc:"The value of next, for older notes"`
}

type offlineSwitch struct {
	Allowed bool `json:"allowed"`
}

type sealedVisit struct {
	Sealed string `json:"sealed" doc:"In base64, as deploy/guide/integration/offline-notes.md describes"`
}

type dispatchNote struct {
	Note string `json:"note" doc:"How it went out: the relay, the receipt"`
}

type visitRecipient struct {
	To domain.UserID `json:"to"`
}
