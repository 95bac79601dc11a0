package tasks_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

const (
	asksHead = "Ajukan ke kepala balai"
	signs    = "Tanda tangani dan kirim"
)

// wantPageWithout waits until a page has none of the words.
func (j journey) wantPageWithout(login, path string, words ...string) {
	j.T.Helper()
	u := j.user(login)
	err := eventually(func() error {
		if err := u.get(j.expand(path)); err != nil {
			return err
		}
		for _, word := range words {
			if strings.Contains(dom.Text(u.page), j.expand(word)) {
				return u.explain(fmt.Errorf("the page says %q", word))
			}
		}
		return nil
	})
	if err != nil {
		j.T.Fatal(err)
	}
}

// newPerson is a case at SRK whose person has agreed to a referral to each other balai.
func newPerson(w *world) journey {
	j := journey{w}
	j.newRound(firstTime)
	j.meetPerson(firstTime)
	for _, b := range w.Balai[1:] {
		j.must(`worker: POST /cases/$case/consents {"scope":"sharing","recipient":"` + b.Code +
			`","purpose":"rujukan","givenBy":"person","how":"spoken"}`)
	}
	return j
}

// referAgain fills in the form for a balai, and keeps the new draft as $draft.
func (j journey) referAgain(typed url.Values) {
	j.T.Helper()
	j.press("worker", "/kasus/$case/rujuk", asksHead, typed)
	j.vars["draft"] = j.wantPrepared("SRK", 1)[0].ID
}

// signAndRead has the head sign $draft, and returns all that its destination and its printed letter say.
func (j journey) signAndRead(to string) string {
	j.T.Helper()
	j.press("head", "/rujukan/disiapkan/$draft", signs, nil)
	j.must(`head: GET /prepared/$draft -> state==sent handoff=sent.0`, `head: GET /letters?handoff=$handoff -> letter=items.0.id`)
	j.wantPage("head@"+to, "/rujukan/$handoff", "perlu asrama", "asrama lansia")
	j.wantPage("head", "/surat/$letter", "perlu asrama", "asrama lansia")
	return dom.Text(j.user("head@"+to).page) + dom.Text(j.user("head").page)
}

func wantWords(t *testing.T, text string, present, absent []string) {
	t.Helper()
	for _, word := range present {
		if strings.Count(text, word) < 2 {
			t.Errorf("the summary or the letter lacks %q: %s", word, text)
		}
	}
	for _, word := range absent {
		if strings.Contains(text, word) {
			t.Errorf("the summary or the letter says %q: %s", word, text)
		}
	}
}

func TestANewReferralHasNothingThatWasWrittenForAnotherBalai(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newPerson(worldOf(nodetest.Start(t, nil, "SRK", "MGL", "GWA", "BKS")))
		j.must(`worker: PUT /cases/$case/allergies@0 {"to":"Penisilin"}`,
			`head: POST /cases/$case/transfers {"to":"MGL","reason":"perlu asrama","wanted":"asrama lansia","given":"LAYANAN-LAMA",`+
				`"health":"SEHAT-LAMA","journey":"MOBIL-MGL","contact":"KONTAK-MGL"} -> handoff=id`,
			`head@MGL: POST /handoffs/$handoff/redirect {"reason":"penuh","redirect":"BKS","text":"SARAN-SATU\nBARIS-DUA"}`,
			`head: GET /handoffs/$handoff -> stage==redirected`,
			`worker: PUT /cases/$case/allergies@1 {"to":"Penisilin, Sulfa"}`)
		ofFirst := []string{"LAYANAN-LAMA", "SEHAT-LAMA", "MOBIL-MGL", "KONTAK-MGL", "SARAN-SATU", "BARIS-DUA"}

		j.referAgain(url.Values{"to": {"BKS"}})
		j.wantPage("head", "/rujukan/disiapkan/$draft", "SARAN-SATU")
		j.press("worker", "/kasus/$case/rujuk?siapan=$draft", asksHead, url.Values{"to": {"GWA"}})
		wantWords(t, j.signAndRead("GWA"), []string{"Sulfa"}, append(ofFirst, "sudah ditanya"))

		j.must(`head@GWA: POST /handoffs/$handoff/redirect {"reason":"penuh","redirect":"BKS","text":"SARAN-GWA"}`,
			`head: GET /handoffs/$handoff -> stage==redirected`)
		j.referAgain(url.Values{"to": {"BKS"}})
		wantWords(t, j.signAndRead("BKS"), []string{"SARAN-GWA"}, ofFirst)

		j.must(`head@BKS: POST /handoffs/$handoff/decline {"reason":"penuh"}`, `head: GET /handoffs/$handoff -> stage==declined`)
		j.referAgain(url.Values{"to": {"MGL"}})
		wantWords(t, j.signAndRead("MGL"), nil, []string{"SARAN-GWA", "sudah ditanya"})
		j.Check()
	})
}

func TestAHealthTextInOwnWordsIsNotSignedAfterTheAllergiesChange(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newPerson(newWorld(t))
		j.must(`worker: PUT /cases/$case/allergies@0 {"to":"Penisilin"}`)
		j.referAgain(pairsOf("to=MGL kind=referral reason=perlu+asrama wanted=asrama+lansia health=Hanya+tidak+tahan+antibiotik+tertentu"))
		head := j.user("head")
		j.wantPage("head", "/rujukan/disiapkan/$draft", signs)
		button, _ := domain.First(dom.Elements(head.page, "button"), func(n *html.Node) bool { return dom.Text(n) == signs })

		j.must(`worker: PUT /cases/$case/allergies@1 {"to":"Penisilin, Sulfa"}`)
		err := head.press(button, nil)
		if page := dom.Text(head.page); !strings.Contains(page, "Belum ditandatangani") {
			t.Errorf("the head is not told of the change: %v: %s", err, page)
		}
		j.must(`head: GET /prepared/$draft -> state==returned`)
		j.wantTasks("worker", tasklist.SentBack, 1)
		worker := j.user("worker")
		err = worker.get(j.expand("/kasus/$case/rujuk?siapan=$draft")) // a form with a fault has the status 422
		if page := dom.Text(worker.page); !strings.Contains(page, "Bandingkan") || !strings.Contains(page, "Sulfa") {
			t.Errorf("the writer is not asked to compare: %v: %s", err, page)
		}
		j.Check()
	})
}
