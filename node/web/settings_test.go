package web_test

import (
	"testing"

	"serasi/node/casework"
)

func TestSettingsSayHowThingsAre(t *testing.T) {
	w := newStrictWorld(t, actor(0xb1, "Admin", casework.AdminIT))
	page := w.get("/pengaturan")
	w.see(page, "Nomor telepon belum diisi", "Hari libur 2027 belum diisi", "hal masih perlu diisi", `href="/pengguna"`)
	w.seeNone(page, "Sedang tidak terbaca", `href="/piket"`)

	w.post("/direktori/balai", "name", "Sentra Uji", "mode", "SEP", "phone", "0271 000000")
	w.post("/hunian/asrama", "name", "Melati", "beds", "A / 1\nA / 2")
	w.post("/bengkel/janji", "kruk", "14")
	page = w.get("/pengaturan")
	w.see(page, "0271 000000", "2 tempat tidur", "Membuat 1 jenis alat bantu")
	w.seeNone(page, "Nomor telepon belum diisi")

	w.become(actor(0xb2, "Loket", casework.FrontDesk))
	if at := w.get("/pengaturan").Request.URL.Path; at != "/akun" {
		t.Errorf("who sets nothing comes to %s", at)
	}
}
