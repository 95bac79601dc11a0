package tasks_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/tests/nodetest/virtual"
)

// Each of these pages stores something when it is opened: a read receipt, or a draft that has followed its case.
func TestAPageThatOnlyReadsOpensOnAFullDisk(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newPerson(newWorld(t))
		j.must(`worker: PUT /cases/$case/allergies@0 {"to":"Penisilin"}`,
			`worker: POST /cases/$case/inquiries {"to":["MGL"]}`,
			`head@MGL: GET /inquiries -> inquiry=items.0.id`,
			`head@MGL: PUT /inquiries/$inquiry/answer {"answer":"no","text":"Asrama direnovasi"}`,
			`worker: POST /letters {"kind":"report","case":"$case"} -> letter=letter.id`)
		j.wantTasks("worker", directory.AnsweredAround, 1)
		j.referAgain(pairsOf("to=MGL kind=referral reason=perlu+terapi wanted=terapi"))
		j.must(`worker: PUT /cases/$case/allergies@1 {"to":"Penisilin, Sulfa"}`,
			`head: POST /cases/$case/referrals {"to":"MGL","reason":"perlu kursi roda","wanted":"kursi roda"} -> handoff=id`,
			`head@MGL: GET /handoffs/$handoff -> stage==offered`)
		j.Of("SRK").Claim(domain.CaseID(j.vars["case"]), domain.DetailAlias, "Mbak Ning", "stated", "")

		for _, b := range j.Balai {
			b.SetDiskFull(true)
		}
		_, err := j.user("worker").call("POST", j.expand("/cases/$case/death"), j.expand(`{"day":"$today"}`), "", new(any))
		if !strings.Contains(fmt.Sprint(err), "503") {
			t.Fatalf("a write on the full disk gives %v", err)
		}
		j.wantPage("head@MGL", "/rujukan/$handoff", "perlu kursi roda")
		j.wantPage("head@MGL", "/rujukan/kelompok/$handoff/jawab", "perlu kursi roda")
		j.wantPage("worker", "/kasus/$case/tanya", "Asrama direnovasi")
		j.wantPage("head", "/rujukan/disiapkan/$draft", "Sulfa")
		j.wantPage("worker", "/surat/$letter", "Mbak Ning")

		for _, b := range j.Balai {
			b.SetDiskFull(false)
		}
		j.wantPage("head@MGL", "/rujukan/$handoff", "perlu kursi roda")
		j.WaitFor("the read receipt", func() bool { return !j.Of("SRK").Handoff(j.handoffID()).Ticks.Read.IsZero() })
		j.Check()
	})
}
