package browser_test

import (
	"crypto/rand"
	"net/http"
	"testing"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var districtPages = []pageRow{
	{name: "sent by partners", as: "worker", path: "/kotak?pintu=partner", says: "Catat rujukan dari mitra"},
	{name: "letter of a partner, wrong", as: "desk", path: "/kiriman/baru", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "letter of a partner", as: "worker", path: "/kiriman/baru", says: "Terima dan buka kasus", do: func(p *tab) {
		p.fill("partner", "M00001")
		p.fill("number", "7/RS")
		p.fill("need", "Tongkat")
		p.pick("urgency", "normal")
		p.submit()
	}},
	{name: "scans of a partner", as: "head", path: "/mitra/M00001/berkas", says: "Tambah pindaian"},
	{name: "places of a partner", as: "head", path: "/mitra/M00001/tempat", says: "Rujukan dari mitra ini"},
	{name: "accounts of a partner", as: "head", path: "/mitra/M00001/akun", says: "Buat akun"},
	{name: "partner's sign-in", at: "public", path: "/meja/masuk", says: "Masuk sebagai mitra"},
	{name: "partner's desk", at: "public", path: "/meja/masuk", says: "Diminta dari Anda", do: func(p *tab) {
		p.draftAsAgent()
		p.visit("/meja")
	}},
	{name: "partner's referral", at: "public", path: "/meja/masuk", says: "Sudah saya periksa", do: (*tab).draftAsAgent},
	{name: "partner's form", at: "public", path: "/meja/masuk", says: "Siapa yang perlu dibantu", do: func(p *tab) {
		p.becomeAgent("manajer")
		p.visit("/meja/kirim")
	}},
	{name: "partner's places", at: "public", path: "/meja/masuk", says: "Kosong hari ini", do: func(p *tab) {
		var lks client.Partner
		p.b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "LKS " + rand.Text(), "kind": "lks"}, &lks)
		p.openLinkOfPartner(lks.Code, "staf")
		p.chooseAgentPassword()
		p.visit("/meja/tempat")
	}},
	{name: "partner's link", at: "public", path: "/meja/awal", says: "Kode dari tautan"},
	{name: "partner's set-up", at: "public", path: "/meja/awal", says: "Endah", do: func(p *tab) { p.openAgentLink("staf") }},
	{name: "partner's password, wrong", at: "public", path: "/meja/masuk", says: "Ada yang perlu diperbaiki", do: func(p *tab) {
		p.becomeAgent("staf")
		p.visit("/meja/akun")
		p.submit()
	}},
	{name: "partner's print", at: "public", path: "/meja/masuk", says: "8/RS", do: func(p *tab) {
		p.draftAsAgent()
		p.fill("number", "8/RS")
		p.submit()
		p.visit("/meja/kiriman/" + p.part(3) + "/surat")
	}},
	{name: "partner's visit", at: "public", path: "/meja/masuk", says: "Kirim ke balai", do: func(p *tab) {
		sent := p.acceptPaperReferral("Karsinem")
		p.sendHome(sent.Case)
		p.becomeAgent("staf")
		p.visit("/meja/kiriman/" + sent.ID + "/kunjungan")
	}},
	{name: "partner's reply", at: "public", path: "/meja/masuk", says: "rawat jalan", do: func(p *tab) {
		itsCase := "/cases/" + p.acceptPaperReferral("Darmuji").Case
		consent := client.ConsentInput{Scope: "sharing", Recipient: "M00001", Purpose: "rujukan", How: "spoken", GivenBy: "person"}
		p.b.Must("worker", http.MethodPost, itsCase+"/consents", consent, nil)
		var made struct{ ID string }
		letter := map[string]string{"partner": "M00001", "reason": "batuk", "wanted": "rawat jalan"}
		p.b.Must("head", http.MethodPost, itsCase+"/outside", letter, &made)
		p.becomeAgent("staf")
		p.visit("/meja/surat/" + made.ID)
	}},
}

func (p *tab) acceptPaperReferral(name string) (sent client.InboundReferral) {
	paper := client.PaperReferral{Partner: "M00001", Number: "9/RS", Name: name, Need: "Tongkat"}
	p.b.Must("worker", http.MethodPost, "/inbound", paper, &sent)
	p.b.Must("worker", http.MethodPost, "/inbound/"+sent.ID+"/decision", client.ReferralDecision{Accept: true, Agrees: "person"}, &sent)
	return sent
}

func (p *tab) sendHome(id string) {
	p.t.Helper()
	home := client.Discharge{Reason: "tujuan tercapai", Outcome: "tercapai", Destination: "rumah", After: "Puskesos"}
	if _, err := p.b.As("worker").DischargeCase(p.t.Context(), id, 1, home); err != nil {
		p.t.Fatal(err)
	}
}

// openAgentLink opens the link of a new account of the partner M00001.
func (p *tab) openAgentLink(role string) { p.openLinkOfPartner("M00001", role) }

func (p *tab) openLinkOfPartner(code, role string) {
	p.t.Helper()
	var account client.PartnerAccount
	owner := client.NewPartnerAccount{Login: rand.Text(), Name: "Endah", Role: role}
	p.b.Must("head", http.MethodPost, "/partners/"+code+"/accounts", owner, &account)
	p.visit("/meja/awal")
	p.fill("link", account.Link.Code)
	p.submit()
}

func (p *tab) becomeAgent(role string) {
	p.t.Helper()
	p.openAgentLink(role)
	p.chooseAgentPassword()
}

func (p *tab) chooseAgentPassword() {
	p.t.Helper()
	p.fill("password", nodetest.Password)
	p.fill("again", nodetest.Password)
	p.submit()
}

func (p *tab) draftAsAgent() {
	p.becomeAgent("manajer")
	p.visit("/meja/kirim")
	p.fill("name", "Wagiman")
	p.fill("need", "Tongkat")
	p.pick("urgency", "normal")
	p.clickText("agent.do.draft")
}

// A volunteer refers a neighbour from a telephone, reads the answer, and visits her once she is home.
func TestTheDayOfAPuskesosVolunteer(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Puskesos Jebres", "kind": "puskesos"}, nil)
	volunteer, coordinator, worker := open(t, srk), open(t, srk), open(t, srk)
	volunteer.origin, coordinator.origin = srk.PublicURL(), srk.PublicURL()
	volunteer.width(360)
	volunteer.becomeAgent("fasilitator")
	volunteer.click("Rujuk seseorang")
	volunteer.fill("name", "Sutinah")
	volunteer.fill("need", "Sulit berjalan setelah jatuh")
	volunteer.pick("urgency", "normal")
	volunteer.pick("agrees", "person")
	volunteer.pick("recommends", "1")
	volunteer.click("Ajukan untuk diperiksa")

	coordinator.becomeAgent("manajer")
	coordinator.click("Periksa")
	coordinator.fill("number", "17/PKS/XII")
	coordinator.click("Tanda tangani dan kirim")
	coordinator.see("sudah terkirim ke balai")
	id := coordinator.part(3)
	coordinator.visit("/meja/kiriman/" + id + "/surat")
	coordinator.see("17/PKS/XII", "Sutinah", "Sulit berjalan", "Surat rekomendasi")

	worker.signIn("worker")
	worker.visit("/kotak?pintu=partner")
	worker.click("Sutinah")
	worker.fill("text", "Datanglah Senin pagi.")
	worker.pick("agrees", "person")
	worker.pick("agreesHow", "spoken")
	worker.click("Terima dan buka kasus")
	worker.click("Buka kasus")
	worker.see("17/PKS/XII")
	itsCase := worker.part(2)

	volunteer.visit("/meja")
	volunteer.click("Sutinah")
	volunteer.see("Jawaban atas 17/PKS/XII", "Datanglah Senin pagi.", "Nomor jawaban J-")
	worker.sendHome(itsCase)
	volunteer.visit("/meja")
	volunteer.click("Tulis kunjungan")
	volunteer.fill("condition", "Sudah berjalan ke pasar.")
	volunteer.click("Kirim ke balai")
	volunteer.see("Kunjungan sudah masuk")

	worker.visit("/")
	worker.see("Ada pesan dari mitra")
	worker.visit("/kiriman/" + id)
	worker.click("Sudah dibaca")
	worker.see("Tersimpan")
	worker.visit("/kasus/" + itsCase)
	worker.click("Asesmen dan rencana")
	worker.see("Sudah berjalan ke pasar.")
}
