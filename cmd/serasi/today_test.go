package main

import (
	"bytes"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
)

// What waits is told in the words of the pages, and nobody but who is waited for hears it.
func TestTodayTellsWhatWaits(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	b, other := c.Of("SRK"), c.Of("MGL")
	b.EnterDecree()
	as := func(login string, args ...string) string {
		var out, said bytes.Buffer
		args = append([]string{"--no-input", "--url", b.URL(), "--token-file", tokenOf(t, b, login)}, args...)
		if code := run(t.Context(), args, strings.NewReader(""), &out, &said); code != exit.OK {
			t.Fatalf("exit code %d: %s", code, said.String())
		}
		return out.String() + said.String()
	}
	today := func(login string, args ...string) string { return as(login, append(args, "today")...) }
	if said := today("head", "--lang", "id"); !strings.Contains(said, "Tidak ada yang menunggu") {
		t.Errorf("with nothing to do the head reads %q", said)
	}
	for _, name := range []string{"Sulastri", "Paimin"} {
		b.WaitStage(other.Offer(other.Open(name, nil).ID, "SRK", nil).ID, "offered")
	}
	for lang, want := range map[string]string{"id": "Jawab rujukan", "en": "Answer a referral"} {
		if said := today("head", "--lang", lang); strings.Count(said, want) != 2 || !strings.Contains(said, "MGL") {
			t.Errorf("in %s the head reads %q", lang, said)
		}
		if said := today("desk", "--lang", lang); strings.Contains(said, want) {
			t.Errorf("in %s the counter reads %q", lang, said)
		}
	}
	if said := today("head", "--limit", "1", "--lang", "en"); strings.Count(said, "Answer a referral") != 1 || !strings.Contains(said, "--cursor") {
		t.Errorf("a page of one is %q", said)
	}
	if said := as("desk", "--lang", "en", "case", "open", "--name", "Wulan", "--urgency", "24h", "--basis", "vital interest", "--ppks", "16"); !strings.Contains(said, "Told: Uji head") {
		t.Errorf("after a secret emergency the counter reads %q", said)
	}
	if said := today("head", "--lang", "en"); !strings.Contains(said, "W. · Confidential case · This case has no lead") ||
		strings.Contains(said, "Wulan") {
		t.Errorf("of a secret emergency the head reads %q", said)
	}
}
