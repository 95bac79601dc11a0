package letter

import (
	"context"

	"serasi/node/domain"
)

// ListAndCount is List, and also counts the unsigned letters that q would list in each state.
func (svc *Service) ListAndCount(ctx context.Context, by domain.Actor, q Query) (domain.Page[Card], map[State]int, error) {
	counts, anyState := map[State]int{}, q
	anyState.State = ""
	page, err := svc.list(ctx, by, q, func(tx domain.Tx, k Filing) error {
		if k.State.Final() || !svc.lists(q, k) || !matchesQuery(anyState, k) {
			return nil
		}
		shown, err := svc.listed(tx, by, k)
		if shown {
			counts[k.State]++
		}
		return err
	})
	return page, counts, err
}

// A cardVisitor sees every card while a list is read.
type cardVisitor func(domain.Tx, Filing) error
