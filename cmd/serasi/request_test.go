package main

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
)

func TestARequestIsPrintedWithTheWarningsOfItsPage(t *testing.T) {
	for want, r := range map[string]client.PublicRequest{
		"BKS":     {From: "BKS", Recalled: true},
		"GWA":     {Bounced: "GWA"},
		"petugas": {Complaint: true, Said: client.Submission{Topic: "petugas"}},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _ = terminal.WriteJSON(w, r) }))
		t.Cleanup(server.Close)
		var out, said strings.Builder
		args := []string{"--url", server.URL, "--token-file", "-", "request", "show", strings.Repeat("a", 32)}
		code := run(t.Context(), args, strings.NewReader("token\n"), &out, &said)
		if code != exit.OK || !strings.Contains(out.String(), want) {
			t.Errorf("no %s in %q: exit code %d: %s", want, &out, code, &said)
		}
	}
}
