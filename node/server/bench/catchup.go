package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"serasi/federation/link"
	"serasi/node/server/bench/faultproxy"
	"serasi/node/server/member"
	"serasi/replication"
	"serasi/replication/ledger"
)

// CatchUp measures how long a voter that was away for some events takes until
// it has verified all of them and has them on disk: once from the log of the
// leader, and once from a snapshot, because the leader has trimmed its log.
func (b Bench) CatchUp(ctx context.Context, events int) error {
	return b.bothWays(ctx, "catch-up", func(*replication.Config) {}, events, func(ctx context.Context, g *group) (Figure, error) {
		return g.leaveAndReturn(ctx, events, nil)
	})
}

// Return measures the same over the one poor line of a balai: how long it takes
// after a day with that many events, and how many bytes cross the line for each byte
// of those events.
func (b Bench) Return(ctx context.Context, events int, line faultproxy.Poor) error {
	wide := func(c *replication.Config) { c.Profile = replication.WAN }
	return b.bothWays(ctx, "after a day, over a poor line", wide, events, func(ctx context.Context, g *group) (Figure, error) {
		if err := g.makeHistory(ctx, 5*events); err != nil {
			return Figure{}, err
		}
		return g.leaveAndReturn(ctx, events, &line)
	})
}

// bothWays measures a return from the log, and one from a snapshot.
func (b Bench) bothWays(
	ctx context.Context, name string, tune func(*replication.Config), events int,
	measure func(context.Context, *group) (Figure, error),
) error {
	trimmed := func(c *replication.Config) {
		tune(c)
		c.SnapshotThreshold, c.TrailingLogs, c.WALSegment = max(uint64(events/4), 1), 8, 8<<10
		c.Timing.Snapshot = 200 * time.Millisecond
	}
	for _, way := range []struct {
		name string
		tune func(*replication.Config)
	}{{" from the log", tune}, {" from a snapshot", trimmed}} {
		err := b.inGroup(ctx, way.tune, func(g *group) error {
			f, err := measure(ctx, g)
			if err == nil {
				f.Name = name + way.name
				b.Out(f)
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("%s%s: %w", name, way.name, err)
		}
	}
	return nil
}

// leaveAndReturn takes a follower away, commits events, and lets it come
// back, over a poor line if there is one.
func (g *group) leaveAndReturn(ctx context.Context, events int, poor *faultproxy.Poor) (f Figure, err error) {
	who := slices.IndexFunc(g.logs, func(l *replication.Replica) bool { return l != g.leader })
	err = until(ctx, "the one that leaves to be level", func() bool { return g.logs[who].Status().Event == g.leader.Status().Event })
	if err != nil {
		return f, err
	}
	was, conf := g.logs[who].Status(), g.confs[who]
	if err := errors.Join(g.logs[who].Close(), g.ports[who].Close()); err != nil {
		return f, err
	}
	g.logs = slices.Delete(g.logs, who, who+1)
	before := g.offered.Load()
	trims, atOnce := conf.TrailingLogs > 0, 64
	if trims { // what comes at once lies in one file, which is read until all of it is trimmed
		atOnce = 4
	}
	if err := g.commitOffers(ctx, events, atOnce); err != nil {
		return f, err
	}
	err = until(ctx, "the log to be trimmed", func() bool { return !trims || g.leader.Status().First > was.Last+1 })
	if err != nil {
		return f, err
	}
	over := &poorLine{}
	if poor != nil {
		if over, err = g.behindPoorLine(who, *poor); err != nil {
			return f, err
		}
	}
	defer over.close()
	began := time.Now()
	endpoint, err := link.Listen(g.links[who])
	if err != nil {
		return f, err
	}
	g.ports[who], conf.Network = endpoint, member.RaftNetwork{Endpoint: endpoint}
	back, err := replication.Open(conf)
	if err != nil {
		return f, err
	}
	g.logs = append(g.logs, back)
	// The leader's status shows an event a moment after its commit.
	level := func() bool { return back.Status().Event >= max(g.leader.Status().Event, was.Event+uint64(events)) }
	if err := until(ctx, "the one that was away", level); err != nil {
		return f, err
	}
	took, came := time.Since(began), endpoint.Stats().In[link.Raft]
	if by := back.Status().SnapshotIndex > was.Last; by != trims {
		return f, fmt.Errorf("it came back in the other way: by snapshot %v", by)
	}
	n := int(back.Status().Event - was.Event)
	f = Figure{
		Workers: 1,
		Ops:     n,
		PerSec:  float64(n) / took.Seconds(),
		Note:    fmt.Sprintf("%d events, %.2f s, %.1f MiB received", n, took.Seconds(), float64(came)/(1<<20)),
	}
	if poor != nil {
		news, carried := float64(g.offered.Load()-before), float64(over.carried())
		f.Note = fmt.Sprintf("%d events, %.0f s, %.0f KiB carried for %.0f that are news, %.2f times; %v", n, took.Seconds(), carried/1024, news/1024, carried/news, *poor)
	}
	return f, nil
}

// A poorLine is the one uplink of a balai, which all its connections share.
type poorLine struct {
	all  []*faultproxy.Cable
	stop context.CancelFunc
	over sync.WaitGroup
}

// behindPoorLine puts one founder behind a poor line, both ways.
func (g *group) behindPoorLine(who int, poor faultproxy.Poor) (a *poorLine, err error) {
	ctx, stop := context.WithCancel(context.Background())
	a = &poorLine{stop: stop}
	var to, from []*faultproxy.Cable
	var there strings.Builder
	lay := func(into *[]*faultproxy.Cable, addr string) (string, error) {
		c, err := faultproxy.New()
		if err != nil {
			return "", err
		}
		c.Lead(addr)
		a.all, *into = append(a.all, c), append(*into, c)
		return c.Addr(), nil
	}
	for i := range g.links {
		if i == who {
			continue
		}
		near, err1 := lay(&to, g.links[who].Listen)
		far, err2 := lay(&from, g.links[i].Listen)
		_, _ = fmt.Fprintln(&there, g.ids[i].Code, far)
		err3 := os.WriteFile(g.links[i].Overrides, fmt.Appendln(nil, g.ids[who].Code, near), 0o600)
		if err := errors.Join(err1, err2, err3); err != nil {
			a.close()
			return a, err
		}
	}
	faultproxy.Share(poor.Quality, to, from)
	a.over.Go(func() { poor.Sever(ctx, a.all...) })
	return a, os.WriteFile(g.links[who].Overrides, []byte(there.String()), 0o600)
}

func (a *poorLine) carried() (n uint64) {
	for _, c := range a.all {
		n += c.Carried()
	}
	return n
}

func (a *poorLine) close() {
	if a.stop != nil {
		a.stop()
	}
	a.over.Wait()
	for _, c := range a.all {
		c.Close()
	}
}

// makeHistory gives the group a history, in which nothing is open.
func (g *group) makeHistory(ctx context.Context, events int) error {
	subject := ledger.MemberSubject(g.signer.Code)
	for i := range events {
		c := ledger.Command{
			Act:     ledger.Anchor,
			Subject: subject,
			Body:    &ledger.AnchorBody{Count: uint64(i + 1), Head: ledger.Hash{1}},
		}
		if err := g.leader.View(func(v ledger.View) error { c.Prev = v.HeadFor(c.Act, subject); return nil }); err != nil {
			return err
		}
		signed, err := g.signer.SignCommand(c)
		if err != nil {
			return err
		}
		if r, err := g.leader.Propose(ctx, ledger.Proposal{Signed: signed}); err != nil || r.Refused != ledger.NotRefused {
			return errors.Join(fmt.Errorf("refused: %s", r.Refused), err)
		}
	}
	return nil
}

// commitOffers commits one offer for each event.
func (g *group) commitOffers(ctx context.Context, events, atOnce int) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var all sync.WaitGroup
	var begun atomic.Int64
	for range atOnce {
		all.Go(func() {
			for ctx.Err() == nil && begun.Add(1) <= int64(events) {
				if err := g.commit(ctx, 0, 0); err != nil {
					cancel(err)
				}
			}
		})
	}
	all.Wait()
	return context.Cause(ctx)
}

// until waits for a state of the group.
func until(ctx context.Context, what string, yes func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, time.Hour) // over a poor line
	defer cancel()
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for !yes() {
		select {
		case <-ctx.Done():
			return fmt.Errorf("gave up waiting for %s: %w", what, ctx.Err())
		case <-tick.C:
		}
	}
	return nil
}
