package link

import (
	"bytes"
	"testing"
)

func FuzzRelayRequest(f *testing.F) {
	f.Add(relayRequest{want: wantCall, to: "SOE", onward: true, proof: []byte("undangan")}.encode())
	f.Add(relayRequest{want: wantAnswer, ticket: 7}.encode())
	f.Fuzz(func(t *testing.T, b []byte) {
		if p, err := parseRelayRequest(b); err == nil && !bytes.Equal(p.encode(), b) {
			t.Errorf("%x is read as %+v", b, p)
		}
	})
}
