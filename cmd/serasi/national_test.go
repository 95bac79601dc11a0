package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"serasi/node/nodetest"
)

func TestTheCountryFromTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	token := tokenOf(t, b, "head")
	say := func(want int, line, words string) string {
		t.Helper()
		var out, said bytes.Buffer
		args := append([]string{"--no-input", "--lang", "en", "--url", b.URL(), "--token-file", token}, strings.Fields(line)...)
		if code := run(t.Context(), args, strings.NewReader(""), &out, &said); code != want || !regexp.MustCompile(words).MatchString(out.String()+said.String()) {
			t.Fatalf("serasi %s: exit code %d, want %d and %q:\n%s%s", line, code, want, words, &out, &said)
		}
		return out.String()
	}
	write := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	blank := say(0, "national file 2026-01 --blank", "Sentra Efata")
	write("t.csv", strings.NewReplacer("Efata;53.71", "Efata;53.71;40;12;3;49", "Meohai;74.71", "Meohai;74.71;10;5;5;11").Replace(blank))
	say(0, "national enter 2026-01 t.csv", `Efata +entered +SRK +1 +40 +>=9 +\? +49\n.*Meohai +does not add up`)
	say(0, "national withdraw 2026-01 meohai", "")
	say(0, "national own 2026-01", "has not left yet")
	var shown struct{ Fingerprint string }
	if err := json.Unmarshal([]byte(say(0, "national show -o json", "1 of 31 balai")), &shown); err != nil {
		t.Fatal(err)
	}
	file := say(0, "national file 2026-01 --format signed", "serasi-national/1")
	write("month.json", file)
	write("changed.json", strings.Replace(file, `\"n\":49`, `\"n\":94`, 1))
	write("keys", say(0, "--dir "+b.Dir+" letter roster", "SRK"))
	write("others", fmt.Sprintf("SRK %064d\n", 1))
	c.Check()
	b.Stop()

	say(0, "national verify month.json", `(?s)TOTAL[ -]+40 +>=9 +\? +49.*3 signatures fit.*was not checked`)
	say(0, "national verify month.json --roster keys --fingerprint "+shown.Fingerprint, "Genuine")
	say(exitFailed, "national verify month.json --roster others", "not on the roster: SRK")
	say(exitFailed, "national verify month.json --fingerprint 0000", "holds other reports")
	say(exitFailed, "national verify changed.json --roster keys", "was changed")
	say(exitFailed, "national verify t.csv", "no file of signed months")
}
