package care_test

import (
	"reflect"
	"strings"
	"testing"

	"serasi/node/domain/care"
)

func FuzzStoredInterval(f *testing.F) {
	f.Add("[HANYA tiap 7 hari, pukul 07:00 19:00; BUKAN tiap hari atau bila perlu] 1 tablet")
	f.Add("[HANYA tiap 3 bulan, pukul 07:00; BUKAN tiap hari atau bila perlu] 1 ampul")
	f.Add("[HANYA tiap 1 hari, pukul 07:00; BUKAN tiap hari atau bila perlu] 1 tablet")
	f.Add("[HANYA tiap 999 bulan, pukul 99; BUKAN tiap hari atau bila perlu] ")
	f.Fuzz(func(t *testing.T, dose string) {
		if strings.Contains(dose, "[ATURAN: ") {
			return // FuzzStoredRules has these
		}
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
