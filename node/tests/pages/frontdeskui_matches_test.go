package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestEveryNamesakeCanBePicked(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	var numbers []string
	for range 12 {
		numbers = append(numbers, w.OpenCase(domain.NotUrgent, webtest.Named("Siti Aminah")).Number)
	}
	w.See(w.Post("/loket", "name", "Siti Aminah", "cari", "1"), "Tampilkan semua (12)")
	w.See(w.Post("/loket", "name", "Siti Aminah", "cari", "semua"), numbers...)
	w.See(w.Post("/kasus/baru", "name", "Siti Aminah", "cari", "1"), append(numbers, "Lihat 7 lagi")...)
	relatives := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Parjo")).ID) + "/kerabat"
	w.See(w.Post(relatives, "q", "Siti Aminah"), "Tampilkan semua (12)", `action="`+relatives)
	w.See(w.Post(relatives, "q", "Siti Aminah", "semua", "1"), numbers...)
}

func TestAQueueNumberFirstAsksAboutAKnownPerson(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	known := w.OpenCase(domain.NotUrgent, webtest.Named("Rahmat Hidayat"))
	w.OpenCase(domain.NotUrgent, webtest.Named("Siti Aminah"))
	give := func(name string, more ...string) webtest.Answer {
		return w.Post("/loket", append([]string{"name", name, "need", "obat"}, more...)...)
	}
	w.See(give("Rahmat Hidayat"), "mungkin sudah terdaftar", known.Number, `name="_dicari" value="Rahmat Hidayat"`)
	w.See(give("Siti Aminah", "_dicari", "Rahmat Hidayat", "case", ""), "mungkin sudah terdaftar")
	w.See(give("Rahmat Hidayat", "_dicari", "Rahmat Hidayat", "case", string(known.ID)), "A 01", "sudah masuk berkas kasus")
	w.See(give("Siti Aminah", "_dicari", "Siti Aminah", "case", ""), "A 02")
	w.See(give("Wagiyem"), "A 03")
}
