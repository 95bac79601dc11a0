package node

import (
	"context"
	"runtime/debug"
	"time"
)

// prepareUpTo is the most cases for which a node holds the month's report in memory before anybody asks.
const prepareUpTo = 250_000

// prepareReports keeps the months counted until ctx ends. Reports are right without it, but whoever
// asked first after a start or after days of work would wait for all cases to be read.
func (h housekeeper) prepareReports(ctx context.Context) {
	every := time.NewTicker(time.Hour)
	defer every.Stop()
	for {
		if n := h.index.Len(); n > 1000 && n <= prepareUpTo {
			if err := h.reports.Prepare(ctx); err != nil && ctx.Err() == nil {
				h.folder.Log.Error("the months could not be counted", "err", err)
			}
			debug.FreeOSMemory() // decoding the cases took as much as is kept of them
		}
		select {
		case <-ctx.Done():
			return
		case <-every.C:
		}
	}
}
