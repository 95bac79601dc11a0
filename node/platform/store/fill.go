package store

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
	"serasi/node/platform/durable"
)

// ErrIncomplete refuses a source that has lost rows itself.
var ErrIncomplete = domain.Invalid.Because("this backup was made after the damage, and lacks records too: take an earlier one")

// Filled says what FillGaps brought back.
type Filled struct {
	Rows         int
	Unchecked    int // cases that it has marked
	MissingCases int // that are lost whole, and that the source does not have
}

// FillGaps gives db the rows that it has lost, as source has them, and ends its Damage. Source is a store that was
// restored from a backup or a copy of db. Every row that db has stays as it is, and no erased owner returns.
// Nobody else may use db meanwhile, and it must be opened again afterwards.
// If the source may be older than the lost rows, it also leaves the row RestoredRow, as Restore does, and marks
// each damaged case as restorestate.Unchecked in the same transaction.
func FillGaps(ctx context.Context, db, source *DB, mayBeOlder bool) (Filled, error) {
	if source.Damage() != nil {
		return Filled{}, ErrIncomplete
	}
	f, err := collectLostRows(ctx, db, source, mayBeOlder)
	if err != nil || f.damage == nil {
		return Filled{}, err
	}
	err = db.runExclusive(ctx, func() error { return db.replaceDamage(nil, f.items) })
	return f.Filled, err
}

type filling struct {
	Filled
	damage       *Damage
	live, source *view
	items        []*item
	claimed      map[uint64]int // how many entries of db name each key
	tables       map[table.Name]bool
	mayBeOlder   bool
	nodeKey      dataKey
	damaged      map[string]bool // owners that have lost rows
}

func collectLostRows(ctx context.Context, db, source *DB, mayBeOlder bool) (*filling, error) {
	live, err := db.verified(ctx)
	if err != nil {
		return nil, err
	}
	defer live.end()
	from, err := source.settled(ctx)
	if err != nil {
		return nil, err
	}
	defer from.end()
	f := &filling{damage: live.damage, live: live.view(newMemory()), source: from.view(newMemory()), tables: map[table.Name]bool{}}
	if f.damage == nil {
		return f, nil
	}
	f.MissingCases, f.mayBeOlder = f.damage.Lost, mayBeOlder
	f.damaged = map[string]bool{}
	for _, gap := range f.damage.Gaps { // also where the source has nothing: the lost row may have been a restriction
		f.damaged[gap.owner()] = true
	}
	if err := f.findClaimedKeys(); err != nil {
		return nil, err
	}
	owners, err := ownersByAge(from.cursor(f.source.rows))
	if err != nil {
		return nil, err
	}
	for _, o := range owners {
		if err := f.fillOwner(o.key, o.at); err != nil {
			return nil, err
		}
	}
	f.dropUnclaimedKeys()
	if mayBeOlder {
		if err := f.markDamagedCases(); err != nil {
			return nil, err
		}
	}
	return f, from.outcome(live.outcome(ctx.Err()))
}

func (f *filling) findClaimedKeys() error {
	owners, err := ownersByAge(f.live.file.cursor(f.live.rows))
	f.claimed = map[uint64]int{ownKey: 1}
	for _, o := range owners {
		f.claimed[o.at]++
	}
	return err
}

func (f *filling) add(letter byte, key, value []byte) {
	f.items = append(f.items, &item{key: inBucket(letter, key), value: bytes.Clone(value)})
}

func (f *filling) fillOwner(owner string, sourceKey uint64) error {
	if owner != domain.NodeOwner && !f.live.mayLack(owner, ownerKey(owner), ownerEnd(owner)) {
		return nil
	}
	key, err := f.keyFor(owner, sourceKey)
	if err != nil || key.no == 0 {
		return err
	}
	f.damaged[owner] = true
	if owner == domain.NodeOwner {
		f.nodeKey = key
	}
	cur := f.source.file.cursor(f.source.rows)
	prefix := ownerKey(owner)[:1+len(owner)]
	for name, value := cur.Seek(keyAfter(ownerKey(owner))); bytes.HasPrefix(name, prefix); name, value = cur.Next() {
		if !f.isLost(owner, name) {
			continue
		}
		if err := f.addRow(f.source, name, value, key); err != nil {
			return err
		}
		f.Rows++
		if t, _, _ := partsOfKey(string(name)); owner != domain.NodeOwner && !f.tables[t] {
			f.tables[t] = true
			f.add(inMeta, ownedKey(t), []byte{1})
		}
	}
	return nil
}

// addRow adds a row of a view, sealed with key.
func (f *filling) addRow(from *view, name, value []byte, key dataKey) error {
	version, text, err := from.open(cell{key: name, value: value, listed: true})
	if err != nil {
		return err
	}
	sealed, _ := sealRow(f.live.db.pack, key.box, rowHead{version, key.no}, name, text, nil)
	f.add(inRows, name, sealed)
	return nil
}

func (f *filling) markDamagedCases() error {
	var source Restored
	if _, err := RestoredRow.Get(f.source, &source); err != nil {
		return err
	}
	db := f.live.db
	for owner := range f.damaged {
		name := rowKey(table.Settings, domain.NodeOwner, restorestate.UncheckedRow.ID+owner)
		if !f.willHave(owner, rowKey(table.Cases, owner, owner)) || f.willHave(domain.NodeOwner, name) {
			continue
		}
		text, err := json.Marshal(restorestate.Unchecked{Case: domain.CaseID(owner), Source: source.Backup, Since: db.cfg.Now().UTC()})
		if err != nil {
			return err
		}
		sealed, _ := sealRow(db.pack, f.nodeKey.box, rowHead{rowVersion, f.nodeKey.no}, name, text, nil)
		f.add(inRows, name, sealed)
		f.Unchecked++
	}
	return nil
}

// willHave reports whether a row is there once the gaps are filled.
func (f *filling) willHave(owner string, name []byte) bool {
	return f.live.stored(inRows, name) != nil || f.isLost(owner, name) && f.source.stored(inRows, name) != nil
}

func (f *filling) isLost(owner string, name []byte) bool {
	if bytes.Equal(name, rowKey(table.Settings, domain.NodeOwner, RestoredRow.ID)) {
		return f.mayBeOlder
	}
	return f.live.mayLack(owner, name, keyAfter(name)) && f.live.stored(inRows, name) == nil
}

// keyFor returns the data key for the rows of an owner, or none if the owner was erased since the source was made.
func (f *filling) keyFor(owner string, sourceKey uint64) (dataKey, error) {
	vault := f.live.db.cfg.Vault
	raw, err := f.source.db.cfg.Vault.Unwrap(keyPlace(sourceKey), f.source.stored(inKeys, keyNo(sourceKey)))
	if err != nil {
		return dataKey{}, fmt.Errorf("store: %w", err)
	}
	defer clear(raw)
	no := sourceKey
	entry := f.live.stored(inRows, ownerKey(owner))
	if entry != nil {
		no, _ = readKeyNo(entry) // the survey has checked its length
	}
	own, _ := vault.Unwrap(keyPlace(sourceKey), f.live.stored(inKeys, keyNo(sourceKey)))
	hasSourceKey := bytes.Equal(own, raw)
	switch {
	case entry == nil && !hasSourceKey && owner != domain.NodeOwner:
		return dataKey{}, nil
	case entry == nil:
		f.add(inRows, ownerKey(owner), keyNo(no))
		f.claimed[no], f.MissingCases = 1, max(0, f.MissingCases-1)
	case hasSourceKey && f.claimed[sourceKey] == 0: // the entry is wrong, and the owner's documents need the key of the source
		return f.returnToKey(owner, sourceKey, no)
	}
	wrapped := f.live.stored(inKeys, keyNo(no))
	if wrapped == nil {
		if wrapped, err = vault.Wrap(keyPlace(no), raw); err != nil {
			return dataKey{}, fmt.Errorf("store: %w", err)
		}
		f.add(inKeys, keyNo(no), wrapped)
	}
	box, err := unwrapBox(vault, wrapped, no)
	return dataKey{no, box}, err
}

// dropUnclaimedKeys removes what is left of the owners that no backup has, such as sealing keys.
func (f *filling) dropUnclaimedKeys() {
	cur := f.live.file.cursor(f.live.keys)
	for number, _ := cur.Seek(nil); number != nil; number, _ = cur.Next() {
		if no, _ := readKeyNo(number); f.claimed[no] == 0 {
			f.add(inKeys, number, nil)
			if no < f.source.keys.Sequence() { // the source would have a case that is as old
				f.MissingCases = max(0, f.MissingCases-1)
			}
		}
	}
	owners, _ := ownersByAge(f.live.file.cursor(f.live.rows)) // findClaimedKeys has read them
	for _, o := range owners {
		hasKey := f.live.stored(inKeys, keyNo(o.at)) != nil
		if !hasKey && f.source.stored(inRows, ownerKey(o.key)) == nil {
			f.add(inRows, ownerKey(o.key), nil)
			f.MissingCases++
		}
	}
}

// Replace puts the store that was restored into the folder from in the place of the damaged one in dir. Both have
// one vault. The damaged files go to the AsideFolder, and the blobs stay. After a crash, call it again.
func Replace(dir, from string, now time.Time) (err error) {
	lock, err := takeLock(filepath.Join(dir, lockName), 2*time.Second)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	for _, name := range []string{fileName, journalNames[0], journalNames[1]} {
		aside, err := prepareAside(dir, name, now)
		if err != nil {
			return err
		}
		keep := durable.Rename
		if name == fileName { // the folder is never without one
			keep = os.Link
		}
		if err := keep(filepath.Join(dir, name), aside); err != nil && name != fileName && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := syncDir(dir); err != nil {
		return err
	}
	if err := durable.Rename(filepath.Join(from, fileName), filepath.Join(dir, fileName)); err != nil {
		return err
	}
	return errors.Join(lock.Truncate(0), lock.Sync(), os.RemoveAll(filepath.Join(dir, cacheName)))
}
