package handoff_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
)

// A lostDisk is an offer that MGL has made while SRK had no disk.
type lostDisk struct {
	*world
	mgl, srk *balai
	id       domain.CaseID // at MGL
	h        domain.HandoffID
	saved    backup // of SRK
}

func offerToLostDisk(t *testing.T, prepare ...func(*balai, domain.CaseID)) lostDisk {
	w := newLiveWorld(t, 140, "MGL", "SRK", "GWA")
	s := lostDisk{world: w, mgl: w.balai["MGL"], srk: w.balai["SRK"]}
	s.saved = s.srk.backup()
	s.srk.losePower()
	s.id = s.mgl.open("SRK")
	for _, f := range prepare {
		f(s.mgl, s.id)
	}
	s.h = s.mgl.offer(letter("SRK", s.id))
	s.mgl.sees(s.h, "offered")
	return s
}

func (b *balai) seesResend(h domain.HandoffID, want referral.Resend) {
	b.t.Helper()
	b.until(fmt.Sprintf("%s to show %+v", b.code, want), func() bool { return b.get(h).Resend == want })
}

func (b *balai) readsSummary(h domain.HandoffID) referral.Handoff {
	b.t.Helper()
	b.until(string(b.code)+" to read the summary", func() bool { return b.get(h).Summary != nil })
	return b.get(h)
}

// causeOfDelay is what the IT admin reads about the only open handoff.
func (b *balai) causeOfDelay() referral.Cause {
	admin := domain.Actor{User: nobody.User, Roles: []domain.Role{domain.AdminIT}, Via: "test"}
	return must(b.service.OpenHandoffs(b.t.Context(), admin, "", 10)).Items[0].Cause
}

var (
	awaitsResend = referral.Resend{Incoming: referral.ResendWaiting}
	cannotRead   = referral.Resend{Incoming: referral.ResendFailed}
)

func TestOfferToALostDiskIsSentAgainWithItsNoteAndRiskFlag(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := offerToLostDisk(t)
		must(s.mgl.service.AddNote(t.Context(), head, s.h, differsNote))
		s.mgl.flagRisk(s.id)
		s.mgl.follows()
		s.srk.comeBack(s.saved)

		got := s.srk.readsSummary(s.h)
		checkOfferSummary(t, got)
		s.wantEqual("the remarks", got.Talk, []referral.Remark{})
		s.until("the note", func() bool { return len(s.srk.get(s.h).Notes) == 1 })
		s.until("the risk flag", func() bool { return len(s.srk.get(s.h).Summary.Dangers) == 1 })
		s.until("the delivery tick", func() bool { return !s.mgl.get(s.h).Ticks.Delivered.IsZero() })
		s.mgl.seesResend(s.h, referral.Resend{})
		s.srk.seesResend(s.h, referral.Resend{})
	})
}

func TestBothBalaiReadThatAnOfferIsBeingSentAgain(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := offerToLostDisk(t)
		s.srk.resendAnswer.Store(notYet)
		s.srk.comeBack(s.saved)
		s.srk.seesResend(s.h, awaitsResend)
		s.mgl.seesResend(s.h, referral.Resend{Outgoing: referral.ResendWaiting})
		must(s.srk.service.Read(t.Context(), head, s.h))
		idle()

		s.wantEqual("the cause at the destination", s.srk.causeOfDelay(), referral.CauseResend)
		s.wantEqual("the cause at the sender", s.mgl.causeOfDelay(), referral.CauseResend)
		if ticks := s.mgl.get(s.h).Ticks; !ticks.Delivered.IsZero() || !ticks.Read.IsZero() {
			t.Errorf("an offer that nobody can read has the ticks %+v", ticks)
		}
		s.srk.resendAnswer.Store(delivers)
		s.srk.readsSummary(s.h)
	})
}

func TestResentOfferStillNeedsItsGrant(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := offerToLostDisk(t, (*balai).makeSecret)
		s.srk.comeBack(s.saved)
		s.srk.readsSummary(s.h)
		withoutGrant := head
		withoutGrant.Grants = nil
		if got, err := s.srk.service.Get(t.Context(), withoutGrant, s.h); err == nil {
			t.Errorf("a head without the grant reads %+v", got.Summary)
		}
	})
}

func TestOfferIsNotSentAgainIfItMayNoLongerLeave(t *testing.T) {
	for name, change := range map[string]func(lostDisk){
		"restricted":        func(s lostDisk) { s.mgl.restrict(s.id) },
		"consent withdrawn": func(s lostDisk) { s.mgl.withdrawConsent(s.id) },
		"offer withdrawn":   func(s lostDisk) { s.mgl.act(s.h, "withdraw", sentByMistake) },
		"confidential since": func(s lostDisk) {
			s.mgl.editCase(s.id, func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretTPPO} })
		},
	} {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				s := offerToLostDisk(t)
				s.mgl.resendAnswer.Store(notYet)
				s.srk.comeBack(s.saved)
				s.srk.seesResend(s.h, awaitsResend)
				change(s)
				s.mgl.resendAnswer.Store(delivers)
				s.srk.seesResend(s.h, cannotRead)
				if holds(s.srk.disk, s.srk.drawer, canary) {
					t.Error("the destination holds the text of the offer")
				}
			})
		})
	}
}

func TestSenderIsToldOfAnOfferThatItCannotSendAgain(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := offerToLostDisk(t)
		s.mgl.editCase(s.id, func(c *domain.Case) { c.Hidden = true })
		s.srk.comeBack(s.saved)
		s.mgl.seesResend(s.h, referral.Resend{Outgoing: referral.ResendFailed})
		s.wantEqual("the cause at the sender", s.mgl.causeOfDelay(), referral.CauseUnreadable)
		if s.mgl.record(s.h).UndeliveredSince.IsZero() {
			t.Error("nobody at the sender is asked to phone")
		}
	})
}

func TestOfferThatEndedUnreadIsNotAskedFor(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := offerToLostDisk(t)
		s.mgl.act(s.h, "withdraw", sentByMistake)
		s.mgl.sees(s.h, "withdrawn")
		s.srk.comeBack(s.saved)
		idle()
		s.wantEqual("the destination", s.srk.sees(s.h, "withdrawn").Resend, referral.Resend{})
		s.wantEqual("the sender", s.mgl.get(s.h).Resend, referral.Resend{})
	})
}

func TestOfferOfRelease11CanStillBeAnsweredUnread(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := offerToLostDisk(t)
		s.mgl.resendAnswer.Store(unknownKind)
		s.srk.comeBack(s.saved)
		s.srk.seesResend(s.h, cannotRead)
		s.until("the delivery tick", func() bool { return !s.mgl.get(s.h).Ticks.Delivered.IsZero() })
		s.srk.takes(s.h)
	})
}

func TestPlaceholderOfRelease11IsFilledAfterTheUpgrade(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := offerToLostDisk(t)
		s.mgl.resendAnswer.Store(unknownKind)
		s.srk.comeBack(s.saved)
		s.srk.seesResend(s.h, cannotRead)
		<-time.After(time.Minute) // the requests that the restore repeats fail too
		s.srk.editRecord(s.h, func(r *handoff.Record) { r.Resend, r.ResendAsked = referral.Resend{}, 0 })
		s.mgl.resendAnswer.Store(delivers)
		s.srk.restart()
		checkOfferSummary(t, s.srk.readsSummary(s.h))
	})
}

func TestResendSurvivesARestoreOfTheSender(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := offerToLostDisk(t)
		beforeRequest := s.mgl.backup()
		s.srk.resendAnswer.Store(notYet)
		s.srk.comeBack(s.saved)
		s.mgl.seesResend(s.h, referral.Resend{Outgoing: referral.ResendWaiting})
		<-time.After(time.Minute)
		s.mgl.losePower()
		s.srk.resendAnswer.Store(delivers)
		s.mgl.comeBack(beforeRequest)
		checkOfferSummary(t, s.srk.readsSummary(s.h))
	})
}

// The ledger has deleted the acceptance's text by then, and the handover record is encrypted to the lost key.
func TestAnswerAndHandoverRecordReachASenderThatLostItsDisk(t *testing.T) {
	for _, isAltered := range []bool{false, true} {
		wait.Bubble(t, func(t *testing.T) {
			w := newLiveWorld(t, 141, "MGL", "SRK", "GWA")
			mgl, srk := w.balai["MGL"], w.balai["SRK"]
			h := mgl.offer(letter("SRK", mgl.open("SRK")))
			srk.sees(h, "offered")
			mgl.sees(h, "offered")
			saved := mgl.backup()
			srk.act(h, "accept", referral.StepInput{Conditional: true, Text: "the X-ray must follow"})
			w.until("the file", func() bool { return srk.get(h).Packet == "here" })
			mgl.losePower()
			srk.act(h, "receive", referral.StepInput{Form: bast()})
			written := srk.sees(h, "received").Talk
			if isAltered {
				srk.replaceInRows("0271-000", "0271-999")
			}

			mgl.comeBack(saved)
			w.until("both texts", func() bool {
				talk := mgl.get(h).Talk
				return len(talk) > 0 && !slices.ContainsFunc(talk, referral.Remark.IsUnreadable)
			})
			talk := mgl.correspondence(h).Talk
			if isAltered {
				w.wantText(talk[1].Text, "tidak dapat dicocokkan")
			} else {
				w.wantEqual("the remarks", talk, written)
			}
		})
	}
}

// correspondence returns all that is stored of a handoff's texts, also what its page no longer shows.
func (b *balai) correspondence(h domain.HandoffID) (told referral.Told) {
	rec := b.record(h)
	b.write(func(tx domain.Tx) error {
		_, err := tx.Get(table.Correspondence, rec.Held, string(h), &told)
		return err
	})
	return told
}

func (b *balai) replaceInRows(old, with string) {
	b.write(func(tx domain.Tx) error {
		rows := tx.(*memoryTx).rows
		for key, row := range rows {
			rows[key] = []byte(strings.ReplaceAll(string(row), old, with))
		}
		return nil
	})
}

func TestResendMessagesOfAThirdBalaiAreRefused(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		steps := []fields{{"act": "offer"}}
		for _, kind := range []string{"handoff resend request", "handoff resend item", "handoff resend end"} {
			s.mgl.asIs().refuses(kind, s.mgl.hear("GWA", kind, fields{"handoff": s.h, "steps": steps}), forGood)
			s.mgl.asIs().refuses(kind, s.mgl.hear("SRK", kind, fields{"handoff": "../x"}), forGood)
			s.mgl.asIs().refuses(kind, s.mgl.hear("SRK", kind, fields{"handoff": unknownHandoff}), notYet)
		}
		ask := func(body fields) error { return s.mgl.hear("SRK", "handoff resend request", body) }
		s.mgl.asIs().refuses("too many steps", ask(fields{"handoff": s.h, "steps": slices.Repeat(steps, 99)}), forGood)
		s.mgl.asIs().refuses("a later event", ask(fields{"handoff": s.h, "steps": steps, "event": 9999}), notYet)
		s.wantError(ask(fields{"handoff": s.h, "steps": steps}), nil)
		s.mgl.asIs().refuses("a second request", ask(fields{"handoff": s.h, "steps": steps}), notYet)
	})
}

// No message of the other end changes a summary or a remark that was read.
func FuzzResend(f *testing.F) {
	f.Add(`"step":{"act":"offer"},"offer":{"initials":"X. Y."}`)
	f.Add(`"step":{"act":"answer"},"message":{"text":"x"},"steps":[{"act":"offer"},{"act":""}],"event":1`)
	f.Fuzz(func(t *testing.T, body string) {
		_, srk, h := offeredTransfer(t)
		for _, kind := range []string{"request", "item", "end"} {
			text := fmt.Appendf(nil, `{"courier":%q,"kind":"handoff resend %s","body":{"handoff":%q,%s}}`, newID(), kind, h, body)
			_ = srk.post.Hear(t.Context(), "MGL", text) // most are refused
		}
		got := srk.get(h)
		checkOfferSummary(t, got)
		srk.wantEqual("the remarks", got.Talk, []referral.Remark{})
	})
}
