package main

import (
	"bytes"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
)

func TestUserEnableShowsTheNewState(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	token := tokenOf(t, b, "admin")
	for _, verb := range []string{"disable", "enable"} {
		var out bytes.Buffer
		args := []string{"--lang", "en", "--url", b.URL(), "--token-file", token, "user", verb, "desk"}
		code := run(t.Context(), args, strings.NewReader(""), &out, &out)
		if code != exit.OK || strings.Contains(out.String(), "disabled") != (verb == "disable") {
			t.Errorf("user %s ended with %d:\n%s", verb, code, &out)
		}
	}
}

func TestUserAddRefusesAGrantAndNamesWhoGivesIt(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	args := []string{"--lang", "en", "--no-input", "--url", b.URL(), "--token-file", tokenOf(t, b, "admin")}
	args = append(args, "user", "add", "tono", "--name", "Tono", "--role", "pekerja sosial")
	var out bytes.Buffer
	code := run(t.Context(), append(args, "--grant", "HIV"), strings.NewReader(""), &out, &out)
	for _, want := range []string{"without --grant", "kepala balai", "/izin"} {
		if code != exit.Usage || !strings.Contains(out.String(), want) {
			t.Errorf("ended with %d, want %d and %q:\n%s", code, exit.Usage, want, &out)
		}
	}
	// The login is still free, so the refusal made no account.
	if code := run(t.Context(), args, strings.NewReader(""), &out, &out); code != exit.OK {
		t.Errorf("without --grant it ended with %d:\n%s", code, &out)
	}
}
