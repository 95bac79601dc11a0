package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/nodetest"
	"serasi/testdata/long"
)

func TestTheProgramInTheGuideTransfersACase(t *testing.T) {
	long.Test(t)
	t.Parallel()
	page, err := os.ReadFile("../../deploy/guide/integration/go-client.md")
	block := regexp.MustCompile("(?s)```go\n(package main.*?)```").FindSubmatch(page)
	if err != nil || block == nil {
		t.Fatalf("the guide has no program: %v", err)
	}
	source := filepath.Join(t.TempDir(), "transfer.go")
	if err := os.WriteFile(source, block[1], 0o600); err != nil {
		t.Fatal(err)
	}
	c := nodetest.Start(t, nil, "MGL", "SRK")
	from, to := c.Of("MGL"), c.Of("SRK")
	program := exec.CommandContext(t.Context(), "go", "run", source, string(from.Open("Paimin", nil).ID))
	program.Env = append(os.Environ(),
		"FROM_URL="+from.URL(), "FROM_TOKEN="+from.As("head").Token, "TO_URL="+to.URL(), "TO_TOKEN="+to.As("head").Token)
	printed, err := program.CombinedOutput()
	if err != nil {
		t.Fatalf("%v:\n%s", err, printed)
	}
	there, err := to.Case(casework.CaseID(strings.TrimSpace(string(printed))))
	if err != nil || there.Case.State != casework.Open {
		t.Errorf("the program printed %q, which at the destination is %s: %v", printed, there.Case.State, err)
	}
	c.Check()
}
