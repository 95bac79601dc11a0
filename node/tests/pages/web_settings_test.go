package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestSettingsSayHowThingsAre(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Actor(0xb1, "Admin", domain.AdminIT))
	page := w.Get("/pengaturan")
	w.See(page, "Nomor telepon belum diisi", "Hari libur 2027 belum diisi", "hal masih perlu diisi", `href="/pengguna"`)
	w.SeeNone(page, "Sedang tidak terbaca", `href="/piket"`)

	w.Post("/direktori/balai", "name", "Sentra Uji", "mode", "SEP", "phone", "0271 000000")
	w.Post("/hunian/asrama", "name", "Melati", "beds", "A / 1\nA / 2")
	w.Post("/bengkel/janji", "kruk", "14")
	page = w.Get("/pengaturan")
	w.See(page, "0271 000000", "2 tempat tidur", "Membuat 1 jenis alat bantu")
	w.SeeNone(page, "Nomor telepon belum diisi")

	w.Become(webtest.Actor(0xb2, "Loket", domain.FrontDesk))
	if at := w.Get("/pengaturan").Request.URL.Path; at != "/akun" {
		t.Errorf("who sets nothing comes to %s", at)
	}
}
