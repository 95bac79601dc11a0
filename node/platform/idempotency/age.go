package idempotency

import (
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// The age of a kept answer is counted in running time of the node, over all its
// processes. A clock that is put right between two tries of one write would make
// the first look a year old, and the write would be done twice. A node that is
// switched off at night keeps answers a little longer.

// livedRow is the row of Settings with the running time as of the last sweep.
var livedRow = stored.Setting[int64]{ID: "running time"}

// runningSeconds returns how many seconds the processes of this node have run so far, as
// far as what is stored tells.
func (b *Book) runningSeconds(tx domain.Tx) (int64, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.known {
		var last int64
		if _, err := livedRow.Get(tx, &last); err != nil {
			return 0, fmt.Errorf("read how long this node has run: %w", err)
		}
		err := replaysTable.Each(tx, domain.NodeOwner, "", func(_ string, o Outcome) error {
			last = max(last, o.Lived)
			return nil
		})
		if err != nil {
			return 0, fmt.Errorf("read how long this node has run: %w", err)
		}
		b.before, b.known = time.Duration(last)*time.Second, true
	}
	return int64((b.before + b.up()) / time.Second), nil
}

func (o Outcome) expired(lived int64) bool { return lived-o.Lived >= int64(keptFor/time.Second) }
