package handoff_test

import (
	"errors"
	"maps"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// backup is what a backup of a node holds: rows without sealing keys, and blobs.
type backup struct {
	rows  map[rowKey][]byte
	blobs map[string][]byte
}

func (b *balai) backup() backup {
	kept := maps.Clone(b.disk.now())
	maps.DeleteFunc(kept, func(k rowKey, _ []byte) bool { return handoff.IsSealingKey(k.t, k.owner, k.id) })
	b.drawer.mu.Lock()
	defer b.drawer.mu.Unlock()
	return backup{kept, maps.Clone(b.drawer.blobs)}
}

// restore puts a backup onto new disks: a new incarnation with a new sealing key.
func (b *balai) restore(from backup) {
	b.t.Helper()
	b.stop()
	b.logMu.Lock()
	b.rows, b.applied = rows{}, 0 // the ledger was on the same disk
	b.logMu.Unlock()
	from = backup{maps.Clone(from.rows), maps.Clone(from.blobs)} // it may be used again
	from.rows[rowKey{table.Settings, domain.NodeOwner, "restored"}] = []byte(`{}`)
	b.disk.set(from.rows)
	b.drawer.mu.Lock()
	b.drawer.blobs = from.blobs
	b.drawer.packets, b.drawer.parts = map[string][]byte{}, map[string][]byte{}
	b.drawer.mu.Unlock()
	b.restores++
	b.renew(1 + b.restores)
	b.start()
}

// renew puts a new incarnation into the ledger.
func (b *balai) renew(incarnation byte) {
	b.t.Helper()
	seal, err := handoff.NewSealKey(b.t.Context(), store{b.disk, &life{}}, b.now())
	if err != nil {
		b.t.Fatal(err)
	}
	b.command(b.code, ledger.Command{Act: ledger.Renew, Subject: ledger.MemberSubject(ledger.NodeID(b.code)), Body: &ledger.RenewBody{
		Raft: ledger.RaftID{b.code[0], b.code[1], b.code[2], incarnation}, TLS: []byte("new cert of " + b.code), Seal: seal, Addr: "127.0.0.1:7001",
	}})
}

// lose takes the outbox rows of a handoff off the disk.
func (b *balai) lose(id domain.HandoffID) {
	left := maps.Clone(b.disk.now())
	maps.DeleteFunc(left, func(k rowKey, row []byte) bool {
		return k.t == table.Outbox && strings.Contains(string(row), string(id))
	})
	b.disk.set(left)
}

func (b *balai) reconciled() handoff.Reconciled {
	b.t.Helper()
	var r handoff.Reconciled
	b.until("the restore to be reconciled", func() bool {
		var ok bool
		var err error
		r, ok, err = b.service.LastReconciled()
		s, sErr := b.service.Status()
		return err == nil && sErr == nil && ok && !s.Restoring
	})
	return r
}

// Six cases at six points of their way, and then the source is restored from a
// backup made before they moved on.
func TestRestoredSourceCatchesUpWithItsTransfers(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 21, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		quiet, gone, offered, waiting := mgl.open("SRK"), mgl.open("SRK"), mgl.open("SRK"), mgl.open("SRK")
		committed := mgl.open("SRK")
		mgl.sees(mgl.offer(letter("SRK", quiet)), "offered")
		w.settled()
		mgl.setOnline(false)
		unsent := mgl.offer(letter("SRK", waiting))
		sent := mgl.offer(letter("SRK", committed))
		saved := mgl.backup()
		mgl.stop()
		mgl.lose(unsent) // the old disk dies before this one was ever sent
		mgl.start()
		mgl.setOnline(true)
		mgl.sees(sent, "offered")

		away := mgl.offer(letter("SRK", gone))
		open := mgl.offer(letter("SRK", offered))
		srk.sees(away, "offered")
		srk.takes(away)
		srk.act(away, "receive", referral.StepInput{})
		mgl.sees(away, "received")
		srk.sees(open, "offered")
		late := mgl.open("SRK")
		mgl.sees(mgl.offer(letter("SRK", late)), "offered")
		lateHandle := mgl.theCase(late).Handle
		w.settled()

		mgl.restore(saved)
		r := mgl.reconciled()
		states := map[domain.CaseID]domain.State{
			quiet: domain.OnOffer, gone: domain.HandedOver, offered: domain.OnOffer, waiting: domain.OnOffer, committed: domain.OnOffer,
		}
		for id, want := range states {
			if c := mgl.theCase(id); c.State != want {
				t.Errorf("after the restore case %s is %s, want %s", c.Number, c.State, want)
			}
		}
		if len(r.Missing) != 1 || r.Missing[0] != lateHandle {
			t.Errorf("missing cases: %v, want the one opened after the backup", r.Missing)
		}
		if len(r.Archived) != 1 || r.Archived[0] != gone {
			t.Errorf("archived cases: %v, want the one handed over after the backup", r.Archived)
		}
		rows := mgl.outbox(handoff.Undecided)
		if len(rows) != 1 || rows[0].Handoff != unsent {
			t.Fatalf("undecided rows: %+v, want the offer that the ledger never saw", rows)
		}
		if err := mgl.service.Decide(t.Context(), head, rows[0].ID, false); err != nil {
			t.Fatal(err)
		}
		if c := mgl.theCase(waiting); c.State != domain.Open {
			t.Errorf("the case of a dropped offer is %s, want open", c.State)
		}
		if err := mgl.service.Decide(t.Context(), head, rows[0].ID, true); err == nil {
			t.Error("a row was decided about twice")
		}
		srk.act(open, "decline", referral.StepInput{Reason: "penuh"})
		mgl.sees(open, "declined")
		if c := mgl.theCase(offered); c.State != domain.Open {
			t.Errorf("after the decline the case is %s, want open", c.State)
		}
	})
}

// A destination that lost its disk after it received a case fetches the file
// again from the sender, sealed to its new key, and is responsible at once.
func TestDestinationFetchesAgainAfterARestore(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 22, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		saved := srk.backup()
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		srk.takes(h)
		srk.act(h, "receive", referral.StepInput{})
		mgl.sees(h, "received")
		w.settled()

		srk.restore(saved)
		srk.reconciled()
		wait.For(t, "the file to come again", func() bool { return srk.get(h).Packet == "here" })
		got := srk.get(h)
		if c := srk.theCase(got.Case); c.State != domain.Open || c.Epoch != 2 {
			t.Errorf("the case that came again is %s in epoch %d, want open in 2", c.State, c.Epoch)
		}
		if got.Summary != nil {
			t.Error("a summary sealed to a lost key was opened")
		}
		w.wantError(srk.post.Deliver(t.Context()), nil)
		w.wantError(mgl.post.Deliver(t.Context()), nil)
		checkOfferSummary(t, srk.get(h))
		w.settled()
	})
}

// The disk of a balai is lost while a case is on its way on. Its file comes again from
// the balai before, and leaves with the person.
func TestRefetchedCaseFollowsItsOnwardTransfer(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 26, "MGL", "SRK", "GWA")
		mgl, srk, gwa := w.balai["MGL"], w.balai["SRK"], w.balai["GWA"]
		saved := srk.backup()
		came, there := mgl.moves(mgl.open("SRK", "GWA"), srk)
		on := srk.offer(letter("GWA", there))
		gwa.sees(on, "offered")
		gwa.takes(on)
		w.settled()

		srk.restore(saved)
		srk.reconciled()
		wait.For(t, "the file to come again", func() bool { return srk.get(came).Packet == "here" })
		again := srk.get(came).Case
		if c := srk.theCase(again); c.State != domain.OnOffer {
			t.Errorf("the case that came again is %s, and it is on its way to GWA", c.State)
		}
		if h := srk.get(on); h.Case != again {
			t.Errorf("its handoff is about case %q, want %q", h.Case, again)
		}
		gwa.act(on, "receive", referral.StepInput{})
		srk.sees(on, "received")
		w.settled()
		if c := srk.theCase(again); c.State != domain.HandedOver {
			t.Errorf("the case that GWA has now is %s at SRK", c.State)
		}
	})
}

// Nothing may be edited or offered before a restored node is level again.
func TestRestoredNodeWaitsForTheLedger(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 23, "MGL", "SRK", "GWA")
		mgl := w.balai["MGL"]
		id := mgl.open("SRK")
		w.settled()
		saved := mgl.backup()
		mgl.setOnline(false)
		mgl.restore(saved)
		if err := mgl.service.Editable(domain.Case{Epoch: 1}); err == nil {
			t.Error("a restored node that hears nobody lets edit what the ledger knows")
		}
		if _, err := mgl.service.Offer(t.Context(), head, letter("SRK", id)); err == nil || !strings.Contains(err.Error(), "restored") {
			t.Errorf("a restored node that hears nobody offers: %v", err)
		}
		mgl.setOnline(true)
		mgl.reconciled()
		mgl.sees(mgl.offer(letter("SRK", id)), "offered")
		w.settled()
	})
}

func TestRestoredNodeQueuesWithdrawalsAndCancellations(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 43, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		var offers [3]domain.HandoffID
		for i := range offers {
			offers[i] = mgl.offer(letter("SRK", mgl.open("SRK")))
			srk.sees(offers[i], "offered")
		}
		quiet, asked, gone := offers[0], offers[1], offers[2]
		w.settled()
		mgl.setOnline(false)
		unsure := mgl.offer(letter("SRK", mgl.open("SRK")))
		unsent := mgl.offer(letter("SRK", mgl.open("SRK")))
		saved := mgl.backup()
		mgl.stop()
		mgl.write(func(tx domain.Tx) error { // the disk is lost before it sends this one
			last, err := tx.Last(table.Outbox, domain.NodeOwner)
			return errors.Join(err, tx.Delete(table.Outbox, domain.NodeOwner, last))
		})
		mgl.start()
		mgl.setOnline(true)
		srk.sees(unsure, "offered")
		srk.act(asked, "ask", referral.StepInput{Text: "Kapan berangkat?"})
		srk.takes(gone)
		srk.act(gone, "receive", referral.StepInput{})
		mgl.sees(gone, "received")
		w.settled()

		mgl.setOnline(false)
		mgl.restore(saved)
		why := referral.StepInput{Reason: "persetujuan ditarik"}
		for _, h := range offers {
			mgl.act(h, "withdraw", why)
		}
		for _, h := range []domain.HandoffID{unsure, unsent} {
			mgl.act(h, "withdraw", why)
			if h := mgl.get(h); h.Pending != "withdraw" || !strings.Contains(h.Trouble, "phone") {
				t.Errorf("an offer that the lost disk may have sent seems withdrawn: %+v", h)
			}
		}
		mgl.stop()
		mgl.start()
		mgl.setOnline(true)
		mgl.reconciled()
		if h := mgl.sees(unsent, "rejected"); h.Pending != "" || h.Trouble != "" || mgl.theCase(h.Case).State != domain.Open {
			t.Errorf("the offer that was never sent is %+v", h)
		}
		for _, h := range []domain.HandoffID{quiet, asked, unsure} {
			srk.sees(h, "withdrawn")
			if c := mgl.theCase(mgl.sees(h, "withdrawn").Case); c.State != domain.Open {
				t.Errorf("the case of a withdrawn offer is %s", c.State)
			}
		}
		wait.For(t, "the withdrawal that came too late to end", func() bool { return mgl.get(gone).Pending == "" })
		if h := mgl.get(gone); h.Stage != "received" || mgl.theCase(h.Case).State != domain.HandedOver {
			t.Errorf("the handover after the backup is %s", h.Stage)
		}
	})
}

// A machine is put back to a day before its last sealing key. Files that come for it are
// sealed to that: it makes another as soon as it is level, and does not wait for the next
// housekeeping.
func TestRevertedNodeReplacesItsMissingSealingKey(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 29, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		key := func() (id ledger.KeyID) {
			w.view(func(v ledger.View) { m, _ := v.Member("SRK"); id = m.SealKey() })
			return id
		}
		w.settled()
		before, first := srk.snapshot(), key()
		if err := srk.service.RotateKey(t.Context()); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "the key that will be lost", func() bool { return key() != first })
		lost := key()
		w.settled()
		now := srk.snapshot()
		before.rows, before.applied = now.rows, now.applied // the ledger came back first
		srk.setOnline(false)
		srk.turnBack(before, true)
		began := srk.now()
		wait.For(t, "some rounds that end nothing", func() bool { // the first housekeeping is among them
			s, err := srk.service.Status()
			w.pass(time.Second)
			return err == nil && s.Restoring && srk.now().Sub(began) > 20*time.Second
		})
		srk.setOnline(true)
		wait.For(t, "another key", func() bool { return key() != lost })
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		srk.takes(h)
	})
}
