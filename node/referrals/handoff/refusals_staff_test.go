package handoff_test

import (
	"crypto/ed25519"
	"fmt"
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

func TestEachUseCaseNeedsItsRight(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s, ctx := transferAt(t, "accepted"), t.Context()
		mgl := s.mgl
		prepared := must(mgl.service.Prepare(ctx, head, referral.NewDraft{Handoff: s.h, Act: "depart"}))
		mgl.without(domain.PrepareAnswer)
		mgl.asIs().refuses("assigning", mgl.service.Assign(ctx, head, []domain.HandoffID{s.h}, colleague), domain.Forbidden)
		mgl.asIs().refuses("the drafts", errorOf(mgl.service.Preparations(ctx, head)), domain.Forbidden)
		mgl.without(domain.PrepareOffer)
		mgl.asIs().refuses("a note", mgl.sendNote(s.h, differsNote), domain.Forbidden)
		mgl.without(domain.ReadStatus)
		mgl.asIs().refuses("the outbox", errorOf(mgl.service.Outbox(ctx, head, "", "", 0)), domain.Forbidden)

		offer := must(mgl.service.Prepare(ctx, head, referral.NewDraft{Offer: new(letter("GWA", mgl.open("GWA")))}))
		mgl.without(domain.ReadCase)
		mgl.asIs().refuses("a drafted step", errorOf(mgl.service.Prepared(ctx, head, prepared.ID)), domain.Forbidden)
		mgl.asIs().refuses("a drafted offer", errorOf(mgl.service.Prepared(ctx, head, offer.ID)), domain.Forbidden)
		mgl.wantListed("", 0)

		s.srk.without(domain.Assign)
		s.srk.asIs().refuses("choosing the worker", s.srk.tryAct(s.h, "receive", referral.StepInput{Worker: colleague}), domain.Forbidden)
	})
}

var colleague = domain.UserID(strings.Repeat("d", 32))

func TestOnlyPossibleStepsAndNotesAreOffered(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		offered := func(b *balai) string {
			h := b.get(s.h)
			return fmt.Sprint(h.Actions, h.Prepares, h.MayNote)
		}
		s.wantEqual("the sender", offered(s.mgl), "[depart cancel] [] [planned differs]")
		s.wantEqual("the receiver", offered(s.srk), "[receive] [] [arrived differs]")
		s.wantEqual("who may not sign", offered(s.mgl.without(domain.Offer)), "[depart] [cancel] [planned differs]")
		s.wantEqual("who may only read", offered(s.mgl.without(domain.Offer, domain.PrepareOffer, domain.PrepareAnswer)), "[] [] []")
		s.mgl.restrict(s.here)
		s.wantEqual("in a restricted case", offered(s.mgl.without()), "[cancel] [] []")

		s.mgl.editRecord(s.h, func(r *handoff.Record) { r.Stage = "declined" })
		s.wantEqual("after a refusal", offered(s.mgl), "[lay-aside] [] []")
		s.wantEqual("after a refusal, without the right", offered(s.mgl.without(domain.PrepareOffer)), "[] [] []")
	})
}

func TestWhoMayOnlyRecordAnArrivalIsOfferedNothingElse(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "cancelling")
		h := must(s.srk.without(domain.ReadCase, domain.Answer).service.Act(t.Context(), head, s.h, "receive", referral.StepInput{}))
		s.wantEqual("steps and notes", fmt.Sprint(h.Actions, h.Prepares, h.MayNote), "[] [] []")
	})
}

func TestOnlyWhoCanGrantAccessLearnsOfAConfidentialOffer(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, _ := offeredTransfer(t)
		id := mgl.open("SRK")
		mgl.makeSecret(id)
		h := mgl.offer(letter("SRK", id))
		idle()
		for lacks, want := range map[domain.Action]error{
			"": domain.Forbidden, domain.PrepareAnswer: domain.NotFound, domain.GrantSecrecy: domain.NotFound,
		} {
			srk.without(lacks)
			srk.asIs().refuses("without "+string(lacks), errorOf(srk.service.Get(t.Context(), withoutGrants(domain.Head), h)), want)
		}
	})
}

func TestAnErasedCaseHasNoHandoff(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.wantError(s.mgl.shredded(t.Context(), string(s.here)), nil)
		for _, h := range []domain.HandoffID{s.h, unknownHandoff} {
			s.mgl.asIs().refuses("withdrawing", s.mgl.tryAct(h, "withdraw", sentByMistake), domain.NotFound, "no such handoff")
		}
	})
}

func TestAStepWaitsForTheOneBefore(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.srk.act(s.h, "accept", referral.StepInput{})
		s.srk.asIs().refuses("the same step", s.srk.tryAct(s.h, "accept", referral.StepInput{}), domain.Conflict, "already")
		s.srk.asIs().refuses("another step", s.srk.tryAct(s.h, "decline", noPlace), domain.Conflict, "wait for its answer")
		row := s.srk.outbox(handoff.Pending)[0].ID
		s.srk.asIs().refuses("dropping it as if restored", s.srk.service.Decide(t.Context(), head, row, false), domain.NotFound)

		s.mgl.setOnline(false)
		perhapsSent := s.mgl.offer(letter("SRK", s.mgl.open("SRK")))
		s.mgl.resume()
		s.mgl.pause()
		s.mgl.act(perhapsSent, "withdraw", sentByMistake)
		s.mgl.asIs().refuses("withdrawing twice", s.mgl.tryAct(perhapsSent, "withdraw", sentByMistake), domain.Conflict)
	})
}

func TestAnArrivalThatMayHaveBeenSentIsNotTakenBack(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "cancelling")
		s.srk.setOnline(false)
		s.srk.act(s.h, "receive", referral.StepInput{})
		s.srk.resume()
		s.srk.pause()
		s.srk.asIs().refuses("confirming the cancellation", s.srk.tryAct(s.h, "confirm-cancel", referral.StepInput{}), domain.Conflict)
	})
}

func TestACancellationDoesNotDropTheDeparture(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		s.mgl.act(s.h, "depart", referral.StepInput{})
		s.mgl.act(s.h, "cancel", journeyFailed)
		s.wantEqual("steps that wait", len(s.mgl.outbox(handoff.Pending)), 2)
	})
}

func TestWhichArrivalsAreRefused(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		srk := s.srk
		srk.given(s.h, func(r *handoff.Record) { r.Packet = "lost" }).
			refuses("without a file", srk.tryAct(s.h, "receive", referral.StepInput{}), domain.Conflict, "was lost")

		long := referral.StepInput{Text: strings.Repeat("<", referral.MaxSaid), Form: map[string]string{}}
		for _, field := range referral.RecordFields {
			long.Form[field] = strings.Repeat("<", domain.MaxValue)
		}
		srk.asIs().refuses("too much text", srk.tryAct(s.h, "receive", long), domain.Invalid, "too long together")
	})
}

func TestNoHandoffGoesToAWorkerWhoHasLeft(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		for name, give := range map[string]func() error{
			"assigning": func() error { return s.srk.service.Assign(t.Context(), head, []domain.HandoffID{s.h}, colleague) },
			"accepting": func() error { return s.srk.tryAct(s.h, "accept", referral.StepInput{Worker: colleague}) },
		} {
			s.srk.putRow(table.Users, domain.NodeOwner, string(colleague), domain.User{Disabled: true})
			s.srk.asIs().refuses(name, give(), domain.Invalid)
			s.srk.putRow(table.Users, domain.NodeOwner, string(colleague), "damaged")
			s.wantText(give(), "read the account")
		}
	})
}

func TestNothingOfARestrictedCaseIsQueued(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s, ctx := transferAt(t, "accepted"), t.Context()
		mgl := s.mgl
		second := mgl.open("GWA")
		mgl.putRow(table.Partners, domain.NodeOwner, "M00001", map[string]string{"code": "M00001"})
		mgl.restrict(s.here)
		mgl.asIs().refuses("a departure", mgl.tryAct(s.h, "depart", referral.StepInput{}), domain.Forbidden)
		mgl.asIs().refuses("a note", mgl.sendNote(s.h, differsNote), domain.Forbidden)
		mgl.given(s.h, func(r *handoff.Record) { r.Stage = "asked" }).
			refuses("an answer", mgl.tryAct(s.h, "answer", referral.StepInput{Text: "a narrow one"}), domain.Forbidden)
		for name, draft := range map[string]referral.NewDraft{
			"a draft for a group":   {Offer: new(letter("GWA", second, s.here))},
			"a draft for a partner": {Case: s.here, Outside: &referral.NewPartnerReferral{Partner: "M00001", Reason: "x", Wanted: "y"}},
		} {
			mgl.asIs().refuses(name, errorOf(mgl.service.Prepare(ctx, head, draft)), domain.Forbidden)
		}

		mgl.onceAt("offer.packed", func() { mgl.restrict(second) })
		s.wantError(mgl.tryOffer(offerOf(referral.Referral, "GWA", second)), domain.Forbidden)
		s.wantEqual("queued after a restriction during the offer", mgl.outbox(handoff.Pending), "[]")
	})
}

func TestOnlyAnOpenCaseIsOffered(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.mgl.onceAt("offer.packed", func() { t.Error("the case was packed") })
		s.mgl.asIs().refuses("a referral while on offer", s.mgl.tryOffer(offerOf(referral.Referral, "GWA", s.here)), domain.Conflict)
		s.mgl.editCase(s.here, func(c *domain.Case) { c.State = domain.Closed })
		s.mgl.asIs().refuses("a closed case", s.mgl.tryOffer(letter("GWA", s.here)), domain.Conflict)
	})
}

// decide puts an act of the federation officers about a member into the ledger.
func (w *world) decide(act ledger.Act, about ledger.NodeID) {
	officer := seedKey("officer")
	approval := ledger.Approval{Officer: ledger.KeyIDOf(officer.Public().(ed25519.PublicKey))}
	w.view(func(v ledger.View) {
		copy(approval.Sig[:], ed25519.Sign(officer, v.MotionFor(act, ledger.MemberSubject(about), ledger.Hash{}).Bytes()))
	})
	body := &ledger.VerdictBody{Approvals: []ledger.Approval{approval}}
	w.command("GWA", ledger.Command{Act: act, Subject: ledger.MemberSubject(about), Body: body})
}

func TestOnlyAMemberThatTakesCasesIsOfferedOne(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 82, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK", "GWA", "TMS")
		mgl.pauseWith(func(cfg *handoff.Config) {
			cfg.HoldsNoCases = func(code domain.BalaiCode) bool { return code == "GWA" }
		})
		refused := func(what string, to domain.BalaiCode) {
			o := letter(to, id)
			mgl.asIs().refuses(what, mgl.tryOffer(o), domain.Invalid, "to: ")
			draft := referral.NewDraft{Offer: &o}
			mgl.asIs().refuses(what+", a draft", errorOf(mgl.service.Prepare(t.Context(), head, draft)), domain.Invalid, "to: ")
		}
		refused("a relay", "GWA")

		secret := seedKey("invitation")
		key := [32]byte(secret.Public().(ed25519.PublicKey))
		invitation := &ledger.InviteBody{Key: key, Expires: ledger.At(w.now().Add(time.Hour))}
		w.command("GWA", ledger.Command{Act: ledger.Invite, Subject: ledger.MemberSubject("TMS"), Body: invitation})
		refused("invited", "TMS")

		entry := ledger.MemberIdentity{Code: "TMS", Sign: key[:], TLS: []byte("cert"), Raft: ledger.RaftID{1}, Addr: "127.0.0.1:7000"}
		entry.Seal = must(handoff.PassingSealKey())
		request := &ledger.RequestBody{Entry: entry, Key: key, Sig: [64]byte(ed25519.Sign(secret, ledger.RequestBytes(w.fed, entry)))}
		w.command("GWA", ledger.Command{Act: ledger.Request, Subject: ledger.MemberSubject("TMS"), Body: request})
		refused("not yet admitted", "TMS")

		srk.pause()
		w.decide(ledger.Revoke, "SRK")
		refused("revoked", "SRK")
		srk.asIs().refuses("a new key of a revoked balai", srk.service.RotateKey(t.Context()), domain.Conflict)
	})
}

func TestOnlyWhoWasReceivedIsSentOn(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		srk := s.srk
		back := referral.NewOnward{Reason: "dikembalikan", Text: "needs a hospital", Basis: domain.ByPublicTask, BasisWhy: "letter 7"}
		onward := func() error { return errorOf(srk.service.SendOn(t.Context(), head, s.h, back)) }
		following := letter("GWA", s.there)
		following.Follows = s.h
		for name, edit := range map[string]func(*handoff.Record){
			"sent from here":       func(r *handoff.Record) { r.Box = referral.Out },
			"cancelled":            func(r *handoff.Record) { r.Stage = "cancelled" },
			"without a file":       func(r *handoff.Record) { r.Case = "" },
			"sent on and received": func(r *handoff.Record) { r.Next = s.h },
		} {
			srk.given(s.h, edit).refuses(name, onward(), domain.Conflict)
			srk.given(s.h, edit).refuses(name+", as an offer", srk.tryOffer(following), domain.Conflict)
		}
		s.wantError(srk.tryOffer(following), nil)
	})
}

func TestADraftIsDecidedOnceAndAsItWasRead(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s, ctx := transferAt(t, "offered"), t.Context()
		srk := s.srk
		for _, act := range []string{"dance", "expire"} {
			srk.asIs().refuses(act, errorOf(srk.service.Prepare(ctx, head, referral.NewDraft{Handoff: s.h, Act: act})), domain.Invalid)
		}
		in := referral.NewDraft{Handoff: s.h, Act: "accept"}
		read := must(srk.service.Prepare(ctx, worker, in))
		changed := must(srk.service.ChangePrepared(ctx, worker, read.ID, read.Version, in))
		srk.asIs().refuses("signing an old version", errorOf(srk.service.SignPrepared(ctx, head, read.ID, read.Version)), domain.Conflict)
		dropped := must(srk.service.DropPrepared(ctx, head, read.ID, changed.Version))
		srk.asIs().refuses("a late change", errorOf(srk.service.ChangePrepared(ctx, worker, read.ID, dropped.Version, in)), domain.Conflict)
	})
}

func TestTheLedgerFreezesACaseWhateverItsRowSays(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		offered, received := transferAt(t, "offered"), transferAt(t, "received")
		editable := func(b *balai, s scene, epoch uint64) error {
			return b.service.Editable(domain.Case{Handle: s.handle, State: domain.Open, Epoch: epoch})
		}
		offered.mgl.asIs().refuses("on offer", editable(offered.mgl, offered, 1), domain.Frozen)
		mgl, srk := received.mgl, received.srk
		mgl.asIs().refuses("handed over", editable(mgl, received, 2), domain.Frozen)
		srk.asIs().refuses("an older file", editable(srk, received, 1), domain.Frozen)
		srk.wantError(editable(srk, received, 2), nil)
		srk.dead.Store(true)
		srk.asIs().refuses("an unreadable ledger", editable(srk, received, 2), domain.Frozen)

		mgl.pauseAsRestored()
		mgl.wantEqual("a case that never travelled waits for the ledger", mgl.service.CheckingCustody(domain.Case{}), false)
	})
}
