package store

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/bbolt"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/platform/loop"
)

// ErrDamaged is in the error of every read that meets damaged or lost data, and of a start that fails for that reason.
var ErrDamaged = rowcache.ErrDamaged

// ErrLostCommits is the ErrDamaged of a start whose journals lack commits that were acknowledged.
var ErrLostCommits = fmt.Errorf("the journal lacks saved work: %w", ErrDamaged)

// damageKey, in the bucket meta, holds the Damage as JSON. The marks are bound to it.
var damageKey = []byte("damage")

// Damage says which rows a store has lost. Nobody changes one that a store has given out.
type Damage struct {
	Since  time.Time `json:"since"`
	Cases  int       `json:"cases"`            // owners with a gap, and those that are lost whole
	Lost   int       `json:"lost,omitempty"`   // owners of which only the data key is left
	Gaps   []Gap     `json:"gaps,omitempty"`   // in the rows of known owners
	Groups []uint32  `json:"groups,omitempty"` // of the marks, in which the lost owners may be

	Unplaced     bool `json:"unplaced,omitempty"`     // rows of the node are missing or older, and nobody knows which
	NotInBatches bool `json:"notInBatches,omitempty"` // a row was lost before a batch had it
}

// A Gap is where rows of one owner may be missing: from a key up to another, without that one.
type Gap struct {
	From []byte `json:"from"`
	To   []byte `json:"to"`
}

func (g Gap) owner() string {
	owner, _, _ := cutField(g.From)
	return string(owner)
}

// Places counts the damaged places. It is 0 for nil.
func (d *Damage) Places() int {
	if d == nil {
		return 0
	}
	return max(1, len(d.Gaps)+d.Lost)
}

// overlaps reports whether a gap lies between two keys, without the second.
func (d *Damage) overlaps(from, to []byte) bool {
	return slices.ContainsFunc(d.Gaps, func(g Gap) bool { return bytes.Compare(g.From, to) < 0 && bytes.Compare(from, g.To) < 0 })
}

// addWholeGap adds a gap over all rows of an owner, unless d has it.
func (d *Damage) addWholeGap(owner string) {
	whole := wholeGap(owner)
	if !slices.ContainsFunc(d.Gaps, func(g Gap) bool { return bytes.Equal(g.From, whole.From) && bytes.Equal(g.To, whole.To) }) {
		d.Gaps = append(d.Gaps, whole)
	}
}

func (d *Damage) countCases() {
	owners := map[string]bool{domain.NodeOwner: true}
	for _, g := range d.Gaps {
		owners[g.owner()] = true
	}
	d.Cases = len(owners) - 1 + d.Lost
}

func keyAfter(key []byte) []byte { return append(slices.Clip(key), 0) }

// mayLack reports whether rows of an owner may be lost between two keys, without the second.
func (v *view) mayLack(owner string, from, to []byte) bool {
	d := v.file.damage
	return d != nil && (d.overlaps(from, to) || v.isLostOwner(owner))
}

func (v *view) isLostOwner(owner string) bool {
	d := v.file.damage
	if d == nil || owner == domain.NodeOwner {
		return false
	}
	return slices.Contains(d.Groups, groupOf(ownerKey(owner))) && v.stored(inRows, ownerKey(owner)) == nil
}

func lacking(t table.Name) error { return fmt.Errorf("table %s: %w", t, ErrDamaged) }

// Damage returns what the store has lost, or nil.
func (db *DB) Damage() *Damage { return db.damage.Load() }

// suspect has the janitor look at the whole file, and returns what the reader is told.
func (db *DB) suspect() error {
	loop.Wake(db.doubt)
	return ErrDamaged
}

func decodeDamage(text []byte) (d *Damage, err error) {
	if text != nil && json.Unmarshal(text, &d) != nil {
		return nil, fmt.Errorf("store: the list of lost rows cannot be read: %w", ErrDamaged)
	}
	return d, nil
}

// formatWithDamage is the format of a file while it has a Damage. An earlier program would take its gaps for
// absent rows. The repair brings it back to Format.
const formatWithDamage = 4

// putDamage stores d, which may be nil. The marks must be written afterwards.
func putDamage(tx *bbolt.Tx, d *Damage) error {
	meta := tx.Bucket(metaBucket)
	err := meta.Delete(damageKey)
	if d != nil {
		text, _ := json.Marshal(d) // of bytes, numbers and a time
		err = meta.Put(damageKey, text)
	}
	if err != nil {
		return err
	}
	return putFormat(meta)
}

func putFormat(meta *bbolt.Bucket) error {
	if meta.Get(damageKey) != nil {
		return meta.Put(formatKey, []byte{formatWithDamage})
	}
	return meta.Put(formatKey, []byte{Format})
}

// replaceDamage writes items and d in one transaction. It runs on the writer.
func (db *DB) replaceDamage(d *Damage, items []*item) error {
	if err := db.checkpointAll(); err != nil {
		return err
	}
	err := db.change(items, func(tx *bbolt.Tx) error {
		if err := apply(db.seal, tx, items, db.journals.seq); err != nil {
			return err
		}
		m, err := db.seal.read(tx)
		if err != nil {
			return err
		}
		if err := putDamage(tx, d); err != nil {
			return err
		}
		return db.seal.write(tx, m)
	})
	if err != nil {
		return err
	}
	if db.capture != nil {
		db.capture.size = maxCapture + 1 // the compaction under way lacks this, and gives up
	}
	db.fileMu.Lock() // a view that has read the earlier one must not begin on a later file
	db.damage.Store(d)
	db.fileMu.Unlock()
	return nil
}

// AsideFolder, in the data folder, keeps damaged files for a specialist, until the next erasure or for 35 days.
const AsideFolder = "damaged"

// prepareAside makes the AsideFolder of dir, and removes what it has under name. It returns the path for that name.
func prepareAside(dir, name string, now time.Time) (string, error) {
	aside := filepath.Join(dir, AsideFolder)
	if err := os.MkdirAll(aside, 0o700); err != nil {
		return "", err
	}
	since := filepath.Join(aside, asideSince)
	if _, err := os.Stat(since); err != nil {
		if err := os.WriteFile(since, []byte(now.UTC().Format(time.RFC3339)), 0o600); err != nil {
			return "", err
		}
	}
	return filepath.Join(aside, name), os.RemoveAll(filepath.Join(aside, name))
}

// asideSince names the file that says when the first file was set aside.
const asideSince = "since"

// ExpireAside removes the AsideFolder of dir once it is 35 days old.
func ExpireAside(dir string, now time.Time) error {
	text, err := os.ReadFile(filepath.Join(dir, AsideFolder, asideSince))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	since, unknown := time.Parse(time.RFC3339, string(text))
	if unknown == nil && domain.Since(now, since) < keptFor {
		return nil
	}
	return removeAside(dir)
}

func removeAside(dir string) error { return os.RemoveAll(filepath.Join(dir, AsideFolder)) }

// keptFor is how long a backup is kept at most: an erased person is gone from all of them
// after that.
const keptFor = 35 * 24 * time.Hour
