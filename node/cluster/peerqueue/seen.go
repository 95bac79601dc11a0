package peerqueue

import (
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

var seenRow = stored.Setting[time.Time]{ID: "courier time"} // in Settings

// seenTime is a clock that moves only while this node runs, so that neither a wrong wall clock
// nor days without power end a wait. It began at the wall time of its first use, so the times
// that earlier releases stored can be compared with it.
type seenTime struct {
	mu     sync.Mutex
	origin time.Time // what it showed when Config.Running was 0
}

func (c *Courier) seenNow(tx domain.Tx) (time.Time, error) {
	c.seen.mu.Lock()
	defer c.seen.mu.Unlock()
	if c.seen.origin.IsZero() {
		at := c.cfg.Clock().UTC().Round(0)
		if _, err := seenRow.Get(tx, &at); err != nil {
			return at, err
		}
		c.seen.origin = at.Add(-c.cfg.Running())
	}
	return c.seen.origin.Add(c.cfg.Running()), nil
}

// keepTime is seenNow for a time that will be stored: the next start goes on from it.
func (c *Courier) keepTime(tx domain.Tx) (time.Time, error) {
	now, err := c.seenNow(tx)
	if err != nil {
		return now, err
	}
	return now, seenRow.Put(tx, now)
}
