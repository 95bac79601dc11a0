package integration_test

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// MGL burns as the sender of two handoffs and as the receiver of two. It has also erased somebody who came from SRK.
func TestHandoffsUnderWayOutliveAFire(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testHandoffsUnderWayOutliveAFire)
}

func testHandoffsUnderWayOutliveAFire(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	key := mgl.Backup()
	open := func(b *nodetest.Balai, name string) domain.CaseID {
		id := b.Open(name, nil).ID
		b.Note(id, "progress", "Catatan tentang "+name)
		b.Document(id, "other", "Surat", "Surat tentang "+name)
		return id
	}
	_, came := given(c, srk, mgl, srk.Open("Zqdihapus", nil).ID)
	mgl.Assign(came)
	erased, _ := mgl.Case(came)
	eraseCase(t, mgl, erased.Case)
	c.Erased(erased.Case)

	kept, late := mgl.Offer(open(mgl, "Paimin"), "SRK", nil).ID, open(mgl, "Wagino")
	unanswered, fetched := srk.Offer(open(srk, "Ponirah"), "MGL", nil).ID, srk.Offer(open(srk, "Tukijo"), "MGL", nil).ID
	mgl.WaitStage(unanswered, "offered")
	mgl.WaitStage(fetched, "offered")
	mgl.Act(fetched, "accept", nil)
	mgl.WaitPacket(fetched)
	mgl.Must("head", http.MethodPut, "/keepers", health.BackupPeerChoice{BudgetMB: 1}, nil)
	mgl.Document(mgl.Open("Suparmi", nil).ID, "other", "Pindaian", strings.Repeat("halaman ", 130_000))
	mgl.WaitKept()
	before, _ := filepath.Glob(filepath.Join(mgl.Dir, "blobs", "*"))
	notKept := mgl.Offer(late, "SRK", nil).ID // its packed file does not wait for tomorrow's budget
	srk.WaitStage(notKept, "offered")
	mgl.WaitStage(notKept, "offered")
	mark := c.Mark()
	mgl.WaitKept()
	loseAtPeers(t, mgl, before, srk, c.Of("GWA"))
	c.Kill("MGL")
	if got, err := mgl.ComeBack(nodetest.Comeback{Key: key, Inviter: srk, Kept: mark}); err != nil || got.MissingDocuments != 1 {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	mgl.Start()
	mgl.WaitLevel()

	finish := func(from, to *nodetest.Balai, h domain.HandoffID) {
		t.Helper()
		to.WaitPacket(h)
		to.Act(h, "receive", nil)
		from.WaitStage(h, "received")
		to.WaitStage(h, "received")
	}
	srk.Act(kept, "accept", nil)
	mgl.Act(unanswered, "accept", nil)
	srk.Act(notKept, "accept", nil)
	finish(mgl, srk, kept)
	finish(srk, mgl, unanswered)
	finish(srk, mgl, fetched)

	c.WaitFor("both ends to know that a file is lost", func() bool {
		return strings.Contains(mgl.Handoff(notKept).Trouble, "offer again") && strings.Contains(srk.Handoff(notKept).Trouble, "offer again")
	})
	mgl.Act(notKept, "cancel", map[string]any{"reason": "gagal berangkat"})
	srk.WaitStage(notKept, "cancelling")
	srk.Act(notKept, "confirm-cancel", nil)
	mgl.WaitStage(notKept, "cancelled")
	given(c, mgl, srk, late)

	for _, card := range mgl.Cases() {
		if over, _ := mgl.Case(card.ID); over.Case.Handle == erased.Case.Handle {
			t.Error("the copy of the balai before has brought an erased person back")
		}
	}
	c.Check()
}

// loseAtPeers removes the peers' copies of all files of b but the older ones.
func loseAtPeers(t *testing.T, b *nodetest.Balai, older []string, peers ...*nodetest.Balai) {
	t.Helper()
	files, _ := filepath.Glob(filepath.Join(b.Dir, "blobs", "*"))
	for _, file := range slices.DeleteFunc(files, func(file string) bool { return slices.Contains(older, file) }) {
		for _, peer := range peers {
			if err := os.Remove(filepath.Join(peer.Dir, "kept", b.Code, "pieces", filepath.Base(file))); err != nil {
				t.Fatal(err)
			}
		}
	}
}
