package tasks_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest/virtual"
)

func (j journey) handoffID() domain.HandoffID { return domain.HandoffID(j.vars["handoff"]) }

var erasesOldCopy = []string{
	`head: POST /cases/$case/erasure {"reason":"permintaan penerima manfaat","letter":"7/2026"} -> erasure=id`,
	`dpo: POST /erasures/$erasure/confirm`,
}

const offersBack = `head@MGL: POST /cases/$there/transfers {"to":"SRK","reason":"ingin pulang","wanted":"asrama",` +
	`"basis":"vital interest","basisWhy":"darurat"} -> handoff=id`

var takesBack = []string{
	`head: POST /handoffs/$handoff/accept {}`,
	`head: GET /handoffs/$handoff -> packet==here back=case`,
	`head: POST /handoffs/$handoff/receive {}`,
	`head@MGL: GET /handoffs/$handoff -> stage==received`,
}

func TestAnErasureRefusedForCareIsAskedAgainAtTheHandover(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(arrives)
		j.must(handsOver...)
		j.must(erasesOldCopy...)
		j.must(`dpo@MGL: GET /wishes -> wish=items.0.id`, `head@MGL: POST /wishes/$wish/decision {"refuse":"care"}`)
		j.wantTasks("dpo@MGL", "wish decide", 0)
		j.must(offersBack)
		j.must(takesBack...)
		j.wantTasks("dpo@MGL", "wish decide", 1)
	})
}

func TestAnOfferOutlivesTheErasureOfAnOldCopy(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(arrives)
		j.must(handsOver...)
		first := j.vars["handoff"]
		j.must(offersBack, `head: GET /handoffs/$handoff -> stage==offered summary.reason==ingin+pulang`)
		j.must(erasesOldCopy...)
		j.WaitFor("the erasure", func() bool { return j.Of("SRK").Handoff(domain.HandoffID(first)).ID == "" })

		j.wantPage("head", "/rujukan/$handoff", "ingin pulang")
		if offer := j.Of("SRK").Handoff(j.handoffID()); offer.Case != "" || !offer.ArrivedBefore.IsZero() || len(offer.Family) > 0 {
			t.Errorf("the offer tells of the erased file: %+v", offer)
		}
		j.wantTasks("head", tasklist.ToAnswer, 1)
		j.must(takesBack...)
		j.must(`head: GET /cases/$back -> case.state==open`)
		if j.vars["back"] == j.vars["case"] {
			t.Error("the erased case opens again")
		}
	})
}

// A balai remembers for 90 days that it has forwarded entries of its old copy, also if it erases that copy.
func TestEntriesLeaveABalaiThatErasedAnOldCopyAlsoAfterTheEnd(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(`worker: POST /cases/$case/notes {"kind":"progress","text":"Tidur nyenyak.","addendum":true}`, arrives)
		j.must(handsOver...)
		virtual.Sleep(time.Minute) // an erasure waits until the note is confirmed
		j.must(erasesOldCopy...)
		j.must(offersBack,
			`head: POST /handoffs/$handoff/accept {"worker":"$worker"}`,
			`head: GET /handoffs/$handoff -> packet==here back=case`,
			`head: POST /handoffs/$handoff/notes {"kind":"arrived","text":"Tiba."}`,
			`head@MGL: POST /handoffs/$handoff/cancel {"reason":"rencana berubah"}`,
			`head: POST /handoffs/$handoff/confirm-cancel {}`,
			`head: GET /handoffs/$handoff -> stage==cancelled afterLapse==in-care`,
			`worker: POST /cases/$back/death {"day":"$today"}`,
			`worker@MGL: GET /cases/$there -> case.died==$today`)
	})
}

func TestARestoreThatLosesAReturnedPersonGivesTheHeadATask(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := journeyIn(newWorldForRestore(t))
		srk := j.Of("SRK")
		j.must(arrives)
		j.must(handsOver...)
		j.must(erasesOldCopy...)
		j.WaitFor("the erasure", func() bool { return srk.Handoff(j.handoffID()).ID == "" })
		beforeReturn := srk.Backup()
		j.must(offersBack)
		j.must(takesBack...)

		srk.Stop()
		srk.Restore(beforeReturn)
		srk.Start()
		srk.WaitLevel()
		clear(j.users)
		j.wantTasks("head", tasklist.Troubled, 1)
		j.wantPage("head", "/rujukan/$handoff", "kasusnya hilang saat pemulihan")
	})
}
