package web_test

import "testing"

func TestThePublicPageSaysOnlyWhatTheBalaiSaid(t *testing.T) {
	w := newStrictWorld(t, head, desks(&tray{}))
	silent := w.get("/layanan")
	for _, part := range []string{"Hubungi kami", "Yang kami berikan", "Syarat dan berkas", "Untuk siapa"} {
		if silent.has(part) {
			t.Errorf("%q stands on the page of a balai that said nothing", part)
		}
	}
	w.post("/direktori/balai", "_versi", "0", "name", "Sentra Uji", "phone", "(0271) 000-111",
		"opening", "Senin sampai Jumat", "asks", "Surat sehat", "components", "K4a")
	w.see(w.get("/layanan"), `href="tel:0271000111"`, "Senin sampai Jumat", "Surat sehat", ">Terapi fisik")
	w.post("/direktori/balai", "_versi", "1", "name", "Sentra Uji", "phone", "000111 atau 000112")
	two := w.get("/layanan")
	if w.see(two, "000111 atau 000112"); two.has("tel:") {
		t.Error("two numbers are dialled as one")
	}
}
