package letter

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// oldWords are the fields into which earlier releases copied from a letter.
type oldWords struct {
	To        string `json:"to"`
	Cancelled string `json:"cancelled"`
}

// DropOldWords writes those cards and rows of the register again that still have a copy of an
// addressee or of a reason. It keeps no mark of being done, so it also finds what a restore or a
// day under an earlier release has brought back.
func (svc *Service) DropOldWords(ctx context.Context) error {
	// A failure in one table does not hold up the other.
	cardsErr := rewriteOld(ctx, svc.cfg.Store, LetterCardsTable, func(*CardRow, oldWords) {})
	numbersErr := rewriteOld(ctx, svc.cfg.Store, letterNumbersTable, func(row *issueRow, old oldWords) {
		if row.Letter == "" { // the node's own words, which no letter holds
			row.Skipped = old.Cancelled
		}
	})
	return errors.Join(cardsErr, numbersErr)
}

func rewriteOld[Row any](ctx context.Context, store domain.Store, t stored.Table[Row], keep func(*Row, oldWords)) error {
	var ids []string
	err := store.View(func(tx domain.Tx) error {
		return stored.As[oldWords](t.Name).Scan(tx, domain.NodeOwner, "", func(id string, decode func(*oldWords) error) (bool, error) {
			var old oldWords
			if decode(&old) == nil && old != (oldWords{}) { // doctor tells of damage
				ids = append(ids, id)
			}
			return true, ctx.Err()
		})
	})
	for some := range slices.Chunk(ids, 500) {
		// A chunk that fails does not hold up the others.
		chunkErr := store.Update(ctx, func(tx domain.Tx) error {
			for _, id := range some {
				if err := rewriteRow(tx, t, id, keep); err != nil {
					return err
				}
			}
			return nil
		})
		err = errors.Join(err, chunkErr)
	}
	return err
}

func rewriteRow[Row any](tx domain.Tx, t stored.Table[Row], id string, keep func(*Row, oldWords)) error {
	var row Row
	found, err := t.Get(tx, domain.NodeOwner, id, &row)
	if err != nil {
		return err
	}
	if !found {
		return nil
	}
	var old oldWords
	if _, err := stored.As[oldWords](t.Name).Get(tx, domain.NodeOwner, id, &old); err != nil {
		return err
	}
	keep(&row, old)
	return t.Put(tx, domain.NodeOwner, id, row)
}
