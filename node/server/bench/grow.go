package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/replication"
)

// FillServed puts n invented cases into the folder of a stopped node: opened over the last two years,
// all still in service, so that every month counts them. leadOf names the account and the unit of each.
// It returns some of the names, misspelt. Never use it on a folder that holds real people.
func (Bench) FillServed(ctx context.Context, cfg datadir.Config, n int, leadOf func(i int) (user, unit string)) (typed []string, err error) {
	cfg.Clock, cfg.Log = "", nil
	f, err := datadir.Open(cfg, nil)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	cases, err := caseload.New(f.CaseConfig(search.New()))
	if err != nil {
		return nil, err
	}
	people, now := inventPeople(n), f.Clock().In(f.Zone)
	return misspeltNames(people), inParallel(n, func(i int) error {
		by, in := newWorker(), intakeOf(people[i])
		user, unit := leadOf(i)
		by.User, by.Unit, in.At = domain.UserID(user), unit, now.AddDate(0, 0, -i%730)
		if in.At.Format("2006") <= people[i].year {
			in.At = now
		}
		c, _, _, err := cases.Open(ctx, by, in)
		for err == nil && !c.Stage.NeedsAgreement() {
			c, err = cases.MoveStage(ctx, by, c.ID, c.Version, c.Stage+1, "menyusul", domain.DayOf(in.At))
		}
		return err
	})
}

// LedgerAt measures what Ledger does, with 16 proposers, in ledgers of these rising numbers of
// handoffs. They take turns, so that all meet the machine in the same state. A figure is the median
// turn, and its note the median ratio to the first ledger.
func (b Bench) LedgerAt(ctx context.Context, handoffs []int, turns int) error {
	return b.inScratch(func(dir string) (err error) {
		ledgers := make([]grownLedger, len(handoffs))
		defer func() {
			for _, l := range ledgers {
				err = errors.Join(err, l.discard())
			}
		}()
		for range turns {
			for i, n := range handoffs {
				if err := ledgers[i].prepare(ctx, filepath.Join(dir, strconv.Itoa(i)), n); err != nil {
					return err
				}
			}
			for i, n := range handoffs {
				if err := ledgers[i].takeTurn(ctx, b.Each, fmt.Sprintf("ledger with %d handoffs", n)); err != nil {
					return err
				}
			}
		}
		for i, l := range ledgers {
			f := slices.SortedFunc(slices.Values(l.turns), func(x, y Figure) int { return cmp.Compare(x.PerSec, y.PerSec) })[turns/2]
			if ratios := l.ratiosTo(ledgers[0]); i > 0 {
				f.Note = fmt.Sprintf("%.2f of that with %d (%.2f to %.2f)", ratios[turns/2], handoffs[0], ratios[0], ratios[turns-1])
			}
			b.Out(f)
		}
		return nil
	})
}

// A grownLedger is a group with about so many handoffs, and what was measured in it.
type grownLedger struct {
	*group
	dir   string
	turns []Figure
}

// prepare fills the ledger. It begins a new one if the turns so far have added more than a quarter.
func (l *grownLedger) prepare(ctx context.Context, dir string, handoffs int) (err error) {
	if l.group != nil && int(l.leader.Status().Event) <= handoffs+handoffs/4 {
		return nil
	}
	if err := l.discard(); err != nil {
		return err
	}
	l.dir = dir
	if l.group, err = newGroup(dir, 5, func(*replication.Config) {}); err != nil {
		return err
	}
	if err := l.awaitLeader(ctx); err != nil {
		return err
	}
	if err := inParallel(handoffs, func(int) error { return l.commit(ctx, 0, 0) }); err != nil {
		return err
	}
	return l.awaitFlushed(ctx)
}

// takeTurn measures once. The load begins earlier, so that the turn pays for as many flushes as it causes.
func (l *grownLedger) takeTurn(ctx context.Context, each time.Duration, name string) error {
	const proposers = 16
	warm := Bench{Each: each / 3, Out: func(Figure) {}}
	if err := warm.measure(ctx, name, proposers, l.commit); err != nil {
		return err
	}
	turn := Bench{Each: each, Out: func(f Figure) { l.turns = append(l.turns, f) }}
	if err := turn.measure(ctx, name, proposers, l.commit); err != nil {
		return err
	}
	return l.awaitFlushed(ctx)
}

// awaitFlushed waits until no node has work left that would fall into the turn of another ledger.
func (l *grownLedger) awaitFlushed(ctx context.Context) error {
	last, err := l.leader.Fresh(ctx)
	if err != nil {
		return err
	}
	return until(ctx, "all nodes to write their ledger", func() bool {
		return !slices.ContainsFunc(l.logs, func(log *replication.Replica) bool { return log.Status().Event < last })
	})
}

// ratiosTo returns how quick l was beside another in each turn, the least first.
func (l *grownLedger) ratiosTo(other grownLedger) (ratios []float64) {
	for i, f := range l.turns {
		ratios = append(ratios, f.PerSec/other.turns[i].PerSec)
	}
	slices.Sort(ratios)
	return ratios
}

func (l *grownLedger) discard() error {
	if l.group == nil {
		return nil
	}
	err := l.close()
	l.group = nil
	return errors.Join(err, os.RemoveAll(l.dir))
}
