package care_test

import (
	"encoding/json"
	"os"
	"reflect"
	"strings"
	"testing"

	"serasi/node/domain/care"
)

// storedRules has a dose as release 0.5 keeps it, and on the next line what it means.
func storedRules(t testing.TB) []string {
	text, err := os.ReadFile("../../../testdata/golden/medicine-words-2.txt")
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

func rowWithDose(dose string) care.Prescription {
	return care.Prescription{Name: "Obat", Dose: dose, Prescriber: "dokter", From: "2027-01-01"}
}

func TestStoredRulesKeepTheirMeaning(t *testing.T) {
	for lines := storedRules(t); len(lines) > 0; lines = lines[2:] {
		want := rowWithDose(lines[0])
		if err := json.Unmarshal([]byte(lines[1]), &want); err != nil {
			t.Fatal(err)
		}
		if got := rowWithDose(lines[0]).Decoded(); !reflect.DeepEqual(got, want) {
			t.Errorf("%s is read as %+v", lines[0], got)
		}
	}
}

func FuzzStoredRules(f *testing.F) {
	for _, line := range storedRules(f) {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, text string) {
		dose := care.Dose{Outcome: care.DoseWithheld, Remark: text}
		if dose.Decoded().Encoded() != dose {
			t.Fatalf("the dose is decoded as %+v", dose.Decoded())
		}
		p := rowWithDose(text).Decoded()
		if reflect.DeepEqual(p, rowWithDose(text)) {
			return
		}
		stored := p.EncodedInWords("2027-01-01", []care.Prescription{p})
		again := rowWithDose(stored.Dose).Decoded()
		if len(p.Check()) > 0 || len(stored.Times) > 0 || again.EncodedInWords("", nil).Dose != p.EncodedInWords("", nil).Dose {
			t.Fatalf("%+v is stored as %q, and read as %+v", p, stored.Dose, again)
		}
	})
}
