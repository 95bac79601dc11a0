package transport

import (
	"bytes"
	"testing"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

func FuzzPreamble(f *testing.F) {
	f.Add(preamble{federation: ledger.Hash{1}, raft: ledger.RaftID{2}, Position: fsm.Position{Term: 3, Last: 4, Floor: 5}}.encode())
	f.Add([]byte(preambleMagic))
	f.Fuzz(func(t *testing.T, b []byte) {
		p, err := decodePreamble(b)
		if err == nil && !bytes.Equal(p.encode(), b) {
			t.Errorf("%x decodes, and encodes to %x", b, p.encode())
		}
	})
}
