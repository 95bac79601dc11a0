package main

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/host/nodeconfig"
)

// guidePages pairs each English page for operators with its Indonesian version.
var guidePages = [][2]string{
	{"deploy/guide/manual/accounts.md", "deploy/guide/manual/accounts.id.md"},
	{"deploy/guide/manual/backup.md", "deploy/guide/manual/backup.id.md"},
	{"deploy/guide/manual/federation.md", "deploy/guide/manual/federation.id.md"},
	{"deploy/guide/manual/health.md", "deploy/guide/manual/health.id.md"},
	{"deploy/guide/manual/network.md", "deploy/guide/manual/network.id.md"},
	{"deploy/guide/manual/pilot.md", "deploy/guide/manual/pilot.id.md"},
	{"deploy/guide/manual/privacy.md", "deploy/guide/manual/privacy.id.md"},
	{"deploy/guide/manual/recovery.md", "deploy/guide/manual/recovery.id.md"},
	{"deploy/guide/manual/setup.md", "deploy/guide/manual/setup.id.md"},
	{"deploy/guide/manual/transfer.md", "deploy/guide/manual/transfer.id.md"},
	{"deploy/guide/manual/upgrading.md", "deploy/guide/manual/upgrading.id.md"},
	{"deploy/guide/reference/scripts.md", "deploy/guide/reference/scripts.id.md"},
}

// printed are the command lines of serasi in a text: in blocks and between
// backquotes, with what stands before them taken away.
func printed(text string) (all []string) {
	line := regexp.MustCompile("(?m)(?:^|[`\"|;&:,.]|\\bserasi )\\s*(?:sudo (?:-u serasi )?)?(serasi(?: +[^`\n;|#]+)?)")
	for _, m := range line.FindAllStringSubmatch(text, -1) {
		all = append(all, strings.TrimSpace(m[1]))
	}
	return all
}

// untrue returns what a printed command line names that the program has not.
func untrue(line string) string {
	words := strings.Fields(line)[1:]
	root := newApp(nil, strings.NewReader(""), &bytes.Buffer{}, &bytes.Buffer{}).Root()
	root.InitDefaultHelpCmd()
	var names, flags []string
	for i := 0; i < len(words); i++ {
		w := strings.Trim(words[i], "\"'.,:()")
		switch {
		case strings.HasPrefix(w, "--"):
			name, _, with := strings.Cut(w[2:], "=")
			flags = append(flags, name)
			if !with && len(names) == 0 { // a flag of the root, with its value
				i++
			}
		case !strings.HasPrefix(w, "-"):
			names = append(names, w)
		}
	}
	if len(names) == 0 {
		return ""
	}
	verb, _, err := root.Find(names)
	if err != nil || verb == root {
		return "no command " + strings.Join(names, " ")
	}
	if verb.HasSubCommands() && !strings.Contains(verb.Use, " ") { // a group, which takes nothing itself
		return verb.CommandPath() + " is incomplete"
	}
	for _, f := range flags {
		if verb.Flags().Lookup(f) == nil && root.PersistentFlags().Lookup(f) == nil {
			return verb.CommandPath() + " has no --" + f
		}
	}
	return ""
}

// What an operator reads at night can be typed: every command of the guide, of
// the README and of the alerts exists, with those flags.
func TestEveryPrintedCommandExists(t *testing.T) {
	count := 0
	paths := []string{
		"deploy/monitoring/serasi.rules.yml", "README.md", "deploy/guide/README.id.md",
		"deploy/guide/manual/start.md", "deploy/guide/manual/programs.md",
		"deploy/guide/reference/rare-recovery.md", "deploy/guide/reference/rare-recovery.id.md",
	}
	for _, pair := range guidePages {
		paths = append(paths, pair[0], pair[1])
	}
	for _, path := range paths {
		b, err := os.ReadFile("../../" + path)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range printed(string(b)) {
			count++
			if why := untrue(line); why != "" {
				t.Errorf("%s: %q: %s", path, line, why)
			}
		}
	}
	if count < 100 {
		t.Errorf("only %d commands found: the search does not look where they are", count)
	}
	for _, wrong := range []string{"serasi fly", "serasi run --fast", "serasi case", "serasi --dir x bench nothing"} {
		if untrue(wrong) == "" {
			t.Errorf("not noticed: %s", wrong)
		}
	}
}

// The guide's first command in a container makes a node. Here /data is a folder of the test.
func TestTheGuidesContainerCommandMakesANode(t *testing.T) {
	guide, err := os.ReadFile("../../deploy/guide/reference/scripts.md")
	if err != nil {
		t.Fatal(err)
	}
	m := regexp.MustCompile(`(?m)^docker compose .* run --rm srk (init .*)$`).FindSubmatch(guide)
	if m == nil {
		t.Fatal("the guide makes no node in a container")
	}
	inEmptyFolder(t)
	line := strings.ReplaceAll(string(m[1]), "/data/", "")
	args := strings.Fields(line + " --dir srk --listen 127.0.0.1:0 --people 127.0.0.1:0 --officer KEY --no-input")
	var said bytes.Buffer
	if code := run(t.Context(), args, strings.NewReader(""), &said, &said); code != exit.OK {
		t.Errorf("serasi %s: exit code %d: %s", m[1], code, &said)
	}
}

// The two guides are one: the same commands in the same order, and every
// setting is explained by a name that exists.
func TestGuidesSayTheSame(t *testing.T) {
	count := 0
	for _, pair := range guidePages {
		count += compareCommands(t, pair)
	}
	if count < 40 {
		t.Errorf("only %d lines of commands found", count)
	}
}

// compareCommands checks one pair of pages, and returns its number of command lines.
func compareCommands(t *testing.T, pair [2]string) int {
	t.Helper()
	var both [2][]string
	for i, path := range pair {
		b, err := os.ReadFile("../../" + path)
		if err != nil {
			t.Fatal(err)
		}
		for block := range slices.Values(regexp.MustCompile("(?s)```\n(.*?)```").FindAllStringSubmatch(string(b), -1)) {
			for line := range strings.Lines(block[1]) {
				command, _, _ := strings.Cut(line, "  #")
				both[i] = append(both[i], strings.TrimSpace(command))
			}
		}
	}
	if len(both[0]) == 0 || !slices.Equal(both[0], both[1]) {
		for i := range min(len(both[0]), len(both[1])) {
			if both[0][i] != both[1][i] {
				t.Fatalf("%s, line %d: %q and %q", pair[0], i, both[0][i], both[1][i])
			}
		}
		t.Errorf("%s: %d and %d lines of commands", pair[0], len(both[0]), len(both[1]))
	}
	over := pflag.NewFlagSet("", pflag.ContinueOnError)
	nodeconfig.AddFlags(newApp(nil, strings.NewReader(""), &bytes.Buffer{}, &bytes.Buffer{}), over)
	for _, lines := range both {
		for _, line := range lines {
			if m := regexp.MustCompile(`^([a-z-]+): \S`).FindStringSubmatch(line); m != nil && over.Lookup(m[1]) == nil {
				t.Errorf("no setting %s", m[1])
			}
		}
	}
	return len(both[0])
}

// copyGuideScript is guidescript FILE: it writes the script that founds a federation, which both languages must have alike.
func copyGuideScript(ts *testscript.TestScript, _ bool, args []string) {
	var scripts []string
	for _, page := range []string{"scripts.md", "scripts.id.md"} {
		text, err := os.ReadFile("../../deploy/guide/reference/" + page)
		ts.Check(err)
		scripts = append(scripts, regexp.MustCompile("(?s)#!/bin/sh\n[^`]*").FindString(string(text)))
	}
	if scripts[0] == "" || scripts[0] != scripts[1] {
		ts.Fatalf("the pages have no script, or different ones: %q", scripts)
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(scripts[0]), 0o600))
}
