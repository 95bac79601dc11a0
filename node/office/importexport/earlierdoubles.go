package importexport

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/office/importexport/rowmatch"
)

// ReportEarlierDoubles looks for the open cases that imports of 0.7 and earlier have doubled.
func (svc *Service) ReportEarlierDoubles(ctx context.Context) error {
	cases, err := stored.In(svc.cfg.Store.View, func(tx domain.Tx) ([]rowmatch.Case, error) { return svc.casesInCare(ctx, tx) })
	if err != nil {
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
	return nil
}

func (svc *Service) casesInCare(ctx context.Context, tx domain.Tx) (cases []rowmatch.Case, err error) {
	err = domain.CasesTable.ScanAll(tx, func(_, _ string, decode func(*domain.Case) error) (bool, error) {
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
