package browser_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// A transfer comes to each of its ends. Where the person still waits, the first page of
// the sender's worker, supervisor and head says so. Nothing of it stays at the receiver,
// but for somebody who arrived and has no worker.
func TestEachEndOfAHandoffOnTheFirstPage(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	type body = map[string]any
	type step struct {
		after string // the stage
		by    *nodetest.Balai
		act   string
		said  any
	}
	accept, changed := step{"offered", mgl, "accept", nil}, body{"reason": "rencana berubah"}
	ends := []struct {
		stage, name, told string
		terms             any
		steps             []step
	}{
		{"expired", "Ani", "Sentra Antasena tidak menjawab sampai tenggat", body{"answerIn": 3}, nil},
		{"lapsed", "Budi", "Tenggat lewat tanpa serah terima", body{"arriveIn": 1}, []step{accept}},
		{"declined", "Citra", "Sentra Antasena menolak rujukannya", nil, []step{{"offered", mgl, "decline", body{"reason": "penuh"}}}},
		{"cancelled", "Dewi", "Rujukan dibatalkan", nil, []step{
			accept, {"accepted", srk, "cancel", changed}, {"cancelling", mgl, "confirm-cancel", nil},
		}},
		{"withdrawn", "Eka", "", nil, []step{{"offered", srk, "withdraw", changed}}},
		{"received", "Fitri", "", nil, []step{accept, {"accepted", mgl, "receive", body{"form": nodetest.Record}}}},
		{"redirected", "Gita", "Disarankan ke balai lain", nil, []step{
			{"offered", mgl, "redirect", body{"reason": "penuh", "redirect": "GWA"}},
		}},
	}
	var ids []domain.HandoffID
	for _, end := range ends {
		id := srk.Offer(srk.Open(end.name, nil).ID, "MGL", end.terms).ID
		ids = append(ids, id)
		for _, s := range end.steps {
			s.by.WaitStage(id, s.after)
			s.by.Act(id, s.act, s.said)
		}
	}
	for i, end := range ends {
		srk.WaitStage(ids[i], end.stage)
		mgl.WaitStage(ids[i], end.stage)
	}
	for _, role := range []string{"worker", "supervisor", "head"} {
		from, to := open(t, srk), open(t, mgl)
		from.signIn(role)
		to.signIn(role)
		sent, received := from.tasks(), to.tasks()
		for _, end := range ends {
			if end.told != "" && !strings.Contains(sent, end.name+" · "+end.told) {
				t.Errorf("%s: the %s is not told:\n%s", end.stage, role, sent)
			} else if end.told == "" && role != "worker" && strings.Contains(sent, end.name) { // the worker has the deadline of the stage
				t.Errorf("%s: the %s still reads of it:\n%s", end.stage, role, sent)
			}
		}
		from.see("tiba di Sentra Antasena") // news, and no task
		namesSender := strings.Contains(to.text(), "SRK") || strings.Contains(received, "Soeharso")
		if namesSender || role == "head" && !strings.Contains(received, "Fitri · Belum ada penanggung jawab") {
			t.Errorf("the %s of the receiver reads:\n%s", role, to.text())
		}
	}
}

// tasks are the lines of the first page, each as "who · what".
func (p *tab) tasks() (lines string) {
	p.t.Helper()
	p.must(`[...document.querySelectorAll('main .rows h3')]
		.filter(h => !h.closest('.group')?.querySelector('h2')?.textContent.includes('Untuk diketahui'))
		.map(h => h.firstChild.textContent + ' · ' + h.nextElementSibling?.textContent).join('\n')`, &lines)
	return lines
}

// openRow follows the title of the row of Hari ini that has some words, in lower case, and a number.
func (p *tab) openRow(words, number string) {
	p.t.Helper()
	p.visit("/")
	p.leave(func() {
		p.hit(`[...document.querySelectorAll('main .rows h3')].find(h => h.innerText.toLowerCase().includes(`+quote(words)+
			`) && h.innerText.includes(`+quote(number)+`))?.querySelector('a')`, words)
	})
}
