package caseload

import (
	"context"
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/casework/stored"
)

// List returns a page of cards: those q.Text finds, best first, or all, newest
// change first. Cases that by may not find are left out, so a page can be
// shorter than the limit and still have a next one.
//
// The search terms go to the audit trail as a keyed digest only.
func (cs *Cases) List(ctx context.Context, by casework.Actor, q casework.Query) (page casework.Page[casework.Card], err error) {
	err = cs.hidden.Search(ctx, by, ofList, q.Text, func(r *casework.Reader) ([]casework.Case, error) {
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
	return stored.UnlessFailed(page, err)
}

// Cards returns the cards of those cases among ids that by may find, and records that by listed
// cases. The error is Forbidden for whoever may find no case.
func (cs *Cases) Cards(ctx context.Context, by casework.Actor, ids []casework.CaseID) (cards []casework.Card, err error) {
	err = cs.cfg.Read(ctx, by, casework.Find, ofList, func(r *casework.Reader) (err error) {
		cards, err = cs.cards(r, by, casework.Query{}, ids)
		return err
	})
	return stored.UnlessFailed(cards, err)
}

// ids asks the index for one page of ids.
func (cs *Cases) ids(tx casework.Tx, q casework.Query) ([]casework.CaseID, string, error) {
	limit, err := listing.Limit(q.Limit)
	if err != nil {
		return nil, "", err
	}
	q.Limit = limit
	if q.Text == "" {
		ids, next, err := cs.cfg.Index.List(q)
		if errors.Is(err, casework.Invalid) { // the index refuses only cursors, and names no field
			err = listing.ErrCursor
		}
		return ids, next, err
	}
	if n := len([]rune(q.Text)); n > casework.MaxValue {
		return nil, "", casework.Faulty(casework.Fault{Field: "q", Words: "is longer than 500 characters"})
	}
	if q.Cursor != "" {
		return nil, "", casework.Faulty(casework.Fault{
			Field: "cursor",
			Words: "does not go with a search: use more words",
		})
	}
	return cs.findWithSenderNumber(tx, q)
}

// cards reads the cards of ids, as by may see them.
func (cs *Cases) cards(r *casework.Reader, by casework.Actor, q casework.Query, ids []casework.CaseID) ([]casework.Card, error) {
	out := make([]casework.Card, 0, len(ids))
	for _, id := range ids {
		c, ok, err := r.Listed(casework.Find, id)
		if ok && q.Wants(c) {
			var card casework.Card
			card, err = cs.cardFor(r, by, c)
			out = append(out, card)
		}
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}
