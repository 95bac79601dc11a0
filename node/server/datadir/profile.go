package datadir

import (
	"context"

	"serasi/node/referrals/directory"
)

// CreateProfile writes the first profile of a new node. If which is nil, the balai is asked for its name later.
func (f *Folder) CreateProfile(ctx context.Context, id Identity, which *directory.BalaiIdentity) (err error) {
	p := directory.NewProfile(id.Balai(), id.Zone)
	if which != nil {
		named := *which
		named.Zone = id.Zone
		if p, err = p.WithIdentity(named); err != nil {
			return err
		}
	}
	return f.SaveSetting(ctx, directory.ProfileRow, p)
}
