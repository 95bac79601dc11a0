package rowcache

import (
	"maps"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// Rows keeps decoded the rows that the node owns in one table, for a list that many ask for often.
// The zero value is ready, and many goroutines may use it.
type Rows[R any] struct {
	kept    Extracts[R, R]
	ordered []*R   // kept.mu guards it and the moment
	sorted  Moment // at which ordered was made
}

// All returns the rows in the order of their ids, exactly as tx has them. The caller must change
// neither them nor the list. Every call must pass the same t.
func (x *Rows[R]) All[X domain.Tx](tx X, t stored.ReadOnly[R]) ([]*R, error) {
	if list, exact, err := fromMemory(x, tx, t); err != nil || exact {
		return list, err
	}
	rows, err := t.Rows(tx, domain.NodeOwner)
	list := make([]*R, len(rows))
	for i := range rows {
		list[i] = &rows[i]
	}
	return list, err
}

func fromMemory[R any](x *Rows[R], tx domain.Tx, t stored.ReadOnly[R]) (list []*R, exact bool, err error) {
	h, ok := tx.(History)
	if !ok || h.Moment() == 0 {
		return nil, false, nil
	}
	x.kept.mu.Lock()
	defer x.kept.mu.Unlock()
	if err := catchUp(&x.kept, tx, t, func(row R) *R { return &row }); err != nil {
		return nil, false, err
	}
	if x.sorted == 0 || x.sorted > x.kept.moment || x.sorted < x.kept.moment && !h.UnchangedSince(t.Name, uint64(x.sorted)) {
		x.ordered = make([]*R, 0, len(x.kept.byID))
		for _, id := range slices.Sorted(maps.Keys(x.kept.byID)) {
			x.ordered = append(x.ordered, x.kept.byID[id])
		}
	}
	x.sorted = x.kept.moment
	return x.ordered, x.kept.moment == MomentOf(tx) || h.UnchangedSince(t.Name, h.Moment()), nil
}
