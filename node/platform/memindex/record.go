package memindex

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"io"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// The checkpoint is a sequence of owners and their records, in the order of View.Owners. Both are preceded
// by their length. A record holds:
//
//   - when it was derived, in Unix seconds;
//   - the fingerprint of the owner's rows;
//   - the list of other rows that were read (a readSet), and one fingerprint of them all;
//   - the value of each part.

// maxRecord bounds the bytes of a record. A larger one is not written.
const maxRecord = 1 << 20

// A recordReader finds records in an earlier checkpoint. It treats damage as the end of the file.
type recordReader struct {
	from          *bufio.Reader
	owner, record []byte // the next one
	ended         bool
	skipped       int // records whose owner is gone
}

func newRecordReader(from io.Reader) *recordReader {
	r := &recordReader{from: bufio.NewReaderSize(from, 64<<10)}
	r.advance()
	return r
}

func (r *recordReader) advance() { r.ended = !r.readField(&r.owner) || !r.readField(&r.record) }

func (r *recordReader) readField(into *[]byte) bool {
	n, err := binary.ReadUvarint(r.from)
	if err != nil || n > maxRecord {
		return false
	}
	*into = slices.Grow((*into)[:0], int(n))[:n]
	_, err = io.ReadFull(r.from, *into)
	return err == nil
}

// appendRecord appends the record of an owner, if there is one. Owners must be asked for in order.
func (r *recordReader) appendRecord(to []byte, owner string) []byte {
	for ; !r.ended; r.advance() {
		switch cmp.Or(cmp.Compare(len(r.owner), len(owner)), strings.Compare(string(r.owner), owner)) {
		case 0:
			to = append(to, r.record...)
			r.advance()
			return to
		case 1:
			return to
		}
		r.skipped++
	}
	return to
}

// A rowRange names the rows of an owner in a table whose ids have a prefix. There may be none.
type rowRange struct {
	table           table.Name
	owner, idPrefix string
}

// A readSet is an encoded list of rowRange. Most owners have the same one.
type readSet string

func readSetOf(ranges []rowRange) readSet {
	var e encoder
	for _, r := range ranges {
		e.text(string(r.table))
		e.text(r.owner)
		e.text(r.idPrefix)
	}
	return readSet(e.data)
}

func (s readSet) fingerprint(view View) (Fingerprint, error) {
	all := sha256.New()
	for d := (decoder{data: []byte(s)}); len(d.data) > 0; {
		one, err := view.Fingerprint(table.Name(d.text()), d.text(), d.text())
		if err != nil {
			return Fingerprint{}, err
		}
		all.Write(one[:])
	}
	return Fingerprint(all.Sum(nil)), nil
}

// A trackingTx notes which rows are read beside those of one owner.
type trackingTx struct {
	domain.Tx
	owner   string // empty while the readers are set up
	reads   []rowRange
	scanned bool // a whole table was read, which no fingerprint covers

	// person is the owner's, once it was read. Each part asks for it, and decoding is the dearest step of a pass.
	person domain.Person
}

func (tx *trackingTx) note(r rowRange) {
	own := r.owner == tx.owner && r.owner != domain.NodeOwner
	if !own && !slices.Contains(tx.reads, r) {
		tx.reads = append(tx.reads, r)
	}
}

func (tx *trackingTx) Get(t table.Name, owner, id string, into any) (bool, error) {
	tx.note(rowRange{t, owner, id})
	if p, ok := into.(*domain.Person); ok && t == table.Persons && owner == tx.owner {
		return tx.ownPerson(id, p)
	}
	return tx.Tx.Get(t, owner, id, into)
}

// ownPerson gives each caller a copy, which it may change.
func (tx *trackingTx) ownPerson(id string, into *domain.Person) (bool, error) {
	if id == "" || id != string(tx.person.ID) {
		var read domain.Person
		if found, err := tx.Tx.Get(table.Persons, tx.owner, id, &read); err != nil || !found {
			return found, err
		}
		tx.person = read
	}
	*into = tx.person
	into.Claims, into.Cases = slices.Clone(into.Claims), slices.Clone(into.Cases)
	return true, nil
}

func (tx *trackingTx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	tx.note(rowRange{table: t, owner: owner})
	return tx.Tx.Each(t, owner, from, f)
}

func (tx *trackingTx) Last(t table.Name, owner string) (string, error) {
	tx.note(rowRange{table: t, owner: owner})
	return tx.Tx.Last(t, owner)
}

func (tx *trackingTx) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	tx.scanned = true
	return tx.Tx.All(t, f)
}
