package browser_test

import (
	"net/http"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var noticePages = []pageRow{
	{name: "holders", as: "head", path: "/kasus/{wished}/privasi/pemegang", says: "RSUD Contoh"},
	{name: "wishes", as: "dpo", path: "/privasi?jenis=terusan", says: "Pembatasan pemrosesan"},
	{name: "wish", as: "dpo", path: "/privasi/terusan/{wish}", says: "Tindak lanjut tiap pihak"},
	{name: "wish, sheet", as: "dpo", path: "/privasi/terusan/{wish}/lembar", says: "atas data Anda"},
	{name: "wish, letter", as: "dpo", path: "/privasi/terusan/{wish}/surat/M00001", says: "Pasal 11"},
}

// noticeOf waits until a balai knows of a wish.
func (w *world) noticeOf(b *nodetest.Balai, kind string) string {
	var list client.WishList
	var found client.Wish
	w.c.WaitFor("a wish at "+b.Code, func() (there bool) {
		b.Must("dpo", http.MethodGet, "/wishes", nil, &list)
		found, there = domain.First(list.Items, func(one client.Wish) bool { return one.Kind == kind })
		return there
	})
	return found.ID
}

func (w *world) writeToHospital(id domain.CaseID) {
	letter := map[string]string{"partner": "M00001", "reason": "demam", "wanted": "periksa", "basis": "vital interest", "basisWhy": "darurat"}
	w.srk.Must("head", http.MethodPost, "/cases/"+string(id)+"/outside", letter, nil)
}

// restrictSomebody needs the hospital of handOn.
func (w *world) restrictSomebody() {
	id := w.srk.Open("Wati Contoh", nil).ID
	w.writeToHospital(id)
	w.srk.Must("head", http.MethodPut, "/cases/"+string(id)+"/restriction", map[string]string{"why": "atas permintaannya"}, nil)
	w.ids["wished"], w.ids["wish"] = string(id), w.noticeOf(w.srk, "restriction")
	w.ids["withdrawn"] = string(openAndWithdraw(w.srk, "Tari Contoh").ID)
}

func TestFromANoticeToTheSheet(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	w := &world{c: c, srk: c.Of("SRK"), mgl: c.Of("MGL")}
	opened := w.srk.Open("Wati Contoh", nil)
	at := "/cases/" + string(opened.ID)
	w.srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	w.writeToHospital(opened.ID)
	h := w.srk.Offer(opened.ID, "MGL", nil)
	w.mgl.WaitStage(h.ID, "offered")
	w.mgl.Act(h.ID, "accept", nil)
	w.mgl.WaitPacket(h.ID)
	w.mgl.Act(h.ID, "receive", nil)
	w.srk.WaitStage(h.ID, "received")
	w.mgl.WaitStage(h.ID, "received")
	w.srk.Must("head", http.MethodPut, at+"/restriction", map[string]string{"why": "atas permintaannya"}, nil)

	here, there := w.tabOf(t, pageRow{as: "dpo"}, "id"), w.tabOf(t, pageRow{as: "head", at: "mgl"}, "id")
	here.visit("/kasus/" + string(opened.ID) + "/privasi")
	here.click("Lihat pemegang data")
	here.see("Antasena", "Berkas kasus", "RSUD Contoh")
	here.shootBoth("pemegang")
	here.click("Pembatasan pemrosesan")
	here.click("Buka suratnya")
	here.see("Wati Contoh", "hanya disimpan")
	here.click("Beri nomor surat")
	here.see("sudah bernomor")
	here.shootBoth("surat-pemegang")
	here.click("Surat sudah dikirim")
	here.see("Sudah disurati")
	here.shootBoth("terusan")
	here.click("Catat jawabannya")
	here.click("Simpan jawaban mereka")
	here.see("Ada yang perlu diperbaiki")
	here.pick("state", "done")
	here.click("Simpan jawaban mereka")

	there.visit("/privasi/terusan/" + w.noticeOf(w.mgl, "restriction"))
	there.see("Layanan dan rujukan tetap berjalan")
	there.shootBoth("terusan-berlaku")
	there.click("Sudah saya baca")

	var e client.Erasure
	w.srk.Must("head", http.MethodPost, at+"/erasure", map[string]string{"reason": "permintaan penerima manfaat", "letter": "7/2026"}, &e)
	if _, err := w.srk.SignIn("dpo").ConfirmErasure(t.Context(), e.ID); err != nil {
		t.Fatal(err)
	}
	asked := w.noticeOf(w.mgl, "erasure")
	officer := w.tabOf(t, pageRow{as: "dpo", at: "mgl"}, "id")
	officer.visit("/")
	officer.see("Putuskan permohonan subjek data")
	officer.shootBoth("hari-ini-terusan")
	there.visit("/privasi/terusan/" + asked)
	there.see("masih dilayani di sini")
	there.shootBoth("terusan-putusan")
	there.click("Tolak permohonan ini")
	there.see("Ada yang perlu diperbaiki")
	there.pick("refuse", "care")
	there.click("Tolak permohonan ini")

	erasure := w.noticeOf(w.srk, "erasure")
	c.WaitFor("the refusal", func() bool {
		sheet, err := w.srk.As("dpo").GetWishSheet(t.Context(), erasure)
		return err == nil && sheet.Refusals == 1 && !sheet.BackupsEnd.IsZero()
	})
	here.visit("/privasi")
	here.click("Pemberitahuan ke pihak lain")
	here.shootBoth("terusan-daftar")
	here.click("Penghapusan data")
	here.click("Buka lembarnya")
	here.see("PM masih dilayani", "Kepala balai", "cadangan terakhir habis", "Sudah dibatasi")
	here.shootBoth("lembar")
	head := w.tabOf(t, pageRow{as: "head"}, "id")
	head.visit("/surat/agenda")
	head.see("Surat pelindungan data")
	c.Check()
}
