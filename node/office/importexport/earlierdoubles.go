package importexport

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport/rowmatch"
)

const doublesReportedRow = "import doubles reported"

// reportEarlierDoubles looks once for the open cases that imports of 0.7 and earlier have doubled.
func (svc *Service) reportEarlierDoubles(ctx context.Context) error {
	var isDone bool
	var cases []rowmatch.Case
	err := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		if _, err := tx.Get(table.Settings, domain.NodeOwner, doublesReportedRow, &isDone); err != nil || isDone {
			return err
		}
		cases, err = svc.casesInCare(ctx, tx)
		return err
	})
	if err != nil || isDone {
		return err
	}
	for pairs := range slices.Chunk(rowmatch.Doubles(cases), batch) {
		err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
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
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		return tx.Put(table.Settings, domain.NodeOwner, doublesReportedRow, true)
	})
}

func (svc *Service) casesInCare(ctx context.Context, tx domain.Tx) (cases []rowmatch.Case, err error) {
	err = tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
		var c domain.Case
		if decode(&c) != nil || !c.InCare() { // doctor tells of damage
			return true, ctx.Err()
		}
		described, err := describeCase(tx, c, svc.cfg.Zone)
		if errors.Is(err, rowcache.ErrDamaged) {
			return true, nil
		}
		described.Person = c.Person
		cases = append(cases, described)
		return true, err
	})
	slices.SortFunc(cases, byImport)
	return cases, err
}
