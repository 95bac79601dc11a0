package browser_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestOneClickOffersToABalaiThatSaidYes(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	ani := srk.Open("Ani Contoh", map[string]any{"urgency": "24h", "need": "kursi roda"})
	at, page := "/cases/"+string(ani.ID), "/kasus/"+string(ani.ID)+"/tanya"
	var question struct{ ID string }
	srk.Must("worker", http.MethodPost, at+"/inquiries", map[string]any{"to": []string{"MGL", "GWA"}}, &question)
	for _, b := range []*nodetest.Balai{mgl, gwa} {
		c.WaitFor("the question at "+b.Code, func() bool {
			return b.Do("worker", http.MethodPut, "/inquiries/"+question.ID+"/answer", map[string]any{"answer": "place", "from": time.Now().Format(time.DateOnly)}, nil) == nil
		})
	}
	other := open(t, gwa)
	other.signIn("worker")
	other.visit("/pertanyaan/" + question.ID)
	other.pick("hours", "72")
	other.submit()
	other.visit("/pertanyaan/" + question.ID)
	other.see("Tempat ditahan sampai")
	other.shootAs("hold-answer")
	c.WaitFor("both answers", func() bool {
		all, err := srk.As("head").ListInquiries(t.Context(), string(ani.ID))
		return err == nil && all.Items[0].Asked[0].Answer != nil && all.Items[0].Asked[1].Answer != nil && all.Items[0].Asked[1].Answer.Hours == 72
	})

	head := open(t, srk)
	head.signIn("head")
	head.visit(page)
	head.see("Tempat ditahan sampai", "kursi roda")
	head.shootAs("hold-asked")
	head.click("Rujuk ke Magelang")
	var asksConsent bool
	head.must("document.querySelector('[name=givenBy]').form.querySelector('[name=to]:checked').value == 'MGL'", &asksConsent)
	if !asksConsent || len(srk.Handoffs("out", "")) > 0 {
		t.Fatal("without a consent the click must lead to the form that asks for one")
	}
	srk.Consent(ani.ID, map[string]any{"scope": "sharing", "recipient": "MGL", "purpose": "rujukan", "how": "written", "givenBy": "person"})
	answer := func(word string) {
		mgl.Must("worker", http.MethodPut, "/inquiries/"+question.ID+"/answer", map[string]any{"answer": word, "from": time.Now().Format(time.DateOnly)}, nil)
		c.WaitFor("MGL's "+word, func() bool {
			all, err := srk.As("head").ListInquiries(t.Context(), string(ani.ID))
			return err == nil && all.Items[0].Asked[0].Answer.Answer == word
		})
	}
	head.visit(page)
	answer("no")
	head.click("Rujuk ke Magelang")
	head.see("Rujukan belum dikirim")
	answer("place")
	head.visit(page)
	head.click("Rujuk ke Magelang")
	sent := srk.Handoffs("out", "")
	if len(sent) != 1 || sent[0].To != "MGL" || !sent[0].Residential {
		t.Fatalf("one click sent %+v", sent)
	}
	c.WaitFor("GWA to be told", func() bool {
		all, err := srk.As("head").ListInquiries(t.Context(), string(ani.ID))
		return err == nil && all.Items[0].Asked[1].End == "freed"
	})
	head.visit(page)
	head.see("Rujukannya dikirim ke balai ini", "Sudah diberi tahu")
	head.shootAs("hold-ended")
	other.visit("/")
	other.see("Tempat yang Anda tahan tidak diperlukan lagi")
	other.visit("/pertanyaan/" + question.ID)
	other.see("Mereka tidak mencari tempat lagi")
	other.shootAs("hold-freed")

	// The same case goes on to show that its sheet for a court is found, names nobody, and fits on one page.
	mgl.WaitStage(sent[0].ID, "offered")
	mgl.Act(sent[0].ID, "accept", nil)
	mgl.WaitPacket(sent[0].ID)
	mgl.Act(sent[0].ID, "receive", map[string]any{"form": nodetest.Record})
	srk.WaitStage(sent[0].ID, "received")
	head.visit("/kasus/" + string(ani.ID) + "/privasi")
	head.click("Bukti tanggung jawab")
	head.see("menjadi tanggung jawab Sentra Antasena", "Mengambil alih")
	head.lacks("Ani", "A. C.", "kursi roda")
	head.shootAs("custody")
	head.fitsOnPaper("custody-printed")
}

// fitsOnPaper lays the page out for one sheet of A4.
func (p *tab) fitsOnPaper(name string) {
	p.t.Helper()
	const width, height = 658, 986 // inside margins of 18 mm, in CSS pixels
	p.width(width)
	ask(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	var bottom float64
	if p.must(`document.querySelector('main').getBoundingClientRect().bottom + scrollY`, &bottom); bottom > height {
		p.t.Errorf("on paper %s ends at %.0f", p.where(), bottom)
	}
	shoot(p, name)
}
