package report

import (
	"context"
	"log/slog"
	"runtime/debug"
	"time"

	"serasi/node/platform/loop"
)

// prepareUpTo is the most cases for which a node holds the month's report in memory before anybody asks.
const prepareUpTo = 250_000

// A Preparer keeps the months counted. Reports are right without it, but whoever asked first after
// days of work would wait for all cases to be read.
type Preparer struct {
	Service *Service
	Cases   func() int // how many the balai has
	Log     *slog.Logger
}

// isWorthIt is false for so few cases that counting them takes no time worth saving.
func (p *Preparer) isWorthIt() bool { n := p.Cases(); return n > 1000 && n <= prepareUpTo }

// Run waits until started is closed, and then counts until ctx ends.
func (p *Preparer) Run(ctx context.Context, started <-chan struct{}) {
	<-started
	for range loop.Every(ctx, time.Hour, nil) {
		if !p.isWorthIt() {
			continue
		}
		if err := p.Service.Prepare(ctx); err != nil && ctx.Err() == nil {
			p.Log.Error("the months could not be counted", "err", err)
		}
		debug.FreeOSMemory() // counting took as much as is kept of the cases
	}
}
