package revocation_test

import (
	"os"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

func goldenRetraction(t testing.TB) string {
	text, err := os.ReadFile("testdata/retraction-1.json")
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(text))
}

// The bytes are signed, and the keys must find the same rows in every release.
func TestARetractionKeepsItsFormat(t *testing.T) {
	r, err := revocation.ParseRetraction(goldenRetraction(t))
	if err != nil || r.Encode() != goldenRetraction(t) {
		t.Fatalf("read as %s: %v", r.Encode(), err)
	}
	nik := domain.IdentityDetail{Kind: domain.DetailNIK, Value: "3372014504490001", Standing: domain.Stated, At: time.Unix(1, 0), Balai: "SRK"}
	if !r.Names(revocation.RefOfClaim(nik)) || !r.Names(revocation.RefOf(table.FormAnswers, "sheet.hiv.00000001")) {
		t.Error("a row has another key than before")
	}
}

func FuzzParseRetraction(f *testing.F) {
	f.Add(goldenRetraction(f))
	f.Fuzz(func(t *testing.T, says string) {
		r, err := revocation.ParseRetraction(says)
		if err != nil {
			return
		}
		if again, err := revocation.ParseRetraction(r.Encode()); err != nil || again.Encode() != r.Encode() || len(r.Rows) == 0 {
			t.Errorf("%q does not read back: %v", r.Encode(), err)
		}
	})
}
