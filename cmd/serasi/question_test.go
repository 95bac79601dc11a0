package main

import (
	"bytes"
	"context"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/domain"
	questions "serasi/node/office/answers"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
)

var _ = addAsking(map[string]askingVerb{
	"handoff all":         {access.WatchHandoffs, ""},
	"handoff flows":       {access.CountHandoffs, ""},
	"question list":       {access.ReadNational, ""},
	"question attributes": {access.ReadNational, ""},
	"question show":       {access.ReadNational, questions.InCareID},
	"question file":       {access.ReadNational, questions.InCareID},
	"question own":        {domain.ReadReport, questions.InCareID},
	"question agree":      {domain.SignReport, questions.InCareID + " 00"},
	"question refuse":     {domain.SignReport, questions.InCareID},
})

// A commandLine types commands in English as the head of one balai.
type commandLine struct {
	t     *testing.T
	flags []string
}

func headsCommandLine(t *testing.T, b *nodetest.Balai) commandLine {
	return commandLine{t, []string{"--no-input", "--lang", "en", "--url", b.URL(), "--token-file", tokenOf(t, b, "head")}}
}

func (l commandLine) output(want int, line string) string {
	l.t.Helper()
	var out bytes.Buffer
	if code := run(l.t.Context(), append(strings.Fields(line), l.flags...), strings.NewReader(""), &out, &out); code != want {
		l.t.Fatalf("serasi %s: exit code %d, want %d:\n%s", line, code, want, &out)
	}
	return out.String()
}

// find returns the last group of a pattern in what a command prints.
func (l commandLine) find(line, pattern string) string {
	l.t.Helper()
	out := l.output(exit.OK, line)
	found := regexp.MustCompile(pattern).FindStringSubmatch(out)
	if found == nil {
		l.t.Fatalf("serasi %s prints nothing like %q:\n%s", line, pattern, out)
	}
	return found[len(found)-1]
}

func TestAQuestionFromTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK")
	head := headsCommandLine(t, c.Of("SRK"))
	head.find("question attributes", `sex +Sex +L, P`)
	head.output(exit.Usage, "question ask by=village --title Desa --request desa.permintaan")
	head.output(exit.OK, "question ask by=sex --title Gender --request tanya.permintaan")
	if _, err := os.Stat("tanya.permintaan"); err != nil {
		t.Error(err)
	}

	id := c.Of("SRK").Ask("Usia", "by=age-group&by=sex", "week")[:8]
	head.find("question list", id+` +open +week +0 / 1`)
	hash := head.find("question own "+id, `question agree \w+ (\w+)`)
	if said := head.output(exit.OK, "question agree "+id+" "+hash); strings.Contains(said, "Nothing was changed") {
		t.Errorf("the first agreement says:\n%s", said)
	}
	c.WaitFor("the sum", func() bool { return strings.Contains(head.output(exit.OK, "question show "+id), "1 of 1 balai") })
	head.find("question show "+id, `ALL( +0\.\.4){4}\n`)
	head.find("question file "+id, `Usia;;All;All;0;4;1;1|Usia,,All,All,0,4,1,1`)
	head.output(exit.OK, "question refuse "+id)
	c.WaitFor("the refusal", func() bool { return strings.Contains(head.output(exit.OK, "question list"), "refused") })
}

// stopAt ends a command once it has printed a word.
type stopAt struct {
	word    string
	stop    context.CancelFunc
	printed strings.Builder
}

func (s *stopAt) Write(text []byte) (int, error) {
	if bytes.Contains(text, []byte(s.word)) {
		s.stop()
	}
	return s.printed.Write(text)
}

func TestAllHandoffsFromTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	head := headsCommandLine(t, srk)
	id := mgl.Offer(mgl.Open("Rizal", nil).ID, "SRK", nil).ID
	srk.WaitStage(id, "offered")
	head.find("handoff all", `transfer +MGL > SRK +offered .* SRK`)
	head.find("handoff flows --by month", `MGL > SRK +1 +0 +0 +0`)

	follow := func(word string, flags ...string) string {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		out := &stopAt{word: word, stop: stop}
		run(ctx, slices.Concat([]string{"handoff", "list", "--follow"}, flags, head.flags), strings.NewReader(""), out, out)
		return out.printed.String()
	}
	out := follow("offered")
	cursor := regexp.MustCompile(`--after (\w+)`).FindStringSubmatch(out)
	if cursor == nil {
		t.Fatalf("--follow ends without its cursor:\n%s", out)
	}
	srk.Act(id, "decline", map[string]any{"reason": "penuh"})
	if out := follow(`"declined"`, "--after", cursor[1], "-o", "json"); !strings.Contains(out, `"stage":"declined"`) {
		t.Errorf("--after prints:\n%s", out)
	}
}
