package fhir_test

import (
	"os"
	"os/exec"
	"testing"

	"serasi/node/tests/nodetest/npm"
	"serasi/testdata/long"
)

// answersFolder names the variable that makes the tests keep each answer as a file.
const answersFolder = "FHIR_ANSWERS"

// It runs all other tests once more, and judges what the API said in them.
func TestAllThatIsSentIsValidByTheDefinitionsOfR4(t *testing.T) {
	long.ProofOnly(t)
	others, dir := npm.Install(t, "@medplum/core@5.2.13", "@medplum/definitions@5.2.13"), t.TempDir()
	tests := exec.CommandContext(t.Context(), os.Args[0], "-test.skip", t.Name())
	tests.Env = append(os.Environ(), answersFolder+"="+dir)
	others.Copy("testdata/valid.mjs")
	for _, cmd := range []*exec.Cmd{tests, others.Command("node", "valid.mjs", dir)} {
		out, err := cmd.CombinedOutput()
		if t.Logf("%s", out); err != nil {
			t.Fatal(err)
		}
	}
}
