package bench

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
)

// Load is what a fleet is given to do: cases of invented people at some of its
// nodes, which are offered to others.
type Load struct {
	*Fleet
	senders []*demo.Node
	ready   chan Sending // not offered yet
}

// Sending is one case that is to be offered.
type Sending struct{ from, to, id string }

// newLoad sees to accounts at senders nodes spread over the fleet, and opens n
// cases there. Each is to be offered to another node, by turns to all of them.
func (f *Fleet) newLoad(ctx context.Context, senders, n int) (*Load, error) {
	l := &Load{Fleet: f, ready: make(chan Sending, n)}
	all := f.State.Nodes
	senders = min(senders, len(all))
	for i := range senders {
		at := all[i*len(all)/senders]
		l.senders = append(l.senders, at)
		if at.Tokens[demo.Head] != "" {
			continue
		}
		if err := f.CreateAllAccounts(ctx, at); err != nil {
			return nil, err
		}
	}
	for i := range n {
		from := l.senders[i%senders]
		to := all[i%len(all)]
		if to == from {
			to = all[(i+1)%len(all)]
		}
		s, err := f.NewSending(ctx, from.Code, to.Code, i)
		if err != nil {
			return nil, err
		}
		l.ready <- s
	}
	return l, nil
}

// NewSending opens the case of the i-th invented person.
func (f *Fleet) NewSending(ctx context.Context, from, to string, i int) (Sending, error) {
	o, err := f.As(from, demo.Worker).OpenCase(ctx, client.IntakeInput{
		Urgency: "normal",
		Basis:   "vital interest",
		Claims:  []client.ClaimInput{{Kind: "name", Value: fmt.Sprintf("Orang Karangan %d", i), Standing: "stated"}},
	})
	return Sending{from, to, o.Case.ID}, err
}

// AwaitHandoff asks for a handoff as the head of a balai until it is as wanted.
func (f *Fleet) AwaitHandoff(ctx context.Context, balai, id, what string, yes func(client.Handoff) bool) (h client.Handoff, err error) {
	err = poll.Within(ctx, patience, balai+": "+what, func() (bool, error) {
		h, err = f.As(balai, demo.Head).GetHandoff(ctx, id)
		return err == nil && yes(h), nil //nolint:nilerr // it is asked again
	})
	return h, err
}

// send offers n of the cases, some at once, each of them waiting for the
// destination's node before the next, and tells how long it took.
func (l *Load) send(ctx context.Context, n, atOnce int) ([]finding, error) {
	before, err := l.Scrape(ctx, l.State.Nodes[0].Code)
	if err != nil {
		return nil, err
	}
	start := time.Now()
	sent, err := sendAll(ctx, l, n, atOnce, l.SendOne)
	if err != nil {
		return nil, err
	}
	took := time.Since(start).Seconds()
	var committed, delivered []float64
	for _, h := range sent {
		committed = append(committed, h.Ticks.Committed.Sub(h.Ticks.Queued).Seconds()*1000)
		delivered = append(delivered, h.Ticks.Delivered.Sub(h.Ticks.Queued).Seconds()*1000)
	}
	after, err := l.Scrape(ctx, l.State.Nodes[0].Code)
	if err != nil {
		return nil, err
	}
	note := fmt.Sprintf("%d handoffs from %d nodes, %d at once, %d nodes follow", n, len(l.senders), atOnce, len(l.State.Nodes)-1)
	out := []finding{{fmt.Sprintf("ledger commits a second, %d at once", atOnce), (after[metricEvent] - before[metricEvent]) / took, "/s", note}}
	out = append(out, percentiles(fmt.Sprintf("from sent to committed, %d at once", atOnce), "ms", note, committed)...)
	return append(out, percentiles(fmt.Sprintf("from sent to the destination's node, %d at once", atOnce), "ms", note, delivered)...), nil
}

// sendAll calls send for n of the cases, atOnce at a time. The first error stops all.
func sendAll[T any](ctx context.Context, l *Load, n, atOnce int, send func(context.Context, Sending) (T, error)) ([]T, error) {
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

func (s Sending) terms() client.Terms {
	return client.Terms{
		To:       s.to,
		Reason:   "pengukuran",
		Wanted:   "rehabilitasi",
		Basis:    "vital interest",
		BasisWhy: "darurat",
	}
}

func (l *Load) SendOne(ctx context.Context, s Sending) (client.Handoff, error) {
	h, err := l.As(s.from, demo.Head).OfferTransfer(ctx, s.id, s.terms())
	if err != nil {
		return h, fmt.Errorf("%s offers to %s: %w", s.from, s.to, err)
	}
	return l.AwaitHandoff(ctx, s.from, h.ID, "the tick of the destination's node", func(h client.Handoff) bool { return !h.Ticks.Delivered.IsZero() })
}

// percentiles returns the p50 and p99 of figures; there must be at least one.
func percentiles(name, unit, note string, all []float64) []finding {
	slices.Sort(all)
	return []finding{
		{name + ", p50", all[len(all)/2], unit, note},
		{name + ", p99", all[len(all)*99/100], unit, note},
	}
}
