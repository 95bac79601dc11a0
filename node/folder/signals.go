package folder

import (
	"serasi/node/casework/table"
	"serasi/node/loop"
)

// PulseRow is written twice a minute, so after a power cut it says until when the node ran.
const PulseRow = "pulse"

// ringAtWrites makes the signals by which the loops of the node wake.
func (f *Folder) ringAtWrites() {
	fallback := 10 * max(f.Config.Tuning.GossipInterval, 0) // demos and tests move their clocks, which rings nothing
	f.Changes, f.News = &loop.Signal{Fallback: fallback}, &loop.Signal{Fallback: fallback}
	f.DB.Watch(func(t table.Name, _, id string) {
		if t != table.Settings || id != PulseRow {
			f.RingChange()
		}
	})
}

// RingChange wakes the loops that follow the store or the ledger.
func (f *Folder) RingChange() {
	f.Changes.Ring()
	f.News.Ring()
}
