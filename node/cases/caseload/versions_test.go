package caseload_test

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

func equal[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

// A dormitory has one resident, in its first bed since 2 March.
type dormitory struct {
	*desk
	house care.Dormitory
	c     domain.CaseID
	stay  care.Record[care.Stay]
}

func newDormitory(t *testing.T) *dormitory {
	d := &dormitory{desk: newDesk(t, "SRK", wib)}
	d.allow(func(by domain.Actor, act domain.Action, _ *domain.Case) bool {
		return act != domain.Assign || by.User != worker.User
	})
	_, d.house = asylum(t, d.Care())
	d.c = opened(t, d.desk, named("Lestari")).ID
	d.stay = surely(d.Care().Admit(ctx, worker, d.c, care.Admission{Bed: d.house.Beds[0].ID, From: "2026-03-02"}))
	d.passDays(3)
	return d
}

func (d *dormitory) stays() []care.Record[care.Stay] {
	return surely(d.Care().File(ctx, worker, d.c, care.PartStay)).Care.Stays
}

func (d *dormitory) goAway(by domain.Actor, where string) {
	surely(d.Care().GoAway(ctx, by, d.c, d.stays()[0].Version, care.Absence{Kind: "rumah sakit", Where: where, From: "2026-03-04"}, false))
}

func (d *dormitory) version() uint64 { return surely(reload(d.desk, d.c)).Version }

func (d *desk) entryOf(id domain.CaseID, change caseload.ChangeKind) caseload.FileEntry {
	all := surely(d.Entries(ctx, supervisor, id, caseload.EntryQuery{})).Items
	e, _ := domain.First(all, func(e caseload.FileEntry) bool { return e.Change == change })
	return d.entryWithID(id, e.ID)
}

func (d *desk) entryWithID(id domain.CaseID, entry string) caseload.FileEntry {
	return surely(d.Entries(ctx, supervisor, id, caseload.EntryQuery{ID: entry})).Items[0]
}

// forgetChanges leaves a case as release 0.6 stored it.
func (d *desk) forgetChanges(t *testing.T, id domain.CaseID) {
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
		for _, row := range surely(stored.IDs(tx, table.Changes, string(id))) {
			ok(t, tx.Delete(table.Changes, string(id), row))
		}
		return nil
	}))
}

func (d *desk) hasTask(id domain.CaseID, words string) bool {
	tasks := surely(d.Care().File(ctx, worker, id, care.PartTasks)).Care.Tasks
	return slices.ContainsFunc(tasks, func(r care.Record[care.Task]) bool { return strings.Contains(r.Data.What, words) })
}

func TestAChangeLeavesTheAuthorAndTheRecord(t *testing.T) {
	d := newDormitory(t)
	d.goAway(supervisor, "RSUD")
	equal(t, d.stays()[0].By, worker.User)
	_, err := d.Retract(ctx, worker, d.c, inError(d.stay.ID))
	kind(t, err, domain.Forbidden) // a colleague's change would go with it

	retraction := surely(d.Retract(ctx, supervisor, d.c, inError(d.entryOf(d.c, caseload.ChangeAbsence).ID)))
	stay := d.stays()[0]
	if stay.By != worker.User || len(stay.Data.Away) != 0 || stay.Version <= d.stay.Version+1 || retraction.State != "retracted" {
		t.Errorf("after %+v the stay is %+v", retraction, stay)
	}
	d.bringBack(d.c, retraction)
	equal(t, d.stays()[0].Data.NowAway().Where, "RSUD")
}

func TestWhatIsBuiltOnNamesWhatMustGoFirst(t *testing.T) {
	d := newDormitory(t)
	d.goAway(worker, "RSUD")
	surely(d.Care().ComeBack(ctx, worker, d.c, d.stays()[0].Version, "2026-03-05"))
	absence, back := d.entryOf(d.c, caseload.ChangeAbsence), d.entryOf(d.c, caseload.ChangeReturn)
	equal(t, absence.First, back.ID)
	_, err := d.Retract(ctx, worker, d.c, inError(absence.ID))
	kind(t, err, domain.Conflict)

	surely(d.Retract(ctx, worker, d.c, inError(back.ID)))
	surely(d.Retract(ctx, worker, d.c, inError(absence.ID)))
	equal(t, len(d.stays()[0].Data.Away), 0)
}

func TestAStayGoesOnOnlyInAFreeBed(t *testing.T) {
	for _, change := range []caseload.ChangeKind{caseload.ChangeStayEnd, caseload.ChangeClosure} {
		d := newDormitory(t)
		if change == caseload.ChangeClosure {
			surely(d.Close(ctx, worker, d.c, d.version(), "mengundurkan diri", ""))
		} else {
			surely(d.Care().Leave(ctx, worker, d.c, d.stay.Version, "2026-03-05", "keluarga"))
		}
		next := opened(t, d.desk, named("Wartini"))
		surely(d.Care().Admit(ctx, worker, next.ID, care.Admission{Bed: d.stay.Data.Bed, From: "2026-03-05"}))

		_, err := d.Retract(ctx, worker, d.c, inError(d.entryOf(d.c, change).ID))
		if change == caseload.ChangeClosure { // an open case matters more than its bed
			ok(t, err)
			equal(t, d.hasTask(d.c, "tidak dapat dikembalikan"), true)
		} else {
			kind(t, err, domain.Conflict)
		}
		equal(t, d.stays()[0].Data.Until, "2026-03-05")
	}
}

func TestAMoveIsTakenBackAndBroughtBack(t *testing.T) {
	d := newDormitory(t)
	surely(d.Care().MoveBed(ctx, worker, d.c, d.stay.Version, care.Admission{Bed: d.house.Beds[1].ID, From: "2026-03-05"}))
	bedNow := func() care.ID {
		stay, _ := care.CurrentStay(d.stays(), "SRK")
		return stay.Data.Bed
	}
	retraction := surely(d.Retract(ctx, worker, d.c, inError(d.entryOf(d.c, caseload.ChangeBed).ID)))
	if len(d.stays()) != 1 || bedNow() != d.house.Beds[0].ID {
		t.Errorf("taken back: %+v", d.stays())
	}
	d.bringBack(d.c, retraction)
	equal(t, bedNow(), d.house.Beds[1].ID)
	surely(d.Care().Admit(ctx, worker, opened(t, d.desk).ID, care.Admission{Bed: d.house.Beds[0].ID, From: "2026-03-05"}))
}

func TestAnApprovalWaitsForTheServicesUnderIt(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c, plan := planned(t, d)
	service := surely(d.Care().Services.Add(ctx, worker, c.ID, care.Service{Day: "2026-03-02", Goal: plan.Data.Goals[0].ID}))
	approval := d.entryOf(c.ID, caseload.ChangeApproval)
	equal(t, approval.First, string(service.ID))

	surely(d.Retract(ctx, worker, c.ID, inError(service.ID)))
	surely(d.Retract(ctx, supervisor, c.ID, inError(approval.ID)))
	view := surely(d.Care().File(ctx, worker, c.ID, care.PartPlan)).Plan
	if view.Current != nil || view.Draft == nil || view.Draft.By != worker.User {
		t.Errorf("the plan is %+v", view)
	}
}

func TestTheEarlierStateOfAnOldChangeIsUnknown(t *testing.T) {
	d := newDormitory(t)
	d.goAway(worker, "RSUD")
	surely(d.Close(ctx, worker, d.c, d.version(), "mengundurkan diri", ""))
	d.forgetChanges(t, d.c)

	stay, closure := d.entryWithID(d.c, string(d.stay.ID)), d.entryOf(d.c, caseload.ChangeClosure)
	if !stay.Changed || !stay.EarlierUnknown || !closure.EarlierUnknown {
		t.Errorf("the stay is %+v, and the closure %+v", stay, closure)
	}
	_, err := d.Retract(ctx, worker, d.c, inError(stay.ID))
	kind(t, err, domain.Forbidden)

	surely(d.Retract(ctx, worker, d.c, inError(closure.ID)))
	if d.stays()[0].Data.Until == "" || !d.hasTask(d.c, "tidak tersimpan") {
		t.Errorf("something was guessed, or nobody is told: %+v", d.stays())
	}
}

func TestKeptVersionsGoWithTheirRecordAndAfterTheirTerm(t *testing.T) {
	d := newDormitory(t)
	d.goAway(worker, wrongWord)
	surely(d.Care().ComeBack(ctx, worker, d.c, d.stays()[0].Version, "2026-03-05"))
	equal(t, d.tablesWith(wrongWord), "changes, stays")

	retraction := surely(d.Retract(ctx, supervisor, d.c, inError(d.stay.ID)))
	equal(t, d.tablesWith(wrongWord), "retracted rows")
	d.bringBack(d.c, retraction)
	equal(t, d.tablesWith(wrongWord), "changes, stays")

	d.passDays(table.Changes.Days() + 1)
	ok(t, feature.TableHooksOf(d.Cases).Sweep(ctx))
	equal(t, d.tablesWith(wrongWord), "stays")
}

func TestKeptVersionsStayBehindAndEndWithTheHandover(t *testing.T) {
	d, mgl := newDormitory(t), newDesk(t, "MGL", wib)
	d.goAway(worker, "RSUD")
	there := moved(t, d.desk, mgl, d.c, id[domain.HandoffID]("d"), 1)
	for at, c := range map[*desk]domain.CaseID{d.desk: d.c, mgl: there} {
		kept := surely(stored.In(at.store.View, func(tx domain.Tx) ([]string, error) { return stored.IDs(tx, table.Changes, string(c)) }))
		equal(t, len(kept), 0)
	}
}

var toBeServed = domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "written", GivenBy: "person"}

func refusalToBeServed() domain.Consent {
	refusal := toBeServed
	refusal.Refused = true
	return refusal
}

func (d *desk) isWithdrawn(c domain.Consent) bool {
	row := surely(stored.In(d.store.View, func(tx domain.Tx) (domain.Consent, error) {
		return domain.ConsentsTable.Row(tx, c.Case, c.ID)
	}))
	return !row.Withdrawn.IsZero()
}

func TestARevocationIsTakenBackOnlyByTwo(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d).ID
	consent := surely(d.AddConsent(ctx, worker, c, toBeServed))
	d.passDays(1)
	refusal := inError(surely(d.AddConsent(ctx, worker, c, refusalToBeServed())).ID)

	for range 2 {
		equal(t, surely(d.Retract(ctx, worker, c, refusal)).State, "asked")
	}
	equal(t, surely(d.ReviewRetraction(ctx, supervisor, c, refusal.Entry, caseload.RetractionReview{})).State, "declined")
	equal(t, surely(d.Retract(ctx, supervisor, c, refusal)).State, "asked")
	equal(t, d.isWithdrawn(consent), true)

	retraction := surely(d.Retract(ctx, worker, c, refusal))
	if d.isWithdrawn(consent) || retraction.State != "retracted" || retraction.MayUndo {
		t.Errorf("after two have said it: %+v", retraction)
	}
}

func TestALaterNoOutlastsAWithdrawalInError(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d).ID
	consent := surely(d.AddConsent(ctx, worker, c, toBeServed))
	surely(d.WithdrawConsent(ctx, worker, c, consent.ID))
	d.passDays(1)
	refusal := surely(d.AddConsent(ctx, worker, c, refusalToBeServed()))
	equal(t, d.entryOf(c, caseload.ChangeWithdrawal).First, string(refusal.ID))
}

func TestTheSupervisorHearsOfWhatAnEarlierReleaseLost(t *testing.T) {
	d := newDormitory(t)
	d.goAway(worker, "RSUD")
	consent := surely(d.AddConsent(ctx, worker, d.c, toBeServed))
	d.passDays(1)
	refusal := surely(d.AddConsent(ctx, worker, d.c, refusalToBeServed()))
	note := surely(d.AddNote(ctx, worker, d.c, domain.Note{Kind: "progress", Text: wrongWord}))
	d.forgetChanges(t, d.c)
	surely(d.Retract(ctx, worker, d.c, inError(refusal.ID)))
	for _, entry := range []string{string(d.stay.ID), string(refusal.ID), string(note.ID)} {
		id := surely(d.Retract(ctx, supervisor, d.c, inError(entry))).ID
		row := surely(stored.In(d.store.View, func(tx domain.Tx) (caseload.RetractionRow, error) {
			return caseload.RetractionsTable.Row(tx, d.c, id)
		}))
		row.KeptVersions, row.Change, row.ToReview = false, "", false
		d.putRow(t, table.Retractions, d.c, id, row)
	}
	equal(t, d.isWithdrawn(consent), true)

	ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return caseload.FindLostRecords(tx, "SRK") }))
	var lost []table.Name
	for _, r := range surely(d.Retractions(ctx, supervisor, d.c)) {
		if r.Lost {
			lost = append(lost, r.Kind)
		}
	}
	slices.Sort(lost)
	equal(t, domain.JoinCodes(lost), "consents, stays")
}

func TestAnEndBeforeWhatIsRecordedIsDoubted(t *testing.T) {
	d := newDormitory(t)
	d.goAway(worker, "RSUD")
	for day, want := range map[domain.Day]int{"2018-03-04": 1, "2026-03-03": 1, "2026-03-04": 0} {
		if doubts := surely(d.Care().EndDoubts(ctx, worker, d.c, day)); len(doubts) != want {
			t.Errorf("%s: %v", day, doubts)
		}
	}
}

func TestARestoreRepeatsNoReturnOfAConsent(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d).ID
	consent := surely(d.AddConsent(ctx, worker, c, toBeServed))
	surely(d.WithdrawConsent(ctx, worker, c, consent.ID))
	lost := revocation.Retraction{
		Format: revocation.RetractionFormat, ID: id[string]("e"), Reason: revocation.WrongPerson, By: worker.User, Balai: "SRK", At: d.now(),
		Rows: []revocation.RowRef{{Table: table.Changes, Key: d.entryOf(c, caseload.ChangeWithdrawal).ID}},
	}
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
		_, err := d.TakeRetraction(tx, c, lost)
		return err
	}))
	equal(t, d.isWithdrawn(consent), true)
}

func TestARevocationIsNotTakenBackDuringATransfer(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Lestari")).ID
	consent := surely(d.AddConsent(ctx, worker, c, toBeServed))
	offered(t, d, c, id[domain.HandoffID]("d"), "MGL")
	surely(d.WithdrawConsent(ctx, worker, c, consent.ID))
	_, err := d.Retract(ctx, worker, c, inError(d.entryOf(c, caseload.ChangeWithdrawal).ID))
	kind(t, err, domain.Frozen)
}

// The file has the rows of an absence and its return, as release 0.7 stores them. It must never change.
func TestStoredChangesCanBeTakenBack(t *testing.T) {
	d := newDormitory(t)
	var rows []struct {
		Table     table.Name
		Owner, ID string
		Row       json.RawMessage
	}
	ok(t, json.Unmarshal(surely(os.ReadFile("testdata/kept-changes-1.json")), &rows))
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
		for _, r := range rows {
			ok(t, tx.Put(r.Table, r.Owner, r.ID, r.Row))
		}
		return nil
	}))
	equal(t, d.stays()[0].Data.Away[0].Until, "2026-03-05")

	surely(d.Retract(ctx, worker, d.c, inError(d.entryOf(d.c, caseload.ChangeReturn).ID)))
	equal(t, d.stays()[0].Data.NowAway().Where, "RSUD")
	surely(d.Retract(ctx, worker, d.c, inError(d.entryOf(d.c, caseload.ChangeAbsence).ID)))
	equal(t, len(d.stays()[0].Data.Away), 0)
}
