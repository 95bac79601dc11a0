package link

import (
	"bytes"
	"testing"
)

func FuzzPlea(f *testing.F) {
	f.Add(plea{want: wantCall, to: "SOE", onward: true, proof: []byte("undangan")}.encode())
	f.Add(plea{want: wantAnswer, ticket: 7}.encode())
	f.Fuzz(func(t *testing.T, b []byte) {
		if p, err := parsePlea(b); err == nil && !bytes.Equal(p.encode(), b) {
			t.Errorf("%x is read as %+v", b, p)
		}
	})
}
