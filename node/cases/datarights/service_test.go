package datarights_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/datarights"
	"serasi/node/cases/privacy"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

const day = 24 * time.Hour

func TestAWithdrawalPassesABalaiThatIsOff(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.writeToHospital(true)
	btr.off = true
	srk.withdraw(w.consent.ID)
	w.want("done, MGL:done, M00001:to write, BTR:sent", srk.states(feature.Withdrawal))
	w.want("false", rows[domain.Consent](mgl, table.Consents)[0].Withdrawn.IsZero())
	w.want("[wish heard SRK] [wish letter RSUD] []", mgl.tasks(head), mgl.tasks(dpo), srk.tasks(dpo))

	w.pass(4 * day)
	w.want("[wish late BTR] [wish late BTR]", srk.tasks(dpo), srk.tasks(head))
	w.want("1", must(srk.service.List(ctx, dpo, datarights.Query{View: datarights.ViewOverdue})).Counts[datarights.ViewOverdue])

	id := mgl.notice(feature.Withdrawal).ID
	paper := must(mgl.service.Letter(ctx, dpo, id, hospital))
	w.want("withdrawal Paimen [7/2026]", paper.Kind, paper.Name, paper.Papers)
	for range 2 {
		must(mgl.service.NoteReply(ctx, dpo, id, hospital, datarights.NoticeReply{State: datarights.Numbered}))
	}
	w.want("1/2026 [wish letter RSUD]", must(mgl.service.Letter(ctx, dpo, id, hospital)).Issued.Number, mgl.tasks(dpo))
	must(mgl.service.NoteReply(ctx, dpo, id, hospital, datarights.NoticeReply{State: datarights.Posted}))
	mgl.decide(feature.Withdrawal, "")
	w.want("[] []", mgl.tasks(head), mgl.tasks(dpo))
	w.pass(15 * day)
	w.want("[wish late RSUD]", mgl.tasks(dpo))
	w.is(domain.Invalid, errorOf(mgl.service.NoteReply(ctx, dpo, id, hospital, datarights.NoticeReply{State: datarights.Refused})))
	must(mgl.service.NoteReply(ctx, dpo, id, hospital, datarights.NoticeReply{State: datarights.Done}))
	btr.off = false
	w.settle()
	w.want("done, MGL:done, M00001:done, BTR:done", srk.states(feature.Withdrawal))
	w.is(
		domain.Conflict, errorOf(
			srk.service.NoteReply(ctx, dpo, srk.notice(feature.Withdrawal).ID, "BTR", datarights.NoticeReply{State: datarights.Done}),
		),
	)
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
	w.chain = []domain.BalaiCode{"SRK"}
	file := func(code domain.BalaiCode, until time.Time) feature.Holding {
		return feature.Holding{Thing: feature.Thing{Way: feature.TheFile, Ref: handle}, Holder: code, Until: until}
	}
	srk.more = []feature.Holding{file("MGL", w.now.Add(-day)), file("BTR", w.now.Add(day))}
	srk.withdraw(srk.writeToHospital(true).ID)
	w.want("[BTR M00001]", holders(srk.notice(feature.Withdrawal)))
}

func holders(w datarights.SubjectNotice) (list []domain.BalaiCode) {
	for _, l := range w.Lines {
		list = append(list, l.Holder)
	}
	return list
}

func TestARestrictionFromAfarStopsNoCareAndIsNotLiftedFromThere(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.restrict()
	leaves := (*balai).mayLeave
	emergency := disclosure.Partner("SRK", hospital, "RSUD", domain.ByVitalInterest)
	w.want("true true true", leaves(srk, emergency), leaves(srk, disclosure.Addressee()), leaves(srk, disclosure.Balai("BTR", "")))
	w.want("false false false", leaves(srk, disclosure.Register()), leaves(srk, disclosure.CarriedOut()), leaves(btr, disclosure.Addressee()))
	w.want("[wish heard MGL]", srk.tasks(head))

	w.is(nil, mgl.privacy.Lift(ctx, dpo, mgl.id))
	w.settle()
	w.want("false", leaves(srk, disclosure.Register()))

	w.is(nil, btr.privacy.Lift(ctx, dpo, btr.id))
	w.lives["MGL"] += "+" // so that all is said again
	w.settle()
	w.want("true true", leaves(btr, disclosure.Register()), leaves(mgl, disclosure.Register()))

	srk.writeToHospital(false) // which has heard of no restriction
	srk.restrict()
	w.want("false done, MGL:done, BTR:done, M00001:to write", leaves(srk, emergency), srk.states(feature.Restriction))
}

func TestACorrectionWaitsForAPerson(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.writeToHospital(true)
	srk.writeToHospital(false)
	srk.correct("Paimin")
	w.want("done, MGL:waiting, BTR:waiting, M00001:withheld", srk.states(feature.Correction))
	w.want("Paimen [wish decide SRK] []", mgl.name(), mgl.tasks(dpo), mgl.tasks(worker))
	w.want("Paimin", must(mgl.service.Get(ctx, dpo, mgl.notice(feature.Correction).ID)).News.Claims[0].Value)
	w.is(domain.Forbidden, errorOf(mgl.service.Decide(ctx, worker, mgl.notice(feature.Correction).ID, datarights.NoticeDecision{})))
	w.is(
		domain.Invalid, errorOf(
			btr.service.Decide(ctx, head, btr.notice(feature.Correction).ID, datarights.NoticeDecision{Refuse: datarights.InCare}),
		),
	)

	mgl.decide(feature.Correction, "")
	btr.decide(feature.Correction, datarights.Disputed)
	w.want("Paimin Paimen", mgl.name(), btr.name())
	w.want("done, MGL:done, M00001:to write, BTR:refused disputed, M00001:withheld", srk.states(feature.Correction))
	w.is(domain.Conflict, errorOf(mgl.service.Decide(ctx, head, mgl.notice(feature.Correction).ID, datarights.NoticeDecision{})))
	paper := must(mgl.service.Letter(ctx, dpo, mgl.notice(feature.Correction).ID, hospital))
	w.want("Paimen Paimin", paper.Name, paper.News.Claims[0].Value)

	mgl.restrict()
	w.want("done, M00001:withheld", mgl.states(feature.Correction))
}

func TestADeathAndItsCorrection(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	must(srk.cases.RecordDeath(ctx, worker, srk.id, caseload.DeathReport{Day: "2026-03-02"}))
	w.settle()
	w.want("", mgl.get().Died)
	mgl.decide(feature.Died, "")
	w.want("2026-03-02 done, MGL:done, BTR:waiting", mgl.get().Died, srk.states(feature.Died))
	w.want("1", len(must(mgl.service.List(ctx, dpo, datarights.Query{})).Items))

	w.pass(time.Hour)
	must(srk.cases.TakeBackDeath(ctx, worker, srk.id, "salah orang"))
	w.settle()
	w.want("dropped [] 2026-03-02", btr.states(feature.Died), btr.tasks(dpo), mgl.get().Died)
	mgl.decide(feature.Alive, "")
	w.want("done, MGL:done, BTR:done", mgl.get().Died, srk.states(feature.Alive))
}

func TestAnErasureTakesTwoPeopleAtEachBalaiOrIsRefused(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.erase(revocation.ErasedOnRequest)
	w.want("done, BTR:waiting, SRK:waiting", mgl.states(feature.Erasure))
	w.is(domain.Conflict, errorOf(srk.service.Decide(ctx, head, srk.notice(feature.Erasure).ID, datarights.NoticeDecision{})))
	w.is(domain.Forbidden, errorOf(btr.service.Decide(ctx, supervisor, btr.notice(feature.Erasure).ID, datarights.NoticeDecision{})))
	srk.decide(feature.Erasure, datarights.InCare)

	w.is(nil, btr.privacy.DropErasure(ctx, dpo, btr.decide(feature.Erasure, "").Erasure))
	w.settle()
	w.want("done, BTR:waiting, SRK:refused care", mgl.states(feature.Erasure))
	w.pass(2 * day)
	btr.agreeToErase()
	sheet := must(mgl.service.Sheet(ctx, dpo, mgl.notice(feature.Erasure).ID))
	w.want("done, BTR:done, SRK:refused care 0 1", states(sheet.Notices[0]), sheet.Open, sheet.Refusals)
	w.want("kepala balai true", sheet.Notices[0].Lines[1].By, sheet.BackupsEnd.Equal(w.now.Add(privacy.BackupsKept)))
	w.want("false", btr.store.Holds(table.Persons, "Paimen"))

	must(srk.cases.Close(ctx, worker, srk.id, srk.get().Version, "meninggal dunia", ""))
	w.settle()
	w.want("done, BTR:done, SRK:waiting", mgl.states(feature.Erasure))
	srk.agreeToErase()
	w.want("done, BTR:done, SRK:done", mgl.states(feature.Erasure))

	w.pass(731 * day)
	w.is(nil, mgl.service.Sweep(ctx))
	w.want("0", mgl.store.Count(table.Wishes))
}

func TestTheEndOfOurOwnTermBindsNobodyElse(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	mgl.erase(revocation.ErasedAfterTerm)
	w.want("[]", w.wire)
	srk.withdraw(w.consent.ID)
	w.want("done, MGL:nothing, BTR:done", srk.states(feature.Withdrawal))
}

func TestAnErasureOutlivesARestoreOfEitherSide(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	srk.edit(func(c *domain.Case) { c.State = domain.Closed })
	restoreFirst, restoreSecond := mgl.backup(), btr.backup()
	mgl.erase(revocation.ErasedOnRequest)
	btr.agreeToErase()
	srk.agreeToErase()

	restoreSecond()
	w.want("done, BTR:waiting, SRK:done", mgl.states(feature.Erasure))
	btr.agreeToErase()

	restoreFirst()
	w.want("waiting, BTR:done, SRK:done", mgl.states(feature.Erasure))
	mgl.agreeToErase()
	w.want("done, BTR:done, SRK:done false", mgl.states(feature.Erasure), mgl.store.Holds(table.Persons, "Paimen"))
}

func TestAnOldOrDepartedBalaiGetsALetter(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.old, btr.off = true, true
	srk.restrict()
	delete(w.lives, "BTR")
	w.settle()
	w.want("done, MGL:to write, BTR:to write", srk.states(feature.Restriction))
	w.want("[wish letter BTR wish letter MGL]", srk.tasks(dpo))
	mgl.old = false
	w.pass(day)
	w.settle()
	w.want("done, MGL:done, BTR:to write", srk.states(feature.Restriction))
}

func TestAnotherBalaiGoesOnForOneThatHasLeft(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.off = true
	srk.withdraw(w.consent.ID)
	delete(w.lives, "SRK")
	mgl.off = false
	w.settle()
	w.want("done, MGL:done", btr.states(feature.Withdrawal))
	w.want("false", rows[domain.Consent](mgl, table.Consents)[0].Withdrawn.IsZero())
}

func TestTwoBalaiThatGoOnForOneDoNotAnswerEachOtherForEver(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	mgl.writeToHospital(true)
	srk.withdraw(w.consent.ID)
	delete(w.lives, "SRK")
	w.settle()
	w.want("done, MGL:done, M00001:to write", btr.states(feature.Withdrawal))
	w.want("done, M00001:to write, BTR:done", mgl.states(feature.Withdrawal))
}

func TestARestrictionFromAfarFollowsThePerson(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	mgl.restrict()
	gwa := w.add("GWA")
	gwa.receive()
	w.chain = append(w.chain, "GWA")
	srk.edit(func(c *domain.Case) { c.State = domain.HandedOver })
	left := srk.get()
	w.is(nil, srk.store.Update(ctx, func(tx domain.Tx) error { return feature.Raise(srk.facts, tx, feature.Handover{Case: left}) }))
	w.settle()
	w.want("false true [wish heard SRK]", gwa.mayLeave(disclosure.Register()), gwa.mayLeave(disclosure.Addressee()), gwa.tasks(head))
	w.want("done, BTR:done, SRK:done, GWA:done", mgl.states(feature.Restriction))
}

func TestHideKeepsOutsidersAwayFromACaseInCare(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	mgl.edit(func(c *domain.Case) { c.Hidden = true })
	mgl.restrict()
	w.want("done false false true", srk.states(feature.Hide), srk.get().NeedsGrant(), srk.mayLeave(disclosure.Register()), srk.mayLeave(disclosure.Addressee()))
}

// The data protection officer knows of every wish. Who holds a secret case would tell the secret.
func TestWithoutTheGrantNobodyReadsWhoHoldsASecretCase(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	srk.correct("Paimin")
	mgl.writeToHospital(true)
	mgl.restrict()
	mgl.edit(func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	restriction, correction := mgl.notice(feature.Restriction).ID, mgl.notice(feature.Correction).ID
	read := func(by domain.Actor) string {
		return fmt.Sprintf("%+v", []any{
			must(mgl.service.List(ctx, by, datarights.Query{})), must(mgl.service.Get(ctx, by, restriction)),
			must(mgl.service.Get(ctx, by, correction)),
			must(mgl.service.Sheet(ctx, by, restriction)), mgl.tasks(by),
		})
	}
	for _, word := range []string{"RSUD", hospital, "SRK", "Paimin"} {
		w.want(word+" false true", word, strings.Contains(read(dpo), word), strings.Contains(read(granted(dpo)), word))
	}
	w.want("[wish decide wish letter]", mgl.tasks(dpo))
	w.is(domain.Forbidden, errorOf(mgl.service.Holders(ctx, dpo, mgl.id)))
	w.is(domain.Forbidden, errorOf(mgl.service.Letter(ctx, dpo, restriction, hospital)))
	w.is(domain.Forbidden, errorOf(mgl.service.Decide(ctx, dpo, correction, datarights.NoticeDecision{})))
}

func TestAnAnswerDoesNotTellThatACaseIsSecretThere(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	srk.writeToHospital(true)
	srk.edit(func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	mgl.restrict()
	w.want("done, BTR:done, SRK:agreed", mgl.states(feature.Restriction))
	must(
		srk.service.NoteReply(ctx, granted(dpo), srk.notice(feature.Restriction).ID, hospital,
			datarights.NoticeReply{State: datarights.Refused, Ground: datarights.InCare}),
	)
	w.settle()
	w.want("done, BTR:done, SRK:refused law", mgl.states(feature.Restriction))
}

// hears has b hear a message that no honest node would send.
func (b *balai) hears(from domain.BalaiCode, kind, body string) {
	err := b.courier.Hear(ctx, from, fmt.Appendf(nil, `{"courier":%q,"kind":%q,"body":%s}`, strings.Repeat("7", 32), kind, body))
	b.is(nil, err)
}

func TestNoBalaiAnswersForAnotherThatIsToldToo(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	btr.off = true
	srk.restrict()
	srk.hears(mgl.code, "wish answer", fmt.Sprintf(`{"row":%q,"state":"done","lines":[{"holder":"BTR","ways":["file"],"state":"done"}]}`, srk.notice(feature.Restriction).ID))
	w.want("done, MGL:done, BTR:sent", srk.states(feature.Restriction))
}

func TestADeathThatAThirdBalaiTakesBackIsToldToTheHead(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	must(srk.cases.RecordDeath(ctx, worker, srk.id, caseload.DeathReport{Day: "2026-03-02"}))
	w.settle()
	mgl.hears("BTR", "wish", fmt.Sprintf(`{"row":%q,"wire":%[1]q,"kind":"alive","at":"2026-03-02T02:00:00Z","things":[{"way":"file","ref":%[1]q}]}`, handle))
	w.want("[wish heard BTR]", mgl.tasks(head))
}

func TestWhatItsFeatureTakesBackIsOnTheSheetAndGetsNoWord(t *testing.T) {
	w, _, _, srk := newWorld(t)
	w.add("GWA")
	srk.more = []feature.Holding{{Thing: feature.Thing{Way: "contact", Ref: "1"}, Holder: "GWA", Recalls: true}}
	srk.restrict()
	w.lives["GWA"] += "+"
	w.settle()
	w.want("done, MGL:done, BTR:done, GWA:recalled false", srk.states(feature.Restriction), strings.Contains(strings.Join(w.wire, ""), ">GWA"))
}

func TestOfAHiddenPersonOnlyHideAndEraseTravel(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	srk.writeToHospital(true)
	srk.edit(func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretTPPO} })
	_, _, err := srk.cases.AddClaims(ctx, granted(worker), srk.id,
		[]domain.IdentityDetail{{Kind: domain.DetailName, Value: "Sari", Standing: domain.Verified}})
	w.is(nil, err)
	w.settle()
	w.want("done, MGL:withheld, BTR:withheld, M00001:withheld []", srk.states(feature.Correction), w.wire)

	must(srk.cases.WithdrawConsent(ctx, granted(worker), srk.id, w.consent.ID))
	w.settle()
	if said := strings.Join(w.wire, "\n"); strings.Contains(said, "withdrawal") || strings.Contains(said, "consent") || !mgl.get().Hidden {
		t.Errorf("hidden: %v, after\n%s", mgl.get().Hidden, said)
	}
	w.want("hide", must(srk.service.Letter(ctx, granted(dpo), srk.notice(feature.Withdrawal).ID, hospital)).Kind)
	for _, by := range []domain.Actor{head, supervisor} {
		w.want("0 0", len(must(srk.service.List(ctx, by, datarights.Query{})).Items),
			len(must(mgl.service.List(ctx, by, datarights.Query{})).Items))
		w.is(domain.NotFound, errorOf(srk.service.Get(ctx, by, srk.notice(feature.Withdrawal).ID)))
		w.is(domain.Forbidden, errorOf(srk.service.Holders(ctx, by, srk.id)))
	}
	w.pass(4 * day)
	w.want("[] [wish letter]", srk.tasks(supervisor), srk.tasks(head))

	// Whoever asks at the balai before must not learn where the person is.
	mgl.restrict()
	w.want("[TPPO]", srk.get().Groups())
	first, second := granted(head), granted(dpo)
	must(mgl.privacy.ConfirmErasure(ctx, second,
		must(mgl.privacy.AskErasure(ctx, first, mgl.id, privacy.NewErasure{Reason: revocation.ErasedOnRequest, Letter: "1"})).ID))
	w.settle()
	must(srk.service.Decide(ctx, second, srk.notice(feature.Erasure).ID, datarights.NoticeDecision{Refuse: datarights.InCare}))
	w.settle()
	w.want("done, BTR:waiting, SRK:refused law", mgl.states(feature.Erasure))
	if sheet := fmt.Sprintf("%+v", must(mgl.service.Sheet(ctx, head, mgl.notice(feature.Erasure).ID))); strings.Contains(sheet, "SRK") || strings.Contains(sheet, "RSUD") {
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
	w.is(domain.NotFound, err)
	w.want("0 0", mgl.store.Count(table.Wishes), mgl.store.Count(table.Limits))
}

// laterFeature sends something of a case, and has said nothing of its holders.
type laterFeature struct{}

func (laterFeature) Open(domain.Tx) ([]peerqueue.OpenItem, error) { return nil, nil }
func (laterFeature) Repeat(domain.Tx, peerqueue.OpenItem) error   { return nil }
func (laterFeature) End(domain.Tx, peerqueue.OpenItem) error      { return nil }

func TestWhatALaterFeatureGaveIsNotForgotten(t *testing.T) {
	w, _, _, srk := newWorld(t)
	w.add("GWA")
	post := srk.courier.Join("photos", laterFeature{})
	w.is(nil, srk.store.Update(ctx, func(tx domain.Tx) error {
		permit := must(disclosure.AuthorizeDisclosure(tx, srk.id, disclosure.Balai("GWA", domain.ByPublicTask), w.now))
		return post.Send(tx, permit, peerqueue.Message{To: "GWA", Kind: "photo", About: "1", Body: "…"})
	}))
	all := must(srk.service.Holders(ctx, head, srk.id)).Holders
	w.want("GWA [photos]", all[2].Holder, all[2].Ways)
	srk.restrict()
	w.want("done, MGL:done, BTR:done, GWA:to write", srk.states(feature.Restriction))
	w.want("true", slices.Contains(srk.tasks(dpo), datarights.WishToWrite+" GWA"))
}

// Whatever a member says, the node does not fail, and erases or changes nothing by itself.
func FuzzAWordOfAnotherBalai(f *testing.F) {
	w, first, _, srk := newWorld(f)
	first.askFor(privacy.AskMend)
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
			if kind, _ := domain.Explain(err); kind == domain.Internal {
				t.Fatal(err)
			}
		}
		w.settle()
		w.want("Paimen", mgl.name(), mgl.get().Died)
	})
}
