package caseload

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// List returns a page of cards: those q.Text finds, best first, or all, newest
// change first. Cases that by may not find are left out, so a page can be
// shorter than the limit and still have a next one.
//
// The search terms go to the audit trail as a keyed digest only.
func (cs *Cases) List(ctx context.Context, by casework.Actor, q casework.Query) (page casework.Page[casework.Card], err error) {
	err = cs.search(ctx, by, ofList, q.Text, func(r *casework.Reader) ([]casework.Case, error) {
		if !cs.readsCases(r, by) { // by leads no secret case, and a short page would reveal one
			q.Hide = by.Lacks()
		}
		page.Partial = !cs.isReady()
		ids, next, err := cs.ids(r, q)
		if err != nil {
			return nil, err
		}
		if page.Items, err = cs.cards(r, by, q, ids); err != nil {
			return nil, err
		}
		page.Next = next
		return cs.hiddenSearchHits(r, by, q.Text)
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

// searchKeyID is the row of Settings with the key that search terms are
// digested with: a digest without a key can be guessed, a NIK in an hour.
const searchKeyID = "caseload search key"

// searchDigest returns what the trail keeps of a search: enough to see that the
// same words were looked for again, and not the words.
func (cs *Cases) searchDigest(tx casework.Tx, text string) (string, error) {
	var key string
	found, err := tx.Get(table.Settings, casework.NodeOwner, searchKeyID, &key)
	if err == nil && !found {
		key = cs.cfg.NewID() + cs.cfg.NewID()
		err = put(tx, table.Settings, casework.NodeOwner, searchKeyID, key)
	}
	if err != nil {
		return "", fmt.Errorf("digest the search terms: %w", err)
	}
	mac := hmac.New(sha256.New, []byte(key))
	mac.Write([]byte(text))
	return ofSearch + " " + hex.EncodeToString(mac.Sum(nil))[:16], nil
}
