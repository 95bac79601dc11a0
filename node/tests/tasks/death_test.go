package tasks_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/web/parts/paths"
)

const (
	dies        = `worker: POST /cases/$case/death {"day":"$today"}`
	undoesDeath = `worker: POST /cases/$case/death/take-back {"why":"salah orang yang dicatat"}`

	saysDied   = "PM meninggal dunia"
	saysUndone = "Catatan kematian PM sudah diurungkan"
)

var cancelsTransfer = []string{
	`head: POST /handoffs/$handoff/cancel {"reason":"rencana berubah"}`,
	`head@MGL: POST /handoffs/$handoff/confirm-cancel {}`,
	`head: GET /handoffs/$handoff -> stage==cancelled`,
	`head@MGL: GET /handoffs/$handoff -> stage==cancelled`,
}

// pagesOfTransfer are, for the head of each balai, the pages and lists that tell of a transfer.
var pagesOfTransfer = map[string][]string{
	"head":     {"/rujukan/$handoff", paths.SentList + "?pintu=balai&lihat=all"},
	"head@MGL": {"/rujukan/$handoff", paths.Inbox + "?pintu=balai&lihat=all", "/rujukan/kelompok/$handoff/tiba"},
}

func (j journey) wantDeathEverywhere(isDead bool) {
	j.T.Helper()
	for login, pages := range pagesOfTransfer {
		for _, page := range pages {
			if !isDead {
				j.wantPageWithout(login, page, saysDied)
				continue
			}
			j.wantPage(login, page, saysDied)
			j.wantPageWithout(login, page, "Perlu tempat tidur")
		}
	}
}

func TestADeathAndItsUndoingReachBothBalaiAlsoAfterTheEnd(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(`head: POST /handoffs/$handoff/depart {}`, `head@MGL: GET /handoffs/$handoff -> stage==departed`, dies)
		j.wantDeathEverywhere(true)
		j.must(`head@MGL: GET /cases/$there -> case.died==$today`)
		j.must(cancelsTransfer...)
		j.wantDeathEverywhere(true)

		j.must(undoesDeath)
		j.wantDeathEverywhere(false)
		j.wantPage("head@MGL", "/rujukan/$handoff", saysUndone)
		j.wantPage("head@MGL", "/kasus/$there", "Tidak ada serah terima")
		j.wantPageWithout("head@MGL", "/kasus/$there", "Sudah diserahkan")
		j.wantPage("head@MGL", "/kasus?semua=1&status=released", "MGL-", "Tidak jadi pindah")
		j.wantPageWithout("head@MGL", "/kasus?semua=1&status=released", "Sudah diserahkan")
		j.wantPageWithout("head@MGL", "/kasus?semua=1&status=handed+over", "MGL-")
		j.wantTasks("worker", tasklist.ToLocate, 1)
		j.stop(j.Of("MGL"))
		j.Of("MGL").Inside(func(tx domain.Tx) error {
			c, err := domain.CaseOf(tx, domain.CaseID(j.vars["there"]))
			if c.Died != "" {
				t.Error("the destination's copy keeps the death")
			}
			return err
		})
		j.wake()

		j.must(dies) // on the road, after the end
		j.wantDeathEverywhere(true)
		j.must(undoesDeath)
		j.wantDeathEverywhere(false)
		j.Check()
	})
}

func TestAnOfferThatAMistakenDeathWithdrewIsNotCalledThePersonsWish(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newOffer(t)
		j.must(dies, `head@MGL: GET /handoffs/$handoff -> stage==withdrawn`, undoesDeath)
		for _, login := range []string{"worker", "head"} {
			j.wantTasks(login, tasklist.Ended+"withdrawn", 1)
			j.wantPageWithout(login, "/", "PM minta")
		}
		j.wantPage("head", "/rujukan/$handoff", saysUndone, "Giliran")
		j.wantPage("head@MGL", "/rujukan/$handoff", saysUndone)
		j.Check()
	})
}
