package httpserver

import (
	"context"
	"errors"
	"sync"
	"time"

	"serasi/federation/link"
	"serasi/node/domain"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/loop"
)

const (
	waitersAtRelay    = 2 // connections that wait there for the next visitor
	longestWaiterRest = 30 * time.Second
)

// Risk names what a head accepts: this relay for this name. It is "" without a relay.
func (p *Public) Risk() string {
	if cfg := p.folder.Config.Public; cfg.Relay != "" {
		return cfg.Relay + " " + cfg.Name()
	}
	return ""
}

// SetAcceptedRisk tells the port which Risk the head has accepted, if any.
func (p *Public) SetAcceptedRisk(risk string) {
	p.accepted.Store(risk != "" && risk == p.Risk())
	p.poke()
}

// mayPass reports whether visitors may come through the relay. Whoever answers at the address
// of a name can get a certificate for it, and then read all that families write.
func (p *Public) mayPass() bool { return p.accepted.Load() || p.acme.state.Load().Bound }

// passage returns nil without a relay.
func (p *Public) passage() *publicrequest.PublicPassage {
	relay := p.folder.Config.Public.Relay
	if relay == "" {
		return nil
	}
	out := &publicrequest.PublicPassage{Relay: domain.BalaiCode(relay), Bound: p.acme.state.Load().Bound, RiskAccepted: p.accepted.Load()}
	if b, ok := p.acme.binding(); ok {
		out.Record = b.record()
	}
	switch heard, _ := p.heard.Load().(string); {
	case !p.mayPass():
		out.State = publicrequest.PassageUnsafe
	case p.URL() == "":
		out.State = publicrequest.PassageOff
	case heard == "":
		out.State = publicrequest.PassageUnreached
	default:
		out.State = heard
	}
	return out
}

// reachable reports whether a stranger can reach the pages now, as far as this node knows.
func (p *Public) reachable() bool {
	if through := p.passage(); through != nil {
		return through.State == publicrequest.PassageOpen
	}
	return p.URL() != ""
}

// keepPassage waits for visitors at the relay while the pages are open and it is safe, until ctx ends.
func (p *Public) keepPassage(ctx context.Context, look time.Duration) {
	var stop func()
	end := func() {
		if stop != nil {
			stop()
			stop = nil
			p.heard.Store("")
		}
	}
	defer end()
	for range loop.Every(ctx, look, p.wake) {
		switch {
		case p.URL() == "" || !p.mayPass():
			end()
		case stop == nil:
			open, cancel := context.WithCancel(ctx)
			var waiters sync.WaitGroup
			for range waitersAtRelay {
				waiters.Go(func() { p.awaitVisitors(open) })
			}
			stop = func() { cancel(); waiters.Wait() }
		}
	}
}

// awaitVisitors keeps one connection waiting. The visits that it brought end with ctx.
func (p *Public) awaitVisitors(ctx context.Context) {
	const firstRest = 250 * time.Millisecond
	cfg := p.folder.Config
	for rest := firstRest; ctx.Err() == nil; {
		err := error(link.ErrNoPath)
		if between := p.link(); between != nil {
			visitor, failed := between.AwaitVisitor(ctx, cfg.Public.Relay, func() { p.heard.Store(publicrequest.PassageOpen); rest = firstRest })
			if err = failed; err == nil {
				p.welcome(visitor)
				continue
			}
		}
		if errors.Is(err, link.ErrNotCarrying) {
			p.heard.Store(publicrequest.PassageRefused)
		} else {
			p.heard.Store(publicrequest.PassageUnreached)
		}
		loop.Pause(ctx, rest, nil)
		if rest = min(2*rest, longestWaiterRest); cfg.Tuning.RetryAtMost > 0 {
			rest = min(rest, cfg.Tuning.RetryAtMost)
		}
	}
}

func (p *Public) poke() { loop.Wake(p.wake) }
