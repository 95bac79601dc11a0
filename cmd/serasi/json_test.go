package main

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func wordsOf(cmd *cobra.Command) []string { return strings.Fields(cmd.CommandPath())[1:] }

// runForJSON runs a command with -o json. Its stdout must be one JSON value, with an error exactly if the command fails.
func runForJSON(t *testing.T, args ...string) (result map[string]json.RawMessage, code int) {
	t.Helper()
	var stdout bytes.Buffer
	a := newApp(append(slices.Clone(args), "--no-input", "-o", "json"), strings.NewReader(""), &stdout, io.Discard)
	code = a.Finish(a.Execute(t.Context()))
	if isList := json.Unmarshal(stdout.Bytes(), new([]any)) == nil; isList && code == exit.OK {
		return nil, code
	}
	if err := json.Unmarshal(stdout.Bytes(), &result); err != nil {
		t.Errorf("serasi %v prints no JSON object: %v\n%s", args, err, &stdout)
		return nil, code
	}
	var failure struct {
		Code    int
		Message string
	}
	json.Unmarshal(result["error"], &failure)
	if failure.Code != code || code != exit.OK && failure.Message == "" {
		t.Errorf("serasi %v exits with %d, and prints the error %+v", args, code, failure)
	}
	return result, code
}

func TestEveryCommandPrintsAWrongFlagAsJSON(t *testing.T) {
	inEmptyFolder(t)
	for _, cmd := range commandsBelow(newApp(nil, nil, io.Discard, io.Discard).Root()) {
		if _, code := runForJSON(t, append(wordsOf(cmd), "--no-such-flag")...); code != exit.Usage {
			t.Errorf("%s exits with %d", cmd.CommandPath(), code)
		}
	}
}

// adminCommands leaves out casework, and the commands that start programs or act on this machine.
func adminCommands() (all []*cobra.Command) {
	for _, top := range newApp(nil, nil, io.Discard, io.Discard).Root().Commands() {
		actsOnMachine := slices.Contains([]string{"demo", "bench", "upgrade", "root-key", "sign-out"}, top.Name())
		if top.GroupID != "casework" && !actsOnMachine {
			all = append(append(all, top), commandsBelow(top)...)
		}
	}
	return all
}

// The node runs in real time, because some commands catch signals, which virtual time does not allow.
func TestEveryAdminCommandPrintsOnlyJSON(t *testing.T) {
	long.Test(t)
	admin := nodetest.Start(t, nil, "TMG").Of("TMG").As("admin")
	inEmptyFolder(t)
	if err := os.WriteFile("TOKEN", []byte(admin.Token), 0o600); err != nil {
		t.Fatal(err)
	}
	atNode := []string{"--url", admin.URL, "--token-file", "TOKEN"}

	result, code := runForJSON(t, append([]string{"council", "--seats", "3", "--request", "-"}, atNode...)...)
	if code != exit.OK || result["text"] == nil || result["fingerprint"] == nil {
		t.Errorf("a request on stdout: exit code %d, and the result lacks its text or its fingerprint: %s", code, result)
	}

	succeeded := 0
	for _, cmd := range adminCommands() {
		for _, args := range [][]string{nil, {"TMG"}} {
			result, code := runForJSON(t, slices.Concat(wordsOf(cmd), args, atNode)...)
			if code == exit.OK {
				succeeded++
			}
			if result["text"] != nil && len(result) == 1 {
				t.Errorf("%s prints prose in place of fields: %s", cmd.CommandPath(), result["text"])
			}
		}
	}
	if succeeded < 20 {
		t.Errorf("only %d commands succeeded, so the test has seen little but errors", succeeded)
	}
}
