package handoff_test

import (
	"context"
	"maps"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// fork is a federation that goes on without some of its balai from a point that
// they have long passed.
type fork struct {
	*world
	base uint64            // last event in common
	at   int               // entries in common
	lost []ledger.Proposal // what the others said after it
	old  map[*balai]rows   // their ledgers
	away []domain.BalaiCode
	here map[ledger.NodeID]bool // who is of the new group
}

// splits lets the survivor alone go on from here, once others have gone further
// by what they do in meanwhile.
func (w *world) splits(survivor domain.BalaiCode, meanwhile func()) *fork {
	w.t.Helper()
	w.settled()
	f := &fork{world: w, old: map[*balai]rows{}, here: map[ledger.NodeID]bool{ledger.NodeID(survivor): true}}
	w.view(func(v ledger.View) { f.base, _, _ = v.Head() })
	f.at = len(w.entries)
	w.balai[survivor].setOnline(false)
	meanwhile()
	for _, code := range slices.Sorted(maps.Keys(w.balai)) {
		if code == survivor {
			continue
		}
		b := w.balai[code]
		b.level()
		b.stop()
		f.away, f.old[b] = append(f.away, code), b.rows
		b.logMu.Lock()
		b.rows, b.applied, b.cut = rows{}, 0, true
		b.logMu.Unlock()
	}
	w.mu.Lock()
	for _, e := range w.entries[f.at:] {
		n, err := ledger.DecodeEntry(e)
		if err != nil {
			w.t.Fatal(err)
		}
		if c, err := ledger.DecodeCommand(n.Bytes); err == nil && c.Subject.Kind == ledger.OfHandoff {
			f.lost = append(f.lost, n.Proposal)
		}
	}
	w.entries = slices.Clone(w.entries[:f.at])
	w.state = ledger.New(rows{}, w.verify)
	for _, e := range w.entries {
		if _, err := w.state.Apply(e); err != nil {
			w.t.Fatal(err)
		}
	}
	w.mu.Unlock()
	w.balai[survivor].setOnline(true)
	return f
}

// back lets one of the others return with its own disk.
func (f *fork) back(code domain.BalaiCode) {
	f.t.Helper()
	b := f.balai[code]
	disk := store{b.disk, &life{}}
	err := disk.Update(f.t.Context(), func(tx domain.Tx) error {
		if err := handoff.RecordHistory(tx, ledger.On(f.old[b]), f.base); err != nil {
			return err
		}
		return handoff.Rewind(tx, f.lost)
	})
	if err != nil {
		f.t.Fatal(err)
	}
	_, _, err = handoff.ReplayLost(f.t.Context(), disk, func(p ledger.Proposal) (ledger.Result, error) {
		if c, err := ledger.DecodeCommand(p.Bytes); err != nil || f.here[c.Actor] {
			return ledger.Result{Refused: ledger.NotYours}, err
		}
		return f.append(p), nil
	})
	if err != nil {
		f.t.Fatal(err)
	}
	f.here[ledger.NodeID(code)] = true
	b.renew(2)
	b.start()
	b.setOnline(true)
	b.reconciled()
}

// Nothing is lost that a balai knows which returns after a recovery: what it did
// is done again, once, and nobody has to do anything.
func TestWhatAReturningBalaiKnowsIsNotLost(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 31, "SRK", "MGL", "GWA")
		srk, mgl, gwa := w.balai["SRK"], w.balai["MGL"], w.balai["GWA"]
		old, moved, declined, unheard, home := mgl.open("GWA"), mgl.open("GWA"), mgl.open("GWA"), mgl.open("SRK"), srk.open("MGL")
		before := mgl.offer(letter("GWA", old))
		gwa.sees(before, "offered")

		receive := func(id domain.HandoffID) {
			gwa.sees(id, "offered")
			gwa.act(id, "accept", referral.StepInput{Text: "selamat datang"})
			wait.For(t, "the packet", func() bool { return gwa.get(id).Packet == "here" })
			gwa.act(id, "receive", referral.StepInput{})
			mgl.sees(id, "received")
		}
		var whole, no, late domain.HandoffID
		talk := map[domain.HandoffID][2]int{}
		f := w.splits("SRK", func() {
			receive(before)
			whole = mgl.offer(letter("GWA", moved))
			receive(whole)
			no = mgl.offer(letter("GWA", declined))
			gwa.sees(no, "offered")
			gwa.act(no, "decline", referral.StepInput{Reason: "penuh"})
			mgl.sees(no, "declined")
			late = mgl.offer(letter("SRK", unheard))
			mgl.sees(late, "offered")
			for _, id := range []domain.HandoffID{before, whole, no} {
				talk[id] = [2]int{len(mgl.get(id).Talk), len(gwa.get(id).Talk)}
			}
		})
		mine := srk.offer(letter("MGL", home)) // the survivor goes on, too
		srk.sees(mine, "offered")
		for _, code := range f.away {
			f.back(code)
		}
		srk.sees(late, "offered")
		mgl.sees(mine, "offered")
		w.settled()
		for id, stage := range map[domain.HandoffID]string{before: "received", whole: "received", no: "declined"} {
			for i, b := range []*balai{mgl, gwa} {
				h := b.sees(id, stage)
				if len(h.Talk) != talk[id][i] || h.Trouble != "" {
					t.Errorf("%s: %s has %d remarks, had %d, trouble %q", b.code, stage, len(h.Talk), talk[id][i], h.Trouble)
				}
			}
		}
		for id, want := range map[domain.CaseID]domain.State{old: domain.HandedOver, moved: domain.HandedOver, declined: domain.Open, unheard: domain.OnOffer} {
			if c := mgl.theCase(id); c.State != want {
				t.Errorf("case %s is %s, want %s", c.Number, c.State, want)
			}
		}
		srk.takes(late)
		srk.act(late, "receive", referral.StepInput{})
		mgl.sees(late, "received")
		w.settled()
	})
}

// Where the survivor decided otherwise, its word stands; the others are told, and
// every case has one custodian.
func TestRecoveredLedgerOverrulesLostSteps(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 32, "SRK", "MGL", "GWA")
		srk, mgl := w.balai["SRK"], w.balai["MGL"]
		taken, gone, kept := mgl.open("SRK"), srk.open("MGL"), srk.open("MGL")
		withdrawn, received, accepted := mgl.offer(letter("SRK", taken)), srk.offer(letter("MGL", gone)), srk.offer(letter("MGL", kept))
		srk.sees(withdrawn, "offered")
		mgl.sees(received, "offered")
		mgl.sees(accepted, "offered")
		f := w.splits("SRK", func() {
			mgl.act(withdrawn, "withdraw", referral.StepInput{Reason: "rencana berubah"})
			mgl.sees(withdrawn, "withdrawn")
			if err := mgl.service.KeepHouse(t.Context()); err != nil { // it must spare the packet
				t.Fatal(err)
			}
			mgl.act(received, "accept", referral.StepInput{})
			mgl.act(accepted, "accept", referral.StepInput{})
			mgl.sees(received, "accepted")
			mgl.sees(accepted, "accepted")
		})
		srk.act(withdrawn, "accept", referral.StepInput{})
		srk.act(received, "withdraw", referral.StepInput{Reason: "lainnya", Text: "tidak ada jawaban"})
		srk.act(accepted, "withdraw", referral.StepInput{Reason: "lainnya", Text: "tidak ada jawaban"})
		srk.sees(withdrawn, "accepted")
		srk.sees(received, "withdrawn")
		srk.sees(accepted, "withdrawn")
		for _, code := range f.away {
			f.back(code)
		}
		mgl.sees(withdrawn, "accepted")
		mgl.sees(received, "withdrawn")
		w.settled()
		wait.For(t, "the packet", func() bool { return srk.get(withdrawn).Packet == "here" })
		srk.act(withdrawn, "receive", referral.StepInput{})
		mgl.sees(withdrawn, "received")
		w.settled()
		if c := mgl.theCase(taken); c.State != domain.HandedOver {
			t.Errorf("the case that the survivor received is %s at its source", c.State)
		}
	})
}

// A case was received by a balai that the survivor did not hear any more, and the
// transfer has lapsed since: the ledger's custodian is the only one.
func TestRecoveredLedgerDecidesBetweenTwoCustodians(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 34, "SRK", "MGL", "GWA")
		srk, mgl := w.balai["SRK"], w.balai["MGL"]
		id := srk.open("MGL")
		h := srk.offer(letter("MGL", id))
		mgl.sees(h, "offered")
		mgl.takes(h)
		f := w.splits("SRK", func() {
			mgl.act(h, "receive", referral.StepInput{})
			mgl.sees(h, "received")
		})
		w.pass(60 * 24 * time.Hour)
		srk.sees(h, "lapsed")
		for _, code := range f.away {
			f.back(code)
		}
		mgl.sees(h, "lapsed")
		w.settled()
		if c := mgl.theCase(mgl.get(h).Case); c.State != domain.HandedOver || c.To != "SRK" {
			t.Errorf("the case is %s here, at %q; want it to be at SRK", c.State, c.To)
		}
		srk.note(id, "goes on here")
	})
}

// A backup knows the history it was made in. It may be restored into a
// federation that was recovered from an earlier event.
func TestABackupFromBeforeARecovery(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 33, "SRK", "MGL", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		home, away := mgl.open("SRK"), mgl.open("GWA")
		var saved backup
		var id domain.HandoffID
		f := w.splits("SRK", func() {
			id = mgl.offer(letter("GWA", away))
			mgl.sees(id, "offered")
			mgl.level()
			err := store{mgl.disk, &life{}}.Update(context.Background(), func(tx domain.Tx) error {
				mgl.logMu.Lock()
				defer mgl.logMu.Unlock()
				return handoff.RecordHistory(tx, ledger.On(mgl.rows), 1<<60)
			})
			if err != nil {
				t.Fatal(err)
			}
			mgl.addendum(away, "while the backup is made")
			w.command("MGL", ledger.Command{Act: ledger.Tick, Subject: ledger.FederationSubject(), Body: &ledger.TickBody{}})
			mgl.level()
			saved = mgl.backup()
		})
		mgl.setOnline(true)
		mgl.restore(saved)
		f.here["MGL"] = true
		if r := mgl.reconciled(); len(r.Astray) != 1 || r.Astray[0] != id {
			t.Errorf("astray are %v, want the offer that nobody knows", r.Astray)
		}
		if c := mgl.theCase(away); c.State != domain.Open {
			t.Errorf("the case of an offer that nobody knows is %s", c.State)
		}
		srk.sees(mgl.offer(letter("SRK", home)), "offered")
		f.back("GWA")
		w.settled()
	})
}

func (b *balai) level() {
	b.t.Helper()
	b.until(string(b.code)+" to be level", func() bool {
		s, err := b.service.Status()
		return err == nil && s.Cursor == s.Head && s.Pending == 0
	})
}
