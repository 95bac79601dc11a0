package pages_test

import (
	"testing"

	"serasi/node/tests/webtest"
)

func TestThePublicPageSaysOnlyWhatTheBalaiSaid(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Head, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	silent := w.Get("/layanan")
	for _, part := range []string{"Hubungi kami", "Yang kami berikan", "Syarat dan berkas", "Untuk siapa"} {
		if silent.Has(part) {
			t.Errorf("%q stands on the page of a balai that said nothing", part)
		}
	}
	w.Post("/direktori/balai", "_versi", "0", "name", "Sentra Uji", "phone", "(0271) 000-111",
		"opening", "Senin sampai Jumat", "asks", "Surat sehat", "components", "K4a")
	w.See(w.Get("/layanan"), `href="tel:0271000111"`, "Senin sampai Jumat", "Surat sehat", ">Terapi fisik")
	w.Post("/direktori/balai", "_versi", "1", "name", "Sentra Uji", "phone", "000111 atau 000112")
	two := w.Get("/layanan")
	if w.See(two, "000111 atau 000112"); two.Has("tel:") {
		t.Error("two numbers are dialled as one")
	}
}
