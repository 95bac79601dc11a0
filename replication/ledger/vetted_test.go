package ledger_test

import (
	"crypto/ed25519"
	"slices"
	"testing"

	"serasi/replication/ledger"
)

func TestOnlyTheVettedBytesAreSparedTheirChecks(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	signed, payload := w.offer(1, "MGL", "SRK", 7)
	other, otherPayload := w.offer(2, "MGL", "SRK", 8)
	other.Sig = signed.Sig
	verified := 0
	state := ledger.New(w.rows, func(pub ed25519.PublicKey, msg, sig []byte) bool {
		verified++
		return ed25519.Verify(pub, msg, sig)
	})
	state.View = state.Remembering(new(ledger.Vetted))
	entryOf := func(s ledger.Signed, payload []byte) []byte {
		return ledger.Entry{Stamp: w.now + 1, Proposal: ledger.Proposal{Signed: s, Payload: payload}}.Encode()
	}
	for _, try := range []struct {
		entry    []byte
		want     ledger.Reason
		verifies int
	}{
		{entryOf(signed, append(slices.Clone(payload), '!')), ledger.WrongPayload, 1},
		{entryOf(other, otherPayload), ledger.BadSignature, 1},
		{entryOf(signed, payload), ledger.NotRefused, 0},
	} {
		if known, err := state.Vet(entryOf(signed, payload), ed25519.Verify); !known || err != nil {
			t.Fatal(known, err)
		}
		verified = 0
		if r, err := state.Apply(try.entry); err != nil || r.Refused != try.want || verified != try.verifies {
			t.Errorf("want %q after %d checks, got %q after %d; %v", try.want, try.verifies, r.Refused, verified, err)
		}
	}
}
