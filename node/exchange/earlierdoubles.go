package exchange

import (
	"context"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/follow"
	"serasi/node/casework/table"
	"serasi/node/internal/rowmatch"
)

const doublesReportedRow = "import doubles reported"

// reportEarlierDoubles looks once for the open cases that imports of 0.7 and earlier have doubled.
func (svc *Service) reportEarlierDoubles(ctx context.Context) error {
	var isDone bool
	var cases []rowmatch.Case
	err := svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		if _, err := tx.Get(table.Settings, casework.NodeOwner, doublesReportedRow, &isDone); err != nil || isDone {
			return err
		}
		cases, err = svc.casesInCare(ctx, tx)
		return err
	})
	if err != nil || isDone {
		return err
	}
	for pairs := range slices.Chunk(rowmatch.Doubles(cases), batch) {
		err := svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
			for _, pair := range pairs {
				if err := svc.reportDouble(tx, pair[0], pair[1]); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		return tx.Put(table.Settings, casework.NodeOwner, doublesReportedRow, true)
	})
}

func (svc *Service) casesInCare(ctx context.Context, tx casework.Tx) (cases []rowmatch.Case, err error) {
	err = tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
		var c casework.Case
		if decode(&c) != nil || !c.InCare() { // doctor tells of damage
			return true, ctx.Err()
		}
		described, err := describeCase(tx, c, svc.cfg.Zone)
		if errors.Is(err, follow.ErrDamaged) {
			return true, nil
		}
		described.Person = c.Person
		cases = append(cases, described)
		return true, err
	})
	slices.SortFunc(cases, byImport)
	return cases, err
}
