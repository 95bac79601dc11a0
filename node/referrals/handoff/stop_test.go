package handoff_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

func (b *balai) write(f func(domain.Tx) error) {
	b.t.Helper()
	b.wantError(store{b.disk, &life{}}.Update(b.t.Context(), f), nil)
}

func (b *balai) restrict(id domain.CaseID) {
	b.write(func(tx domain.Tx) error { return tx.Put(table.Limits, string(id), string(id), struct{}{}) })
}

func (b *balai) lift(id domain.CaseID) {
	b.write(func(tx domain.Tx) error { return tx.Delete(table.Limits, string(id), string(id)) })
}

func (b *balai) withdrawConsent(id domain.CaseID) {
	b.t.Helper()
	list, err := b.cases.Consents(b.t.Context(), head, id)
	b.wantError(err, nil)
	_, err = b.cases.WithdrawConsent(b.t.Context(), head, id, list[0].ID)
	b.wantError(err, nil)
}

func (b *balai) isRestricted(id domain.CaseID) (yes bool) {
	b.write(func(tx domain.Tx) error {
		person, err := disclosure.Of(tx, id)
		yes = person.Restricted
		return err
	})
	return yes
}

// follows does what the node does after a write. The store of these tests keeps no history to ring for it.
func (b *balai) follows() {
	b.t.Helper()
	b.wantError(b.service.FollowStanding(b.t.Context()), nil)
	b.wantError(b.post.Deliver(b.t.Context()), nil)
}

func eachStop(t *testing.T, f func(t *testing.T, mgl, srk *balai, id domain.CaseID, stop func(), reason string)) {
	for reason, stop := range map[string]func(*balai, domain.CaseID){"lainnya": (*balai).restrict, "persetujuan ditarik": (*balai).withdrawConsent} {
		t.Run(reason, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 37, "MGL", "SRK", "GWA")
				mgl := w.balai["MGL"]
				id := mgl.open("SRK")
				f(t, mgl, w.balai["SRK"], id, func() { stop(mgl, id) }, reason)
			})
		})
	}
}

func TestObjectionWithdrawsAnOffer(t *testing.T) {
	eachStop(t, func(t *testing.T, mgl, srk *balai, id domain.CaseID, stop func(), reason string) {
		h := mgl.offer(letter("SRK", id))
		mgl.sees(h, "offered")
		stop()
		mgl.follows()
		if there := srk.sees(h, "withdrawn"); there.Reason != reason {
			t.Errorf("the other balai reads the reason %q", there.Reason)
		}
		if here := mgl.sees(h, "withdrawn"); !here.CameToNothing() || mgl.theCase(id).State != domain.Open {
			t.Errorf("nobody is asked to look for another way, or the case stays frozen: %+v", here)
		}
	})
}

func TestObjectionHoldsBackAnOfferThatWasQueuedOffline(t *testing.T) {
	eachStop(t, func(t *testing.T, mgl, _ *balai, id domain.CaseID, stop func(), _ string) {
		mgl.setOnline(false)
		h := mgl.offer(letter("SRK", id))
		wait.For(t, "a first try", func() bool { return mgl.outbox(handoff.Pending)[0].Tries > 0 })
		stop()
		mgl.follows()
		mgl.setOnline(true)
		mgl.sees(h, "withdrawn")
		mgl.view(func(v ledger.View) {
			hid, _ := ledger.ParseID(string(h))
			if known, _ := v.Handoff(hid); known.Offered != 0 && known.To != "" {
				t.Errorf("the offer has left: %+v", known)
			}
		})
	})
}

// The destination accepts before the source has looked.
func TestObjectionKeepsTheFileOfAnAcceptedOfferAtTheSource(t *testing.T) {
	eachStop(t, func(t *testing.T, mgl, srk *balai, id domain.CaseID, stop func(), _ string) {
		h := mgl.offer(letter("SRK", id))
		srk.sees(h, "offered")
		stop()
		srk.act(h, "accept", referral.StepInput{})
		mgl.sees(h, "accepted")
		srk.sees(h, "accepted")
		_, _, _, err := mgl.service.OpenPacket(t.Context(), "SRK", string(h))
		mgl.wantError(err, domain.Unavailable)
		if _, err := mgl.service.Act(t.Context(), head, h, "depart", referral.StepInput{}); !disclosure.ObstacleIn(err).IsStop() {
			t.Errorf("setting out after a stop: %v", err)
		}
		srk.act(h, "receive", referral.StepInput{}) // it waits for a file that never comes
		mgl.follows()
		wait.For(t, "the request to cancel", func() bool { return srk.get(h).Stage == "cancelling" })
		if there := srk.get(h); there.Stopped.IsZero() || there.Case != "" {
			t.Errorf("the other balai has no task, or has the file: %+v", there)
		}
		srk.act(h, "confirm-cancel", referral.StepInput{})
		mgl.sees(h, "cancelled")
	})
}

func TestObjectionDuringTheJourneyGivesBothHeadsATask(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.takes(h)
		id := mgl.sees(h, "accepted").Case
		mgl.act(h, "depart", referral.StepInput{})
		mgl.sees(h, "departed")
		there := srk.sees(h, "departed").Case
		want := func(stopped bool) {
			t.Helper()
			mgl.follows()
			a, b := mgl.get(h), srk.get(h)
			if a.Pending != "" || a.Stage != "departed" || a.Stopped.IsZero() == stopped || b.Stopped.IsZero() == stopped || !srk.isRestricted(there) { // nothing is lifted from afar
				t.Fatalf("want stopped %v at both ends, and restricted there:\n%+v\n%+v", stopped, a, b)
			}
		}
		mgl.restrict(id)
		want(true)
		srk.write(func(tx domain.Tx) error { // as after a data subject request, a letter for their care may still leave
			_, err := disclosure.AuthorizeDisclosure(tx, there, disclosure.Addressee(), time.Now())
			return err
		})
		mgl.lift(id)
		want(false)
		mgl.restrict(id)
		want(true)
		mgl.act(h, "cancel", referral.StepInput{Reason: "rencana berubah"})
		srk.sees(h, "cancelling")
	})
}

func TestTakingBackDoesNotWaitForTheStepBefore(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.takes(h)
		mgl.sees(h, "accepted")
		mgl.setOnline(false)
		mgl.act(h, "depart", referral.StepInput{})
		mgl.act(h, "cancel", referral.StepInput{Reason: "gagal berangkat"})
		mgl.setOnline(true)
		srk.sees(h, "cancelling")
	})
}

func TestUnderARestrictionAServiceOnlyEnds(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 44, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		offer := letter("SRK", id)
		offer.Kind, offer.Residential = referral.Referral, false
		h := mgl.offer(offer)
		srk.sees(h, "offered")
		srk.act(h, "accept", referral.StepInput{})
		mgl.sees(h, "accepted")
		srk.sees(h, "accepted")
		mgl.restrict(id)
		mgl.follows()
		_, err := srk.service.Act(t.Context(), head, h, "start", referral.StepInput{})
		srk.wantError(err, domain.Forbidden)
		_, err = srk.service.Act(t.Context(), head, h, "report", referral.StepInput{Reason: "selesai", Text: "Hasil asesmen"})
		srk.wantError(err, domain.Invalid)
		srk.act(h, "report", referral.StepInput{Reason: "tidak dapat dilayani"})
		mgl.sees(h, "reported")
		mgl.act(h, "close", referral.StepInput{})
		srk.sees(h, "closed")
	})
}

func TestRestrictionRejectsAQueuedStep(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 45, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		offer := letter("SRK", id)
		offer.Kind, offer.Residential = referral.Referral, false
		h := mgl.offer(offer)
		srk.sees(h, "offered")
		srk.act(h, "accept", referral.StepInput{})
		srk.sees(h, "accepted")
		srk.act(h, "report", referral.StepInput{Reason: "selesai"})
		mgl.sees(h, "reported")
		w.settled()
		mgl.setOnline(false)
		mgl.act(h, "close", referral.StepInput{Text: "Ia kini tinggal di Selo"})
		mgl.stop()
		mgl.write(func(tx domain.Tx) error { return handoff.Unsign(tx, h) })
		mgl.restrict(id)
		mgl.start()
		mgl.setOnline(true)
		wait.For(t, "the step to be given up", func() bool { return mgl.get(h).Pending == "" })
		mgl.act(h, "close", referral.StepInput{})
		if talk := fmt.Sprint(srk.sees(h, "closed").Talk); strings.Contains(talk, "Selo") {
			t.Errorf("the words have left: %s", talk)
		}
	})
}

func TestObjectionHoldsBackAQueuedNote(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		_, err := mgl.service.AddNote(t.Context(), head, h, differsNote)
		mgl.wantError(err, nil)
		mgl.restrict(mgl.get(h).Case)
		mgl.wantError(mgl.post.Deliver(t.Context()), nil)
		if here, there := mgl.get(h).Notes, srk.get(h).Notes; here[0].Delivery != "stopped" || len(there) > 0 {
			t.Errorf("the note is %+v here and %+v there", here, there)
		}
	})
}

// Whatever a third balai says, it stops no handoff and hides no case.
func FuzzStopAndHide(f *testing.F) {
	f.Add(`"stopped":true,"restricted":true,"epoch":0`)
	f.Add(`"handoff":"../x","handle":"","epoch":99`)
	f.Fuzz(func(t *testing.T, fields string) {
		w := newWorld(t, 38, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		h, there := mgl.moves(id, srk)
		for _, kind := range []string{"handoff stop", "hide case", "still hidden"} {
			text := fmt.Appendf(nil, `{"courier":%q,"kind":%q,"body":{"handoff":%q,"handle":%q,%s}}`, newID(), kind, h, mgl.theCase(id).Handle, fields)
			_ = mgl.post.Hear(t.Context(), "GWA", text) // all are refused or ignored
			_ = srk.post.Hear(t.Context(), "GWA", text)
		}
		if mgl.isHidden(id) || srk.theCase(there).NeedsGrant() || srk.isRestricted(there) || !srk.get(h).Stopped.IsZero() {
			t.Error("a stranger to the case was believed")
		}
	})
}

func TestWhoPreparesIsAskedForTheConsent(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := newWorld(t, 42, "MGL", "SRK", "GWA").balai["MGL"]
		offer := letter("SRK", mgl.open())
		_, err := mgl.service.Prepare(t.Context(), head, referral.NewDraft{Offer: &offer, Complete: true})
		if !disclosure.ObstacleIn(err).LacksConsent() {
			t.Errorf("what must be complete, without a consent: %v", err)
		}
		p, err := mgl.service.Prepare(t.Context(), head, referral.NewDraft{Offer: &offer})
		mgl.wantError(err, nil)
		if p, err = mgl.service.Prepared(t.Context(), head, p.ID); err != nil || !p.LacksConsent {
			t.Errorf("the head is not told of the missing consent: %+v, %v", p, err)
		}
		mgl.restrict(p.Case)
		_, err = mgl.service.Prepare(t.Context(), head, referral.NewDraft{Offer: &offer})
		mgl.wantError(err, domain.Forbidden)
		_, err = mgl.service.DropPrepared(t.Context(), head, p.ID, p.Version)
		mgl.wantError(err, nil)
	})
}
