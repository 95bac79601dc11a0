package member

import (
	"serasi/node/domain"
	"serasi/node/referrals/merger"
	"serasi/replication/ledger"
)

// Successors returns who has merged into whom, or nil while the ledger cannot be read.
func (m *Member) Successors() map[domain.BalaiCode]merger.Member {
	all := map[domain.BalaiCode]merger.Member{}
	err := m.ledger.View(func(v ledger.View) error {
		for _, balai := range v.Members() {
			all[domain.BalaiCode(balai.Code)] = merger.Member{Successor: domain.BalaiCode(balai.Successor), IsOut: balai.Standing.Out()}
		}
		return nil
	})
	if err != nil {
		return nil // the ledger's own health check reports it
	}
	return all
}
