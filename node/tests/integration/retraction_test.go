package integration_test

import (
	"errors"
	"net/http"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func (r noticeRound) wrongNote(b *nodetest.Balai, id domain.CaseID) string {
	r.t.Helper()
	n, err := b.As("worker").AddNote(r.t.Context(), string(id), client.NoteInput{Text: "Hasil lab " + rare})
	r.ok(err)
	return n.ID
}

func (r noticeRound) retract(b *nodetest.Balai, id domain.CaseID, entry string) string {
	r.t.Helper()
	done, err := b.As("worker").RetractEntry(r.t.Context(), string(id), client.NewRetraction{Entry: entry, Reason: "wrong-person"})
	r.ok(err)
	return done.ID
}

func (r noticeRound) undo(b *nodetest.Balai, id domain.CaseID, retraction string) {
	r.t.Helper()
	for _, who := range []string{"worker", "head"} {
		r.ok(errOf(b.As(who).ReviewRetraction(r.t.Context(), string(id), retraction, client.RetractionReview{Undo: true})))
	}
}

func (r noticeRound) hasNotes(b *nodetest.Balai, id domain.CaseID, want int) {
	r.t.Helper()
	r.WaitFor("the number of notes at "+b.Code, func() bool {
		o, err := b.Case(id)
		return err == nil && o.Notes == want
	})
}

// The author notices after the handover. Then both balai come back from backups that still have the entry.
func TestARetractionReachesAllHoldersAndOutlivesRestores(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		r, ctx, mgl, gwa := noticeRound{c, t}, t.Context(), c.Of("MGL"), c.Of("GWA")
		id := mgl.Open("Lestari Berkas", nil).ID
		note := r.wrongNote(mgl, id)
		for i, reason := range []string{"Hasil lab " + rare, "demam"} {
			mgl.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD " + "AB"[i:i+1], "kind": "rumah sakit"}, nil)
			r.ok(errOf(mgl.As("head").ReferOutside(ctx, string(id), client.NewOutside{
				Partner: []string{"M00001", "M00002"}[i], Reason: reason, Wanted: "periksa", Basis: "vital interest", BasisWhy: "darurat",
			})))
		}
		_, there := given(c, mgl, gwa, id)
		gwa.Assign(there)
		r.hasNotes(gwa, there, 1)
		files := []nodetest.Saved{mgl.Backup(), gwa.Backup()}

		retraction := r.retract(mgl, id, note)
		notice := r.stands(mgl, "in error", "done, GWA[file] done, M00001[letter] to write")
		if paper, err := mgl.As("dpo").GetWishLetter(ctx, notice.ID, "M00001"); err != nil || paper.Entry == "" {
			t.Errorf("the letter does not say which entry: %+v, %v", paper, err)
		}
		for i, b := range []*nodetest.Balai{mgl, gwa} {
			b.WaitKept()
			b.WaitKept() // a revocation follows its batch
			b.Stop()
			if got, err := b.ComeBack(nodetest.Comeback{Key: files[i], WithFile: true}); err != nil || !got.HasRevocations {
				t.Fatalf("%s came back as %+v: %v", b.Code, got, err)
			}
			b.Start()
			b.WaitLevel()
			left, err := b.As("head").ListEntries(ctx, string([]domain.CaseID{id, there}[i]), client.ListEntriesQuery{Kind: "notes"})
			if err != nil || len(left.Items) > 0 {
				t.Fatalf("after its restore %s has %+v: %v", b.Code, left.Items, err)
			}
		}
		r.undo(mgl, id, retraction)
		r.stands(mgl, "reinstated", "done, GWA[file] done")
		r.hasNotes(gwa, there, 1)
	})
}

func TestARetractionMeetsASealedFile(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nil, "SRK", "GWA")
		r, srk, gwa := noticeRound{c, t}, c.Of("SRK"), c.Of("GWA")
		id := srk.Open("Lestari Berkas", nil).ID
		early, late := r.wrongNote(srk, id), r.wrongNote(srk, id)

		h := srk.Offer(id, "GWA", nil)
		gwa.WaitStage(h.ID, "offered")
		neverSent := r.retract(srk, id, early)
		srk.WaitStage(h.ID, "withdrawn")

		h = srk.Offer(id, "GWA", nil)
		gwa.WaitStage(h.ID, "offered")
		gwa.Act(h.ID, "accept", nil)
		gwa.WaitPacket(h.ID)
		srk.WaitStage(h.ID, "accepted")
		there := gwa.Handoff(h.ID).Case
		r.hasNotes(gwa, there, 1)
		r.retract(srk, id, late)
		r.hasNotes(gwa, there, 0)

		gwa.Act(h.ID, "receive", nil)
		srk.WaitStage(h.ID, "received")
		r.undo(srk, id, neverSent)
		r.hasNotes(gwa, there, 1)
	})
}

// The real store refuses an empty id, which the store of the unit tests does not.
func TestARetractionInACaseThatNeverTravelled(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nil, "SRK")
		r, srk := noticeRound{c, t}, c.Of("SRK")
		wrong, right := srk.Open("Lestari Berkas", nil), srk.Open("Bambang Sebelah", nil)
		in := client.NewRetraction{Entry: r.wrongNote(srk, wrong.ID), Reason: "wrong-person", MoveTo: "SRK-1999-9999"}
		_, err := srk.As("worker").RetractEntry(t.Context(), string(wrong.ID), in)
		if problem, _ := errors.AsType[*client.Problem](err); problem == nil || problem.Status != http.StatusUnprocessableEntity {
			t.Fatalf("a move to a mistyped number: %v", err)
		}
		in.MoveTo = right.Number
		r.ok(errOf(srk.As("worker").RetractEntry(t.Context(), string(wrong.ID), in)))
		r.hasNotes(srk, wrong.ID, 0)
		r.hasNotes(srk, right.ID, 1)
	})
}
