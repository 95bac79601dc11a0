package pages_test

import (
	"testing"

	"serasi/node/tests/webtest"
)

func TestAClosedCaseIsCorrectedOnItsPages(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	_, err := w.Cases.Close(t.Context(), webtest.Ani, w.C.ID, w.C.Version, "lainnya", "")
	w.OK(err)
	w.Become(webtest.Supervisor)
	send := func(page string, fields ...string) webtest.Answer {
		return w.Post(w.At+page, webtest.WithHiddenFields(w.Get(w.At+page), fields...)...)
	}
	w.See(w.Get(w.At), w.At+"/ubah", "Tambah catatan susulan")
	w.See(w.Get(w.At+"/rencana"), w.At+"/terminasi/ralat", w.At+"/salah-daftar")
	w.See(send("/catatan", "kind", "visit", "text", "Kunjungan terakhir"), "Kunjungan terakhir", "Kasus ditutup: Lainnya")
	w.See(send("/klaim", "kind", "name", "value", "Sitti Contoh", "standing", "documented"), "Sitti Contoh", "Kasus ditutup: Lainnya")
	w.See(send("/terminasi/ralat", "reason", "reunifikasi"), "Kasus ditutup: Reunifikasi")
	w.See(send("/salah-daftar", "why", "Tercatat dua kali"), "Kasus ditutup: Salah didaftarkan")
	w.See(send("/buka-lagi"), "Kasus dibuka kembali")
}
