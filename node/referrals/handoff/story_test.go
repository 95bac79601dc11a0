package handoff_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// bast is a handover record with all that is needed.
func bast() map[string]string {
	form := map[string]string{}
	for _, k := range referral.RecordFields[:referral.RecordNeeded] {
		form[k] = "filled in"
	}
	form["receivedBy"] = "office of SRK, 0271-000"
	return form
}

func TestTransferMovesTheCaseFromOfferToHandover(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 1, "MGL", "SRK", "GWA")
		mgl, srk, gwa := w.balai["MGL"], w.balai["SRK"], w.balai["GWA"]
		id := mgl.open("SRK")
		o := letter("SRK", id)
		o.Residential = true
		h := mgl.offer(o)
		if c := mgl.theCase(id); c.State != domain.OnOffer {
			t.Fatalf("the case is %s after the offer, want on offer", c.State)
		}
		checkOfferSummary(t, srk.sees(h, "offered"))
		wait.For(t, "the delivery tick", func() bool { return !mgl.get(h).Ticks.Delivered.IsZero() })
		if _, err := srk.service.Read(t.Context(), head, h); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "the tick of a reader", func() bool { return !mgl.get(h).Ticks.Read.IsZero() })

		srk.act(h, "accept", referral.StepInput{Conditional: true, Text: "the X-ray must follow"})
		out := mgl.sees(h, "accepted")
		if !out.Conditional {
			t.Error("the source does not see that the acceptance is conditional")
		}
		if len(out.Talk) != 1 || out.Talk[0].Text != "the X-ray must follow" {
			t.Errorf("the source has the messages %+v, want only the condition", out.Talk)
		}
		wait.For(t, "the packet", func() bool { return srk.get(h).Packet == "here" })
		there := srk.get(h).Case
		if c := srk.theCase(there); c.State != domain.Arriving {
			t.Fatalf("the case is %s before receipt, want arriving", c.State)
		}
		mgl.act(h, "depart", referral.StepInput{})
		srk.sees(h, "departed")
		mgl.addendum(id, "told on the way")
		if _, err := srk.service.Act(t.Context(), head, h, "receive",
			referral.StepInput{}); len(domain.FieldErrors(err)) != referral.RecordNeeded {
			t.Errorf("a handover without its record returned %v, want an error for each required field", err)
		}
		srk.act(h, "receive", referral.StepInput{Form: bast()})
		srk.sees(h, "received")
		mgl.sees(h, "received")
		w.settled()

		if c := srk.theCase(there); c.State != domain.Open || c.Epoch != 2 {
			t.Errorf("at the destination the case is %s in epoch %d, want open in 2", c.State, c.Epoch)
		}
		checkStubAtSource(t, mgl, id)
		checkFileAtDestination(t, srk, there)
		if talk := mgl.get(h).Talk; talk[len(talk)-1].Form["condition"] != "filled in" {
			t.Errorf("the handover record did not come back: %+v", talk)
		}
		checkWhoHoldsCaseText(t, w, srk, gwa)
	})
}

func checkOfferSummary(t *testing.T, in referral.Handoff) {
	t.Helper()
	if in.Summary == nil {
		t.Fatal("the destination has no summary")
	}
	if !strings.Contains(in.Summary.Reason, canary) {
		t.Fatalf("the reason in the summary is %q, want the one that was offered", in.Summary.Reason)
	}
	if in.Summary.Initials != "K. R." {
		t.Fatalf("the initials in the summary are %q, want K. R.", in.Summary.Initials)
	}
}

// checkStubAtSource checks that the case is handed over to SRK, and says whom to call there.
func checkStubAtSource(t *testing.T, source *balai, id domain.CaseID) {
	t.Helper()
	o, err := source.cases.Get(t.Context(), head, id)
	if err != nil {
		t.Fatalf("read the case at the source: %v", err)
	}
	if o.Case.State != domain.HandedOver {
		t.Errorf("the case is %s at the source, want handed over", o.Case.State)
	}
	if o.Stub == nil {
		t.Fatal("the source has no stub")
	}
	if o.Stub.To != "SRK" {
		t.Errorf("the stub names %s, want SRK", o.Stub.To)
	}
	if !strings.Contains(o.Stub.Contact, "0271") {
		t.Errorf("the contact in the stub is %q, want the one from the handover record", o.Stub.Contact)
	}
}

// checkFileAtDestination checks that the first note, the addendum and the document have arrived.
func checkFileAtDestination(t *testing.T, destination *balai, id domain.CaseID) {
	t.Helper()
	notes, err := destination.cases.Notes(t.Context(), head, id, "", 50)
	if err != nil {
		t.Fatalf("list the notes at the destination: %v", err)
	}
	if len(notes.Items) != 2 {
		t.Errorf("the destination has %d notes, want the first one and the addendum", len(notes.Items))
	}
	docs, err := destination.cases.Documents(t.Context(), head, id, "", 50)
	if err != nil {
		t.Fatalf("list the documents at the destination: %v", err)
	}
	if len(docs.Items) != 1 {
		t.Fatalf("the destination has %d documents, want 1", len(docs.Items))
	}
	if _, r, err := destination.cases.OpenDocument(t.Context(), head, id, docs.Items[0].ID); err != nil {
		t.Errorf("the document does not open: %v", err)
	} else if err := r.Close(); err != nil {
		t.Error(err)
	}
}

// checkWhoHoldsCaseText checks that the text of the case is at its destination, and neither at a third balai nor in the ledger.
func checkWhoHoldsCaseText(t *testing.T, w *world, destination, third *balai) {
	t.Helper()
	if holds(third.disk, third.drawer, canary) {
		t.Error("a third balai holds text of the case")
	}
	if !holds(destination.disk, destination.drawer, canary) {
		t.Error("the destination lacks the text of the case")
	}
	for _, b := range w.balai {
		for _, row := range b.rows {
			if strings.Contains(string(row), canary) {
				t.Fatalf("the ledger at %s holds plain text", b.code)
			}
		}
	}
}

// A person who came two days ago counts from then on, at both balai.
func TestBackdatedArrivalCountsFromItsDayAtBothBalai(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 1, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		h := mgl.offer(letter("SRK", id))
		srk.sees(h, "offered")
		srk.act(h, "accept", referral.StepInput{})
		wait.For(t, "the packet", func() bool { return srk.get(h).Packet == "here" })
		there := srk.get(h).Case
		came := domain.DayOf(w.now())
		w.pass(48 * time.Hour)
		for _, day := range []domain.Day{came.Plus(-1), came.Plus(3), "soon"} {
			if _, err := srk.service.Act(t.Context(), head, h, "receive", referral.StepInput{Day: day}); len(domain.FieldErrors(err)) != 1 || domain.FieldErrors(err)[0].Field != "day" {
				t.Errorf("a handover on %s returned %v, want an error for the field day", day, err)
			}
		}
		srk.act(h, "receive", referral.StepInput{Day: came})
		srk.sees(h, "received")
		mgl.sees(h, "received")
		w.settled()
		if ended := domain.DayOf(mgl.theCase(id).Ended); ended != came {
			t.Errorf("at the source the person left on %s, and not on %s", ended, came)
		}
		for _, b := range []struct {
			at   *balai
			id   domain.CaseID
			what string
		}{{mgl, id, domain.WentAway}, {srk, there, domain.WasReceived}} {
			steps := must(stored.In(store{b.at.disk, &life{}}.View, func(tx domain.Tx) ([]domain.HistoryEntry, error) {
				return domain.StepsTable.Rows(tx, b.id)
			}))
			for _, m := range steps {
				if m.What == b.what && domain.DayOf(m.At) != came {
					t.Errorf("%s has %s on %s, and not on %s", b.at.code, b.what, domain.DayOf(m.At), came)
				}
			}
		}
	})
}

// Each of these ends gives the case back to its source.
func TestTransferThatEndsWithoutHandoverThawsTheCase(t *testing.T) {
	tests := map[string]struct {
		stage string
		do    func(w *world, h domain.HandoffID)
	}{
		"declined": {"declined", func(w *world, h domain.HandoffID) {
			w.balai["SRK"].act(h, "decline", referral.StepInput{Reason: "penuh", Text: "try in May"})
		}},
		"redirected": {"redirected", func(w *world, h domain.HandoffID) {
			w.balai["SRK"].act(h, "redirect", referral.StepInput{Reason: "penuh", Redirect: "GWA"})
		}},
		"withdrawn": {"withdrawn", func(w *world, h domain.HandoffID) {
			w.balai["MGL"].act(h, "withdraw", referral.StepInput{Reason: "salah kirim"})
		}},
		"expired": {"expired", func(w *world, h domain.HandoffID) { w.pass(8 * 24 * time.Hour) }},
		"asked, answered, waiting, expired": {"expired", func(w *world, h domain.HandoffID) {
			mgl, srk := w.balai["MGL"], w.balai["SRK"]
			srk.act(h, "ask", referral.StepInput{Text: "which wheelchair?"})
			mgl.sees(h, "asked")
			mgl.act(h, "answer", referral.StepInput{Text: "a narrow one"})
			srk.sees(h, "offered")
			srk.act(h, "wait", referral.StepInput{Expected: w.now().Add(10 * 24 * time.Hour)})
			mgl.sees(h, "waitlisted")
			w.pass(30 * 24 * time.Hour)
		}},
		"lapsed": {"lapsed", func(w *world, h domain.HandoffID) {
			w.balai["SRK"].act(h, "accept", referral.StepInput{})
			w.until("the packet", func() bool { return w.balai["SRK"].get(h).Packet == "here" })
			w.balai["SRK"].addendum(w.balai["SRK"].get(h).Case, "she is at the entrance")
			w.pass(15 * 24 * time.Hour)
		}},
		"cancelled": {"cancelled", func(w *world, h domain.HandoffID) {
			mgl, srk := w.balai["MGL"], w.balai["SRK"]
			srk.act(h, "accept", referral.StepInput{})
			mgl.sees(h, "accepted")
			w.until("the packet", func() bool { return srk.get(h).Packet == "here" })
			srk.addendum(srk.get(h).Case, "she is at the entrance")
			mgl.act(h, "cancel", referral.StepInput{Reason: "gagal berangkat"})
			srk.sees(h, "cancelling")
			srk.act(h, "confirm-cancel", referral.StepInput{})
		}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 2, "MGL", "SRK", "GWA")
				mgl, srk := w.balai["MGL"], w.balai["SRK"]
				mgl.configure = func(cfg *handoff.Config) { cfg.AnchorEvery = oneDay } // as shipped, so that its lease outlasts the deadline
				mgl.restart()
				id := mgl.open("SRK")
				h := mgl.offer(letter("SRK", id))
				srk.sees(h, "offered")
				tt.do(w, h)
				mgl.sees(h, tt.stage)
				srk.sees(h, tt.stage)
				w.settled()
				if c := mgl.theCase(id); c.State != domain.Open {
					t.Errorf("the case is %s at its source, want open", c.State)
				}
				mgl.note(id, "life goes on")
				notes, err := mgl.cases.Notes(t.Context(), head, id, "", 50)
				if err != nil {
					t.Fatal(err)
				}
				want := 2
				if srk.get(h).Case != "" {
					want = 3 // The addendum of the destination has come back to the source.
				}
				if len(notes.Items) != want {
					t.Errorf("%d notes at the source, want %d", len(notes.Items), want)
				}
			})
		})
	}
}

func TestReferralMovesNoCustody(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 3, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		o := letter("SRK", id)
		o.Kind = referral.Referral
		h := mgl.offer(o)
		mgl.note(id, "a referral freezes nothing")
		srk.sees(h, "offered")
		for _, step := range []struct{ act, stage string }{{"accept", "accepted"}, {"start", "in-service"}, {"hold", "on-hold"}, {"start", "in-service"}} {
			srk.act(h, step.act, referral.StepInput{})
			srk.sees(h, step.stage)
		}
		srk.act(h, "report", referral.StepInput{Reason: "selesai", Text: "walks alone"})
		if got := mgl.sees(h, "reported"); got.Reason != "selesai" || got.Talk[len(got.Talk)-1].Text != "walks alone" {
			t.Errorf("the outcome as the source sees it: %+v", got)
		}
		mgl.act(h, "close", referral.StepInput{})
		srk.sees(h, "closed")
		w.settled()
	})
}

// Twenty offers with the cable cut, the node killed meanwhile: each is committed
// once and no one is told that it failed.
func TestOfflineOffersSurviveARestartAndCommitOnce(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 4, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		var cases []domain.CaseID
		for range 20 {
			cases = append(cases, mgl.open("SRK"))
		}
		mgl.setOnline(false)
		group, err := mgl.service.Offer(t.Context(), head, letter("SRK", cases[:10]...))
		if err != nil {
			t.Fatal(err)
		}
		for _, id := range cases[10:] {
			mgl.offer(letter("SRK", id))
		}
		mgl.restart()
		if rows := mgl.outbox(handoff.Pending); len(rows) != 20 {
			t.Fatalf("%d rows wait, want 20", len(rows))
		}
		w.with(faults{lost: 20, unanswered: 30, twice: 20})
		mgl.setOnline(true)
		wait.For(t, "20 offers at the destination", func() bool {
			p, err := srk.service.List(t.Context(), head, referral.HandoffQuery{Box: referral.In, State: "offered", Limit: 100})
			return err == nil && len(p.Items) == 20
		})
		w.settled()
		if group[0].Group == "" || group[0].Group != srk.get(group[9].ID).Group {
			t.Error("the ten of one letter are not one group at the destination")
		}
		offers := 0
		w.view(func(v ledger.View) {
			for _, e := range v.Since(0, 1000) {
				if e.Act == ledger.Offer {
					offers++
				}
			}
		})
		if offers != 20 {
			t.Errorf("%d offers in the ledger, want 20", offers)
		}
	})
}

// One letter for three, of whom one has consented, one is sent for another reason,
// and one has neither: all that is missing is named at once.
func TestEachCaseOfAGroupNeedsItsOwnLegalBasis(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 4, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		agreed, urgent, without := mgl.open("SRK"), mgl.open(), mgl.open()
		o := letter("SRK", agreed, urgent, without)
		_, err := mgl.service.Offer(t.Context(), head, o)
		if got := domain.FieldErrors(err); len(got) != 2 || got[0].Field != "grounds."+string(urgent)+".basis" ||
			got[1].Field != "grounds."+string(without)+".basis" {
			t.Fatalf("the field errors are %+v, want one for each case without a legal basis", got)
		}
		o.Grounds = map[domain.CaseID]referral.Ground{urgent: {Basis: domain.ByVitalInterest}, "x": {Basis: domain.ByPublicTask, Why: "x"}}
		_, err = mgl.service.Offer(t.Context(), head, o)
		if got := domain.FieldErrors(err); len(got) != 2 {
			t.Fatalf("the field errors are %+v, want one for the unexplained basis and one for the unknown case", got)
		}
		o.Cases = o.Cases[:2]
		o.Grounds = map[domain.CaseID]referral.Ground{urgent: {Basis: domain.ByVitalInterest, Why: "perlu medis segera"}}
		made, err := mgl.service.Offer(t.Context(), head, o)
		if err != nil {
			t.Fatal(err)
		}
		for i, want := range []domain.Basis{domain.ByConsent, domain.ByVitalInterest} {
			srk.sees(made[i].ID, "offered")
			if got := srk.get(made[i].ID).Summary.Basis; got != want {
				t.Errorf("case %d rests on %q, want %q", i, got, want)
			}
		}
	})
}

func TestWithdrawalRacesWithItsOfferAndTheAcceptance(t *testing.T) {
	t.Run("never sent", func(t *testing.T) {
		wait.Bubble(t, func(t *testing.T) {
			w := newWorld(t, 5, "MGL", "SRK")
			mgl := w.balai["MGL"]
			id := mgl.open("SRK")
			mgl.point = func(name string) bool { return name == "outbox.before-store" } // the bytes are never stored, so never sent
			mgl.restart()
			if err := mgl.service.KeepHouse(t.Context()); err != nil { // what it queues is not to crash
				t.Fatal(err)
			}
			w.settled()
			mgl.arm()
			h := mgl.offer(letter("SRK", id))
			wait.For(t, "the crash", mgl.dead.Load)
			mgl.setOnline(false)
			mgl.point = nil
			mgl.restart()
			if got := mgl.get(h).Stage; got != "queued" {
				t.Fatalf("the offer is %s after the crash, want queued", got)
			}
			mgl.stop() // nobody sends
			mgl.act(h, "withdraw", referral.StepInput{Reason: "salah kirim"})
			mgl.restart()
			mgl.setOnline(true)
			wait.For(t, "the case to thaw", func() bool { return mgl.theCase(id).State == domain.Open })
			w.settled()
		})
	})
	t.Run("perhaps sent", func(t *testing.T) {
		wait.Bubble(t, func(t *testing.T) {
			w := newWorld(t, 6, "MGL", "SRK")
			mgl, srk := w.balai["MGL"], w.balai["SRK"]
			id := mgl.open("SRK")
			w.with(faults{lost: 100})
			h := mgl.offer(letter("SRK", id))
			wait.For(t, "a try without an answer", func() bool {
				rows := mgl.outbox(handoff.Pending)
				return len(rows) == 1 && rows[0].Tries > 1 && strings.Contains(rows[0].Waits, "no answer")
			})
			mgl.act(h, "withdraw", referral.StepInput{Reason: "salah kirim"})
			w.with(faults{})
			mgl.sees(h, "withdrawn")
			w.settled()
			if c := mgl.theCase(id); c.State != domain.Open {
				t.Errorf("the case is %s, want open", c.State)
			}
			open, err := srk.service.List(t.Context(), head, referral.HandoffQuery{State: "open"})
			if err != nil {
				t.Fatalf("list the handoffs at the destination: %v", err)
			}
			if len(open.Items) != 0 {
				t.Errorf("the destination sees %d open handoffs, want none", len(open.Items))
			}
		})
	})
	t.Run("committed and accepted meanwhile", func(t *testing.T) {
		wait.Bubble(t, func(t *testing.T) {
			w := newWorld(t, 7, "MGL", "SRK")
			mgl, srk := w.balai["MGL"], w.balai["SRK"]
			h := mgl.offer(letter("SRK", mgl.open("SRK")))
			mgl.sees(h, "offered")
			mgl.setOnline(false)
			mgl.act(h, "withdraw", referral.StepInput{Reason: "salah kirim"})
			srk.sees(h, "offered")
			srk.act(h, "accept", referral.StepInput{})
			srk.sees(h, "accepted")
			mgl.setOnline(true)
			mgl.sees(h, "accepted")
			w.settled()
			rejected := mgl.outbox(handoff.Rejected)
			if len(rejected) != 1 || !strings.Contains(rejected[0].Reason, "acted first") {
				t.Errorf("the rejected rows are %+v, want only the withdrawal that came too late", rejected)
			}
		})
	})
}

func TestTwoOffersOfOneCase(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 8, "MGL", "SRK", "GWA")
		mgl := w.balai["MGL"]
		id := mgl.open("SRK", "GWA")
		h := mgl.offer(letter("SRK", id))
		if _, err := mgl.service.Offer(t.Context(), head, letter("GWA", id)); !errors.Is(err, domain.Frozen) {
			t.Errorf("a second offer: %v, want Frozen", err)
		}
		mgl.sees(h, "offered")
		w.settled()
	})
}

// An offer sealed to a key that was replaced before the ledger saw it is sealed
// again, and still read by the destination; a final refusal never doubles it.
func TestOfferIsSealedAgainAfterAKeyRotation(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 9, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		mgl.waits = 1000 * time.Hour // what is signed anew goes at once, or never
		mgl.restart()
		id := mgl.open("SRK")
		w.with(faults{lost: 100})
		mgl.setOnline(false)
		h := mgl.offer(letter("SRK", id))
		wait.For(t, "stored bytes", func() bool { rows := mgl.outbox(handoff.Pending); return len(rows) == 1 && rows[0].Tries > 0 })
		w.with(faults{})
		var before, after ledger.KeyID
		w.view(func(v ledger.View) { m, _ := v.Member("SRK"); before = m.SealKey() })
		w.pass(8 * 24 * time.Hour)
		if err := srk.service.KeepHouse(t.Context()); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "the new key", func() bool {
			w.view(func(v ledger.View) { m, _ := v.Member("SRK"); after = m.SealKey() })
			return before != after
		})
		mgl.setOnline(true)
		if in := srk.sees(h, "offered"); in.Summary == nil {
			t.Error("the summary that was sealed again does not open")
		}
		w.settled()
		wait.For(t, "the old key to be destroyed", func() bool {
			if err := srk.service.KeepHouse(t.Context()); err != nil {
				t.Fatal(err)
			}
			srk.shredMu.Lock()
			defer srk.shredMu.Unlock()
			return slices.ContainsFunc(srk.shred, func(o string) bool { return strings.Contains(o, before.String()) })
		})
		srk.takes(h)
	})
}

// A key that an open handoff names outlives its rotation.
func TestSealingKeyIsKeptWhileAnOpenHandoffNeedsIt(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 10, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		o := letter("SRK", mgl.open("SRK"))
		o.AnswerIn = 60 * 24 * time.Hour
		h := mgl.offer(o)
		srk.sees(h, "offered")
		w.pass(8 * 24 * time.Hour)
		if err := srk.service.KeepHouse(t.Context()); err != nil {
			t.Fatal(err)
		}
		w.settled()
		if err := srk.service.KeepHouse(t.Context()); err != nil {
			t.Fatal(err)
		}
		srk.shredMu.Lock()
		gone := len(srk.shred)
		srk.shredMu.Unlock()
		if gone != 0 {
			t.Fatalf("%d keys were destroyed while a handoff needs one", gone)
		}
		srk.takes(h)
	})
}

func TestInterruptedDownloadResumes(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 11, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		w.noChanges.Store(true)
		var calls atomic.Int32
		srk.short = func(size int64) int64 { calls.Add(1); return size/5 + 1 }
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		srk.takes(h)
		if n := calls.Load(); n < 10 || n > 12 {
			t.Errorf("%d calls for a record and a document that each come in fifths, want 10 to 12", n)
		}
		w.noChanges.Store(false)
		mgl.sees(h, "accepted")
		w.settled()
	})
}

// Packets go to the destination of an accepted transfer and to nobody else.
func TestOnlyTheAcceptingDestinationGetsThePacket(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 12, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		ask := func(caller domain.BalaiCode, name string) error {
			content, _, _, err := mgl.service.OpenPacket(t.Context(), caller, name)
			if err == nil {
				err = content.Close()
			}
			return err
		}
		mgl.sees(h, "offered")
		if err := ask("SRK", string(h)); !errors.Is(err, domain.NotFound) {
			t.Errorf("before acceptance: %v, want NotFound", err)
		}
		srk.sees(h, "offered")
		srk.takes(h)
		for caller, want := range map[domain.BalaiCode]error{"SRK": nil, "GWA": domain.NotFound, "MGL": domain.NotFound, "XXX": domain.NotFound} {
			if err := ask(caller, string(h)); !errors.Is(err, want) {
				t.Errorf("%s after acceptance: %v, want %v", caller, err, want)
			}
		}
		for _, name := range []string{"", "x", string(h)[:30], string(h) + "03", string(h) + "02", strings.Repeat("0", 32)} {
			if err := ask("SRK", name); !errors.Is(err, domain.NotFound) {
				t.Errorf("packet %q: %v, want NotFound", name, err)
			}
		}
	})
}

// A node whose ledger contradicts the events that it has applied refuses edits and steps, but still queues a withdrawal.
func TestDivergedLedgerStopsEverything(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 14, "MGL", "SRK")
		mgl := w.balai["MGL"]
		id := mgl.open("SRK")
		h := mgl.offer(letter("SRK", id))
		mgl.sees(h, "offered")
		w.settled()
		mgl.stop()
		mgl.logMu.Lock()
		for k, v := range mgl.rows {
			if k[0] == 'e' {
				mgl.rows[k] = append([]byte{v[0] ^ 1}, v[1:]...)
			}
		}
		mgl.logMu.Unlock()
		mgl.start()
		wait.For(t, "the fork to be noticed", func() bool { s, err := mgl.service.Status(); return err == nil && s.Diverged })
		if err := mgl.service.Pull(context.Background()); !errors.Is(err, handoff.ErrDiverged) {
			t.Errorf("pull: %v, want ErrDiverged", err)
		}
		if err := mgl.service.Editable(domain.Case{Epoch: 1}); !errors.Is(err, domain.Unavailable) {
			t.Errorf("Editable returned %v, want Unavailable", err)
		}
		if _, err := mgl.service.Act(t.Context(), head, h, "answer", referral.StepInput{Text: "Besok"}); !errors.Is(err, domain.Unavailable) {
			t.Errorf("Act returned %v, want Unavailable", err)
		}
		back, err := mgl.service.Act(t.Context(), head, h, "withdraw", referral.StepInput{Reason: "salah kirim"})
		if err != nil {
			t.Fatalf("a withdrawal on a diverged ledger was refused: %v", err)
		}
		if back.Pending != "withdraw" {
			t.Errorf("the pending step is %q, want withdraw", back.Pending)
		}
		if !strings.Contains(back.Trouble, "phone") {
			t.Errorf("staff read %q, want the advice to phone", back.Trouble)
		}
	})
}

func TestSharedCasesFreezeWhenTheLeaseExpires(t *testing.T) {
	w := newWorld(t, 15, "MGL", "SRK")
	mgl := w.balai["MGL"]
	w.settled()
	for _, tt := range []struct {
		days int
		c    domain.Case
		want error
	}{
		{13, domain.Case{Epoch: 1}, nil}, {15, domain.Case{Epoch: 1}, domain.Frozen}, {15, domain.Case{}, nil},
	} {
		t.Run(fmt.Sprintf("%d days, epoch %d", tt.days, tt.c.Epoch), func(t *testing.T) {
			w.mu.Lock()
			w.clock = start.Add(time.Duration(tt.days) * 24 * time.Hour)
			w.mu.Unlock()
			if err := mgl.service.Editable(tt.c); !errors.Is(err, tt.want) {
				t.Errorf("Editable returned %v, want %v", err, tt.want)
			}
		})
	}
}
