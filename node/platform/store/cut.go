package store

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/bbolt"
)

// A Cut says what a base or a batch holds besides rows.
type Cut struct {
	At        Point
	Documents []string // blobs that it names
	Dropped   []string // blobs that were named before and are gone
}

// Where a part of a base ends depends only on the names of owners and rows. So a part whose rows have
// not changed is the same text in the next base, and need not travel again.
const (
	ownersAPart = 4   // on average
	rowsAPart   = 128 // on average, within an owner that has more than fewRows
	fewRows     = 64
	partAtMost  = 1 << 20 // bytes of text
)

// CutBase gives part the texts of the pieces that hold the whole store as it is at one moment, but for
// the rows of Config.NoBackup and Config.NotKept, and packets. Updates go on meanwhile. The error is
// ErrDamaged while rows are lost: such a base would replace a good one.
func (db *DB) CutBase(ctx context.Context, part func(text []byte) error) (Cut, error) {
	if db.Damage() != nil {
		return Cut{}, ErrDamaged
	}
	r, err := db.verified(ctx)
	if err != nil {
		return Cut{}, err
	}
	defer r.end()
	if r.damage != nil {
		return Cut{}, ErrDamaged
	}
	tx := r.Tx
	c := &cutting{v: r.view(newMemory()), text: newPieceText(), omits: db.notKept}
	if c.cut.At.Commit, err = readSeq(tx); err != nil {
		return Cut{}, err
	}
	c.cut.At.Epoch = epochOf(tx)
	names, err := db.blobNames()
	if err != nil {
		return Cut{}, err
	}
	documents, err := db.blobsByKey(names)
	if err != nil {
		return Cut{}, err
	}
	owners, err := ownersByAge(r.cursor(c.v.rows))
	for _, o := range owners {
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return Cut{}, err
		}
		err = c.wholeOwner(o.key, documents[o.at], part)
	}
	if err = r.outcome(err); err != nil {
		return Cut{}, err
	}
	return c.cut, c.endPart(part)
}

func epochOf(tx *bbolt.Tx) uint64 {
	epoch, _ := readKeyNo(tx.Bucket(metaBucket).Get(epochKey)) // Open has read it
	return epoch
}

// ownersByAge lists the owners with the numbers of their keys, the oldest first: cases that are closed
// lie together, and so do those on which people work.
func ownersByAge(cur *cursor) (owners []change, err error) {
	for key, value := cur.Seek(nil); key != nil; {
		t, owner, _, err := splitKey(key)
		no, also := readKeyNo(value)
		if err = cmp.Or(err, also); err != nil || t != "" {
			return nil, cmp.Or(err, errors.New("store: rows have no owner"))
		}
		owners = append(owners, change{at: no, key: owner})
		key, value = cur.Seek(ownerEnd(owner))
	}
	slices.SortFunc(owners, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	return owners, nil
}

// cutting is a base or a batch being written.
type cutting struct {
	v     *view
	cut   Cut
	text  pieceText
	owner *string // whose key was written last

	omits func(key string) bool // the rows that wholeOwner leaves out
}

func (c *cutting) wholeOwner(owner string, documents []string, part func([]byte) error) error {
	prefix, rows := ownerKey(owner)[:1+len(owner)], 0
	cur := c.v.file.cursor(c.v.rows)
	for key, value := cur.Seek(prefix); bytes.HasPrefix(key, prefix); key, value = cur.Next() {
		if c.omits(string(key)) {
			continue
		}
		if err := c.row(owner, key, value); err != nil {
			return err
		}
		if rows++; rows > fewRows && crc32.Checksum(key, castagnoli)%rowsAPart == 0 || len(c.text) > partAtMost {
			if err := c.endPart(part); err != nil {
				return err
			}
		}
	}
	if rows == 0 {
		return nil
	}
	for _, name := range documents {
		c.document(c.v.stored(inRows, ownerKey(owner)), name)
	}
	if crc32.Checksum(prefix, castagnoli)%ownersAPart != 0 {
		return nil
	}
	return c.endPart(part)
}

func (c *cutting) endPart(part func([]byte) error) error {
	text := c.text
	if c.text = newPieceText(); len(text) == len(c.text) {
		return nil
	}
	return part(text)
}

func (c *cutting) row(owner string, key, value []byte) error {
	if c.owner == nil || *c.owner != owner {
		entry := c.v.stored(inRows, ownerKey(owner))
		no, err := readKeyNo(entry)
		if err != nil {
			return err
		}
		raw, err := c.v.db.cfg.Vault.Unwrap(keyPlace(no), c.v.stored(inKeys, entry))
		if err != nil {
			return fmt.Errorf("store: data key %d: %w", no, err)
		}
		c.text.add(entryOwner, entry, raw, []byte(owner))
		c.owner = &owner
		clear(raw)
	}
	version, text, err := c.v.open(cell{key: key, value: value, listed: true})
	if err != nil {
		return err
	}
	c.text.add(entryRow, binary.BigEndian.AppendUint16([]byte{version}, uint16(len(key))), key, text) //nolint:gosec // see splitKey
	return nil
}

func (c *cutting) document(no []byte, name string) {
	c.text.add(entryDocument, no, []byte(name))
	c.cut.Documents = append(c.cut.Documents, name)
}

// CutBatch returns the text of the piece that brings a copy from an earlier cut up to now, and whether
// anything has changed. named are the blobs of the cuts so far. The store forgets what came before since.
// The error is ErrGap if it has forgotten more.
func (db *DB) CutBatch(ctx context.Context, since Point, named map[string]bool) (text []byte, cut Cut, changed bool, err error) {
	var r *reader
	var rows, erased []change
	err = db.runExclusive(ctx, func() (err error) {
		if from := db.changes.from; since.Commit < from.Commit || since.Epoch < from.Epoch || since.Commit > db.journals.seq {
			return ErrGap
		}
		db.changes.forget(since)
		rows, erased = db.changes.rows, db.changes.erased
		cut.At = Point{db.journals.seq, db.figures.snapshot().KeyEpoch}
		r, err = db.begin()
		return err
	})
	if err != nil {
		return nil, cut, false, err
	}
	c := &cutting{v: r.view(r.mem), cut: cut, text: newPieceText()}
	if len(rows)+len(erased) == 0 {
		r.end()
		return c.text, cut, false, nil
	}
	for _, owner := range keysAfter(erased, since.Epoch) {
		c.text.add(entryShredded, []byte(owner))
	}
	skipped, err := c.changedRows(after(rows, since.Commit))
	if err == nil {
		err = c.changedDocuments(named)
	}
	r.end()
	if err = r.outcome(err); err == nil && skipped && !r.damage.NotInBatches {
		err = db.runExclusive(ctx, func() error {
			d := *db.Damage()
			d.NotInBatches = true
			return db.replaceDamage(&d, nil)
		})
	}
	return c.text, c.cut, true, err
}

// changedRows leaves out a row that is lost, so that the copy keeps its earlier state, and reports that.
func (c *cutting) changedRows(rows []change) (skipped bool, err error) {
	deleted := map[string]bool{}
	for _, row := range rows {
		deleted[row.key] = row.deletes
	}
	for _, key := range slices.Sorted(maps.Keys(deleted)) {
		_, owner, _ := partsOfKey(key)
		value := c.v.stored(inRows, []byte(key))
		switch {
		case !deleted[key] && c.isLost(owner, []byte(key), value):
			skipped = true
		case value == nil:
			c.text.add(entryGone, []byte(key))
		default:
			if err := c.row(owner, []byte(key), value); err != nil {
				return false, err
			}
		}
		if len(c.text) > maxBatch {
			return false, ErrGap
		}
	}
	return skipped, nil
}

func (c *cutting) isLost(owner string, key, value []byte) bool {
	if c.v.file.damage == nil {
		return false
	}
	if value == nil {
		return c.v.mayLack(owner, key, keyAfter(key))
	}
	return c.v.stored(inKeys, c.v.stored(inRows, ownerKey(owner))) == nil
}

// changedDocuments looks for new blobs after the view began, and a blob is there before its row.
func (c *cutting) changedDocuments(named map[string]bool) error {
	for _, name := range c.v.db.blobs.removedAmong(named) { // one that is missing for any other reason is lost, and stays named
		if !c.v.db.HasBlob(name) {
			c.text.add(entryDropped, []byte(name))
			c.cut.Dropped = append(c.cut.Dropped, name)
		}
	}
	names, err := c.v.db.unnamedBlobs(named)
	if err != nil {
		return err
	}
	fresh, err := c.v.db.blobsByKey(names)
	for _, no := range slices.Sorted(maps.Keys(fresh)) {
		for _, name := range fresh[no] {
			if c.v.stored(inKeys, keyNo(no)) != nil { // else it was erased, or its key is younger than the view
				c.document(keyNo(no), name)
			}
		}
	}
	return err
}

// ForgetChanges frees the memory of what was written, at a node that cuts no batches.
func (db *DB) ForgetChanges(ctx context.Context) error {
	return db.runExclusive(ctx, func() error {
		db.changes.forget(Point{db.journals.seq, db.Stats().KeyEpoch})
		db.blobs.forgetRemoved()
		db.RelistDocuments()
		return nil
	})
}

// blobNames lists the blobs, in order.
func (db *DB) blobNames() (names []string, err error) {
	entries, err := os.ReadDir(db.path(blobFolder))
	if err != nil {
		return nil, fmt.Errorf("store: list documents: %w", err)
	}
	for _, e := range entries {
		if isBlobName(e.Name()) {
			names = append(names, e.Name())
		}
	}
	return names, nil
}

// blobsByKey sorts blobs by their data keys. It leaves out one that is gone or damaged; the daily backup tells of that.
func (db *DB) blobsByKey(names []string) (map[uint64][]string, error) {
	all := map[uint64][]string{}
	for _, name := range names {
		var no uint64
		f, err := os.Open(filepath.Join(db.path(blobFolder), name))
		if err == nil {
			no, err = readBlobHead(f)
			_ = f.Close() // it was only read
		}
		switch {
		case err == nil:
			all[no] = append(all[no], name)
		case isSystemFailure(err) && !errors.Is(err, fs.ErrNotExist):
			return nil, fmt.Errorf("store: list documents: %w", err)
		}
	}
	return all, nil
}

// SealedDocument opens a blob of the store in dir as it is sealed with its owner's key, without the head that tells which
// blobs have one owner. The error is fs.ErrNotExist if it is gone.
func SealedDocument(dir, name string) (*io.SectionReader, io.Closer, error) {
	if !isBlobName(name) {
		return nil, nil, fs.ErrNotExist
	}
	f, err := os.Open(filepath.Join(dir, blobFolder, name))
	if err != nil {
		return nil, nil, err
	}
	info, err := f.Stat()
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	return io.NewSectionReader(f, int64(blobHead), max(0, info.Size()-int64(blobHead))), f, nil
}
