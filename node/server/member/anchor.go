package member

import (
	"encoding/hex"

	"serasi/node/platform/access"
	"serasi/replication/ledger"
)

// AuditAnchors returns what the ledger has recorded of this node's audit trail, the oldest first. It is
// empty after a restore until the node has rejoined: the ledger then knows the trail of the machine before.
func (m *Member) AuditAnchors() (all []access.Anchor, err error) {
	c := m.Connection()
	if c == nil {
		return nil, nil
	}
	err = c.ledger.View(func(v ledger.View) error {
		if self, _ := v.Member(c.id.Code); self.Raft != c.id.Raft {
			return nil
		}
		for _, a := range v.Anchors(c.id.Code) {
			all = append(all, access.Anchor{Lines: a.Count, Hash: hex.EncodeToString(a.Head[:])})
		}
		return nil
	})
	return all, err
}
