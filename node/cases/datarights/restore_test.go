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
	id := mgl.notice(feature.Erasure).ID
	must(mgl.service.NoteReply(ctx, dpo, id, hospital, datarights.NoticeReply{State: datarights.Refused, Ground: datarights.ByLaw}))
	revocations := mgl.revocations()
	if said := fmt.Sprint(revocations); strings.Contains(said, "RSUD") || strings.Contains(said, "Paimen") {
		t.Errorf("a no has a name: %s", said)
	}
	mgl.off = false
	restore(revocations...)
	w.want("done, BTR:waiting, SRK:waiting, M00001:refused law false", mgl.states(feature.Erasure), mgl.store.Holds(table.Persons, "Paimen"))
	w.want("RSUD", must(mgl.service.Letter(ctx, dpo, id, hospital)).To.Name)
}

func TestARestoredHolderStillOwesItsLetter(t *testing.T) {
	w, mgl, btr, _ := newWorld(t)
	btr.writeToHospital(true)
	restore := btr.backup()
	mgl.erase(revocation.ErasedOnRequest)
	btr.agreeToErase()
	restore(btr.revocations()...)
	w.want("done, BTR:done, M00001:to write, SRK:waiting", mgl.states(feature.Erasure))
	w.want("[wish letter RSUD] false", btr.tasks(dpo), btr.store.Holds(table.Persons, "Paimen"))
}

func TestARepeatedWithdrawalIsOneNotice(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	restoreFirst, restoreHolder := srk.backup(), mgl.backup()
	srk.withdraw(w.consent.ID)
	mgl.decide(feature.Withdrawal, "")
	restoreHolder(mgl.revocations()...)
	restoreFirst(srk.revocations()...)
	for _, b := range []*balai{mgl, btr, srk} {
		w.want("1 false", b.count(), rows[domain.Consent](b, table.Consents)[0].Withdrawn.IsZero())
	}
	w.want("done, MGL:done, BTR:done []", srk.states(feature.Withdrawal), mgl.tasks(head))
}

func TestARepeatedRestrictionFromAfarStopsNoCare(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	restore := srk.backup()
	mgl.restrict()
	mgl.off = true
	restore(srk.revocations()...)
	w.want("false true [wish heard MGL]", srk.mayLeave(disclosure.Register()), srk.mayLeave(disclosure.Addressee()), srk.tasks(head))
}

func TestARepeatedNoticeReachesAFileThatComesAnew(t *testing.T) {
	w, mgl, _, _ := newWorld(t)
	gwa := w.add("GWA")
	restore := gwa.backup()
	gwa.receive()
	w.chain = append(w.chain, "GWA")
	mgl.withdraw(w.consent.ID)
	mgl.off = true // as the word waits while the file is not there
	restore(gwa.revocations()...)
	gwa.receive()
	mgl.off = false
	w.settle()
	w.want("1 false", gwa.count(), rows[domain.Consent](gwa, table.Consents)[0].Withdrawn.IsZero())
}

// Whoever has an old disk can write a revocation at the backup peers.
func TestAnErasureThatAHealthyNodeHearsOfWaitsForAPerson(t *testing.T) {
	first, there, _, _ := newWorld(t)
	there.erase(revocation.ErasedOnRequest)
	revoked, _ := domain.First(there.revocations(), func(n revocation.Effect) bool { return n.Table == table.Wishes })
	first.want("true", revoked.Says != "")

	w, mgl, _, _ := newWorld(t)
	revoked.Says = strings.ReplaceAll(revoked.Says, string(there.id), string(mgl.id))
	w.is(nil, mgl.service.Repeat(ctx, revoked))
	w.settle()
	w.want("waiting Paimen", mgl.notice(feature.Erasure).State, mgl.name())
}
