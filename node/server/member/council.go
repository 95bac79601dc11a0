package member

import (
	"encoding/hex"

	"serasi/node/cluster/multisig"
	"serasi/replication/ledger"
)

// Council returns the officers as this node's ledger has them now.
func (m *Member) Council() (c multisig.Council, err error) {
	err = m.view(func(_ *FederationRuntime, v ledger.View) error {
		if state, founded := v.Realm(); founded {
			c = multisig.Council{Federation: state.ID.String(), K: int(state.K), Sitting: state.Head.String()}
			for _, key := range state.Officers {
				c.Officers = append(c.Officers, hex.EncodeToString(key))
			}
		}
		return nil
	})
	return c, err
}

type cachedSittings struct {
	council, setBack ledger.Hash
	all              multisig.Sittings
}

// Sittings returns the sittings of the council, up to today's. Callers share the result.
func (m *Member) Sittings() (all multisig.Sittings, err error) {
	err = m.view(func(_ *FederationRuntime, v ledger.View) error {
		state, _ := v.Realm()
		setBack := v.HeadFor(ledger.SetBack, ledger.FederationSubject())
		if cached := m.history.sittings.Load(); cached != nil && cached.council == state.Head && cached.setBack == setBack {
			all = cached.all
			return nil
		}
		for i, s := range v.Sittings() {
			sitting := multisig.Sitting{ID: s.Head.String(), K: int(s.K), BySwitch: s.BySwitch}
			if i > 0 {
				sitting.Began = s.Began.Time().UTC()
			}
			all = append(all, sitting)
		}
		m.history.sittings.Store(&cachedSittings{state.Head, setBack, all})
		return nil
	})
	return all, err
}
