package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A clerk of a court has the program and the file, and nothing else.
func TestACustodyFileIsCheckedWithoutANode(t *testing.T) {
	golden, err := os.ReadFile(filepath.FromSlash("../../node/custody/testdata/custody-1"))
	if err != nil {
		t.Fatal(err)
	}
	inEmptyFolder(t)
	verify := func(file []byte, flags string, code int, says ...string) string {
		t.Helper()
		os.WriteFile("proof", file, 0o600)
		var out bytes.Buffer
		got := run(t.Context(), strings.Fields("--plain custody verify proof "+flags), strings.NewReader(""), &out, &out)
		for _, words := range says {
			if got != code || !strings.Contains(out.String(), words) {
				t.Fatalf("%s: exit code %d, want %d and %q:\n%s", flags, got, code, words, &out)
			}
		}
		return out.String()
	}
	said := verify(golden, "", exitGood, "It holds until 2026-03-1", "decision of the officers", "MGL, until", "The federation was not checked")
	_, rest, _ := strings.Cut(said, "Federation ")
	if said := verify(golden, "--federation "+strings.Fields(rest)[0], exitGood, "Whole"); strings.Contains(said, "not checked") {
		t.Error(said)
	}
	verify(golden, "--federation "+strings.Repeat("0", 40), exitFailed, "of another federation")
	verify(golden, "--federation=", exitUsage, "40 or 64")
	verify(golden[:len(golden)-200], "", exitFailed, "its end is cut off")
	verify(bytes.Replace(golden, []byte("00007"), []byte("00008"), 1), "--lang id", exitFailed, "segelnya tidak cocok")
}
