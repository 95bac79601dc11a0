package member

import (
	"encoding/hex"

	"serasi/node/council"
	"serasi/replication/ledger"
)

// Council returns the officers as this node's ledger has them now.
func (m *Member) Council() (c council.Council, err error) {
	err = m.view(func(_ *Connection, v ledger.View) error {
		if realm, founded := v.Realm(); founded {
			c = council.Council{Federation: realm.ID.String(), K: int(realm.K), Sitting: realm.Head.String()}
			for _, key := range realm.Officers {
				c.Officers = append(c.Officers, hex.EncodeToString(key))
			}
		}
		return nil
	})
	return c, err
}
