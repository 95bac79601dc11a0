package handoff_test

import (
	"encoding/json"
	"errors"
	"maps"
	"testing"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// The two answers with which the courier turns a message down.
const (
	forGood = domain.NotFound
	notYet  = domain.TooMany
)

type fields = map[string]any

func (b *balai) hear(from domain.BalaiCode, kind string, body fields) error {
	return b.post.Hear(b.t.Context(), from, must(json.Marshal(fields{"courier": newID(), "kind": kind, "body": body})))
}

func TestOnlyTheSenderReportsAStopOrADanger(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		mgl, srk := s.mgl, s.srk
		for _, kind := range []string{"handoff stop", "danger"} {
			srk.asIs().refuses(kind+" without an id", srk.hear("MGL", kind, fields{"handoff": "x"}), forGood)
			srk.asIs().refuses(kind+" ahead of the ledger", srk.hear("MGL", kind, fields{"handoff": unknownHandoff}), notYet)
			srk.asIs().refuses(kind+" from a third balai", srk.hear("GWA", kind, fields{"handoff": s.h}), forGood)
			mgl.asIs().refuses(kind+" from the receiver", mgl.hear("SRK", kind, fields{"handoff": s.h}), forGood)
			mgl.asIs().refuses(kind+" from a copy of this node", mgl.hear("MGL", kind, fields{"handoff": s.h}), forGood)
			s.wantError(srk.hear("MGL", kind, fields{"handoff": s.h}), nil)
		}
		report := func(signs ...danger.Sign) error {
			return srk.hear("MGL", "danger", fields{"handoff": s.h, "at": s.now(), "signs": signs})
		}
		sign := danger.Sign{ID: newID(), Kind: danger.SuicidePlan, Since: s.now(), Balai: "MGL"}
		srk.asIs().refuses("an empty sign", report(danger.Sign{}), forGood)
		srk.given(s.h, func(r *handoff.Record) { r.Held = "" }).refuses("before the summary", report(sign), notYet)
		s.wantError(report(sign), nil)
	})
}

func TestWhichNotesAreRefused(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		mgl, srk := s.mgl, s.srk
		note := func(at *balai, from domain.BalaiCode, kind referral.NoteKind, more fields) error {
			body := fields{"handoff": s.h, "kind": kind, "text": "dua tas"}
			if kind.OfJourney() {
				body["when"] = s.now()
			}
			if kind == referral.NotePlanned {
				body["escort"] = "Bu Sri"
			}
			maps.Copy(body, more)
			return at.hear(from, "handoff note", body)
		}
		srk.asIs().refuses("a bad handoff id", note(srk, "MGL", referral.NoteDiffers, fields{"handoff": "x"}), forGood)
		srk.asIs().refuses("a bad note id", note(srk, "MGL", referral.NoteDiffers, fields{"id": "x"}), forGood)
		srk.asIs().refuses("from a copy of this node", note(srk, "SRK", referral.NoteDiffers, nil), forGood)
		srk.asIs().refuses("an arrival from the sender", note(srk, "MGL", referral.NoteArrived, nil), forGood)
		mgl.asIs().refuses("a plan from the receiver", note(mgl, "SRK", referral.NotePlanned, nil), forGood)
		nobodyTravels := func(r *handoff.Record) { r.Kind = referral.Referral }
		srk.given(s.h, nobodyTravels).refuses("a plan in a referral", note(srk, "MGL", referral.NotePlanned, nil), forGood)
		mgl.given(s.h, nobodyTravels).refuses("an arrival in a referral", note(mgl, "SRK", referral.NoteArrived, nil), forGood)
		s.wantError(errors.Join(note(srk, "MGL", referral.NotePlanned, nil), note(mgl, "SRK", referral.NoteArrived, nil)), nil)

		withoutCorrespondence := func(stage, packet string) checkpoint {
			return srk.given(s.h, func(r *handoff.Record) { r.Held, r.Stage, r.Packet = "", stage, packet })
		}
		withoutCorrespondence("declined", "none").refuses("long after the end", note(srk, "MGL", referral.NoteDiffers, nil), forGood)
		withoutCorrespondence("offered", "none").refuses("before the summary", note(srk, "MGL", referral.NoteDiffers, nil), notYet)
		withoutCorrespondence("received", "fetching").refuses("before the file", note(srk, "MGL", referral.NoteDiffers, nil), notYet)
		srk.pauseAsRestored()
		withoutCorrespondence("declined", "none").refuses("after a restore", note(srk, "MGL", referral.NoteDiffers, nil), notYet)
	})
}

func TestWhichRequestsToHideAreRefused(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		mgl, srk := s.mgl, s.srk
		hide := func(handle string, epoch int) error {
			return mgl.hear("SRK", "hide case", fields{"handle": handle, "epoch": epoch})
		}
		mgl.asIs().refuses("a bad handle", hide("x", 0), forGood)
		mgl.asIs().refuses("ahead of the ledger", hide(s.handle, 3), notYet)
		mgl.editCase(s.here, func(c *domain.Case) { c.State = domain.OnOffer })
		mgl.asIs().refuses("ahead of the case", hide(s.handle, 2), notYet)
		mgl.editCase(s.here, func(c *domain.Case) { c.State = domain.HandedOver })

		remind := func(at *balai) error { return at.hear("MGL", "still hidden", fields{"handoff": s.h}) }
		mgl.asIs().refuses("a reminder from a copy of this node", remind(mgl), forGood)
		srk.given(s.h, func(r *handoff.Record) { r.Stage = "accepted" }).refuses("a reminder before the arrival", remind(srk), forGood)
		srk.editRecord(s.h, func(r *handoff.Record) { r.HiddenAt = []domain.BalaiCode{"MGL"} })
		s.wantError(remind(srk), nil)
		s.wantEqual("hidden by the echo of its own request", srk.theCase(s.there).NeedsGrant(), false)

		mgl.pauseAsRestored()
		mgl.asIs().refuses("after a restore", hide(s.handle, 2), notYet)
	})
}

func TestOnlyWhoHadTheFileAnnouncesAddenda(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		announce := func(from domain.BalaiCode, h domain.HandoffID) error {
			return s.srk.hear(from, "changes", fields{"late": h})
		}
		open := s.mgl.offer(letter("GWA", s.mgl.open("GWA")))
		s.mgl.resume()
		s.srk.asIs().refuses("a bad id", announce("MGL", "x"), forGood)
		s.srk.asIs().refuses("a third balai", announce("GWA", s.h), forGood)
		s.srk.asIs().refuses("ahead of the ledger", announce("MGL", unknownHandoff), notYet)
		s.srk.asIs().refuses("ahead of the acceptance", announce("GWA", open), notYet)
	})
}

// held asks what a data subject request from another balai would reach here.
func (b *balai) held(from domain.BalaiCode, way, ref string, proof domain.HandoffID) error {
	share, _ := domain.First(b.service.Hooks().Shares, func(s feature.Share) bool { return s.Way == way })
	return errorOf(share.Held(&memoryTx{rows: b.disk.now(), view: true}, from, feature.Thing{Way: way, Ref: ref, Proof: string(proof)}))
}

func TestOnlyWhoHadACaseSendsRequestsAboutIt(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		srk := s.srk
		otherCase := s.gwa.offer(letter("SRK", s.gwa.open("SRK")))
		onward := srk.offer(letter("GWA", s.there))
		s.gwa.resume()
		srk.resume()
		srk.pause()
		file := func(from domain.BalaiCode, proof domain.HandoffID) error {
			return srk.held(from, feature.TheFile, s.handle, proof)
		}
		s.wantError(file("MGL", s.h), nil)
		srk.asIs().refuses("no proof", file("GWA", ""), domain.NotFound)
		srk.asIs().refuses("the transfer of others", file("GWA", s.h), domain.NotFound)
		srk.asIs().refuses("the transfer of another case", file("GWA", otherCase), domain.NotFound)
		srk.asIs().refuses("an unknown transfer", file("GWA", unknownHandoff), domain.Unavailable)
		srk.asIs().refuses("an offer that may have been accepted", file("GWA", onward), domain.Unavailable)
		srk.dead.Store(true)
		srk.asIs().refuses("an unreadable ledger", file("GWA", ""), domain.Unavailable)
		srk.pauseAsRestored()
		srk.asIs().refuses("after a restore", file("MGL", s.h), domain.Unavailable)
	})
}

func TestARequestWaitsForWhatIsStillToArrive(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		srk := s.srk
		file := func() error { return srk.held("MGL", feature.TheFile, s.handle, s.h) }
		offer := func(h domain.HandoffID) error { return srk.held("MGL", "referral", string(h), "") }
		s.wantError(errors.Join(file(), offer(s.h)), nil)
		srk.given(s.h, func(r *handoff.Record) { r.Packet = "fetching" }).refuses("the file is on its way", file(), domain.Unavailable)
		srk.asIs().refuses("a bad id", offer("x"), domain.NotFound)
		srk.asIs().refuses("an unknown offer", offer(unknownHandoff), domain.Unavailable)

		later := s.mgl.offer(letter("SRK", s.mgl.open("SRK")))
		s.mgl.resume()
		srk.asIs().refuses("an offer that is only in the ledger", offer(later), domain.Unavailable)
		srk.asIs().refuses("a file, while behind the ledger", file(), domain.Unavailable)
	})
}

func TestADangerIsRepeatedOnlyWhileItMayLeave(t *testing.T) {
	for name, tt := range map[string]struct {
		meanwhile func(*balai, domain.CaseID)
		repeated  bool
	}{
		"unchanged":    {func(*balai, domain.CaseID) {}, true},
		"restricted":   {(*balai).restrict, false},
		"confidential": {(*balai).makeSecret, false},
	} {
		wait.Bubble(t, func(t *testing.T) {
			s := handoffAt(t, referral.Referral, "accepted")
			unaware := s.srk.disk.now()
			s.mgl.flagRisk(s.here)
			s.mgl.follows()
			s.srk.disk.set(unaware)
			tt.meanwhile(s.mgl, s.here)
			s.wantError(errors.Join(s.mgl.post.Watch(t.Context()), s.mgl.post.Deliver(t.Context())), nil)
			marked, _ := s.srk.riskFlag(s.h)
			s.wantEqual(name, marked, tt.repeated)
		})
	}
}

func TestARestrictionStopsTheFallbackForAnOlderNode(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.wantError(s.mgl.sendNote(s.h, differsNote), nil)
		s.srk.post = s.srk.newCourier(store{s.srk.disk, &life{}}) // it knows no repeated notes
		s.wantError(s.mgl.post.Watch(t.Context()), nil)
		sent := 0
		s.mgl.sending = func() {
			sent++
			s.mgl.restrict(s.here)
		}
		s.wantError(errors.Join(s.mgl.post.Deliver(t.Context()), s.mgl.post.Deliver(t.Context())), nil)
		s.wantEqual("messages", sent, 1)
	})
}

func TestAStopBeforeTheAcceptanceIsOnlyAWithdrawal(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.mgl.sending = func() { t.Error("a message tells of the stop") }
		s.mgl.restrict(s.here)
		s.mgl.follows()
		s.wantEqual("the step that waits", s.mgl.get(s.h).Pending, "withdraw")
	})
}

func TestTheEndOfAStopRestrictsNothing(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		s.wantError(s.srk.hear("MGL", "handoff stop", fields{"handoff": s.h, "stopped": true, "restricted": true}), nil)
		s.srk.lift(s.there)
		s.wantError(s.srk.hear("MGL", "handoff stop", fields{"handoff": s.h}), nil)
		s.wantEqual("restricted", s.srk.isRestricted(s.there), false)
	})
}

func TestAQueuedQuestionIsDroppedAfterARestriction(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.srk.act(s.h, "ask", referral.StepInput{Text: "which wheelchair?"})
		s.wantError(s.srk.hear("MGL", "handoff stop", fields{"handoff": s.h, "stopped": true, "restricted": true}), nil)
		s.srk.resume()
		s.wantEqual("stage", s.srk.get(s.h).Stage, "offered")
		s.wantEqual("who asked is told", s.srk.told(ledger.Ask, s.h), true)
	})
}

func TestAHiddenCaseIsNewsEvenIfAllGroupsWereTold(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := newWorld(t, 83, "MGL", "SRK").balai["MGL"]
		id := mgl.open("SRK")
		mgl.editCase(id, func(c *domain.Case) { c.Confidentiality = domain.ConfidentialityGroups })
		mgl.sees(mgl.offer(offerOf(referral.Referral, "SRK", id)), "offered")
		for _, hidden := range []bool{false, true} {
			c := mgl.editCase(id, func(c *domain.Case) { c.Hidden = hidden })
			holders := must(mgl.service.Hooks().Shares[1].Given(&memoryTx{rows: mgl.disk.now()}, c))
			mgl.wantEqual("SRK has to be told", holders[0].Unaware, hidden)
		}
	})
}

func TestAReminderToHidePassesASpentBudget(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		s.srk.post.Budget().Charge("MGL", peer.Cost{Rows: 1_000_000})
		s.srk.asIs().refuses("a note", s.srk.hearNote("MGL", s.h, `"kind":"differs","text":"x"`), domain.TooMany)
		s.wantError(s.srk.hear("MGL", "still hidden", fields{"handoff": s.h}), nil)
		s.wantEqual("confidential", s.srk.theCase(s.there).NeedsGrant(), true)
	})
}

func TestAHeldBackDangerLeavesWhenTheRestrictionIsLifted(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := handoffAt(t, referral.Referral, "accepted")
		s.mgl.restrict(s.here)
		s.mgl.flagRisk(s.here)
		for _, want := range []bool{false, true} {
			s.mgl.follows()
			marked, _ := s.srk.riskFlag(s.h)
			s.wantEqual("SRK knows of the danger", marked, want)
			s.mgl.lift(s.here)
		}
	})
}
