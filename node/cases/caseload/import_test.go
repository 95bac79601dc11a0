package caseload_test

import (
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

func TestTheNumberOfAnEarlierImportLeavesItsNote(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	imported := func(note string) domain.Case { // as releases up to 0.5 did
		return d.apply(t, func(tx domain.Tx) (c domain.Case, err error) {
			in := domain.Intake{Claims: []domain.IdentityDetail{named("Paimin")}, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
			c, _, err = d.Enter(tx, worker, caseload.Legacy{Intake: in, Note: note})
			return c, err
		})
	}
	numbered, unnumbered := imported("Hobi: catur\nNomor lama: 018/PM/2025\nKet: -"), imported("Hobi: catur")
	registered := opened(t, d, named("Rizal"))
	d.at(d.now().Add(time.Hour))
	for _, c := range []domain.Case{unnumbered, registered} {
		surely(d.AddNote(ctx, worker, c.ID, domain.Note{Kind: "progress", Text: "Nomor lama: 0812 3456"}))
	}
	ok(t, caseload.TakeFormerNumbersFromNotes(ctx, d.Cases))
	for id, want := range map[domain.CaseID]string{numbered.ID: "018/PM/2025", unnumbered.ID: "", registered.ID: ""} {
		if kept, indexed := d.export(t, id).Case.FormerNumber, d.index.entries[id].Former; kept != want || indexed != want {
			t.Errorf("the case has %q and the index %q, want %q", kept, indexed, want)
		}
	}
	if now := d.export(t, numbered.ID).Case; now.Revision != numbered.Revision {
		t.Errorf("the revision went from %d to %d, so the import cannot be undone", numbered.Revision, now.Revision)
	}
}
