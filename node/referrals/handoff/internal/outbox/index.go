package outbox

import (
	"context"
	"fmt"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The index finds the open commands of one transfer or referral without reading those of all others. It has an empty
// row for each open command, whose id is that of the handoff, a space, and that of the command's row.
const indexOwner = table.OutboxIndexOwner

var indexTable = stored.Table[struct{}]{Name: table.Outbox}

func indexID(row Row) string { return string(row.Handoff) + " " + row.ID }

// OpenOf returns the commands of one transfer or referral that are not yet committed or rejected, oldest first.
// The empty id stands for the commands that belong to none, such as a key rotation.
func OpenOf(tx domain.Tx, id domain.HandoffID) (rows []Row, _ error) {
	prefix := string(id) + " "
	err := indexTable.Each(tx, indexOwner, prefix, func(entry string, _ struct{}) error {
		row, isOpen, err := Load(tx, strings.TrimPrefix(entry, prefix))
		if isOpen {
			rows = append(rows, row)
		}
		return err
	})
	return stored.ZeroOnError(rows, err)
}

// RebuildIndex makes the index agree with the open commands. Call it at each start, because release 1.1 kept no index,
// and a repair of a damaged database can lose rows of it.
func RebuildIndex(ctx context.Context, store domain.Store) error {
	var missing []string
	left := map[string]bool{}
	err := store.View(func(tx domain.Tx) error {
		entries, err := stored.IDs(tx, table.Outbox, indexOwner)
		if err != nil {
			return err
		}
		for _, entry := range entries {
			left[entry] = true
		}
		return outboxTable.Each(tx, domain.NodeOwner, "", func(_ string, row Row) error {
			if !left[indexID(row)] {
				missing = append(missing, indexID(row))
			}
			delete(left, indexID(row))
			return nil
		})
	})
	if err != nil {
		return fmt.Errorf("read the outbox: %w", err)
	}
	if len(missing)+len(left) == 0 {
		return nil
	}
	return store.Update(ctx, func(tx domain.Tx) error {
		for _, entry := range missing {
			if err := indexTable.Put(tx, indexOwner, entry, struct{}{}); err != nil {
				return err
			}
		}
		for entry := range left {
			if err := tx.Delete(table.Outbox, indexOwner, entry); err != nil {
				return err
			}
		}
		return nil
	})
}
