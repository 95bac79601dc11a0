package rowcache

import (
	"maps"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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
func (x *Rows[R]) All(tx domain.Tx, t table.Name) ([]*R, error) {
	if list, exact, err := x.fromMemory(tx, t); err != nil || exact {
		return list, err
	}
	rows, err := stored.Rows[R](tx, t, domain.NodeOwner)
	list := make([]*R, len(rows))
	for i := range rows {
		list[i] = &rows[i]
	}
	return list, err
}

func (x *Rows[R]) fromMemory(tx domain.Tx, t table.Name) (list []*R, exact bool, err error) {
	h, ok := tx.(History)
	if !ok || h.Moment() == 0 {
		return nil, false, nil
	}
	x.kept.mu.Lock()
	defer x.kept.mu.Unlock()
	if err := x.kept.catchUp(tx, t, func(row R) *R { return &row }); err != nil {
		return nil, false, err
	}
	if x.sorted == 0 || x.sorted > x.kept.moment || x.sorted < x.kept.moment && !h.UnchangedSince(t, uint64(x.sorted)) {
		x.ordered = make([]*R, 0, len(x.kept.byID))
		for _, id := range slices.Sorted(maps.Keys(x.kept.byID)) {
			x.ordered = append(x.ordered, x.kept.byID[id])
		}
	}
	x.sorted = x.kept.moment
	return x.ordered, x.kept.moment == MomentOf(tx) || h.UnchangedSince(t, h.Moment()), nil
}
