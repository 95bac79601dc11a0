package wishes_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
	"serasi/node/courier"
	"serasi/node/room"
	"serasi/node/waits"
	"serasi/node/wishes"
)

const day = 24 * time.Hour

func TestAWithdrawalPassesABalaiThatIsOff(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.writeToHospital(true)
	btr.off = true
	srk.withdraw(w.consent.ID)
	w.want("done, MGL:done, M00001:to write, BTR:sent", srk.states(room.Withdrawal))
	w.want("false", rows[casework.Consent](mgl, table.Consents)[0].Withdrawn.IsZero())
	w.want("[wish heard SRK] [wish letter RSUD] []", mgl.errands(head), mgl.errands(dpo), srk.errands(dpo))

	w.pass(4 * day)
	w.want("[wish late BTR] [wish late BTR]", srk.errands(dpo), srk.errands(head))
	w.want("1", must(srk.room.List(ctx, dpo, wishes.Query{View: wishes.ViewOverdue})).Counts[wishes.ViewOverdue])

	id := mgl.wish(room.Withdrawal).ID
	paper := must(mgl.room.Letter(ctx, dpo, id, hospital))
	w.want("withdrawal Paimen [7/2026]", paper.Kind, paper.Name, paper.Papers)
	for range 2 {
		must(mgl.room.NoteReply(ctx, dpo, id, hospital, wishes.WishReply{State: wishes.Numbered}))
	}
	w.want("1/2026 [wish letter RSUD]", must(mgl.room.Letter(ctx, dpo, id, hospital)).Issued.Number, mgl.errands(dpo))
	must(mgl.room.NoteReply(ctx, dpo, id, hospital, wishes.WishReply{State: wishes.Posted}))
	mgl.decide(room.Withdrawal, "")
	w.want("[] []", mgl.errands(head), mgl.errands(dpo))
	w.pass(15 * day)
	w.want("[wish late RSUD]", mgl.errands(dpo))
	w.is(casework.Invalid, errorOf(mgl.room.NoteReply(ctx, dpo, id, hospital, wishes.WishReply{State: wishes.Refused})))
	must(mgl.room.NoteReply(ctx, dpo, id, hospital, wishes.WishReply{State: wishes.Done}))
	btr.off = false
	w.settle()
	w.want("done, MGL:done, M00001:done, BTR:done", srk.states(room.Withdrawal))
	w.is(casework.Conflict, errorOf(srk.room.NoteReply(ctx, dpo, srk.wish(room.Withdrawal).ID, "BTR", wishes.WishReply{State: wishes.Done})))
}

func TestNothingIsSaidWhileNothingIsOwed(t *testing.T) {
	w, _, _, srk := newWorld(t)
	w.want("0", len(w.wire))
	srk.withdraw(w.consent.ID)
	if size := len(strings.Join(w.wire, "")); size == 0 || size > 2500 {
		t.Errorf("a withdrawal for two balai takes %d bytes", size)
	}
	w.wire = nil
	for range 40 {
		w.pass(day)
		w.settle()
	}
	w.want("[]", w.wire)
}

func TestAHolderHearsOnlyOfWhatItWasGiven(t *testing.T) {
	w, _, _, srk := newWorld(t)
	w.chain = []casework.BalaiCode{"SRK"}
	file := func(code casework.BalaiCode, until time.Time) room.Holding {
		return room.Holding{Thing: room.Thing{Way: room.TheFile, Ref: handle}, Holder: code, Until: until}
	}
	srk.more = []room.Holding{file("MGL", w.now.Add(-day)), file("BTR", w.now.Add(day))}
	srk.withdraw(srk.writeToHospital(true).ID)
	w.want("[BTR M00001]", holders(srk.wish(room.Withdrawal)))
}

func holders(w wishes.Wish) (list []casework.BalaiCode) {
	for _, l := range w.Lines {
		list = append(list, l.Holder)
	}
	return list
}

func TestARestrictionFromAfarStopsNoCareAndIsNotLiftedFromThere(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.restrict()
	leaves := (*balai).mayLeave
	emergency := standing.Partner("SRK", hospital, "RSUD", casework.ByVitalInterest)
	w.want("true true true", leaves(srk, emergency), leaves(srk, standing.Addressee()), leaves(srk, standing.Balai("BTR", "")))
	w.want("false false false", leaves(srk, standing.Register()), leaves(srk, standing.CarriedOut()), leaves(btr, standing.Addressee()))
	w.want("[wish heard MGL]", srk.errands(head))

	w.is(nil, mgl.privacy.Lift(ctx, dpo, mgl.id))
	w.settle()
	w.want("false", leaves(srk, standing.Register()))

	w.is(nil, btr.privacy.Lift(ctx, dpo, btr.id))
	w.lives["MGL"] += "+" // so that all is said again
	w.settle()
	w.want("true true", leaves(btr, standing.Register()), leaves(mgl, standing.Register()))

	srk.writeToHospital(false) // which has heard of no restriction
	srk.restrict()
	w.want("false done, MGL:done, BTR:done, M00001:to write", leaves(srk, emergency), srk.states(room.Restriction))
}

func TestACorrectionWaitsForAPerson(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.writeToHospital(true)
	srk.writeToHospital(false)
	srk.correct("Paimin")
	w.want("done, MGL:waiting, BTR:waiting, M00001:withheld", srk.states(room.Correction))
	w.want("Paimen [wish decide SRK] []", mgl.name(), mgl.errands(dpo), mgl.errands(worker))
	w.want("Paimin", must(mgl.room.Get(ctx, dpo, mgl.wish(room.Correction).ID)).News.Claims[0].Value)
	w.is(casework.Forbidden, errorOf(mgl.room.Decide(ctx, worker, mgl.wish(room.Correction).ID, wishes.WishDecision{})))
	w.is(casework.Invalid, errorOf(btr.room.Decide(ctx, head, btr.wish(room.Correction).ID, wishes.WishDecision{Refuse: wishes.InCare})))

	mgl.decide(room.Correction, "")
	btr.decide(room.Correction, wishes.Disputed)
	w.want("Paimin Paimen", mgl.name(), btr.name())
	w.want("done, MGL:done, M00001:to write, BTR:refused disputed, M00001:withheld", srk.states(room.Correction))
	w.is(casework.Conflict, errorOf(mgl.room.Decide(ctx, head, mgl.wish(room.Correction).ID, wishes.WishDecision{})))
	paper := must(mgl.room.Letter(ctx, dpo, mgl.wish(room.Correction).ID, hospital))
	w.want("Paimen Paimin", paper.Name, paper.News.Claims[0].Value)

	mgl.restrict()
	w.want("done, M00001:withheld", mgl.states(room.Correction))
}

func TestADeathAndItsCorrection(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	must(srk.cases.RecordDeath(ctx, worker, srk.id, caseload.DeathReport{Day: "2026-03-02"}))
	w.settle()
	w.want("", mgl.get().Died)
	mgl.decide(room.Died, "")
	w.want("2026-03-02 done, MGL:done, BTR:waiting", mgl.get().Died, srk.states(room.Died))
	w.want("1", len(must(mgl.room.List(ctx, dpo, wishes.Query{})).Items))

	w.pass(time.Hour)
	must(srk.cases.TakeBackDeath(ctx, worker, srk.id, "salah orang"))
	w.settle()
	w.want("dropped [] 2026-03-02", btr.states(room.Died), btr.errands(dpo), mgl.get().Died)
	mgl.decide(room.Alive, "")
	w.want("done, MGL:done, BTR:done", mgl.get().Died, srk.states(room.Alive))
}

func TestAnErasureTakesTwoPeopleAtEachBalaiOrIsRefused(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.erase(access.ErasedOnRequest)
	w.want("done, BTR:waiting, SRK:waiting", mgl.states(room.Erasure))
	w.is(casework.Conflict, errorOf(srk.room.Decide(ctx, head, srk.wish(room.Erasure).ID, wishes.WishDecision{})))
	w.is(casework.Forbidden, errorOf(btr.room.Decide(ctx, supervisor, btr.wish(room.Erasure).ID, wishes.WishDecision{})))
	srk.decide(room.Erasure, wishes.InCare)

	w.is(nil, btr.privacy.DropErasure(ctx, dpo, btr.decide(room.Erasure, "").Erasure))
	w.settle()
	w.want("done, BTR:waiting, SRK:refused care", mgl.states(room.Erasure))
	w.pass(2 * day)
	btr.agreeToErase()
	sheet := must(mgl.room.Sheet(ctx, dpo, mgl.wish(room.Erasure).ID))
	w.want("done, BTR:done, SRK:refused care 0 1", states(sheet.Wishes[0]), sheet.Open, sheet.Refusals)
	w.want("kepala balai true", sheet.Wishes[0].Lines[1].By, sheet.BackupsEnd.Equal(w.now.Add(access.BackupsKept)))
	w.want("false", btr.store.Holds(table.Persons, "Paimen"))

	must(srk.cases.Close(ctx, worker, srk.id, srk.get().Version, "meninggal dunia", ""))
	w.settle()
	w.want("done, BTR:done, SRK:waiting", mgl.states(room.Erasure))
	srk.agreeToErase()
	w.want("done, BTR:done, SRK:done", mgl.states(room.Erasure))

	w.pass(731 * day)
	w.is(nil, mgl.room.Sweep(ctx))
	w.want("0", mgl.store.Count(table.Wishes))
}

func TestTheEndOfOurOwnTermBindsNobodyElse(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	mgl.erase(access.ErasedAfterTerm)
	w.want("[]", w.wire)
	srk.withdraw(w.consent.ID)
	w.want("done, MGL:nothing, BTR:done", srk.states(room.Withdrawal))
}

func TestAnErasureOutlivesARestoreOfEitherSide(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	srk.edit(func(c *casework.Case) { c.State = casework.Closed })
	restoreFirst, restoreSecond := mgl.backup(), btr.backup()
	mgl.erase(access.ErasedOnRequest)
	btr.agreeToErase()
	srk.agreeToErase()

	restoreSecond()
	w.want("done, BTR:waiting, SRK:done", mgl.states(room.Erasure))
	btr.agreeToErase()

	restoreFirst()
	w.want("waiting, BTR:done, SRK:done", mgl.states(room.Erasure))
	mgl.agreeToErase()
	w.want("done, BTR:done, SRK:done false", mgl.states(room.Erasure), mgl.store.Holds(table.Persons, "Paimen"))
}

func TestAnOldOrDepartedBalaiGetsALetter(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.old, btr.off = true, true
	srk.restrict()
	delete(w.lives, "BTR")
	w.settle()
	w.want("done, MGL:to write, BTR:to write", srk.states(room.Restriction))
	w.want("[wish letter BTR wish letter MGL]", srk.errands(dpo))
	mgl.old = false
	w.pass(day)
	w.settle()
	w.want("done, MGL:done, BTR:to write", srk.states(room.Restriction))
}

func TestAnotherBalaiGoesOnForOneThatHasLeft(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.off = true
	srk.withdraw(w.consent.ID)
	delete(w.lives, "SRK")
	mgl.off = false
	w.settle()
	w.want("done, MGL:done", btr.states(room.Withdrawal))
	w.want("false", rows[casework.Consent](mgl, table.Consents)[0].Withdrawn.IsZero())
}

func TestTwoBalaiThatGoOnForOneDoNotAnswerEachOtherForEver(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.writeToHospital(true)
	srk.withdraw(w.consent.ID)
	delete(w.lives, "SRK")
	w.settle()
	w.want("done, MGL:done, M00001:to write", btr.states(room.Withdrawal))
	w.want("done, M00001:to write, BTR:done", mgl.states(room.Withdrawal))
}

func TestARestrictionFromAfarFollowsThePerson(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	mgl.restrict()
	gwa := w.add("GWA")
	gwa.receive()
	w.chain = append(w.chain, "GWA")
	srk.edit(func(c *casework.Case) { c.State = casework.HandedOver })
	left := srk.get()
	w.is(nil, srk.store.Update(ctx, func(tx casework.Tx) error { return room.Raise(srk.facts, tx, room.Handover{Case: left}) }))
	w.settle()
	w.want("false true [wish heard SRK]", gwa.mayLeave(standing.Register()), gwa.mayLeave(standing.Addressee()), gwa.errands(head))
	w.want("done, BTR:done, SRK:done, GWA:done", mgl.states(room.Restriction))
}

func TestHideKeepsOutsidersAwayFromACaseInCare(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	mgl.edit(func(c *casework.Case) { c.Hidden = true })
	mgl.restrict()
	w.want("done false false true", srk.states(room.Hide), srk.get().NeedsGrant(), srk.mayLeave(standing.Register()), srk.mayLeave(standing.Addressee()))
}

// The data protection officer knows of every wish. Who holds a secret case would tell the secret.
func TestWithoutTheGrantNobodyReadsWhoHoldsASecretCase(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	srk.correct("Paimin")
	mgl.writeToHospital(true)
	mgl.restrict()
	mgl.edit(func(c *casework.Case) { c.Secrecy = []casework.Secrecy{casework.SecretHIV} })
	restriction, correction := mgl.wish(room.Restriction).ID, mgl.wish(room.Correction).ID
	read := func(by casework.Actor) string {
		return fmt.Sprintf("%+v", []any{
			must(mgl.room.List(ctx, by, wishes.Query{})), must(mgl.room.Get(ctx, by, restriction)), must(mgl.room.Get(ctx, by, correction)),
			must(mgl.room.Sheet(ctx, by, restriction)), mgl.errands(by),
		})
	}
	for _, word := range []string{"RSUD", hospital, "SRK", "Paimin"} {
		w.want(word+" false true", word, strings.Contains(read(dpo), word), strings.Contains(read(granted(dpo)), word))
	}
	w.want("[wish decide wish letter]", mgl.errands(dpo))
	w.is(casework.Forbidden, errorOf(mgl.room.Holders(ctx, dpo, mgl.id)))
	w.is(casework.Forbidden, errorOf(mgl.room.Letter(ctx, dpo, restriction, hospital)))
	w.is(casework.Forbidden, errorOf(mgl.room.Decide(ctx, dpo, correction, wishes.WishDecision{})))
}

func TestAnAnswerDoesNotTellThatACaseIsSecretThere(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	srk.writeToHospital(true)
	srk.edit(func(c *casework.Case) { c.Secrecy = []casework.Secrecy{casework.SecretHIV} })
	mgl.restrict()
	w.want("done, BTR:done, SRK:agreed", mgl.states(room.Restriction))
	must(srk.room.NoteReply(ctx, granted(dpo), srk.wish(room.Restriction).ID, hospital, wishes.WishReply{State: wishes.Refused, Ground: wishes.InCare}))
	w.settle()
	w.want("done, BTR:done, SRK:refused law", mgl.states(room.Restriction))
}

// hears has b hear a message that no honest node would send.
func (b *balai) hears(from casework.BalaiCode, kind, body string) {
	err := b.courier.Hear(ctx, from, fmt.Appendf(nil, `{"courier":%q,"kind":%q,"body":%s}`, strings.Repeat("7", 32), kind, body))
	b.is(nil, err)
}

func TestNoBalaiAnswersForAnotherThatIsToldToo(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	btr.off = true
	srk.restrict()
	srk.hears(mgl.code, "wish answer", fmt.Sprintf(`{"row":%q,"state":"done","lines":[{"holder":"BTR","ways":["file"],"state":"done"}]}`, srk.wish(room.Restriction).ID))
	w.want("done, MGL:done, BTR:sent", srk.states(room.Restriction))
}

func TestADeathThatAThirdBalaiTakesBackIsToldToTheHead(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	must(srk.cases.RecordDeath(ctx, worker, srk.id, caseload.DeathReport{Day: "2026-03-02"}))
	w.settle()
	mgl.hears("BTR", "wish", fmt.Sprintf(`{"row":%q,"wire":%[1]q,"kind":"alive","at":"2026-03-02T02:00:00Z","things":[{"way":"file","ref":%[1]q}]}`, handle))
	w.want("[wish heard BTR]", mgl.errands(head))
}

func TestWhatItsRoomTakesBackIsOnTheSheetAndGetsNoWord(t *testing.T) {
	w, _, _, srk := newWorld(t)
	w.add("GWA")
	srk.more = []room.Holding{{Thing: room.Thing{Way: "contact", Ref: "1"}, Holder: "GWA", Recalls: true}}
	srk.restrict()
	w.lives["GWA"] += "+"
	w.settle()
	w.want("done, MGL:done, BTR:done, GWA:recalled false", srk.states(room.Restriction), strings.Contains(strings.Join(w.wire, ""), ">GWA"))
}

func TestOfAHiddenPersonOnlyHideAndEraseTravel(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	srk.writeToHospital(true)
	srk.edit(func(c *casework.Case) { c.Secrecy = []casework.Secrecy{casework.SecretTPPO} })
	_, _, err := srk.cases.AddClaims(ctx, granted(worker), srk.id, []casework.Claim{{Kind: casework.ClaimName, Value: "Sari", Standing: casework.Verified}})
	w.is(nil, err)
	w.settle()
	w.want("done, MGL:withheld, BTR:withheld, M00001:withheld []", srk.states(room.Correction), w.wire)

	must(srk.cases.WithdrawConsent(ctx, granted(worker), srk.id, w.consent.ID))
	w.settle()
	if said := strings.Join(w.wire, "\n"); strings.Contains(said, "withdrawal") || strings.Contains(said, "consent") || !mgl.get().Hidden {
		t.Errorf("hidden: %v, after\n%s", mgl.get().Hidden, said)
	}
	w.want("hide", must(srk.room.Letter(ctx, granted(dpo), srk.wish(room.Withdrawal).ID, hospital)).Kind)
	for _, by := range []casework.Actor{head, supervisor} {
		w.want("0 0", len(must(srk.room.List(ctx, by, wishes.Query{})).Items), len(must(mgl.room.List(ctx, by, wishes.Query{})).Items))
		w.is(casework.NotFound, errorOf(srk.room.Get(ctx, by, srk.wish(room.Withdrawal).ID)))
		w.is(casework.Forbidden, errorOf(srk.room.Holders(ctx, by, srk.id)))
	}
	w.pass(4 * day)
	w.want("[] [wish letter]", srk.errands(supervisor), srk.errands(head))

	// Whoever asks at the balai before must not learn where the person is.
	mgl.restrict()
	w.want("[TPPO]", srk.get().Groups())
	first, second := granted(head), granted(dpo)
	must(mgl.privacy.ConfirmErasure(ctx, second, must(mgl.privacy.AskErasure(ctx, first, mgl.id, access.NewErasure{Reason: access.ErasedOnRequest, Letter: "1"})).ID))
	w.settle()
	must(srk.room.Decide(ctx, second, srk.wish(room.Erasure).ID, wishes.WishDecision{Refuse: wishes.InCare}))
	w.settle()
	w.want("done, BTR:waiting, SRK:refused law", mgl.states(room.Erasure))
	if sheet := fmt.Sprintf("%+v", must(mgl.room.Sheet(ctx, head, mgl.wish(room.Erasure).ID))); strings.Contains(sheet, "SRK") || strings.Contains(sheet, "RSUD") {
		t.Errorf("the sheet says where the person is: %s", sheet)
	}
}

func TestAWordCountsOnlyFromABalaiThatHadTheCase(t *testing.T) {
	first, _, _, srk := newWorld(t)
	srk.restrict()
	word := strings.SplitN(first.wire[0], " ", 2)[1]
	w, mgl, _, _ := newWorld(t)
	w.add("GWA")
	err := mgl.courier.Hear(ctx, "GWA", []byte(word))
	w.is(casework.NotFound, err)
	w.want("0 0", mgl.store.Count(table.Wishes), mgl.store.Count(table.Limits))
}

// laterRoom sends something of a case, and has said nothing of its holders.
type laterRoom struct{}

func (laterRoom) Open(casework.Tx) ([]courier.Thing, error) { return nil, nil }
func (laterRoom) Repeat(casework.Tx, courier.Thing) error   { return nil }
func (laterRoom) End(casework.Tx, courier.Thing) error      { return nil }

func TestWhatALaterRoomGaveIsNotForgotten(t *testing.T) {
	w, _, _, srk := newWorld(t)
	w.add("GWA")
	post := srk.courier.Join("photos", laterRoom{})
	w.is(nil, srk.store.Update(ctx, func(tx casework.Tx) error {
		release := must(standing.MayLeave(tx, srk.id, standing.Balai("GWA", casework.ByPublicTask), w.now))
		return post.Send(tx, release, courier.Message{To: "GWA", Kind: "photo", About: "1", Body: "…"})
	}))
	all := must(srk.room.Holders(ctx, head, srk.id)).Holders
	w.want("GWA [photos]", all[2].Holder, all[2].Ways)
	srk.restrict()
	w.want("done, MGL:done, BTR:done, GWA:to write", srk.states(room.Restriction))
	w.want("true", slices.Contains(srk.errands(dpo), waits.WishToWrite+" GWA"))
}

// Whatever a member says, the node does not fail, and erases or changes nothing by itself.
func FuzzAWordOfAnotherBalai(f *testing.F) {
	w, first, _, srk := newWorld(f)
	first.askFor(access.AskMend)
	w.settle()
	w.is(nil, srk.claimDone(srk.requests()[0].ID))
	srk.correct("Paimin")
	must(srk.cases.RecordDeath(ctx, worker, srk.id, caseload.DeathReport{Day: "2026-03-02"}))
	w.settle()
	srk.restrict()
	for _, said := range w.wire {
		f.Add(strings.SplitN(said, " ", 2)[1])
	}
	f.Fuzz(func(t *testing.T, text string) {
		w, mgl, _, _ := newWorld(t)
		if err := mgl.courier.Hear(ctx, "SRK", []byte(text)); err != nil {
			if kind, _ := casework.Explain(err); kind == casework.Internal {
				t.Fatal(err)
			}
		}
		w.settle()
		w.want("Paimen", mgl.name(), mgl.get().Died)
	})
}
