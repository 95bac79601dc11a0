package access

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// Oversee returns the rows of all cases in one table. prepare must take the words out of a row if ConfidentialityHides its case.
func Oversee[T any](
	ctx context.Context, g domain.Guard, by domain.Actor, what string, t stored.Table[T], prepare func(domain.Tx, domain.Case, *T) error,
) (list []T, err error) {
	err = g.Read(ctx, by, domain.Oversee, what, func(r *domain.GuardedTx) error {
		ids, err := CasesIn(r, t.Name)
		if err != nil {
			return err
		}
		for _, id := range ids {
			c, ok, err := r.Listed(domain.Oversee, id)
			var rows []T
			if ok {
				rows, err = t.Rows(r, id)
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
	return stored.ZeroOnError(list, err)
}

// CasesIn returns which cases have a row in t, so that a short list does not open every case.
func CasesIn(tx domain.Tx, t table.Name) (ids []domain.CaseID, err error) {
	err = stored.AllIDs(domain.UnguardedTx(tx), t, func(owner, _ string) (bool, error) {
		ids = append(ids, domain.CaseID(owner))
		return true, nil
	})
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// ConfidentialityHides reports whether the secrecy groups of a case keep by from what people wrote about it.
// Overseers may know that the case exists; the data protection officer answers for all cases and
// reads the words.
func ConfidentialityHides(by domain.Actor, c domain.Case) bool {
	return !slices.Contains(by.Roles, domain.DPO) && !ReadsReasons(by, c)
}

// ReadsReasons reports whether by may read the words of a restriction or a hold, which may tell the secret.
func ReadsReasons(by domain.Actor, c domain.Case) bool {
	return confidentiality(by, domain.ReadCase, &c) == nil
}

// MayErase is the right to erase without a case and without a fresh proof: enough for what erases nothing.
func (a *Accounts) MayErase(tx domain.Tx, by domain.Actor) error {
	by.StepUp = true
	return cmp.Or(a.authorizer.Rule(by, domain.Erase, SameBalai), checkScope(tx, by, domain.Erase))
}
