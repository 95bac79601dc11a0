package store

import "context"

// Rekey wraps all data keys in a new key epoch and destroys the old epoch. It is Shred without owners.
func (db *DB) Rekey(ctx context.Context) error {
	select {
	case <-db.chore:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { db.chore <- struct{}{} }()
	return db.runExclusive(ctx, func() error { return db.shred(nil) })
}
