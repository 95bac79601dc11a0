package care_test

import (
	"reflect"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

func TestTheDaysOfAnInterval(t *testing.T) {
	for _, tt := range []struct {
		days, months int
		on, next     casework.Day
	}{
		{0, 0, "2028-02-03", "2028-02-03"},
		{7, 0, "2028-01-01", "2028-01-31"},
		{7, 0, "2028-02-01", "2028-02-07"},
		{7, 0, "2028-02-07", "2028-02-07"},
		{3, 0, "2028-02-28", "2028-03-01"},
		{0, 1, "2028-02-01", "2028-02-29"},
		{0, 1, "2028-03-01", "2028-03-31"},
		{0, 3, "2028-04-30", "2028-04-30"},
		{0, 3, "2028-11-01", "2029-01-31"},
	} {
		p := care.Prescription{From: "2028-01-31", EveryDays: tt.days, EveryMonths: tt.months}
		if got := p.NextDay(tt.on); got != tt.next {
			t.Errorf("%+v: got %s", tt, got)
		}
	}
}

func FuzzStoredInterval(f *testing.F) {
	f.Add("[HANYA tiap 7 hari, pukul 07:00 19:00; BUKAN tiap hari atau bila perlu] 1 tablet")
	f.Add("[HANYA tiap 3 bulan, pukul 07:00; BUKAN tiap hari atau bila perlu] 1 ampul")
	f.Add("[HANYA tiap 1 hari, pukul 07:00; BUKAN tiap hari atau bila perlu] 1 tablet")
	f.Add("[HANYA tiap 999 bulan, pukul 99; BUKAN tiap hari atau bila perlu] ")
	f.Fuzz(func(t *testing.T, dose string) {
		row := care.Prescription{Name: "Obat", Dose: dose, Prescriber: "dokter", From: "2028-01-31"}
		p := row.Decoded()
		if !p.HasInterval() && !reflect.DeepEqual(p, row) || p.HasInterval() && len(p.Check()) > 0 {
			t.Fatalf("decoded as %+v", p)
		}
		if again := p.Encoded(); len(again.Times) > 0 || !reflect.DeepEqual(again.Decoded(), p) {
			t.Fatalf("%+v is stored as %+v", p, again)
		}
	})
}
