package national

import (
	"context"
	"crypto/ed25519"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Plant stores a statement as a faulty or hostile node would, whatever it says and whoever signs it.
func (s *Service) Plant(ctx context.Context, st Statement, key ed25519.PrivateKey) error {
	t, err := sign(st, key)
	if err != nil {
		return err
	}
	s.untold.Store(true)
	return s.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		if err := keep(tx, st, t); err != nil {
			return err
		}
		return tx.Put(table.Settings, casework.NodeOwner, noticeRow, string(st.Month)+"/"+t.id())
	})
}
