package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/npm"
	"serasi/testdata/long"
)

func TestTheProgramInTheGuideTransfersACase(t *testing.T) {
	long.Test(t)
	t.Parallel()
	source := filepath.Join(t.TempDir(), "transfer.go")
	writeSource(t, source, clientExample(t, "(?s)```go\n(package main.*?)```"))
	c := nodetest.Start(t, nil, "MGL", "SRK")
	from, to := c.Of("MGL"), c.Of("SRK")
	program := exec.CommandContext(t.Context(), "go", "run", source, string(from.Open("Paimin", nil).ID))
	runTransfer(t, program, from, to)
	c.Check()
}

func TestAGeneratedTypeScriptClientTransfersACase(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	tools := npm.Install(t, "openapi-fetch@0.17.0", "openapi-typescript@7.13.0", "typescript@5.9.3", "@types/node@20.19.0")
	tools.Copy("testdata/transfer.ts")
	c := nodetest.Start(t, nil, "MGL", "SRK")
	from, to := c.Of("MGL"), c.Of("SRK")
	example := strings.ReplaceAll(clientExample(t, "(?s)```ts\n(.*?)```"), "https://serasi.balai.example:8400", from.URL())
	writeSource(t, filepath.Join(tools.Dir, "example.ts"), example)
	writeSource(t, filepath.Join(tools.Dir, "openapi.json"), string(from.Page("/api/v1/openapi.json")))
	run := func(line string) string {
		printed, err := tools.Command("env", strings.Fields(line)...).CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", line, err, printed)
		}
		return string(printed)
	}
	run(clientExample(t, "(?m)^(npm pkg set .*)$"))
	run(clientExample(t, "(?m)^(npx openapi-typescript .*)$"))
	run("npx tsc --strict --module nodenext --target es2022 example.ts transfer.ts")
	if printed := run("TOKEN=" + from.As("head").Token + " node example.js"); !strings.Contains(printed, "number: 'MGL-") {
		t.Errorf("the guide's example has opened no case:\n%s", printed)
	}
	runTransfer(t, tools.Command("node", "transfer.js"), from, to)
	c.Check()
}

// clientExample returns the first group of pattern in the guide's page for programmers.
func clientExample(t *testing.T, pattern string) string {
	t.Helper()
	page, err := os.ReadFile("../../deploy/guide/integration/go-client.md")
	found := regexp.MustCompile(pattern).FindSubmatch(page)
	if err != nil || found == nil {
		t.Fatalf("the guide has nothing like %s: %v", pattern, err)
	}
	return string(found[1])
}

func writeSource(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// runTransfer runs a program that transfers a case, and prints its id at the destination.
func runTransfer(t *testing.T, program *exec.Cmd, from, to *nodetest.Balai) {
	t.Helper()
	program.Env = append(program.Environ(),
		"FROM_URL="+from.URL(), "FROM_TOKEN="+from.As("head").Token, "TO_URL="+to.URL(), "TO_TOKEN="+to.As("head").Token)
	printed, err := program.CombinedOutput()
	if err != nil {
		t.Fatalf("%v:\n%s", err, printed)
	}
	there, err := to.Case(domain.CaseID(strings.TrimSpace(string(printed))))
	if err != nil || there.Case.State != domain.Open {
		t.Errorf("the program printed %q, which at the destination is %s: %v", printed, there.Case.State, err)
	}
}
