package frontdesk_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/web/internal/webtest"
)

func TestEveryNamesakeCanBePicked(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	var numbers []string
	for range 12 {
		numbers = append(numbers, w.OpenCase(casework.NotUrgent, webtest.Named("Siti Aminah")).Number)
	}
	w.See(w.Post("/loket", "name", "Siti Aminah", "cari", "1"), "Tampilkan semua (12)")
	w.See(w.Post("/loket", "name", "Siti Aminah", "cari", "semua"), numbers...)
	w.See(w.Post("/kasus/baru", "name", "Siti Aminah", "cari", "1"), append(numbers, "Lihat 7 lagi")...)
	relatives := "/kasus/" + string(w.OpenCase(casework.NotUrgent, webtest.Named("Parjo")).ID) + "/kerabat"
	w.See(w.Post(relatives, "q", "Siti Aminah"), "Tampilkan semua (12)", `action="`+relatives)
	w.See(w.Post(relatives, "q", "Siti Aminah", "semua", "1"), numbers...)
}
