package main

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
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
	var parts struct{ Federation string }
	if err := json.Unmarshal([]byte(file), &parts); err != nil {
		t.Fatal(err)
	}
	write("bare.json", strings.Replace(file, `"keyHistory"`, `"other"`, 1))
	write("forged.json", signedByAStranger(t, file))
	c.Check()
	b.Stop()

	say(0, "national verify month.json", `(?s)TOTAL[ -]+40 +>=9 +\? +49.*3 signatures fit.*was not checked`)
	say(0, "national verify month.json --fingerprint "+shown.Fingerprint, "Genuine")
	say(0, "national verify month.json --federation "+parts.Federation, "Genuine")
	say(exit.Failed, "national verify month.json --federation "+strings.Repeat("0", 40), "another federation")
	say(exit.Usage, "national verify month.json --federation=", "40 or 64")
	say(exit.Failed, "national verify bare.json", "history of keys")
	say(exit.Failed, "national verify forged.json --federation "+parts.Federation, "a key that this balai never had")
	say(exit.Failed, "national verify month.json --fingerprint 0000", "holds other reports")
	say(exit.Failed, "national verify changed.json", "was changed")
	say(exit.Failed, "national verify t.csv", "no file of signed months")
}

// signedByAStranger returns the file with a first statement whose signature fits, but whose key is nobody's.
func signedByAStranger(t *testing.T, file string) string {
	var parts struct {
		Statements []struct{ Text, Key, Signature string }
	}
	if err := json.Unmarshal([]byte(file), &parts); err != nil {
		t.Fatal(err)
	}
	s, key := parts.Statements[0], ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	file = strings.Replace(file, s.Key, hex.EncodeToString(key[ed25519.SeedSize:]), 1)
	return strings.Replace(file, s.Signature, hex.EncodeToString(ed25519.Sign(key, []byte("SERASI national month v1\x00"+s.Text))), 1)
}
