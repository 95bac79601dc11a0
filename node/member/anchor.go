package member

import (
	"encoding/hex"

	"serasi/node/access"
	"serasi/replication/ledger"
)

// AuditAnchor returns what the ledger last recorded of this node's audit trail. It is zero if there is nothing,
// and after a restore until the node has rejoined: the ledger then knows the trail of the machine before.
func (m *Member) AuditAnchor() (anchor access.Anchor, err error) {
	c := m.Connection()
	if c == nil {
		return anchor, nil
	}
	err = c.ledger.View(func(v ledger.View) error {
		if self, found := v.Member(c.id.Code); found && self.Raft == c.id.Raft {
			anchor = access.Anchor{Lines: self.Audit.Count, Hash: hex.EncodeToString(self.Audit.Head[:])}
		}
		return nil
	})
	return anchor, err
}
