package main

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/federation/rpc"
	"serasi/node/tests/nodetest"
)

// The inviter's address answers, and is no node; the proxy refuses, and join says so.
func TestJoinDialsThroughTheProxyOfItsFlag(t *testing.T) {
	inEmptyFolder(t)
	inviter := httptest.NewServer(http.NotFoundHandler())
	defer inviter.Close()
	at := inviter.Listener.Addr().String()
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodConnect || r.Host != at {
			t.Errorf("the proxy was asked %s %s", r.Method, r.Host)
		}
		w.WriteHeader(http.StatusForbidden)
	}))
	defer proxy.Close()
	invitation, err := rpc.Invitation{
		Federation: [32]byte{1}, Inviter: "SRK", Endpoints: []string{at}, Seed: rpc.NewSeed(), Code: "MGL", Expires: time.Now().Add(time.Hour),
	}.Encode()
	if err != nil {
		t.Fatal(err)
	}
	for setting, want := range map[string]string{proxy.URL: "refused to connect to " + at, "proksi": "must be http://"} {
		var out bytes.Buffer
		args := []string{"--lang", "en", "--no-input", "--dir", t.TempDir(), "join", invitation, "--zone", "WIB", "--rehearsal", "--dial-proxy", setting}
		args = append(args, "--listen", nodetest.FreePort(t), "--people", nodetest.FreePort(t))
		if code := run(t.Context(), args, strings.NewReader(""), &out, &out); code == exit.OK || !strings.Contains(out.String(), want) {
			t.Errorf("with %s it ended with %d:\n%s", setting, code, &out)
		}
	}
}
