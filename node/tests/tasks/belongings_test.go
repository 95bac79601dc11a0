package tasks_test

import (
	"strings"
	"testing"

	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest/virtual"
)

var departsWithMoney = []string{
	`head: POST /handoffs/$handoff/depart {"form":{"handedBy":"Pak Budi","belongings":"Rp 500.000, cincin emas"}}`,
	`head@MGL: GET /handoffs/$handoff -> stage==departed`,
}

const receivesLess = "worker@MGL: form /rujukan/$handoff/serah-terima check.belongings=differs form.belongings=Rp+100.000"

func TestBelongingsThatDifferAreToldToBothBalai(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(departsWithMoney...)
		j.must(receivesLess)
		if at := j.user("worker@MGL").at.Path; at != j.expand("/kasus/$there") {
			t.Errorf("the handover ends at %s, and not on the person's case", at)
		}
		j.must("head: GET /handoffs/$handoff -> stage==received")
		for _, head := range []string{"head", "head@MGL"} {
			j.wantTasks(head, tasklist.ToReconcile, 1)
			j.wantPage(head, "/rujukan/$handoff", "Berbeda dari daftar barang pengirim", "Rp 500.000, cincin emas", "Rp 100.000")
		}
		j.must("head@MGL: GET /letters?handoff=$handoff&kind=handover -> letter=items.0.id")
		j.wantPage("head@MGL", "/surat/$letter", "Rp 500.000, cincin emas", "Rp 100.000")
		j.Check()
	})
}

func TestAHandoverIsSavedAlthoughItsDifferenceMayNotBeTold(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(departsWithMoney...)
		j.must(`head@MGL: PUT /cases/$there/restriction {"why":"diminta oleh PM sendiri"}`, receivesLess)
		j.must("head: GET /handoffs/$handoff -> stage==received talk.last.form.belongings==Rp+100.000")
		j.must("head@MGL: GET /handoffs/$handoff -> notes.last.kind==differs notes.last.delivery==stopped")
		j.wantTasks("head@MGL", tasklist.ToReconcile, 1)
		j.wantTasks("worker@MGL", tasklist.NoteUnheard, 1)
		for _, note := range j.Of("SRK").Handoff(j.handoffID()).Notes {
			if strings.Contains(note.Text, "Rp 100.000") {
				t.Error("the note has left in spite of the restriction")
			}
		}
	})
}
