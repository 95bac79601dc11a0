package peerbackup

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest/wait"
)

// startAs starts an image of MGL as a new incarnation with the same keys, as a restore from a file does.
func (w *world) startAs(image string, raft byte) *balai {
	mgl := w.of("MGL")
	mgl.stop()
	mgl.cfg.Dir = image
	f, err := datadir.Open(mgl.cfg, nil)
	w.must(err)
	err = f.ChangeIdentity(w.t.Context(), func(id *datadir.Identity) { id.Raft[0], id.Incarnation = id.Raft[0]+raft, id.Incarnation+1 })
	w.must(errors.Join(err, f.Close()))
	w.change(func() { w.repeated = nil })
	return mgl.start()
}

// acceptLine adds a line at a backup peer as an earlier release does, whichever incarnation sends it.
func (w *world) acceptLine(peer domain.BalaiCode, r revocation.Record) {
	k := w.of(peer)
	text := append([]byte{'\n'}, w.of("MGL").revocations.Load().box.seal(r)...)
	w.must(k.takeRevocations(k.allWards()[0], request{From: int64(len(w.revocationsAt(peer)))}, text))
}

// wantRepeated waits until MGL has heard both backup peers, and has done all that follows.
func (w *world) wantRepeated(want string) {
	w.t.Helper()
	mgl := w.of("MGL")
	w.until("both keepers to be heard", func() bool {
		lanes := mgl.allLanes()
		return len(lanes) == 2 && !lanes[0].state().heard.IsZero() && !lanes[1].state().heard.IsZero()
	})
	<-time.After(10 * tick) // in virtual time
	var got []string
	w.change(func() {
		for _, e := range w.repeated {
			got = append(got, e.Owner)
		}
	})
	slices.Sort(got)
	if strings.Join(got, ", ") != want {
		w.t.Errorf("repeated %q, want %s", got, want)
	}
}

func restriction(id string) revocation.Record {
	return revocation.Record{Effect: revocation.Effect{Table: table.Limits, Owner: id, ID: id, Says: revocation.Ended}, N: 1}
}

func TestWhatAReplacedMachineWritesChangesNothing(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKept()
		old, first, second := mgl.folder.ID.RevocationSigner(), mgl.image(), mgl.image()
		altered := old.Sign(restriction("other"), time.Now())
		altered.Owner = "altered"
		w.acceptLine("GWA", altered)
		w.acceptLine("GWA", restriction("early unsigned"))
		w.acceptLine("SRK", old.Sign(restriction("early signed"), time.Now()))

		w.silence(true, "SRK")
		mgl = w.startAs(first, 1)
		mgl.restrict("own", true)
		w.waitRevocationsAt("GWA", 4) // with the takeover
		mgl.stop()
		<-time.After(tick)
		w.acceptLine("GWA", restriction("late unsigned"))
		w.acceptLine("GWA", old.Sign(restriction("late signed"), time.Now()))
		w.acceptLine("SRK", old.Sign(restriction("late, at a keeper that was off"), time.Now()))
		lifting := restriction("own")
		lifting.Says, lifting.N = "", 2
		w.acceptLine("GWA", old.Sign(lifting, time.Now()))
		w.silence(false, "SRK")
		mgl.start()
		w.wantRepeated("early signed, early unsigned")

		t.Log("the next restore from the same old state ignores them too")
		mgl = w.startAs(second, 2)
		w.wantRepeated("early signed, early unsigned, own")

		t.Log("a wrong clock does not help at a keeper that was heard")
		mgl.stop()
		w.acceptLine("GWA", old.Sign(restriction("dated back"), time.Now().Add(-time.Hour)))
		mgl.start()
		w.wantRepeated("early signed, early unsigned, own")
	})
}

func TestARevocationReachesABackupPeerWhoseShelfIsFull(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl, gwa := w.of("MGL"), w.of("GWA")
		mgl.waitKept()
		shelf, limit := gwa.allWards()[0], gwa.settings().limit()
		shelf.mu.Lock()
		shelf.used = limit
		shelf.mu.Unlock()
		mgl.write("case", "catatan")
		w.until("the keeper to be full", func() bool { return mgl.allLanes()[0].state().trouble != "" })
		mgl.restrict("case", true)
		<-time.After(10 * tick) // in virtual time
		if len(w.revocationsAt("GWA")) == 0 {
			t.Error("the revocation waits behind the rows")
		}
	})
}
