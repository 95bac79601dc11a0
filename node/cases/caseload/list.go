package caseload

import (
	"context"
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
)

// List returns a page of cards: those q.Text finds, best first, or all, newest
// change first. Cases that by may not find are left out, so a page can be
// shorter than the limit and still have a next one.
//
// The search terms go to the audit trail as a keyed digest only.
func (cs *Cases) List(ctx context.Context, by domain.Actor, q domain.Query) (page domain.Page[domain.Card], err error) {
	err = cs.hidden.Search(ctx, by, ofList, q.Text, func(r *domain.GuardedTx) ([]domain.Case, error) {
		if !cs.readsCases(r, by) { // by leads no secret case, and a short page would reveal one
			q.Hide = by.Lacks()
		}
		page.Partial = !cs.indexer.IsReady()
		ids, next, err := cs.ids(r, q)
		if err != nil {
			return nil, err
		}
		if page.Items, err = cs.cards(r, by, q, ids); err != nil {
			return nil, err
		}
		page.Next = next
		return cs.hidden.MeantBy(r, by, q.Text)
	})
	return stored.ZeroOnError(page, err)
}

// Cards returns the cards of those cases among ids that by may find, and records that by listed
// cases. The error is Forbidden for whoever may find no case.
func (cs *Cases) Cards(ctx context.Context, by domain.Actor, ids []domain.CaseID) (cards []domain.Card, err error) {
	err = cs.cfg.Read(ctx, by, domain.Find, ofList, func(r *domain.GuardedTx) (err error) {
		cards, err = cs.cards(r, by, domain.Query{}, ids)
		return err
	})
	return stored.ZeroOnError(cards, err)
}

// ids asks the index for one page of ids.
func (cs *Cases) ids(tx domain.Tx, q domain.Query) ([]domain.CaseID, string, error) {
	limit, err := paging.Limit(q.Limit)
	if err != nil {
		return nil, "", err
	}
	q.Limit = limit
	if q.Text == "" {
		ids, next, err := cs.cfg.Index.List(q)
		if errors.Is(err, domain.Invalid) { // the index refuses only cursors, and names no field
			err = paging.ErrCursor
		}
		return ids, next, err
	}
	if n := len([]rune(q.Text)); n > domain.MaxValue {
		return nil, "", domain.JoinFieldErrors(domain.FieldError{Field: "q", Words: "is longer than 500 characters"})
	}
	if q.Cursor != "" {
		return nil, "", domain.JoinFieldErrors(domain.FieldError{
			Field: "cursor",
			Words: "does not go with a search: use more words",
		})
	}
	return cs.findWithSenderNumber(tx, q)
}

// cards reads the cards of ids, as by may see them.
func (cs *Cases) cards(r *domain.GuardedTx, by domain.Actor, q domain.Query, ids []domain.CaseID) ([]domain.Card, error) {
	out := make([]domain.Card, 0, len(ids))
	for _, id := range ids {
		c, ok, err := r.Listed(domain.Find, id)
		if ok && q.Wants(c) {
			var card domain.Card
			card, err = cs.cardFor(r, by, c)
			out = append(out, card)
		}
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}
