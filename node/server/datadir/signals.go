package datadir

import (
	"time"

	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/loop"
)

// PulseRow is written twice a minute, so after a power cut it says until when the node ran.
var PulseRow = stored.Setting[time.Time]{ID: "pulse"}

func newSignal(cfg Config) *loop.Signal {
	return &loop.Signal{Fallback: 10 * max(cfg.Tuning.GossipInterval, 0)} // demos and tests move their clocks, which rings nothing
}

// ringAtWrites wakes the loops of the node at each write.
func (f *Folder) ringAtWrites() {
	f.DB.Watch(func(t table.Name, _, id string) {
		if t != table.Settings || id != PulseRow.ID {
			f.RingChange()
		}
	})
}

// RingChange wakes the loops that follow the store or the ledger.
func (f *Folder) RingChange() {
	f.Changes.Ring()
	f.News.Ring()
}
