package main

import (
	"bytes"
	"encoding/csv"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/testdata/sourcefiles"
)

func helpOf(t *testing.T, args ...string) string {
	t.Helper()
	return outputOf(t, append(args, "--help")...)
}

func outputOf(t *testing.T, args ...string) string {
	t.Helper()
	var out, said bytes.Buffer
	if code := run(t.Context(), args, strings.NewReader(""), &out, &said); code != exit.OK {
		t.Fatalf("%v: exit code %d: %s", args, code, &said)
	}
	return out.String()
}

// headingsOfVerbs reads from a help under which heading each first word of a line stands.
func headingsOfVerbs(help string) map[string]string {
	under, heading := map[string]string{}, ""
	for line := range strings.Lines(help) {
		if words := strings.Fields(line); strings.HasPrefix(line, "  ") && len(words) > 0 {
			under[words[0]] = heading
		} else {
			heading = strings.TrimSpace(line)
		}
	}
	return under
}

func TestEveryVerbIsInAGroup(t *testing.T) {
	for lang, examples := range map[string]map[string]string{
		"id": {"case": "Penanganan kasus:", "run": "Menjalankan server:", "invite": "Federasi:", "restore": "Gangguan dan pemulihan:"},
		"en": {"case": "Casework:", "run": "Running a node:", "invite": "The federation:", "restore": "Disasters and recovery:"},
	} {
		under := headingsOfVerbs(outputOf(t, "--lang", lang, "help", "all"))
		for verb, want := range examples {
			if under[verb] != want {
				t.Errorf("%s: %s stands under %q, want %q", lang, verb, under[verb], want)
			}
		}
		root := newApp([]string{"--lang", lang}, nil, io.Discard, io.Discard).Root()
		root.InitDefaultHelpCmd()
		root.InitDefaultCompletionCmd()
		groups := map[string]bool{}
		for _, group := range root.Groups() {
			groups[group.Title] = true
		}
		for _, verb := range root.Commands() {
			if !groups[under[verb.Name()]] {
				t.Errorf("%s: serasi %s is in no group of the help: add it in addVerbs", lang, verb.Name())
			}
		}
	}
}

func TestHelpOpensWithTheTransferAndTheOperatorsCommands(t *testing.T) {
	want := []string{"handoff", "demo", "setup", "doctor", "watch", "backup", "restore", "invite", "upgrade"}
	for lang, usage := range map[string]string{"id": "Pemakaian:", "en": "Usage:"} {
		intro, rest, _ := strings.Cut(outputOf(t, "--lang", lang, "help", "all"), usage)
		var got []string
		for _, match := range regexp.MustCompile(`(?m)^  serasi (\S+)`).FindAllStringSubmatch(intro, -1) {
			got = append(got, match[1])
			if headingsOfVerbs(rest)[match[1]] == "" {
				t.Errorf("%s: the full list lacks %s", lang, match[1])
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: the help opens with %v, want %v", lang, got, want)
		}
	}
}

func TestTheHelpIsForAdminsFirst(t *testing.T) {
	const mostLines = 60
	help := outputOf(t, "--lang", "en", "help")
	if lines := strings.Count(help, "\n"); lines > mostLines || !strings.Contains(help, `"serasi help all"`) {
		t.Errorf("the help has %d lines, or does not lead to the other commands:\n%s", lines, help)
	}
	listed := map[string]bool{}
	for _, line := range regexp.MustCompile(`(?m)^  (?:also: +(.*)|(\S+) .*)$`).FindAllStringSubmatch(help, -1) {
		for name := range strings.SplitSeq(line[1]+line[2], ", ") {
			listed[name] = true
		}
	}
	root := englishRoot()
	root.InitDefaultCompletionCmd()
	waysIn := helpOf(t, "--lang", "en", "setup") + helpOf(t, "--lang", "en", "restore")
	for _, command := range root.Commands() {
		name := command.Name()
		isStep := regexp.MustCompile(`commands of their own: .*\b` + name + `[,.]`).MatchString(waysIn)
		isForAdmins := command.GroupID != "casework" && name != "bench"
		if isForAdmins && listed[name] == isStep {
			t.Errorf("%s must be either in the help, or named by setup or restore", name)
		}
		delete(listed, name)
	}
	if len(listed) > 0 {
		t.Errorf("the help lists commands that do not exist: %v", listed)
	}
}

func TestTheFirstHelpFitsOneScreen(t *testing.T) {
	const screenLines = 40
	for _, lang := range []string{"id", "en"} {
		for _, help := range []string{helpOf(t, "--lang", lang), outputOf(t, "--lang", lang)} {
			leadsOn := strings.Contains(help, "serasi doctor") && strings.Contains(help, `"serasi help"`)
			if strings.Count(help, "\n") > screenLines || !leadsOn {
				t.Errorf("%s: the help is too long, or does not lead on:\n%s", lang, help)
			}
		}
	}
}

// The translation replaces cobra's own words, so it would end in silence if cobra changed them.
func TestHelpIsIndonesianThroughout(t *testing.T) {
	id, en := outputOf(t, "--lang", "id", "help", "all"), outputOf(t, "--lang", "en", "help", "all")
	for _, verb := range [][]string{nil, {"case"}, {"doctor"}} {
		id += helpOf(t, append(verb, "--lang", "id")...)
		en += helpOf(t, append(verb, "--lang", "en")...)
	}
	for _, words := range []string{
		"Usage:", "Aliases:", "Available Commands:", "Global Flags:", "\nFlags:", "[command]", "[flags]", "more information",
		"list more commands",
		"Help about", "autocompletion", "help for", "(default ",
	} {
		if strings.Contains(id, words) || !strings.Contains(en, words) {
			t.Errorf("%q must be in the English help, and only there", words)
		}
	}
}

func englishRoot() *cobra.Command {
	return newApp([]string{"--lang", "en"}, nil, io.Discard, io.Discard).Root()
}

// commandsBelow returns all commands below parent, each before its own subcommands.
func commandsBelow(parent *cobra.Command) (all []*cobra.Command) {
	for _, cmd := range parent.Commands() {
		all = append(all, cmd)
		all = append(all, commandsBelow(cmd)...)
	}
	return all
}

func isSetting(f *pflag.Flag) bool {
	_, ok := f.Value.(*nodeconfig.FlagValue)
	return ok
}

func TestOnlyRunSetupAndConfigListTheSettings(t *testing.T) {
	var listing []string
	for _, cmd := range commandsBelow(englishRoot()) {
		lists := false
		cmd.Flags().VisitAll(func(f *pflag.Flag) { lists = lists || isSetting(f) && !f.Hidden })
		if lists {
			listing = append(listing, cmd.CommandPath())
		}
	}
	if want := []string{"serasi config check", "serasi config show", "serasi run", "serasi setup"}; !slices.Equal(listing, want) {
		t.Errorf("the settings are in the help of %q, want %q", listing, want)
	}
	for _, command := range []string{"support", "restore"} {
		help := helpOf(t, command, "--log-level", "debug") // an unknown flag would be refused before --help
		if strings.Contains(help, "--log-level") || !strings.Contains(help, "serasi run --help") {
			t.Errorf("the help of %s must leave the settings out, and say where they are:\n%s", command, help)
		}
	}
}

func TestTheVersionFlagPrintsWhatTheCommandDoes(t *testing.T) {
	for _, output := range []string{"table", "json"} {
		got, want := outputOf(t, "--version", "-o", output), outputOf(t, "version", "-o", output)
		if got != want {
			t.Errorf("--version -o %s prints %q, want %q", output, got, want)
		}
	}
}

func TestEveryExampleCanBeTyped(t *testing.T) {
	for line := range strings.Lines(examples) {
		typed, _, _ := strings.Cut(strings.TrimSpace(line), " > ")
		if typed == "" {
			continue
		}
		if err := parseCommandLine(typed); err != nil {
			t.Errorf("%s: %v", typed, err)
		}
	}
}

// parseCommandLine checks the command, the flags with their values, and the number of arguments. It runs nothing.
func parseCommandLine(line string) error {
	splitter := csv.NewReader(strings.NewReader(line)) // the examples quote as a CSV file does
	splitter.Comma = ' '
	words, err := splitter.Read()
	if err != nil {
		return err
	}
	cmd, rest, err := englishRoot().Find(words[1:])
	if err != nil {
		return err
	}
	if err := cmd.ParseFlags(rest); err != nil {
		return err
	}
	return cmd.ValidateArgs(cmd.Flags().Args())
}

func TestEachCommandOfTheGuidesTasksHasAnExample(t *testing.T) {
	root := englishRoot()
	pages := sourcefiles.Matching(t, "../../deploy/guide/manual/*.md")
	for _, name := range []string{
		"backup-peers", "circulars", "custody-proof", "forwarded-requests", "imports", "merging", "scripts", "threat-model",
	} {
		pages = append(pages, "../../deploy/guide/reference/"+name+".md")
	}
	used := map[*cobra.Command]string{}
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range printed(string(text)) {
			cmd, _, _ := root.Find(strings.Fields(line)[1:]) // an unknown word gives the root
			onlyGroups := cmd.HasSubCommands() && !strings.Contains(cmd.Use, " ")
			if !onlyGroups {
				used[cmd] = page
			}
		}
	}
	for cmd, page := range used {
		if !cmd.HasExample() {
			t.Errorf("%s uses %s: give it a line in examples.txt", page, cmd.CommandPath())
		}
	}
	if len(used) < 80 {
		t.Errorf("only %d commands found in the guide", len(used))
	}
}
