package datadir

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
)

// ChangeBehind changes what the node remembers of later work at its backup peers. If that gives the work up, its
// time is recorded as a gap. If it shows a revert that the node did not know of, access is suspended.
func (f *Folder) ChangeBehind(ctx context.Context, change func(*restorestate.Behind)) error {
	return f.DB.Update(ctx, func(tx domain.Tx) error {
		b, err := restorestate.BehindOf(tx)
		if err != nil {
			return err
		}
		wasOpen, rankBefore := b.IsOpen(), b.Rank
		change(&b)
		if b.IsOpen() && !wasOpen {
			b.From = f.Trail().LastBefore(tx, b.Gap().To)
		}
		if isNewRevert := b.IsOpen() && (!wasOpen || b.Rank > rankBefore); isNewRevert {
			if err := f.Trail().SuspendBehind(tx, b.Gap()); err != nil {
				return err
			}
		}
		if wasOpen && b.GivenUp {
			if err := restorestate.AddGap(tx, b.Gap()); err != nil {
				return err
			}
		}
		return restorestate.BehindRow.Put(tx, b)
	})
}
