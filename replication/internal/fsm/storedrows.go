package fsm

import (
	"bytes"
	"errors"

	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// reader is a ledger.Reader on the rows of one transaction.
type reader struct {
	rows    *bbolt.Bucket
	custody custodyRows // without a bucket in format 1, which has them among the others
}

// readerOn returns the rows of tx. slots must be of the same file.
func readerOn(tx *bbolt.Tx, slots *custodySlots) reader {
	return reader{tx.Bucket(rowsBucket), custodyRows{tx.Bucket(custodyBucket), slots}}
}

// keptApart reports whether rows like key lie in the bucket of custody.
func (r reader) keptApart(key []byte) bool { return key[0] == custodyKind && r.custody.bucket != nil }

// loadCustody passes all rows of custody, so that damage is found at the start, when the file can be made anew.
func (r reader) loadCustody() {
	if r.custody.bucket != nil {
		r.custody.slotOf(make([]byte, custodyKeySize))
		return
	}
	r.Scan([]byte{custodyKind}, nil, func(key, _ []byte) bool {
		if len(key) != custodyKeySize {
			panic("a key of custody is damaged")
		}
		return true
	})
}

func (r reader) Get(key []byte) []byte {
	if r.keptApart(key) {
		return r.custody.get(key)
	}
	return r.rows.Get(key)
}

// A cursor goes through rows in order; a nil key is their end.
type cursor interface {
	Seek(from []byte) (key, value []byte)
	Next() (key, value []byte)
}

func (r reader) Scan(prefix, from []byte, f func(k, v []byte) bool) {
	if bytes.Compare(from, prefix) < 0 {
		from = prefix
	}
	var c cursor = r.rows.Cursor()
	if r.keptApart(prefix) {
		c = r.custody.sorted()
	}
	for k, v := c.Seek(from); k != nil && bytes.HasPrefix(k, prefix); k, v = c.Next() {
		if !f(k, v) {
			return
		}
	}
}

// bucketKV writes rows and keeps the first fault, which its user must
// look at: the interface of the ledger has no room for one.
type bucketKV struct {
	reader
	err error
}

// pageFill is how full bbolt leaves a page that it splits. Rows are added behind the
// last of their kind, where the default would leave half of each page empty for ever.
const pageFill = 0.9

// rowsToWrite is readerOn for a transaction that writes. If that fails, slots may have learnt
// of rows that never were, and the file must not be written with them again.
//
// A file of format 1 becomes one of format 2 here, in the same transaction as its next rows.
func rowsToWrite(tx *bbolt.Tx, slots *custodySlots) (*bucketKV, error) {
	old := readerOn(tx, slots)
	custody, err := tx.CreateBucketIfNotExists(custodyBucket)
	if err != nil {
		return nil, err
	}
	old.rows.FillPercent, custody.FillPercent = pageFill, pageFill
	kv := &bucketKV{reader: readerOn(tx, slots)}
	if old.custody.bucket != nil {
		return kv, nil
	}
	var moved [][]byte // bbolt forbids deleting while walking
	old.Scan([]byte{custodyKind}, nil, func(k, v []byte) bool {
		kv.Put(k, v)
		moved = append(moved, bytes.Clone(k))
		return true
	})
	for _, k := range moved {
		kv.keep(kv.rows.Delete(k))
	}
	if kv.err != nil {
		return kv, kv.err
	}
	return kv, tx.Bucket(metaBucket).Put(formatKey, []byte{fileFormat})
}

func (b *bucketKV) Put(key, value []byte) {
	if b.keptApart(key) {
		b.keep(b.custody.put(key, value))
	} else {
		b.keep(b.rows.Put(key, value))
	}
}

func (b *bucketKV) Delete(key []byte) {
	if b.keptApart(key) {
		b.keep(b.custody.put(key, nil))
	} else {
		b.keep(b.rows.Delete(key))
	}
}

func (b *bucketKV) keep(err error) {
	if b.err == nil {
		b.err = err
	}
}

// writeRows runs f on the rows of db in one transaction.
func writeRows(db *bbolt.DB, slots *custodySlots, f func(ledger.KV) error) error {
	return db.Update(func(tx *bbolt.Tx) error {
		kv, err := rowsToWrite(tx, slots)
		if err != nil {
			return err
		}
		return errors.Join(f(kv), kv.err)
	})
}
