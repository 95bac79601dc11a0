package browser_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestAnOpenTransferPageFollowsTheOtherBalai(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	h := srk.Offer(srk.Open("Ani Contoh", nil).ID, "MGL", map[string]any{"residential": true})
	mgl.WaitStage(h.ID, "offered")
	from, to := open(t, srk), open(t, mgl)
	for _, p := range []*tab{from, to} {
		p.signIn("head")
		p.width(390)
		p.visit("/rujukan/" + string(h.ID))
		p.must(seemVisible, nil)
		p.must("window.__same = true", nil)
	}
	awaitBox := func(p *tab, words string) {
		t.Helper()
		began := time.Now()
		p.waitFor(words, "window.__same && document.querySelector('.step').innerText.includes("+quote(words)+")")
		t.Logf("%q after %s", words, time.Since(began).Round(time.Millisecond))
		p.endsAbove(844, "main .step .what")
	}
	awaitBox(from, "Menunggu jawaban")

	// The read receipt renews the page. Its button must stay, and must also work on a page that lacks the forms.
	to.waitFor("the button of the answer", `!!document.querySelector('.step a[href="#jawaban"]:not([data-moved])')`)
	to.must("document.getElementById('jawaban').remove()", nil)
	to.leave(func() { to.must(`document.querySelector('.step a[href="#jawaban"]').click()`, nil) })
	to.waitFor("the forms of the answer", "!!document.getElementById('jawaban')")
	to.must(seemVisible, nil)
	to.must("scrollTo(0, 0), window.__same = true", nil)
	to.fill("syarat", "bawa surat sehat")

	mgl.Act(h.ID, "ask", map[string]any{"text": "Bisa berjalan?"})
	awaitBox(from, "Bisa berjalan?")
	awaitBox(to, "Menunggu jawaban atas pertanyaan")
	if typed := to.value("syarat"); typed != "bawa surat sehat" {
		t.Errorf("after the update the form holds %q", typed)
	}
	if said := ""; from.js("document.getElementById('status-baru').textContent", &said) != nil || !strings.Contains(said, "Jawab pertanyaan") {
		t.Errorf("a screen reader is told %q", said)
	}

	mgl.Act(h.ID, "accept", nil)
	awaitBox(from, "Catat keberangkatan")
	srk.Act(h.ID, "depart", nil)
	awaitBox(to, "Catat serah terima saat PM tiba")
	to.endsAbove(844, "main .step")
	to.axe("light")
	to.narrow("light")
	from.quiet()
	to.quiet()
}

func TestAMotherAndHerChildAreReferredWithConsentOnOneForm(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	tmg := startChecked(t, "TMG", "KPG").Of("TMG")
	mother, child := tmg.Open("Marni Contoh", nil).ID, tmg.Open("Arif Contoh", nil).ID
	tmg.Must("worker", http.MethodPost, "/cases/"+string(mother)+"/relations", client.Relation{Other: string(child), Kind: "child"}, nil)
	worker := open(t, tmg)
	worker.signIn("worker")
	worker.visit("/kasus/" + string(mother) + "/rujuk")
	worker.click("Rujuk mereka bersama")
	worker.fill("healths."+string(child), "Batuk sejak kemarin.")
	worker.waitFor("the draft", "document.body.textContent.includes('Draf tersimpan')")
	worker.visit("/kasus/" + string(mother) + "/rujuk")
	worker.wantQuestions(0)
	worker.click("Rujuk mereka bersama")
	if got := worker.value("healths." + string(child)); !strings.Contains(got, "Batuk sejak kemarin.") {
		t.Fatalf("the health text of the child came back as %q", got)
	}
	worker.fill("to", "KPG")
	worker.pickTransfer("0")
	worker.fill("reason", "banjir")
	worker.fill("wanted", "tempat")
	worker.axe("light")
	for id, giver := range map[domain.CaseID]string{mother: "person", child: "guardian"} {
		worker.pick("setuju."+string(id)+".givenBy", giver)
	}
	worker.pick("setuju."+string(mother)+".how", "spoken")
	worker.submit()
	worker.see("Ada yang perlu diperbaiki") // half an answer is none

	worker.pick("setuju."+string(child)+".how", "written")
	worker.submit()
	worker.see("Menunggu keputusan kepala")
	head := signedIn(t, tmg, "head")
	head.visit(worker.where())
	head.submit()
	head.proveAgain()
	sent := tmg.Handoffs("out", "")
	if len(sent) != 2 {
		t.Fatalf("%d are referred:\n%s", len(sent), head.text())
	}
	for _, h := range sent {
		if h.Summary.Basis != domain.ByConsent {
			t.Errorf("one is sent on the basis %q", h.Summary.Basis)
		}
	}
}
