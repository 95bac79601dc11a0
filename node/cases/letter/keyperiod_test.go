package letter_test

import (
	"crypto/ed25519"
	"testing"
	"time"

	"serasi/node/cases/letter"
)

func TestALetterCountsIfItsKeyWasValidOnItsDate(t *testing.T) {
	w := newWorld(t)
	w.keys["SRK"] = w.keys["MGL"]
	w.keysEnd = time.Date(2026, 11, 10, 3, 0, 0, 0, time.UTC)
	for date, want := range map[string]string{"2026-01-05": letter.Genuine, "2026-11-10": letter.Genuine, "2026-11-11": letter.Unknown} {
		seal := letter.Attestation{Balai: "SRK", Code: "SRK-7K3M9Q2X", Kind: letter.Kinds()[0], Number: "1", Date: date, To: "-"}
		got, err := w.Verify(letter.Proof{QR: seal.Token(ed25519.Sign(w.key, seal.SignBytes()))})
		if err != nil || got.Result != want {
			t.Errorf("%s: %+v, %v", date, got, err)
		}
	}
}
