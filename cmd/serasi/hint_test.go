package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
)

func TestTheHintForAnUnknownNameCanBeTyped(t *testing.T) {
	emptyNode := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "{}") }))
	defer emptyNode.Close()
	serasi := func(line string) (int, string) {
		var said strings.Builder
		args := append([]string{"--lang", "en", "--url", emptyNode.URL, "--token-file", "-"}, strings.Fields(line)...)
		code := run(t.Context(), args, strings.NewReader("token\n"), io.Discard, &said)
		return code, said.String()
	}
	for _, line := range []string{"course show X", "device show X", "directory show X", "site drop X"} {
		_, said := serasi(line)
		_, hint, found := strings.Cut(said, "See: serasi ")
		if !found {
			t.Fatalf("%s gives no hint: %s", line, said)
		}
		if code, said := serasi(hint); code != exit.OK {
			t.Errorf("the hint %q ends with code %d: %s", hint, code, said)
		}
	}
}
