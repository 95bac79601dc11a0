package access

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// oversee returns the rows of all cases in one table. prepare must take the words out of a row if secrecyHides its case.
func oversee[T any](
	ctx context.Context, g domain.Guard, by domain.Actor, what string, t table.Name, prepare func(domain.Tx, domain.Case, *T) error,
) (list []T, err error) {
	err = g.Read(ctx, by, domain.Oversee, what, func(r *domain.Reader) error {
		ids, err := casesIn(r, t)
		if err != nil {
			return err
		}
		for _, id := range ids {
			c, ok, err := r.Listed(domain.Oversee, id)
			var rows []T
			if ok {
				rows, err = stored.Rows[T](r, t, id)
			}
			if err != nil {
				return err
			}
			for _, row := range rows {
				if err := prepare(r, c, &row); err != nil {
					return err
				}
				r.Shows(id)
				list = append(list, row)
			}
		}
		return nil
	})
	return stored.UnlessFailed(list, err)
}

// casesIn returns which cases have a row in t, so that a short list does not open every case.
func casesIn(tx domain.Tx, t table.Name) (ids []domain.CaseID, err error) {
	err = domain.AsNode(tx).All(t, func(owner, _ string, _ func(any) error) (bool, error) {
		ids = append(ids, domain.CaseID(owner))
		return true, nil
	})
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// secrecyHides reports whether the secrecy groups of a case keep by from what people wrote about it.
// Overseers may know that the case exists; the data protection officer answers for all cases and
// reads the words.
func secrecyHides(by domain.Actor, c domain.Case) bool {
	return !slices.Contains(by.Roles, domain.DPO) && !readsWhy(by, c)
}
