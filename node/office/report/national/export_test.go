package national

import (
	"context"
	"crypto/ed25519"

	"serasi/node/domain"
)

// Plant stores a statement as a faulty or hostile node would, whatever it says and whoever signs it.
func (s *Service) Plant(ctx context.Context, st Statement, key ed25519.PrivateKey) error {
	t, err := sign(st, key)
	if err != nil {
		return err
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.publish(tx, st, t) })
}
