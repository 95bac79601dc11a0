package member

import (
	"encoding/hex"

	"serasi/node/domain"
	"serasi/replication/ledger"
)

// Incarnations names the incarnation of each balai in the ledger; "" for one that is no member
// any more. It is nil while the ledger here may be an old one, as it is after a restore.
func (m *Member) Incarnations() (all map[domain.BalaiCode]string) {
	c := m.Connection()
	if c == nil || !m.deps.Handoffs.Level() {
		return nil
	}
	err := c.ledger.View(func(v ledger.View) error {
		if self, _ := v.Member(c.id.Code); self.Raft != c.id.Raft || self.Standing.Out() {
			return nil
		}
		all = map[domain.BalaiCode]string{}
		for _, balai := range v.Members() {
			incarnation := hex.EncodeToString(balai.Raft[:])
			if balai.Standing.Out() || balai.Standing == ledger.Merged {
				incarnation = ""
			}
			all[domain.BalaiCode(balai.Code)] = incarnation
		}
		return nil
	})
	if err != nil {
		m.log.Debug("the members cannot be read", "err", err)
	}
	return all
}
