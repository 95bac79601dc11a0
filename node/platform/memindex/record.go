package memindex

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io"
	"reflect"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
)

// The checkpoint is a sequence of owners and their records, in the order of View.Owners. Both are preceded
// by their length. A record holds:
//
//   - when it was derived, in Unix seconds;
//   - the fingerprint of the owner's rows;
//   - for each part, what it read (rowcache.Reads), and one fingerprint of the other rows among that;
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

// fingerprintOf covers the rows that a value has read beside those of its owner.
func fingerprintOf(view View, reads rowcache.Reads) (Fingerprint, error) {
	all := sha256.New()
	for r := range reads.Others {
		if r.Owner == rowcache.AnyOwner {
			return Fingerprint{}, errWholeTable
		}
		one, err := view.Fingerprint(r.Table, r.Owner, r.Prefix)
		if err != nil {
			return Fingerprint{}, err
		}
		all.Write(one[:])
	}
	return Fingerprint(all.Sum(nil)), nil
}

var errWholeTable = errors.New("no fingerprint covers a whole table")

var readsCodec = codecOf(reflect.TypeFor[rowcache.Reads](), nil)

// An ownerView decodes the person of one owner only once. Each part asks for it, and decoding is the dearest step of a pass.
type ownerView struct {
	View
	owner  string // empty while the readers are set up
	person domain.Person
}

func (tx *ownerView) Get(t table.Name, owner, id string, into any) (bool, error) {
	if p, ok := into.(*domain.Person); ok && t == table.Persons && owner == tx.owner {
		return tx.ownPerson(id, p)
	}
	return tx.View.Get(t, owner, id, into)
}

// ownPerson gives each caller a copy, which it may change.
func (tx *ownerView) ownPerson(id string, into *domain.Person) (bool, error) {
	if id == "" || id != string(tx.person.ID) {
		var read domain.Person
		if found, err := domain.PersonsTable.Get(tx.View, tx.owner, id, &read); err != nil || !found {
			return found, err
		}
		tx.person = read
	}
	*into = tx.person
	into.Claims, into.Cases = slices.Clone(into.Claims), slices.Clone(into.Cases)
	return true, nil
}
