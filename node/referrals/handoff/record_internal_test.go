package handoff

import (
	"crypto/sha256"
	"errors"
	"os"
	"testing"
)

func golden(t testing.TB, name string) []byte {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func TestAStoredRecordIsReadOnlyWhole(t *testing.T) {
	text := golden(t, "packet-2")
	b, contents, err := ReadPacket(text)
	if err != nil || len(contents) > 0 || len(b.Documents) == 0 || len(b.Documents[0].Digest) != 2*sha256.Size {
		t.Fatalf("%d documents and %d contents: %v", len(b.Documents), len(contents), err)
	}
	for n := range text {
		if _, _, err := ReadPacket(text[:n]); !errors.Is(err, ErrPacket) {
			t.Fatalf("the first %d bytes: %v", n, err)
		}
	}
	if _, _, err := ReadPacket(append(text, 0)); !errors.Is(err, ErrPacket) {
		t.Errorf("with a byte too many: %v", err)
	}
}
