package store

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"

	"go.etcd.io/bbolt"

	"serasi/replication/pages"
)

// A salvager replaces a damaged node.db with a sound one that has every row that still opens. bbolt therefore
// never writes to a damaged file. If rows are lost, the new file says where.
type salvager struct{ db *DB }

// run salvages the file of an open store, unless it is sound. Updates wait meanwhile.
func (s salvager) run(ctx context.Context) error {
	select {
	case <-s.db.chore:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { s.db.chore <- struct{}{} }()
	return s.runAsChore(ctx)
}

func (s salvager) runAsChore(ctx context.Context) error {
	var old *bbolt.DB
	err := s.db.runExclusive(ctx, func() (err error) {
		_ = s.db.awaitCheckpoint() // if it met the damage, its commits stay in memory
		if old, err = s.replaceOpenFile(); errors.Is(err, ErrDamaged) {
			_ = s.db.fail(err)
		}
		if err != nil {
			return err
		}
		return s.restoreOwners()
	})
	if old != nil {
		err = errors.Join(err, old.Close()) // waits for its views
	}
	return err
}

func (s salvager) replaceOpenFile() (old *bbolt.DB, err error) {
	db := s.db
	tx, err := db.file.Begin(false)
	if err != nil {
		return nil, fmt.Errorf("store: %w", err)
	}
	defer func() { _ = tx.Rollback() }()
	sums, pageSize := db.sums.Load(), db.file.Info().PageSize
	file := sums.File(mapped(tx, int64(sums.PageCount())*int64(pageSize)), pageSize)
	if pagesOf(tx).TxID == sums.TxID() && sums.FitAll(file) {
		if sound, err := s.isSound(file); err != nil || sound {
			return nil, err
		}
	}
	fresh, damage, err := s.rebuild(file)
	if err != nil {
		return nil, err
	}
	db.ring.clear() // nothing more may be written with a key that is lost
	return db.adopt(fresh, damage)
}

func (s salvager) isSound(file pages.File) (bool, error) {
	found, err := beginSurvey(s.db, file)
	if err != nil {
		return false, err
	}
	err = found.readAll(func(_, _ []byte) {})
	return err == nil && found.isSound(), err
}

// rebuild writes the new file under compactName, and keeps the old one aside if rows are lost.
func (s salvager) rebuild(file pages.File) (fresh *bbolt.DB, damage *Damage, err error) {
	db := s.db
	found, err := beginSurvey(db, file)
	if err != nil {
		return nil, nil, err
	}
	if fresh, err = openFile(&db.cfg, db.path(compactName)); err != nil {
		return nil, nil, err
	}
	fresh.NoSync = true // adopt syncs it
	earlier := db.damage.Load()
	if damage, err = s.fill(fresh, found, earlier); err != nil {
		return nil, nil, errors.Join(err, fresh.Close(), os.Remove(db.path(compactName)))
	}
	if damage == earlier {
		db.cfg.Log.Warn("node.db was damaged, and is written anew; nothing is lost")
		db.cfg.Repaired(fileName)
		return fresh, damage, nil
	}
	db.cfg.Log.Error("node.db is damaged, and rows are lost: run serasi doctor", "places", damage.Places(), "cases", damage.Cases)
	aside, err := prepareAside(db.cfg.Dir, fileName, db.cfg.Now())
	if err == nil {
		err = os.Link(db.path(fileName), aside)
	}
	if err != nil {
		db.cfg.Log.Warn("the damaged file is not kept", "err", err)
	}
	return fresh, damage, nil
}

func (s salvager) fill(fresh *bbolt.DB, found *survey, earlier *Damage) (*Damage, error) {
	w := &bulkWriter{file: fresh}
	defer w.discard()
	if err := found.readAll(func(key, value []byte) { w.put(rowsBucket, key, value) }); err != nil {
		return nil, err
	}
	for _, owner := range slices.Sorted(maps.Keys(found.entries)) {
		w.put(rowsBucket, ownerKey(owner), keyNo(found.entries[owner]))
	}
	for _, no := range slices.Sorted(maps.Keys(found.keys)) {
		w.put(keysBucket, keyNo(no), found.keys[no])
	}
	for key, value := range found.metaRows() {
		w.put(metaBucket, key, value)
	}
	if err := w.commit(); err != nil {
		return nil, fileErr(err)
	}
	damage := found.damage(earlier, s.db.cfg.Now())
	lastKey := max(found.lastKey, found.buckets[string(keysBucket)].Sequence)
	return damage, fresh.Update(func(tx *bbolt.Tx) error {
		if _, err := tx.CreateBucketIfNotExists(rowsBucket); err != nil {
			return err
		}
		if err := tx.Bucket(keysBucket).SetSequence(lastKey); err != nil {
			return err
		}
		if err := putDamage(tx, damage); err != nil {
			return err
		}
		return s.db.seal.write(tx, found.accepted)
	})
}

// A bulkWriter fills a new file in steps, so that memory stays bounded. It keeps its first error for commit.
type bulkWriter struct {
	file *bbolt.DB
	tx   *bbolt.Tx
	size int
	err  error
}

func (w *bulkWriter) put(bucket, key, value []byte) {
	if w.err == nil && w.tx == nil {
		w.tx, w.err = w.file.Begin(true)
	}
	if w.err != nil {
		return
	}
	var b *bbolt.Bucket
	if b, w.err = w.tx.CreateBucketIfNotExists(bucket); w.err != nil {
		return
	}
	b.FillPercent = 0.9
	w.err = b.Put(key, value)
	if w.size += len(key) + len(value); w.size >= copyStep {
		w.err = w.commit()
	}
}

func (w *bulkWriter) commit() error {
	if w.err != nil || w.tx == nil {
		return w.err
	}
	tx := w.tx
	w.tx, w.size = nil, 0
	return tx.Commit()
}

func (w *bulkWriter) discard() {
	if w.tx != nil {
		_ = w.tx.Rollback() // the file is removed
	}
}
