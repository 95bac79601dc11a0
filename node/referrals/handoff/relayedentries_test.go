package handoff_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// A relay is a case that has gone from MGL to SRK. MGL is offline, and restored from a backup in which it still has the case.
// Its staff have written an addendum, which names no transfer.
type relay struct {
	*world
	mgl, srk, gwa *balai
	atSRK         domain.CaseID
	beforeArrival disk // of GWA
}

const lateAddendum = "his sister has called"

func newRelay(t *testing.T) relay {
	w := newLiveWorld(t, 142, "MGL", "SRK", "GWA")
	r := relay{world: w, mgl: w.balai["MGL"], srk: w.balai["SRK"], gwa: w.balai["GWA"]}
	home := r.mgl.open("SRK", "GWA")
	saved := r.mgl.backup()
	r.beforeArrival = r.gwa.snapshot()
	_, r.atSRK = r.mgl.moves(home, r.srk)
	w.settled()
	r.mgl.losePower()
	r.mgl.restore(saved)
	r.mgl.addendum(home, lateAddendum)
	return r
}

// revertGWA puts GWA back to before the arrival without telling it, and returns its case once the file has come again.
func (r relay) revertGWA(h domain.HandoffID) domain.CaseID {
	r.gwa.losePower()
	r.gwa.revertTo(r.beforeArrival)
	r.gwa.setOnline(true)
	r.until("the file to come again", func() bool { return r.gwa.get(h).Case != "" })
	return r.gwa.get(h).Case
}

func TestAddendumOfARestoredNodeFollowsACaseThatIsAlreadyOnOffer(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		r := newRelay(t)
		onward := r.srk.offer(letter("GWA", r.atSRK))
		r.gwa.sees(onward, "offered")
		r.mgl.setOnline(true)
		r.srk.waitsFor(r.atSRK, lateAddendum)
		r.settled()
		r.mgl.losePower() // so only SRK can pass it on

		r.gwa.takes(onward)
		r.gwa.waitsFor(r.gwa.get(onward).Case, lateAddendum)
		r.gwa.act(onward, "receive", referral.StepInput{})
		r.srk.sees(onward, "received")
		r.srk.losePower()
		r.srk.comeBack(r.srk.backup())
		r.gwa.waitsFor(r.revertGWA(onward), lateAddendum)
	})
}

func TestFileThatIsFetchedAgainBringsTheLateEntriesOfAnEarlierBalai(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		r := newRelay(t)
		onward, atGWA := r.srk.moves(r.atSRK, r.gwa)
		r.mgl.setOnline(true)
		r.gwa.waitsFor(atGWA, lateAddendum)
		r.settled()
		idle()
		r.gwa.waitsFor(r.revertGWA(onward), lateAddendum)
	})
}
