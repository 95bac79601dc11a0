package features_test

import (
	"errors"
	"net/http"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

var confidential = body{"secrecy": []string{"HIV"}}

func (o office) labNote(id domain.CaseID) string {
	var made struct{ ID string }
	o.Must("worker", http.MethodPost, at(id)+"/notes", body{"text": "Hasil lab"}, &made)
	virtual.Sleep(time.Millisecond) // a real clock moves between two requests
	return made.ID
}

func (o office) undo(id domain.CaseID, r caseload.Retraction) error {
	return o.Do("head", http.MethodPost, at(id)+"/retractions/"+r.ID+"/review", body{"undo": true}, nil)
}

// held returns how many retracted entries of a case a balai still stores. It stops the node.
func held(b *nodetest.Balai, id domain.CaseID) (n int) {
	b.Stop()
	b.Inside(func(tx domain.Tx) error {
		ids, err := stored.IDs(tx, table.RetractedRows, string(id))
		n = len(ids)
		return err
	})
	return n
}

func TestAMoveIsRefusedOrMovedBack(t *testing.T) {
	inOffice(t, func(o office) {
		wrong, right, secret := o.Open("Lestari Contoh", nil), o.Open("Bambang Sebelah", nil), o.Open("Sari Ketiga", confidential)
		o.refused(o.undo(wrong.ID, o.retract(wrong.ID, o.labNote(wrong.ID), right.Number)), http.StatusConflict)
		o.retract(right.ID, string(o.Notes(right.ID)[0].ID), wrong.Number)
		o.says(o.Notes(wrong.ID), "Hasil lab")
		o.says(o.Notes(right.ID), "!Hasil lab")

		o.Must("head", http.MethodPut, at(wrong.ID)+"/hold", body{"needed": "diminta oleh pengadilan", "paper": "12/Pid/2026"}, nil)
		for _, from := range []domain.CaseID{secret.ID, wrong.ID} {
			move := body{"entry": o.labNote(from), "reason": "wrong-person", "moveTo": right.Number}
			for _, call := range []string{"/retractions/preview", "/retractions"} {
				o.says(o.refused(o.Do("worker", http.MethodPost, at(from)+call, move, nil), http.StatusUnprocessableEntity), "moveTo")
			}
		}
	})
}

func TestAMoveLeavesNothingAtAnotherBalai(t *testing.T) {
	inOffice(t, func(o office) {
		wrong, right, kpg := o.Open("Lestari Contoh", nil), o.Open("Bambang Sebelah", nil), o.cluster.Of("KPG")
		note := o.labNote(wrong.ID)
		h := o.Offer(wrong.ID, "KPG", nil).ID
		kpg.WaitStage(h, "offered")
		kpg.Act(h, "accept", nil)
		kpg.WaitPacket(h)
		o.WaitStage(h, "accepted")
		there := kpg.Handoff(h).Case
		o.says(kpg.Notes(there), "Hasil lab")
		o.retract(wrong.ID, note, right.Number)
		o.cluster.WaitFor("the note to be gone", func() bool { return len(kpg.Notes(there)) == 0 })
		if n := held(kpg, there) + held(o.Balai, wrong.ID); n > 0 {
			o.t.Errorf("%d copies are held for an undo", n)
		}
	})
}

func TestTheMovesOfAnEarlierReleaseAreCleared(t *testing.T) {
	inOffice(t, func(o office) {
		from, to := o.Open("Lestari Contoh", nil).ID, o.Open("Bambang Sebelah", nil)
		secret := o.Open("Sari Ketiga", nil).ID
		note := o.labNote(from)
		o.labNote(to.ID) // just before a retraction, but no move
		plain := o.retract(from, note, "")
		virtual.Sleep(time.Millisecond)
		moved := o.retract(from, o.labNote(from), to.Number)
		undone := o.retract(from, o.labNote(from), to.Number)
		loosened := o.retract(secret, o.labNote(secret), to.Number)
		o.Must("worker", http.MethodPatch, at(secret), nodetest.At{Version: o.current(secret).Version, Body: confidential}, nil)
		o.rewrite(func(tx domain.Tx) error {
			old := body{"moved": nil, "moveKnown": nil, "destroyed": nil, "quotedBy": nil}
			return errors.Join(
				editRow(tx, table.Retractions, from, plain.ID, old),
				editRow(tx, table.Retractions, from, moved.ID, old),
				editRow(tx, table.Retractions, from, undone.ID, old),
				editRow(tx, table.Retractions, from, undone.ID, body{"undone": time.Now()}),
				editRow(tx, table.Retractions, secret, loosened.ID, old),
				tx.Put(table.RetractedRows, string(from), moved.ID, []body{{"table": table.Notes, "id": note, "row": body{"text": "lab"}}}),
			)
		})
		o.waitTask("exposure", true)
		o.says(o.read("worker", at(secret)+"/retractions"), `"how":"loosened","case":"`+string(to.ID))
		o.says(o.read("worker", at(from)+"/retractions"), `"how":"restored"`, "!loosened")
		o.refused(o.undo(from, moved), http.StatusConflict)
		o.ok(o.undo(from, plain))
		if n := held(o.Balai, from); n != 1 {
			o.t.Errorf("%d entries are held, want only the one that was not moved", n)
		}
	})
}
