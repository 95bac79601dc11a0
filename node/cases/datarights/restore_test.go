package datarights_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/cases/datarights"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

func TestAnErasureThatNobodyHadHeardOutlivesARestore(t *testing.T) {
	w, mgl, _, _ := newWorld(t)
	mgl.writeToHospital(true)
	restore := mgl.backup()
	mgl.off = true
	mgl.erase(revocation.ErasedOnRequest)
	id := mgl.wish(feature.Erasure).ID
	must(mgl.room.NoteReply(ctx, dpo, id, hospital, datarights.WishReply{State: datarights.Refused, Ground: datarights.ByLaw}))
	noes := mgl.noes()
	if said := fmt.Sprint(noes); strings.Contains(said, "RSUD") || strings.Contains(said, "Paimen") {
		t.Errorf("a no has a name: %s", said)
	}
	mgl.off = false
	restore(noes...)
	w.want("done, BTR:waiting, SRK:waiting, M00001:refused law false", mgl.states(feature.Erasure), mgl.store.Holds(table.Persons, "Paimen"))
	w.want("RSUD", must(mgl.room.Letter(ctx, dpo, id, hospital)).To.Name)
}

func TestARestoredHolderStillOwesItsLetter(t *testing.T) {
	w, mgl, btr, _ := newWorld(t)
	btr.writeToHospital(true)
	restore := btr.backup()
	mgl.erase(revocation.ErasedOnRequest)
	btr.agreeToErase()
	restore(btr.noes()...)
	w.want("done, BTR:done, M00001:to write, SRK:waiting", mgl.states(feature.Erasure))
	w.want("[wish letter RSUD] false", btr.errands(dpo), btr.store.Holds(table.Persons, "Paimen"))
}

func TestARepeatedWithdrawalIsOneWish(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	restoreFirst, restoreHolder := srk.backup(), mgl.backup()
	srk.withdraw(w.consent.ID)
	mgl.decide(feature.Withdrawal, "")
	restoreHolder(mgl.noes()...)
	restoreFirst(srk.noes()...)
	for _, b := range []*balai{mgl, btr, srk} {
		w.want("1 false", b.count(), rows[domain.Consent](b, table.Consents)[0].Withdrawn.IsZero())
	}
	w.want("done, MGL:done, BTR:done []", srk.states(feature.Withdrawal), mgl.errands(head))
}

func TestARepeatedRestrictionFromAfarStopsNoCare(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	restore := srk.backup()
	mgl.restrict()
	mgl.off = true
	restore(srk.noes()...)
	w.want("false true [wish heard MGL]", srk.mayLeave(disclosure.Register()), srk.mayLeave(disclosure.Addressee()), srk.errands(head))
}

func TestARepeatedWishReachesAFileThatComesAnew(t *testing.T) {
	w, mgl, _, _ := newWorld(t)
	gwa := w.add("GWA")
	restore := gwa.backup()
	gwa.receive()
	w.chain = append(w.chain, "GWA")
	mgl.withdraw(w.consent.ID)
	mgl.off = true // as the word waits while the file is not there
	restore(gwa.noes()...)
	gwa.receive()
	mgl.off = false
	w.settle()
	w.want("1 false", gwa.count(), rows[domain.Consent](gwa, table.Consents)[0].Withdrawn.IsZero())
}

// Whoever has an old disk can write a no at the keepers.
func TestAnErasureThatAHealthyNodeHearsOfWaitsForAPerson(t *testing.T) {
	first, there, _, _ := newWorld(t)
	there.erase(revocation.ErasedOnRequest)
	no, _ := domain.First(there.noes(), func(n revocation.Effect) bool { return n.Table == table.Wishes })
	first.want("true", no.Says != "")

	w, mgl, _, _ := newWorld(t)
	no.Says = strings.ReplaceAll(no.Says, string(there.id), string(mgl.id))
	w.is(nil, mgl.room.Repeat(ctx, no))
	w.settle()
	w.want("waiting Paimen", mgl.wish(feature.Erasure).State, mgl.name())
}
