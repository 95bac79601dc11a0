package bench

import (
	"context"
	"errors"
	"fmt"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/folder"
	"serasi/node/search"
	"serasi/replication"
)

// FillServed puts n invented cases into the folder of a stopped node: opened over the last two years,
// all still in service, so that every month counts them. leadOf names the account and the unit of each.
// It returns some of the names, misspelt. Never use it on a folder that holds real people.
func (Bench) FillServed(ctx context.Context, cfg folder.Config, n int, leadOf func(i int) (user, unit string)) (typed []string, err error) {
	cfg.Clock, cfg.Log = "", nil
	f, err := folder.Open(cfg, nil)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	cases, err := caseload.New(f.CaseConfig(search.New()))
	if err != nil {
		return nil, err
	}
	people, now := inventPeople(n), f.Clock().In(f.Zone)
	for i, p := range people[:min(n, 1000)] {
		typed = append(typed, search.Misspell(p.name, uint64(i)))
	}
	return typed, inParallel(n, func(i int) error {
		by, in := newWorker(), intakeOf(people[i])
		user, unit := leadOf(i)
		by.User, by.Unit, in.At = casework.UserID(user), unit, now.AddDate(0, 0, -i%730)
		if in.At.Format("2006") <= people[i].year {
			in.At = now
		}
		c, _, _, err := cases.Open(ctx, by, in)
		for err == nil && !c.Stage.NeedsAgreement() {
			c, err = cases.MoveStage(ctx, by, c.ID, c.Version, c.Stage+1, "menyusul", casework.DayOf(in.At))
		}
		return err
	})
}

// LedgerAt measures what Ledger does, with 16 proposers, each time that the ledger has reached one of
// the rising numbers of handoffs.
func (b Bench) LedgerAt(ctx context.Context, handoffs []int) error {
	return b.inGroup(ctx, func(*replication.Config) {}, func(g *group) error {
		for _, n := range handoffs {
			if err := inParallel(n-int(g.leader.Status().Event), func(int) error { return g.commit(ctx, 0, 0) }); err != nil {
				return err
			}
			if err := b.measure(ctx, fmt.Sprintf("ledger with %d handoffs", n), 16, g.commit); err != nil {
				return err
			}
		}
		return nil
	})
}
