package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"

	"serasi/node/domain"
)

// Shred erases owners for good: their rows and data keys go, and then the key
// above all data keys is replaced and the old one destroyed, so that no old
// page and no copy of the disk opens what they held. When Shred returns that is
// done; the pages themselves go in the compaction that follows by itself, and
// so do their blobs. Backups made before still hold them.
//
// It rewrites all data keys in one transaction, during which no update is
// served: about 3 microseconds an owner. Do it at night, for all that is due.
// NodeOwner cannot be shredded.
//
// If damage may have taken all rows of an owner, nothing says which key is its
// own, and the repair would bring those rows back. The others are erased then,
// and the error is ErrDamaged: call it again after the repair.
func (db *DB) Shred(ctx context.Context, owners ...string) error {
	for _, owner := range owners {
		if owner == domain.NodeOwner || len(owner) > maxOwner {
			return domain.Invalid.Because("this cannot be erased as a whole")
		}
	}
	if len(owners) == 0 {
		return nil
	}
	if err := db.refusal(""); err != nil {
		return err
	}
	select {
	case <-db.chore:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { db.chore <- struct{}{} }()
	var keyMayStay bool
	erase := func() (err error) {
		if keyMayStay, err = db.hasLostOwner(owners); err != nil {
			return err
		}
		return db.shred(owners)
	}
	err := db.runExclusive(ctx, erase)
	if errors.Is(err, ErrDamaged) {
		if err = (salvager{db}).runAsChore(ctx); err == nil {
			err = db.runExclusive(ctx, erase)
		}
	}
	if err == nil {
		db.wakeJanitor()
	}
	if f := db.erased.Load(); f != nil {
		(*f)()
	}
	if err == nil && keyMayStay {
		return fmt.Errorf("store: a key cannot be destroyed before the repair: %w", ErrDamaged)
	}
	return err
}

// hasLostOwner must be asked before the erasure, because an erased owner can look like a lost one.
func (db *DB) hasLostOwner(owners []string) (found bool, err error) {
	err = db.read(func(v *view) error {
		found = slices.ContainsFunc(owners, v.isLostOwner)
		return nil
	})
	return found, err
}

// AfterShred makes Shred call f before it returns, so that what was erased leaves memory too. f may
// read the store. A second call takes the place of the first.
func (db *DB) AfterShred(f func()) { db.erased.Store(&f) }

// shred runs on the writer.
func (db *DB) shred(owners []string) error {
	if err := db.checkpointAll(); err != nil {
		return err
	}
	if err := db.checkAllPages(); err != nil {
		return err
	}
	if err := removeAside(db.cfg.Dir); err != nil { // it may have keys of its own
		return fmt.Errorf("store: %w", err)
	}
	db.cacheMu.Lock()
	defer db.cacheMu.Unlock()
	db.RemoveCache()
	next, err := db.cfg.Vault.Prepare()
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	var gone []uint64
	err = db.change(nil, func(tx *bbolt.Tx) (err error) {
		m, err := db.seal.read(tx)
		if err != nil {
			return err
		}
		if gone, err = deleteOwners(tx, m, owners); err != nil {
			return err
		}
		meta := tx.Bucket(metaBucket)
		if err := db.seal.write(tx, m); err != nil {
			return err
		}
		if err := rewrap(db.cfg.Vault, tx.Bucket(keysBucket)); err != nil {
			return err
		}
		if err := meta.Put(looseKey, []byte{1}); err != nil {
			return err
		}
		return meta.Put(epochKey, binary.BigEndian.AppendUint64(nil, next))
	})
	switch {
	case err != nil && db.broken() != nil:
		return err // nobody knows which epoch the file names: keep both
	case err != nil:
		abandonErr := db.cfg.Vault.Abandon()
		return errors.Join(err, abandonErr)
	}
	db.history.noteShredded(db.moment+1, owners)
	db.changes.noteShredded(next, owners)
	db.publish(db.memory)
	for _, no := range gone {
		db.ring.drop(no)
	}
	db.figures.note(func(s *Stats) { s.KeyEpoch = next })
	if err := db.cfg.Vault.Commit(); err != nil {
		return fmt.Errorf("store: the old key epoch is not destroyed yet; restart this node: %w", err)
	}
	return nil
}

func (db *DB) checkAllPages() error {
	r, err := db.begin()
	if err != nil {
		return err
	}
	defer r.end()
	if !r.guard.Sums.FitAll(r.guard.File) {
		return ErrDamaged
	}
	return nil
}

// deleteOwners removes rows and data keys of owners and returns the numbers of the
// keys.
func deleteOwners(tx *bbolt.Tx, m *marking, owners []string) (gone []uint64, err error) {
	rows, keys := tx.Bucket(rowsBucket), tx.Bucket(keysBucket)
	for _, owner := range owners {
		entry := rows.Get(ownerKey(owner))
		if entry == nil {
			continue
		}
		no, err := readKeyNo(entry)
		if err != nil {
			return nil, err
		}
		prefix := ownerKey(owner)[:1+len(owner)]
		var found [][]byte // bbolt forbids deleting while walking
		cur := rows.Cursor()
		for k, v := cur.Seek(prefix); bytes.HasPrefix(k, prefix); k, v = cur.Next() {
			m.row(k, v)
			found = append(found, bytes.Clone(k))
		}
		for _, k := range found {
			if err := rows.Delete(k); err != nil {
				return nil, fmt.Errorf("store: %w", err)
			}
		}
		if err := keys.Delete(keyNo(no)); err != nil {
			return nil, fmt.Errorf("store: %w", err)
		}
		gone = append(gone, no)
	}
	return gone, nil
}

// rewrap wraps all data keys anew in the prepared epoch.
func rewrap(v Vault, keys *bbolt.Bucket) error {
	type renewal struct{ key, value []byte }
	var renewed []renewal
	err := keys.ForEach(func(k, wrapped []byte) error {
		no, err := readKeyNo(k)
		if err != nil {
			return err
		}
		again, err := v.Rewrap(keyPlace(no), wrapped)
		renewed = append(renewed, renewal{bytes.Clone(k), again})
		return err
	})
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	for _, o := range renewed {
		if err := keys.Put(o.key, o.value); err != nil {
			return fmt.Errorf("store: %w", err)
		}
	}
	return nil
}
