package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/npm"
	"serasi/testdata/long"
)

func TestTheProgramsInTheGuideDeclineOneCaseAndTransferAnother(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	offer, answer := buildExample(t, "offer"), buildExample(t, "answer")
	c := nodetest.Start(t, nil, "MGL", "SRK")
	from, to := c.Of("MGL"), c.Of("SRK")

	// transfer lets the sender's program wait while the destination's takes the steps, and returns what the sender prints.
	transfer := func(id domain.CaseID, key string, acts ...string) string {
		var printed bytes.Buffer
		sender := asHead(t, from, offer, string(id), "SRK", key)
		sender.Stdout, sender.Stderr = &printed, &printed
		if err := sender.Start(); err != nil {
			t.Fatal(err)
		}
		for _, act := range acts {
			handoff := awaitAction(c, to, act)
			if listed := mustOutput(t, asHead(t, to, answer)); !strings.Contains(listed, handoff) {
				t.Errorf("the destination's program does not list %s:\n%s", handoff, listed)
			}
			mustOutput(t, asHead(t, to, answer, handoff, act))
		}
		if err := sender.Wait(); err != nil {
			t.Fatalf("%v:\n%s", err, &printed)
		}
		c.WaitFor("the destination to see the end", func() bool { return len(to.Handoffs("in", "open")) == 0 })
		return printed.String()
	}

	declined := from.Open("Paimin", nil).ID
	if got := transfer(declined, "first", "decline"); !strings.Contains(got, "declined penuh") {
		t.Errorf("after a decline the sender prints %q", got)
	}
	if got := transfer(declined, "first"); !strings.Contains(got, "declined penuh") {
		t.Errorf("after a retry with the same key the sender prints %q", got)
	}
	if got := transfer(from.Open("Sumini", nil).ID, "second", "accept", "receive"); !strings.Contains(got, "transferred to SRK") {
		t.Errorf("after the handover the sender prints %q", got)
	}
	c.Check()
}

func TestTheCurlLinesInTheGuideDeclineOneCaseAndTransferAnother(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	if _, err := exec.LookPath("curl"); err != nil {
		t.Skip("not tried, for want of curl: the guide's transfer with curl")
	}
	c := nodetest.Start(t, nil, "MGL", "SRK")
	from, to := c.Of("MGL"), c.Of("SRK")

	// call types the line whose path ends like this, after the guide's function.
	call := func(at *nodetest.Balai, pathEnd string, variables ...string) string {
		script := clientExample(t, `(?m)^(api\(\) .*)$`) + "\n" + clientExample(t, `(?m)^(api "[^"]*`+pathEnd+`".*)$`)
		shell := asHead(t, at, "sh", "-ec", script)
		shell.Env = append(shell.Env, variables...)
		return mustOutput(t, shell)
	}
	for name, story := range map[string]struct {
		acts  []string
		stage string
	}{
		"Paimin": {[]string{"decline"}, "declined"},
		"Sumini": {[]string{"accept", "receive"}, "received"},
	} {
		offer := []string{"CASE=" + string(from.Open(name, nil).ID), "KEY=" + name}
		if first, retry := call(from, "/transfers", offer...), call(from, "/transfers", offer...); first != retry {
			t.Errorf("a retry with the same key answers %s, want %s", retry, first)
		}
		var handoff string
		for _, act := range story.acts {
			handoff = awaitAction(c, to, act)
			if listed := call(to, "state=open"); !strings.Contains(listed, handoff) {
				t.Errorf("the destination does not list %s:\n%s", handoff, listed)
			}
			call(to, "/"+act, "HANDOFF="+handoff)
		}
		from.WaitStage(domain.HandoffID(handoff), story.stage)
		to.WaitStage(domain.HandoffID(handoff), story.stage)
		if read := call(from, "HANDOFF", "HANDOFF="+handoff); !strings.Contains(read, `"`+story.stage+`"`) {
			t.Errorf("the sender does not read the stage %s:\n%s", story.stage, read)
		}
	}
	c.Check()
}

// buildExample compiles the guide's Go program of that name, and returns its path.
func buildExample(t *testing.T, name string) string {
	t.Helper()
	program := filepath.Join(t.TempDir(), name)
	writeSource(t, program+".go", clientExample(t, "(?s)```go\n(// Command "+name+" .*?)```"))
	mustOutput(t, exec.CommandContext(t.Context(), "go", "build", "-o", program, program+".go"))
	return program
}

// asHead returns a command that knows the address and the head's token of one balai only.
func asHead(t *testing.T, b *nodetest.Balai, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "BALAI=" + b.URL(), "TOKEN=" + b.As("head").Token}
	return cmd
}

func mustOutput(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	printed, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, printed)
	}
	return string(printed)
}

// awaitAction waits until an open incoming handoff allows the step, and returns its id.
func awaitAction(c *nodetest.Cluster, b *nodetest.Balai, act string) (id string) {
	c.WaitFor("a handoff that allows "+act, func() bool {
		for _, h := range b.Handoffs("in", "open") {
			if slices.Contains(b.Handoff(h.ID).Actions, act) {
				id = string(h.ID)
				return true
			}
		}
		return false
	})
	return id
}

func TestAGeneratedTypeScriptClientTransfersACase(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	// openapi-typescript works only with TypeScript 5.
	tools := npm.Install(t, "openapi-fetch@0.17.0", "openapi-typescript@7.13.0", "typescript@5.9.3", "@types/node@26.6.13")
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
	page, err := os.ReadFile("../../deploy/guide/manual/programs.md")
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
