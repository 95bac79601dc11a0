package main

import (
	"bytes"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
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
		under := headingsOfVerbs(outputOf(t, "--lang", lang, "help"))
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

func TestHelpOpensWithTheOperatorsCommands(t *testing.T) {
	want := []string{"demo", "setup", "doctor", "watch", "backup", "restore", "invite", "upgrade"}
	for lang, usage := range map[string]string{"id": "Pemakaian:", "en": "Usage:"} {
		intro, rest, _ := strings.Cut(outputOf(t, "--lang", lang, "help"), usage)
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
	id, en := outputOf(t, "--lang", "id", "help"), outputOf(t, "--lang", "en", "help")
	for _, verb := range [][]string{nil, {"case"}, {"doctor"}} {
		id += helpOf(t, append(verb, "--lang", "id")...)
		en += helpOf(t, append(verb, "--lang", "en")...)
	}
	for _, words := range []string{
		"Usage:", "Aliases:", "Available Commands:", "Global Flags:", "\nFlags:", "[command]", "[flags]", "more information",
		"list all commands",
		"Help about", "autocompletion", "help for", "(default ",
	} {
		if strings.Contains(id, words) || !strings.Contains(en, words) {
			t.Errorf("%q must be in the English help, and only there", words)
		}
	}
}
