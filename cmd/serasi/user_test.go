package main

import (
	"bytes"
	"strings"
	"testing"

	"serasi/node/nodetest"
)

func TestUserEnableShowsTheNewState(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	token := tokenOf(t, b, "admin")
	for _, verb := range []string{"disable", "enable"} {
		var out bytes.Buffer
		args := []string{"--lang", "en", "--url", b.URL(), "--token-file", token, "user", verb, "desk"}
		code := run(t.Context(), args, strings.NewReader(""), &out, &out)
		if code != exitGood || strings.Contains(out.String(), "disabled") != (verb == "disable") {
			t.Errorf("user %s ended with %d:\n%s", verb, code, &out)
		}
	}
}
