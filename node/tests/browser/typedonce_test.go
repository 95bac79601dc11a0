package browser_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// typedFacts counts how often each fact had to be typed.
type typedFacts map[string]int

// give makes sure that a field holds a fact, and types it only if the page has not filled it in.
func (typed typedFacts) give(p *tab, field, fact string) {
	p.t.Helper()
	if !strings.Contains(p.value(field), fact) {
		p.fill(field, fact)
		typed[fact]++
	}
}

// giveSex answers on every page that asks.
func (typed typedFacts) giveSex(p *tab) {
	p.t.Helper()
	var asked bool
	p.must(`!!document.querySelector('[name="pm.sex"]')`, &asked)
	if asked {
		p.pick("pm.sex", "P")
		typed["sex"]++
	}
}

const (
	factName     = "Sumini Contoh"
	factNeed     = "tempat aman"
	factMedicine = "Amlodipin 5 mg"
	factBag      = "satu tas kain"
	factEscort   = "Rudi Contoh, pekerja sosial"
	factVehicle  = "ambulans AD 1 XX"
	factContact  = "Budi Contoh, kakak, 081200001111"
)

// Every field on the way that asks for one of the facts is given it.
func TestNoFactIsTypedTwiceFromCounterToArrival(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	nodetest.AvoidMidnight(3 * time.Minute)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	worker, head, there, typed := signedIn(t, srk, "worker"), signedIn(t, srk, "head"), signedIn(t, mgl, "head"), typedFacts{}
	registerAndAssess(worker, typed)
	worker.click("Rujuk")
	worker.pickTransfer("1")
	typed.giveSex(worker)
	typed.give(worker, "reason", factNeed)
	typed.give(worker, "health", factMedicine)
	worker.pick("givenBy", "person")
	worker.pick("how", "written")
	worker.submit()
	head.visit(worker.where())
	head.submit()
	head.proveAgain()
	id := domain.HandoffID(head.part(2))
	mgl.WaitStage(id, "offered")
	var letters domain.Page[letter.Card]
	srk.Must("head", http.MethodGet, "/letters?handoff="+string(id), nil, &letters)
	head.visit("/surat/" + string(letters.Items[0].ID))
	head.see("Segera", "menyediakan satu tempat tidur", "Rujukan ini mendesak", "sekitar 36 tahun", "Perempuan", factMedicine)
	head.lacks("18-59", "Obat apa", "tadi pagi")
	head.shootBoth("referral-letter")
	mgl.Act(id, "accept", nil)
	srk.WaitStage(id, "accepted")

	record := func(p *tab, step string) {
		p.visit("/rujukan/" + string(id) + "/" + step)
		typed.give(p, "form.handedBy", factEscort)
		typed.give(p, "form.belongings", factBag)
		typed.give(p, "form.documents", "KTP asli")
	}
	record(worker, "berangkat")
	typed.give(worker, "text", factVehicle)
	worker.fill("clock", "23.59")
	worker.click("Jadwalkan")
	record(head, "berangkat")
	typed.give(head, "text", factVehicle)
	head.shootBoth("departure")
	head.submit()
	head.proveAgain()
	mgl.WaitStage(id, "departed")
	there.visit("/rujukan/" + string(id) + "/serah-terima")
	typed.give(there, "form.handedBy", factEscort)
	there.see(factBag, "KTP asli")
	there.pick("check.belongings", "same")
	there.pick("check.documents", "same")
	there.fill("form.condition", "baik")
	there.submit()
	there.proveAgain()
	mgl.WaitStage(id, "received")
	there.visit("/kasus/" + string(mgl.Handoff(id).Case))
	there.see(factName, "Perempuan", factMedicine, factContact)
	for fact, times := range typed {
		if times > 1 {
			t.Errorf("%q was typed %d times", fact, times)
		}
	}
}

// registerAndAssess ends on a page of the new case.
func registerAndAssess(p *tab, typed typedFacts) {
	introduce := func() {
		typed.give(p, "name", factName)
		typed.give(p, "age", "36")
		typed.give(p, "need", factNeed)
	}
	p.visit("/loket")
	introduce()
	p.pick("urgency", "3d")
	p.click("Isi formulir lengkap")
	introduce()
	p.shootBoth("registration")
	p.click("Kedatangan dan rombongan")
	typed.give(p, "f1.ditemukan.barang", factBag)
	p.submit()
	p.click("Lanjut ke asesmen cepat")
	at := "/kasus/" + p.part(2)
	p.answerSection()
	typed.giveSex(p)
	p.pick("kekerasan", "yes")
	p.submit()
	p.answerSection()
	p.pick("obat", "yes")
	typed.give(p, "obat_apa", factMedicine)
	p.fill("obat_apa", factMedicine+", terakhir tadi pagi")
	typed.give(p, "kebutuhan.kontak", factContact)
	p.shootBoth("joined-sections")
	p.submit()
	p.answerSection()
	p.submit()

	p.visit(at)
	p.shootBoth("summary")
	p.width(360)
	p.endsAbove(phoneHeight, `.alarm a[href*="/formulir/RK"]`) // the band of a risk has the next step itself
	p.endsAbove(800, ".step .what")
	p.width(1280)
	p.click("Konfirmasi obat")
	typed.give(p, "name", factMedicine)
	typed.give(p, "dose", "1 tablet")
	typed.give(p, "prescriber", "dr. Contoh")
	p.pick("times", "07:00")
	p.click("Lihat jadwalnya")
	p.click("Masukkan ke daftar obat")
	p.visit(at + "/formulir/F3")
	typed.give(p, "obat", factMedicine)
	p.visit(at + "/orang")
	p.see("Budi Contoh", "081200001111")
}
