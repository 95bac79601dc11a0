package caseload_test

import (
	"fmt"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
)

// newestEntry returns the newest entry of a table as the page that confirms its removal gets it.
func (w *careTeam) newestEntry(by domain.Actor, t table.Name) caseload.FileEntry {
	listed := surely(w.Entries(ctx, by, w.c.ID, caseload.EntryQuery{Kind: t})).Items[0]
	return surely(w.Entries(ctx, by, w.c.ID, caseload.EntryQuery{ID: listed.ID})).Items[0]
}

func (w *careTeam) give(line care.ID, due string) care.Slot {
	return surely(w.Medicines().WriteDose(ctx, w.staff[staffing.Nurse], w.c.ID,
		medicines.NewDose{Medicine: line, Time: due, Outcome: care.DoseTaken}))
}

func TestADayOfDosesGoesOnlyWithItsCount(t *testing.T) {
	w := newCareTeam(t)
	nurse := w.staff[staffing.Nurse]
	line := w.prescribe("Prednisolon", "07:00", "13:00", "19:00")
	w.clock(8, 7, 0)
	w.give(line, "07:00")
	single := w.newestEntry(nurse, table.Rounds)
	w.clock(8, 13, 0)
	w.give(line, "13:00")
	_, err := w.Retract(ctx, nurse, w.c.ID, inError(single.ID))
	fault(t, err, "doses")

	day := w.newestEntry(nurse, table.Rounds)
	same(t, fmt.Sprint(len(day.Doses), day.MayCorrectDoses, day.LastWritten().In(wib).Hour()), "2 true 13")
	w.clock(8, 19, 0)
	w.give(line, "19:00")
	in := inError(day.ID)
	in.Doses = len(day.Doses)
	_, err = w.Retract(ctx, nurse, w.c.ID, in)
	fault(t, err, "doses")
	same(t, w.chart(nurse), "Prednisolon 07:00 taken 13:00 taken 19:00 taken")

	in.Doses++
	surely(w.Retract(ctx, nurse, w.c.ID, in))
	equal(t, len(surely(w.Entries(ctx, nurse, w.c.ID, caseload.EntryQuery{Kind: table.Rounds})).Items), 0)
}

func TestAMedicineListsTheDosesAndStepsThatGoWithIt(t *testing.T) {
	w := newCareTeam(t)
	nurse := w.staff[staffing.Nurse]
	wrong, other := w.prescribe("Prednisolon", "07:00"), w.prescribe("Metformin", "07:00")
	for day := range 2 {
		w.clock(8+day, 7, 0)
		w.give(wrong, "07:00")
		w.give(other, "07:00")
	}
	w.clock(9, 8, 0)
	surely(w.Medicines().Stop(ctx, nurse, w.c.ID, wrong, 1, medicines.MedicineStop{Why: "selesai"}))
	before := w.chart(nurse)

	order := surely(w.Entries(ctx, nurse, w.c.ID, caseload.EntryQuery{ID: string(wrong)})).Items[0]
	equal(t, len(order.Doses), 2)
	for _, d := range order.Doses {
		equal(t, d.Medicine, wrong)
	}
	equal(t, len(order.Along), 1)
	same(t, order.Along[0].Text, "Prednisolon dihentikan: selesai")
	same(t, w.chart(nurse), before)
}

func TestAnAnswerListsTheRiskFlagThatGoesWithIt(t *testing.T) {
	w := newCareTeam(t)
	lead := w.staff[domain.Worker]
	w.clock(8, 9, 0)
	sheet := surely(w.Forms().Begin(ctx, lead, w.c.ID, "F2"))
	surely(w.Forms().Save(ctx, lead, w.c.ID, sheet.ID, "keselamatan", 0, forms.Values{"bunuh_diri": {"rencana"}}))
	var kinds []string
	for _, along := range w.newestEntry(lead, table.FormSheets).Along {
		kinds = append(kinds, fmt.Sprint(along.Kind, ":", along.Danger))
	}
	same(t, fmt.Sprint(kinds), "[form answers: dangers:suicide plan]")
}

func TestShowingWhatGoesChangesNothing(t *testing.T) {
	for _, name := range caseload.EntryTables() {
		if name == table.Changes {
			continue
		}
		t.Run(string(name), func(t *testing.T) {
			d := newDesk(t, "SRK", wib)
			c := opened(t, d, named("Lestari")).ID
			d.writeWrongRow(t, name, c)
			before := d.tablesWith(wrongWord)
			listed := surely(d.Entries(ctx, worker, c, caseload.EntryQuery{Kind: name})).Items[0]
			equal(t, len(surely(d.Entries(ctx, worker, c, caseload.EntryQuery{ID: listed.ID})).Items), 1)
			same(t, d.tablesWith(wrongWord), before)
		})
	}
}

func TestABlockedUndoNamesTheColleaguesEntryInItsWay(t *testing.T) {
	d := newDormitory(t)
	d.goAway(worker, "RSUD")
	surely(d.Care().ComeBack(ctx, supervisor, d.c, d.stays()[0].Version, "2026-03-05"))
	query := caseload.EntryQuery{ID: d.entryOf(d.c, caseload.ChangeAbsence).ID}
	absence := surely(d.Entries(ctx, worker, d.c, query)).Items[0]
	equal(t, absence.FirstEntry.Change, caseload.ChangeReturn)
	equal(t, absence.FirstEntry.By, supervisor.User)
	equal(t, absence.MayRetractFirst, false)
	equal(t, d.entryWithID(d.c, query.ID).MayRetractFirst, true)
}
