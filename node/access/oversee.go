package access

import (
	"context"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// oversee returns the rows of all cases in one table. prepare must take the words out of a row if secrecyHides its case.
func oversee[T any](
	ctx context.Context, g casework.Guard, by casework.Actor, what string, t table.Name, prepare func(casework.Tx, casework.Case, *T) error,
) (list []T, err error) {
	err = g.Read(ctx, by, casework.Oversee, what, func(r *casework.Reader) error {
		ids, err := casesIn(r, t)
		if err != nil {
			return err
		}
		for _, id := range ids {
			c, ok, err := r.Listed(casework.Oversee, id)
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
func casesIn(tx casework.Tx, t table.Name) (ids []casework.CaseID, err error) {
	err = casework.AsNode(tx).All(t, func(owner, _ string, _ func(any) error) (bool, error) {
		ids = append(ids, casework.CaseID(owner))
		return true, nil
	})
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// secrecyHides reports whether the secrecy groups of a case keep by from what people wrote about it.
// Overseers may know that the case exists; the data protection officer answers for all cases and
// reads the words.
func secrecyHides(by casework.Actor, c casework.Case) bool {
	return !slices.Contains(by.Roles, casework.DPO) && !readsWhy(by, c)
}
