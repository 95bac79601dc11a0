package report

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"runtime/debug"
	"time"

	"serasi/node/casework"
	"serasi/node/loop"
)

// prepareUpTo is the most cases for which a node holds the month's report in memory before anybody asks.
const prepareUpTo = 250_000

// Aside is what node/store keeps from a stop to the next start.
type Aside interface {
	PutAside(context.Context, func(casework.Tx, io.Writer) error) error
	TakeAside() (content []byte, moment uint64)
}

// A Preparer keeps the months counted, also across a stop. Reports are right without it, but whoever
// asked first after a start or after days of work would wait for all cases to be read.
type Preparer struct {
	Service *Service
	Aside   Aside
	Program func() ([]byte, error) // see Service.PutAside
	Cases   func() int             // how many the balai has
	Log     *slog.Logger

	resumed bool
}

// isWorthIt is false for so few cases that counting them takes no time worth saving.
func (p *Preparer) isWorthIt() bool { n := p.Cases(); return n > 1000 && n <= prepareUpTo }

// Resume takes up what the last stop put aside, if it still holds. It comes before all other methods.
func (p *Preparer) Resume() {
	aside, moment := p.Aside.TakeAside()
	if aside == nil {
		return
	}
	program, err := p.Program()
	if err == nil {
		p.resumed, err = p.Service.Resume(program, aside, moment)
	}
	if err != nil {
		p.Log.Warn("the months are counted anew", "err", err)
	} else if p.resumed {
		p.Log.Info("the months are counted from what the last stop put aside")
	}
}

// Run counts until ctx ends. Unless it has the cases already, it waits until started is closed.
func (p *Preparer) Run(ctx context.Context, started <-chan struct{}) {
	if p.resumed {
		p.count(ctx)
	}
	<-started
	for range loop.Every(ctx, time.Hour, nil) {
		if p.isWorthIt() {
			p.count(ctx)
			debug.FreeOSMemory() // decoding the cases took as much as is kept of them
		}
	}
}

func (p *Preparer) count(ctx context.Context) {
	if err := p.Service.Prepare(ctx); err != nil && ctx.Err() == nil {
		p.Log.Error("the months could not be counted", "err", err)
	}
}

// Stop saves the next start from reading all cases for the report. Nobody may write any more. A nil
// Preparer does nothing.
func (p *Preparer) Stop() {
	if p == nil || !p.resumed && !p.isWorthIt() {
		return
	}
	program, err := p.Program()
	if err == nil {
		err = p.Aside.PutAside(context.Background(), func(tx casework.Tx, w io.Writer) error { return p.Service.PutAside(tx, program, w) })
	}
	if err != nil && !errors.Is(err, ErrNothingCounted) {
		p.Log.Warn("the next start will count the months anew", "err", err)
	}
}
