package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/hosts"
	"serasi/testdata/long"
)

var askedSheetLine = regexp.MustCompile(`^Line ([1-4]) of the recovery sheet`)

// copyOfSheet answers like somebody who has copied the recovery sheet from the screen.
func copyOfSheet(question, screen string) (typed string, ok bool) {
	if strings.Contains(question, "Copy it to paper") || strings.Contains(question, "see the sheet again") {
		return "", true
	}
	asked := askedSheetLine.FindStringSubmatch(question)
	if asked == nil {
		return "", false
	}
	line := regexp.MustCompile(`(?m)^ +` + asked[1] + `:  (.+)$`).FindStringSubmatch(screen)
	if line == nil { // the sheet went into a file
		return "", false
	}
	return line[1], true
}

// initAtTerminal founds a federation outside practice mode.
func initAtTerminal(t *testing.T) (*typist, *hosts.Terminal) {
	admin := &typist{t: t, dir: t.TempDir(), first: "export SERASI_LANG=en; "}
	admin.run("serasi officer new --out o1")
	ports := " --listen " + nodetest.FreePort(t) + " --people " + nodetest.FreePort(t)
	return admin, admin.open("serasi --dir srk init --code SRK --zone WIB --officer o1.pub" + ports)
}

func TestInitShowsTheSheetAtATerminalAndStoresItNowhere(t *testing.T) {
	long.Test(t)
	t.Parallel()
	admin, terminal := initAtTerminal(t)
	answer, hasMistyped := terminal.Answer, false
	terminal.Answer = func(question, screen string) (string, bool) {
		if strings.HasPrefix(question, "Line 2") && !hasMistyped {
			hasMistyped = true
			return "AAAA AAAA", true
		}
		return answer(question, screen)
	}
	screen := terminal.Ends(exit.OK)
	if !strings.Contains(screen, "line 2 of the recovery sheet is mistyped") || strings.Count(screen, "RECOVERY SHEET") != 2 {
		t.Errorf("a wrong copy does not bring the sheet back:\n%s", screen)
	}

	secret, _ := copyOfSheet("Line 3 of the recovery sheet", screen)
	err := filepath.WalkDir(admin.dir, func(path string, entry fs.DirEntry, err error) error {
		if content, _ := os.ReadFile(path); strings.Contains(string(content), secret) {
			t.Errorf("the sheet is in %s", path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	node := admin.open("serasi --dir srk run")
	node.Until("/awal#")
	admin.until(`(?s)it was typed back.*a backup was read back`, "serasi --dir srk doctor")
	node.Type("\x03")
	node.Ends(exit.OK)
}

func TestInitMakesNoNodeBeforeTheSheetIsTypedBack(t *testing.T) {
	t.Parallel()
	admin, terminal := initAtTerminal(t)
	answer := terminal.Answer
	terminal.Answer = func(question, screen string) (string, bool) {
		if strings.HasPrefix(question, "Line 4") {
			return "", false
		}
		return answer(question, screen)
	}
	terminal.Until("Line 4 of")
	terminal.Type("\x03")
	if terminal.Wait() == exit.OK {
		t.Error("init has succeeded")
	}
	if _, err := os.Stat(filepath.Join(admin.dir, "srk")); err == nil {
		t.Error("there is a node whose key nobody has")
	}
}
