package main

import (
	"io"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
)

// refusalOf runs a command line without a node, and returns what it printed. The command must end as misused.
func refusalOf(t *testing.T, line string) string {
	t.Helper()
	var out screen
	args := append([]string{"--lang", "en", "--no-input", "--dir", t.TempDir()}, strings.Fields(line)...)
	if code := run(t.Context(), args, strings.NewReader(""), &out, &out); code != exit.Usage {
		t.Errorf("serasi %s exits with %d, want %d: %s", line, code, exit.Usage, &out)
	}
	return out.String()
}

func TestAMistypedWordWritesNoBackup(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"backup restore":       "You probably meant: serasi restore\n",
		"backup restore b.age": "You probably meant: serasi restore\n",
		"backup lsit":          "You probably meant: serasi backup list\n",
		"backup status":        "You probably meant: serasi backup list\n",
		"backup januari":       "write ./januari",
		"token lsit":           "You probably meant: serasi token list\n",
	} {
		if got := refusalOf(t, line); !strings.Contains(got, want) {
			t.Errorf("serasi %s says %q, want %q", line, got, want)
		}
	}
}

func TestEveryCommandWithSubcommandsRefusesAnUnknownOne(t *testing.T) {
	t.Parallel()
	checked := 0
	var check func(cmd *cobra.Command)
	check = func(cmd *cobra.Command) {
		if !cmd.HasSubCommands() {
			return
		}
		checked++
		line := strings.TrimPrefix(cmd.CommandPath(), "serasi") + " lsit"
		if got := refusalOf(t, line); !strings.Contains(got, `unknown command "lsit"`) {
			t.Errorf("serasi%s says %q", line, got)
		}
		for _, sub := range cmd.Commands() {
			check(sub)
		}
	}
	check(newApp(nil, strings.NewReader(""), io.Discard, io.Discard).Root())
	if checked < 40 {
		t.Errorf("only %d commands have subcommands", checked)
	}
}

func TestTheWordsOfOtherToolsLeadToTheRightCommand(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"health":          "serasi doctor",
		"whoami":          "serasi token list",
		"login":           "serasi sign-in",
		"login --login a": "serasi sign-in",
		"logout":          "serasi sign-out",
		"members":         "serasi member list",
		"restor":          "serasi restore",
		"status --json":   "-o json",
	} {
		if got := refusalOf(t, line); !strings.HasSuffix(got, "You probably meant: "+want+"\n") {
			t.Errorf("serasi %s says %q, want only %q suggested", line, got, want)
		}
	}
}
