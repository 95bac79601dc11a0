package main

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
)

// goldenFederation is the fingerprint of the federation that made the golden file.
const goldenFederation = "bff5-a5f3-f136-8109-0123-7caf-5827-ed93-a252-5e2c"

func verifyProof(t *testing.T, file []byte, flags string, code int, says ...string) string {
	t.Helper()
	os.WriteFile("proof", file, 0o600)
	var out bytes.Buffer
	got := run(t.Context(), strings.Fields("--plain custody verify proof "+flags), strings.NewReader(""), &out, &out)
	for _, words := range says {
		if got != code || !strings.Contains(out.String(), words) {
			t.Fatalf("%s: exit code %d, want %d and %q:\n%s", flags, got, code, words, &out)
		}
	}
	if code != exit.OK && strings.Contains(out.String(), "olds until") {
		t.Errorf("%s: a file that is refused holds:\n%s", flags, &out)
	}
	return out.String()
}

// A clerk of a court has the program, the file and a fingerprint, and nothing else.
func TestACustodyFileIsCheckedWithoutANode(t *testing.T) {
	golden, err := os.ReadFile(filepath.FromSlash("../../node/referrals/custody/testdata/custody-1"))
	if err != nil {
		t.Fatal(err)
	}
	inEmptyFolder(t)
	const known = "--federation " + goldenFederation
	verifyProof(t, golden, known, exit.OK, "Whole", "It holds until 2026-03-1", "decision of the officers", "MGL, until")
	verifyProof(t, golden, "", exit.Usage, "anybody can found")
	verifyProof(t, golden, "--federation "+strings.Repeat("0", 40), exit.Failed, "of another federation")
	verifyProof(t, golden, known[:len(known)-5], exit.Usage, "40 or 64")
	verifyProof(t, golden[:len(golden)-200], known, exit.Failed, "its end is cut off")
	verifyProof(t, bytes.Replace(golden, []byte("00007"), []byte("00008"), 1), known+" --lang id", exit.Failed, "segelnya tidak cocok")
}

func TestAFileWithoutAWitnessIsNoProof(t *testing.T) {
	inEmptyFolder(t)
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	realm, _ := srk.As("admin").LedgerHead(t.Context())
	content, err := srk.As("head").GetCustodyFile(t.Context(), string(srk.Open("Paimin", nil).ID))
	if err != nil {
		t.Fatal(err)
	}
	defer content.Close()
	file, _ := io.ReadAll(content)
	verifyProof(t, file, "--federation "+realm.Federation, exit.Failed, "not proven")
	if said := verifyProof(t, file, "--without-witness --federation "+realm.Federation, exit.OK, "the word of SRK alone"); strings.Contains(said, "Whole") {
		t.Error(said)
	}
}
