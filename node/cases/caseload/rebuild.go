package caseload

import (
	"context"
	"fmt"
	"slices"

	"serasi/node/domain"
)

// Rebuild reads all cases into the index, and then what waits. It is for small stores, such as the practice
// ground: a node fills its indexes through package memindex. progress, which may be nil, hears how many cases
// are in. Cases that do not open are left out: all others can be found, and the error says how many cannot.
func (cs *Cases) Rebuild(ctx context.Context, progress func(done int)) error {
	if progress == nil {
		progress = func(int) {}
	}
	var lost []error
	err := cs.FillIndex(func() error {
		var entries []domain.Entry
		var err error
		if entries, lost, err = cs.indexer.ReadEntries(ctx); err != nil {
			return err
		}
		defer progress(len(entries) + len(lost))
		return cs.cfg.Index.Load(slices.Values(entries))
	})
	if err != nil {
		return err
	}
	if len(lost) > 0 {
		return fmt.Errorf("rebuild the index: %d cases do not open: %w", len(lost), lost[0])
	}
	cs.taskIndex.Stale() // earlier answers may have missed doubles
	return cs.taskIndex.Refresh(ctx)
}

// FillIndex runs load, which puts all cases into the index, and then corrects those that were written
// meanwhile. Other use cases go on; lists are Partial until it is done. A second call waits for the first.
func (cs *Cases) FillIndex(load func() error) error { return cs.indexer.Fill(load) }
