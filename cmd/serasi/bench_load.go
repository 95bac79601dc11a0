package main

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/client"
)

// load is what a fleet is given to do: cases of invented people at some of its
// nodes, which are offered to others.
type load struct {
	*fleet
	senders []*demoNode
	ready   chan sending // not offered yet
}

// sending is one case that is to be offered.
type sending struct{ from, to, id string }

// newLoad sees to accounts at senders nodes spread over the fleet, and opens n
// cases there. Each is to be offered to another node, by turns to all of them.
func (f *fleet) newLoad(ctx context.Context, senders, n int) (*load, error) {
	l := &load{fleet: f, ready: make(chan sending, n)}
	all := f.state.Nodes
	senders = min(senders, len(all))
	for i := range senders {
		at := all[i*len(all)/senders]
		l.senders = append(l.senders, at)
		if at.Tokens[head] != "" {
			continue
		}
		if err := f.accounts(ctx, at); err != nil {
			return nil, err
		}
	}
	for i := range n {
		from := l.senders[i%senders]
		to := all[i%len(all)]
		if to == from {
			to = all[(i+1)%len(all)]
		}
		s, err := f.newSending(ctx, from.Code, to.Code, i)
		if err != nil {
			return nil, err
		}
		l.ready <- s
	}
	return l, nil
}

// newSending opens the case of the i-th invented person.
func (f *fleet) newSending(ctx context.Context, from, to string, i int) (sending, error) {
	o, err := f.as(from, worker).OpenCase(ctx, client.IntakeInput{
		Urgency: "normal",
		Basis:   "vital interest",
		Claims:  []client.ClaimInput{{Kind: "name", Value: fmt.Sprintf("Orang Karangan %d", i), Standing: "stated"}},
	})
	return sending{from, to, o.Case.ID}, err
}

// until asks for a handoff as the head of a balai until it is as wanted.
func (f *fleet) until(ctx context.Context, balai, id, what string, yes func(client.Handoff) bool) (h client.Handoff, err error) {
	err = waitUpTo(ctx, patience, balai+": "+what, func() (bool, error) {
		h, err = f.as(balai, head).GetHandoff(ctx, id)
		return err == nil && yes(h), nil //nolint:nilerr // it is asked again
	})
	return h, err
}

// send offers n of the cases, some at once, each of them waiting for the
// destination's node before the next, and tells how long it took.
func (l *load) send(ctx context.Context, n, atOnce int) ([]finding, error) {
	before, err := l.scrape(ctx, l.state.Nodes[0].Code)
	if err != nil {
		return nil, err
	}
	start := time.Now()
	sent, err := sendAll(ctx, l, n, atOnce, l.sendOne)
	if err != nil {
		return nil, err
	}
	took := time.Since(start).Seconds()
	var committed, delivered []float64
	for _, h := range sent {
		committed = append(committed, h.Ticks.Committed.Sub(h.Ticks.Queued).Seconds()*1000)
		delivered = append(delivered, h.Ticks.Delivered.Sub(h.Ticks.Queued).Seconds()*1000)
	}
	after, err := l.scrape(ctx, l.state.Nodes[0].Code)
	if err != nil {
		return nil, err
	}
	note := fmt.Sprintf("%d handoffs from %d nodes, %d at once, %d nodes follow", n, len(l.senders), atOnce, len(l.state.Nodes)-1)
	out := []finding{{fmt.Sprintf("ledger commits a second, %d at once", atOnce), (after[metricEvent] - before[metricEvent]) / took, "/s", note}}
	out = append(out, percentiles(fmt.Sprintf("from sent to committed, %d at once", atOnce), "ms", note, committed)...)
	return append(out, percentiles(fmt.Sprintf("from sent to the destination's node, %d at once", atOnce), "ms", note, delivered)...), nil
}

// sendAll calls send for n of the cases, atOnce at a time. The first error stops all.
func sendAll[T any](ctx context.Context, l *load, n, atOnce int, send func(context.Context, sending) (T, error)) ([]T, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	results := make([]T, n)
	var all sync.WaitGroup
	var begun atomic.Int64
	for range atOnce {
		all.Go(func() {
			for i := begun.Add(1); ctx.Err() == nil && i <= int64(n); i = begun.Add(1) {
				var err error
				if results[i-1], err = send(ctx, <-l.ready); err != nil {
					cancel(err)
				}
			}
		})
	}
	all.Wait()
	return results, context.Cause(ctx)
}

func (l *load) sendOne(ctx context.Context, s sending) (client.Handoff, error) {
	terms := client.Terms{
		To:       s.to,
		Reason:   "pengukuran",
		Wanted:   "rehabilitasi",
		Basis:    "vital interest",
		BasisWhy: "darurat",
	}
	h, err := l.as(s.from, head).OfferTransfer(ctx, s.id, terms)
	if err != nil {
		return h, fmt.Errorf("%s offers to %s: %w", s.from, s.to, err)
	}
	return l.until(ctx, s.from, h.ID, "the tick of the destination's node", func(h client.Handoff) bool { return !h.Ticks.Delivered.IsZero() })
}

// percentiles returns the p50 and p99 of figures; there must be at least one.
func percentiles(name, unit, note string, all []float64) []finding {
	slices.Sort(all)
	return []finding{
		{name + ", p50", all[len(all)/2], unit, note},
		{name + ", p99", all[len(all)*99/100], unit, note},
	}
}
