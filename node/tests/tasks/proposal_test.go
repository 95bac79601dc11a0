package tasks_test

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

const (
	waitsForHead    = "Menunggu keputusan kepala balai"
	proposesDecline = "worker@MGL: page /rujukan/$handoff/tolak reason=penuh catatan-tolak=Tidak+ada+perawat+luka"
)

// newOffer is a person whom SRK has offered to MGL.
func newOffer(t *testing.T) journey {
	j := journey{newWorld(t)}
	j.newRound(firstTime)
	j.meetPerson(firstTime)
	j.must(`head: POST /cases/$case/transfers {"to":"MGL","reason":"perlu asrama","wanted":"asrama",`+
		`"basis":"vital interest","basisWhy":"darurat"} -> handoff=id`,
		`head@MGL: GET /handoffs/$handoff -> stage==offered`)
	return j
}

func (j journey) wantPrepared(code string, want int) (open []referral.Draft) {
	j.T.Helper()
	j.WaitFor(fmt.Sprint(want, " open drafts at ", code), func() bool {
		var list domain.Page[referral.Draft]
		j.Of(code).Must("head", http.MethodGet, "/prepared", nil, &list)
		open = list.Items
		return len(open) == want
	})
	return open
}

// press opens a page, and sends the form of the button with a label.
func (j journey) press(login, path, label string, typed url.Values) {
	j.T.Helper()
	u := j.user(login)
	if err := u.get(j.expand(path)); err != nil {
		j.T.Fatal(err)
	}
	for _, button := range dom.Elements(u.page, "button") {
		if dom.Text(button) != label {
			continue
		}
		if err := u.press(button, typed); err != nil {
			j.T.Fatal(err)
		}
		return
	}
	j.T.Fatal(u.explain(fmt.Errorf("there is no button %q", label)))
}

func TestAProposalIsAStateOfTheTransfersPage(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newOffer(t)
		j.must(proposesDecline)
		j.wantPage("worker@MGL", "/rujukan/$handoff", waitsForHead, "Tidak ada perawat luka")
		j.must("worker@MGL: page /rujukan/$handoff/terima")
		if first := j.wantPrepared("MGL", 1)[0]; first.What.Act != "decline" {
			t.Errorf("a second try has changed the proposal to %s", first.What.Act)
		}
		j.wantPage("head@MGL", "/rujukan/$handoff", "Menolak rujukan", "Tidak ada perawat luka", "perlu asrama")
		j.wantTasks("head@MGL", tasklist.ToSign, 1)
		j.wantTasks("head@MGL", tasklist.ToAnswer, 0)
		j.wantPage("head", "/rujukan/$handoff", "perlu asrama")
		if page := dom.Text(j.user("head").page); strings.Contains(page, "perawat luka") || strings.Contains(page, waitsForHead) {
			t.Errorf("the sender sees the proposal: %s", page)
		}

		j.press("head@MGL", "/rujukan/$handoff", "Kembalikan", url.Values{"text": {"Tanya puskesmas dahulu"}})
		j.wantPage("worker@MGL", "/rujukan/$handoff", "Usulan ini dikembalikan", "Tanya puskesmas dahulu")
		j.wantTasks("head@MGL", tasklist.ToAnswer, 1)
		j.must(proposesDecline)
		j.vars["draft"] = j.wantPrepared("MGL", 1)[0].ID
		j.press("head@MGL", "/rujukan/disiapkan/$draft", "Tanda tangani dan kirim", nil)
		j.must("head: GET /handoffs/$handoff -> stage==declined")
		j.wantTasks("head@MGL", tasklist.ToSign, 0)
		j.wantTasks("worker@MGL", overruled, 0)
		j.Check()
	})
}

func TestNoPageLetsTheHeadOverruleAProposalUnseen(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newOffer(t)
		j.must(proposesDecline)
		head, person := j.user("head@MGL"), referral.PersonField(j.handoffID())
		for path, fields := range map[string]url.Values{ // as sent from pages that were opened before the proposal
			"/rujukan/$handoff":                {"langkah": {"terima"}},
			"/rujukan/$handoff/terima":         {},
			"/rujukan/$handoff/tanya":          {"pertanyaan": {"Bisa berjalan?"}},
			"/rujukan/kelompok/$handoff/jawab": {person + ".act": {"accept"}},
		} {
			err := head.post(j.expand(path), fields)
			page := dom.Text(head.page)
			if !strings.Contains(page, "Belum ada yang disimpan") || !strings.Contains(page, "Tidak ada perawat luka") {
				t.Errorf("%s does not show the proposal first: %v: %.600s", path, err, page)
			}
		}
		j.must("head@MGL: GET /handoffs/$handoff -> stage==offered pending==")

		j.press("head@MGL", "/rujukan/$handoff", "Terima", nil)
		j.must("head: GET /handoffs/$handoff -> stage==accepted")
		j.wantPrepared("MGL", 0)
		j.wantTasks("head@MGL", tasklist.ToSign, 0)
		j.wantTasks("worker@MGL", overruled, 1)
	})
}

const overruled = tasklist.ToKnow + access.NoticeOverruled

func TestAWorkerIsToldWhenTheHeadDropsTheirProposal(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newOffer(t)
		isDroppedBy := func(user string) {
			j.must(proposesDecline)
			j.vars["draft"] = j.wantPrepared("MGL", 1)[0].ID
			j.must(user + `: POST /prepared/$draft/drop@/prepared/$draft`)
		}
		isDroppedBy("worker@MGL")
		j.wantTasks("worker@MGL", overruled, 0)
		isDroppedBy("head@MGL")
		j.wantTasks("worker@MGL", overruled, 1)
		j.wantPage("worker@MGL", "/", "Usulan Anda tidak diikuti")
	})
}

func TestASendersProposalEndsWhenItsStepHasPassed(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newOffer(t)
		const withdraw = `POST /prepared {"handoff":"$handoff","act":"withdraw","said":{"reason":"rencana berubah"},"ask":true,"note":`
		j.must(`worker: `+withdraw+`"Keluarga datang"} -> draft=id`, `worker: `+withdraw+`"Keluarga menjemput"} -> id==$draft`)
		another := j.expand(strings.TrimPrefix(withdraw, "POST /prepared ") + `"Lain"}`)
		_, err := j.user("supervisor").call("POST", "/prepared", another, "", new(any))
		if !strings.Contains(fmt.Sprint(err), "409") {
			t.Errorf("a colleague's second try gives %v, want a conflict", err)
		}
		j.wantPage("worker", "/rujukan/$handoff", waitsForHead)
		j.wantPage("head", "/rujukan/$handoff/tarik", "Keluarga menjemput")
		j.wantTasks("head", tasklist.ToSign, 1)

		j.must(`head@MGL: POST /handoffs/$handoff/accept {}`)
		j.wantPrepared("SRK", 0)
		j.wantTasks("head", tasklist.ToSign, 0)
		j.wantPage("worker", "/rujukan/disiapkan/$draft", "Usulan ini berakhir")
	})
}

const proposesCondition = `worker@MGL: POST /prepared {"handoff":"$handoff","act":"accept","ask":true,` +
	`"said":{"text":"bawa obat 30 hari","conditional":true,"worker":"$wahyu"}} -> draft=id`

func TestAcceptingOnTheGroupsPageSignsTheProposalThatItShows(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newOffer(t)
		j.vars["wahyu"] = string(j.Of("MGL").Hire("wahyu", domain.Worker, "read"))
		const page = "/rujukan/kelompok/$handoff/jawab"
		person := referral.PersonField(j.handoffID())
		accepts := url.Values{person + ".act": {"accept"}, "worker": {j.vars["workerThere"]}}

		j.must(proposesCondition)
		j.wantPage("head@MGL", "/", "Tanda tangani usulan", "Menerima rujukan")
		j.wantPage("head@MGL", page, "bawa obat 30 hari")
		head := j.user("head@MGL")
		send, _ := domain.First(dom.Elements(head.page, "button"), func(n *html.Node) bool { return dom.Text(n) == "Kirim jawaban" })
		j.must(`worker@MGL: POST /prepared/$draft/drop@/prepared/$draft`)
		if err := head.press(send, accepts); !strings.Contains(dom.Text(head.page), "sudah tidak berlaku") {
			t.Fatalf("a page with a withdrawn condition is taken for a plain acceptance: %v", err)
		}

		j.must(proposesCondition)
		j.press("head@MGL", page, "Kirim jawaban", accepts)
		j.must(`head: GET /handoffs/$handoff -> stage==accepted conditional==true`,
			`head@MGL: GET /handoffs/$handoff -> packet==here there=case`,
			`head@MGL: GET /cases/$there -> case.lead==$wahyu`,
			`head@MGL: GET /prepared/$draft -> state==sent`)
		j.wantPage("head", "/rujukan/$handoff", "bawa obat 30 hari")
		j.Check()
	})
}

func TestATaskTellsAQuestionFromAnAnswer(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newOffer(t)
		j.must(`head@MGL: POST /handoffs/$handoff/ask {"text":"Bisa berjalan?"}`)
		j.wantPage("worker", "/", "bertanya tentang rujukannya")
		j.must(`worker: POST /prepared {"handoff":"$handoff","act":"answer","said":{"text":"Bisa."},"ask":true}`)
		j.wantPage("head", "/", "Tanda tangani usulan", "Menjawab pertanyaan")
		j.Check()
	})
}
