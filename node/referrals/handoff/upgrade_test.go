package handoff_test

import (
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/tests/nodetest/wait"
)

const mustUpgrade = " runs SERASI 1.0 or earlier"

// supportOf is what b knows of the release of a member.
func (b *balai) supportOf(member domain.BalaiCode) peer.Support {
	known, _ := b.releases.Load(member)
	if support, isSet := known.(peer.Support); isSet && member != b.code {
		return support
	}
	return peer.Supported
}

// isKnownAs sets what the other members know of the release of b.
func (b *balai) isKnownAs(support peer.Support) { b.releases.Store(b.code, support) }

func (b *balai) record(id domain.HandoffID) (rec handoff.Record) {
	b.write(func(tx domain.Tx) error {
		_, err := tx.Get(table.Handoffs, domain.NodeOwner, string(id), &rec)
		return err
	})
	return rec
}

func (b *balai) recordAllergy(id domain.CaseID, to string) {
	b.write(func(tx domain.Tx) error {
		allergy := care.Record[care.Allergies]{Case: id, Data: care.Allergies{To: to}}
		_, err := caseload.SaveRecord(b.cases, tx, head.User, care.AllergiesTable, allergy)
		return err
	})
}

func TestAnOfferToAMemberThatMustUpgradeIsRefused(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		mgl := s.mgl
		s.gwa.isKnownAs(peer.NeedsUpgrade)
		one, another := mgl.open("GWA"), mgl.open("GWA")
		for name, o := range map[string]referral.NewOffer{
			"a transfer":         letter("GWA", one),
			"a service referral": offerOf(referral.Referral, "GWA", one),
			"a group":            letter("GWA", one, another),
		} {
			mgl.asIs().refuses(name, mgl.tryOffer(o), domain.Conflict, "GWA"+mustUpgrade)
			_, err := mgl.service.Prepare(t.Context(), head, referral.NewDraft{Offer: &o})
			mgl.asIs().refuses("the draft of "+name, err, domain.Conflict, "GWA"+mustUpgrade)
		}
	})
}

func TestAnOfferFromAMemberThatMustUpgradeWaitsUnanswered(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.mgl.isKnownAs(peer.NeedsUpgrade)
		for _, act := range []string{"accept", "decline", "ask", "wait", "redirect"} {
			s.srk.asIs().refuses(act, s.srk.tryAct(s.h, act, referral.StepInput{}), domain.Conflict, "MGL"+mustUpgrade)
		}
		shown := s.srk.get(s.h)
		s.wantText(shown.Trouble, "MGL"+mustUpgrade)
		s.wantEqual("actions", shown.Actions, []string{})

		s.mgl.isKnownAs(peer.Supported)
		s.wantEqual("trouble after the upgrade", s.srk.get(s.h).Trouble, "")
		s.mgl.resume()
		s.srk.resume()
		s.srk.takes(s.h)
	})
}

func TestAnAnswerThatWasQueuedEarlierWaitsForTheUpgrade(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.srk.act(s.h, "accept", referral.StepInput{})
		s.mgl.isKnownAs(peer.NeedsUpgrade)
		s.srk.resume()
		s.wantEqual("stage", s.srk.get(s.h).Stage, "offered")
		s.mgl.isKnownAs(peer.Supported)
		s.srk.sees(s.h, "accepted")
	})
}

func TestAnOfferToAMemberThatWasNeverHeardIsQueuedAndSaysWhy(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 74, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		srk.isKnownAs(peer.NeverHeard)
		mgl.setOnline(false)
		made := must(mgl.service.Offer(t.Context(), head, letter("SRK", mgl.open("SRK"))))[0]
		w.wantText(made.Trouble, "has not heard from SRK")
		mgl.setOnline(true)
		for support, why := range map[peer.Support]string{peer.NeverHeard: "has not heard from SRK", peer.NeedsUpgrade: "SRK" + mustUpgrade} {
			srk.isKnownAs(support)
			idle()
			w.wantEqual("stage", mgl.get(made.ID).Stage, "queued")
			w.wantText(mgl.get(made.ID).Trouble, why)
			w.wantText(mgl.outbox(handoff.Pending)[0].Waits, why)
		}
		srk.isKnownAs(peer.Supported)
		srk.sees(made.ID, "offered")
		w.wantEqual("trouble", mgl.sees(made.ID, "offered").Trouble, "")
	})
}

func TestNoPartOfAFileGoesToAnUnsupportedMember(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		document := theDocument + string(s.srk.documents(s.there)[0].ID)
		for _, part := range []string{thePacket, theCopy, document, theChanges + newID()} {
			for _, support := range []peer.Support{peer.NeedsUpgrade, peer.NeverHeard} {
				s.srk.isKnownAs(support)
				s.mgl.asIs().refuses("part "+part, s.mgl.serve("SRK", s.h, part), domain.Unavailable, "1.1 or later")
			}
		}
	})
}

func TestATransferUnderWayGoesOnAfterTheUpgrade(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		here := mgl.get(h).Case
		srk.isKnownAs(peer.NeedsUpgrade)
		srk.act(h, "accept", referral.StepInput{})
		mgl.sees(h, "accepted")
		mgl.addendum(here, "she needs insulin")
		mgl.flagRisk(here)
		mgl.wantError(mgl.sendNote(h, planNote), nil)
		mgl.act(h, "depart", referral.StepInput{Text: "with her insulin"})
		idle()
		mgl.follows()
		there := srk.get(h)
		isMarked, _ := srk.riskFlag(h)
		arrived := []any{len(srk.own()), len(there.Notes), len(there.Talk), isMarked}
		mgl.wantEqual("cases, notes, remarks and marks at SRK", arrived, "[0 0 0 false]")
		shown := mgl.get(h)
		mgl.wantEqual("cause", shown.Delivery.Cause, referral.CauseOlderRelease)
		mgl.wantText(shown.Trouble, "SRK"+mustUpgrade)
		mgl.wantEqual("delivery of the note", shown.Notes[0].Delivery, "stalled")
		if _, isUnheard := mgl.riskFlag(h); !isUnheard || mgl.record(h).UndeliveredSince.IsZero() {
			t.Error("nobody is asked to phone about the mark and the note")
		}

		srk.isKnownAs(peer.Supported)
		mgl.follows()
		srk.until("the file", func() bool { return srk.get(h).Packet == "here" })
		srk.waitsFor(srk.get(h).Case, "she needs insulin")
		there = srk.sees(h, "departed")
		isMarked, _ = srk.riskFlag(h)
		mgl.wantEqual("notes, remarks and marks at SRK", []any{len(there.Notes), len(there.Talk), isMarked}, "[1 1 true]")
	})
}

func TestEachHeldEntryOfCareRenewsTheTaskToPhone(t *testing.T) {
	for _, stage := range []string{"accepted", "received"} {
		t.Run(stage, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				s := transferAt(t, "accepted")
				mgl, srk := s.mgl, s.srk
				srk.isKnownAs(peer.NeedsUpgrade)
				mgl.resume()
				mgl.addendum(s.here, "no entry of care")
				idle()
				s.wantEqual("a task for an ordinary note", mgl.record(s.h).Withheld.IsZero(), true)
				if stage == "received" { // MGL is cut off, and does not see the handover until it has written
					mgl.pause()
					srk.act(s.h, "receive", referral.StepInput{})
				}
				srk.resume()
				mgl.recordAllergy(s.here, "udang")
				mgl.resume()
				first := mgl.record(s.h)
				s.wantEqual("whom to phone", []any{first.Stage, first.WithheldFrom}, []any{stage, "SRK"})
				mgl.resume()
				s.wantEqual("the task after a restart", mgl.record(s.h).Withheld, first.Withheld)
				if stage == "accepted" {
					mgl.flagRisk(s.here)
					idle()
					s.wantEqual("a renewed task", mgl.record(s.h).Withheld.After(first.Withheld), true)
				}

				srk.isKnownAs(peer.Supported)
				srk.waitsFor(s.there, "no entry of care")
				mgl.until("the task to end", func() bool { return mgl.record(s.h).Withheld.IsZero() })
			})
		})
	}
}

func TestTheDestinationIsAskedToPhoneASenderThatMustUpgrade(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		mgl, srk := s.mgl, s.srk
		mgl.isKnownAs(peer.NeedsUpgrade)
		mgl.resume()
		srk.resume()
		s.wantError(srk.sendNote(s.h, arrivalNote), nil)
		idle()
		s.wantEqual("a task before any entry", srk.record(s.h).Withheld.IsZero(), true)
		srk.flagRisk(s.there)
		srk.until("the task", func() bool { return srk.record(s.h).WithheldFrom == "MGL" })

		mgl.isKnownAs(peer.Supported)
		srk.until("the task to end", func() bool { return srk.record(s.h).Withheld.IsZero() })
	})
}

func TestAStopReachesAMemberThatMustUpgrade(t *testing.T) {
	eachStop(t, func(t *testing.T, mgl, srk *balai, id domain.CaseID, stop func(), _ string) {
		h := mgl.offer(letter("SRK", id))
		srk.sees(h, "offered")
		mgl.sees(h, "offered")
		srk.isKnownAs(peer.NeedsUpgrade)
		stop()
		mgl.follows()
		srk.sees(h, "withdrawn")
	})
}

func TestACancellationOvertakesAStepThatWaitsForTheUpgrade(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.takes(h)
		mgl.sees(h, "accepted")
		srk.isKnownAs(peer.NeedsUpgrade)
		mgl.act(h, "depart", referral.StepInput{Text: "with her insulin"})
		idle()
		mgl.act(h, "cancel", journeyFailed)
		srk.sees(h, "cancelling")
		srk.act(h, "confirm-cancel", referral.StepInput{})
		mgl.sees(h, "cancelled")
		for _, remark := range srk.get(h).Talk {
			if remark.Act == "depart" {
				t.Error("the words of the departure were sent")
			}
		}
	})
}

func TestAStoredRequestForLateAddendaStillBringsThem(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		note := domain.Note{
			ID: domain.NoteID(newID()), Case: s.here, Kind: "progress", Text: "she needs insulin", Balai: "MGL", By: head.User,
			At: s.now().Truncate(time.Second), Written: s.now(), Addendum: true, Handoff: s.h, Version: 1,
		}
		s.mgl.putRow(table.Notes, string(s.here), string(note.ID), note)
		late := fetch.Request{From: "MGL", Handoff: s.h, Handle: s.handle, Part: packet.PartLate}
		s.srk.putRow(table.FilesAsked, domain.NodeOwner, late.ID(), late)
		s.srk.resume()
		s.srk.waitsFor(s.there, note.Text)
		s.mgl.resume()
		s.gwa.resume()
		s.settled()
	})
}
