// Package memindex fills a node's in-memory indexes at a start, in one pass, and keeps an encrypted
// checkpoint that saves the next start from decoding the cases again.
//
// The checkpoint has one record for each owner of rows, which is usually a case. A record holds what each
// [Part] derived from the owner, and a fingerprint of the owner's rows and of every other row that was read
// for it. A pass uses a record only if the stored rows still have that fingerprint. So it does not matter how
// the node stopped, how old the checkpoint is, or which program has written rows since.
//
// The checkpoint is made from the rows and never from the indexes, so it cannot preserve their mistakes.
package memindex

import (
	"io"
	"reflect"
	"sync"
	"unsafe"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
)

// Store is what this package needs of node/platform/store. Its views must implement [View].
type Store interface {
	View(func(domain.Tx) error) error
	OpenCache(label []byte) (io.ReadCloser, error)
	WriteCache(label []byte, write func(io.Writer) error) error
	RemoveCache()
}

// A Fingerprint changes whenever one of the rows that it covers is written, removed or damaged.
type Fingerprint = [20]byte

// View is a read transaction of the Store.
type View interface {
	domain.Tx
	rowcache.History
	// Owners yields the owners that follow after, ordered by length and then by text. The node is not among them.
	Owners(after string, yield func(owner string, rows Fingerprint) bool) error
	// Fingerprint covers the owner's rows in a table whose ids begin with idPrefix.
	Fingerprint(t table.Name, owner, idPrefix string) (Fingerprint, error)
	// Focus announces many reads of one owner, which makes them cheaper.
	Focus(owner string)
}

// An Owner is what a Source derives a value from.
type Owner struct {
	ID   string
	Case *domain.Case // nil if the owner is no case; must not be changed
}

// A Source says how one index gets a value of type T from each owner.
//
// T may hold numbers, strings, times, and structs, arrays, slices and pointers of these, also in unexported
// fields. A value that holds anything else is derived anew in each pass.
type Source[T any] struct {
	// Inputs is everything that the values depend on, apart from the program, the time zone and the rows
	// that are read through the transaction. It must encode as JSON. A value may be used long after it was
	// derived, unless it calls rowcache.Expires, but never at an earlier time.
	Inputs any
	// Reader returns the function that derives values in tx. That returns nil if the index needs nothing.
	// What Reader itself reads counts for each value.
	Reader func(tx domain.Tx) (func(Owner) (*T, error), error)
	// Follower is told by Checkpoint.Load what each owner's value has read, under rowcache.Key{Owner: id}. Its Begin must
	// have been called. It may be nil.
	Follower *rowcache.Follower

	// Add and Failed are called by Checkpoint.Load, one call at a time and in no order.
	Add    func(owner string, value *T)
	Failed func(owner string, err error)
}

// A Part is a Source of any type.
type Part struct {
	inputs any
	codec  codec
	reader func(domain.Tx) (deriveFunc, error)
	add    func(owner string, r result)
	adding sync.Mutex

	follower *rowcache.Follower
}

// A result is what a Part derived from one owner.
type result struct {
	value unsafe.Pointer // the *T of its Source
	reads rowcache.Reads
	err   error
}

type deriveFunc func(Owner) result

// Part makes the source ready for one pass.
func (s Source[T]) Part() *Part {
	reader := func(tx domain.Tx) (deriveFunc, error) {
		derive, err := s.Reader(tx)
		return func(o Owner) result {
			value, err := derive(o)
			return result{value: unsafe.Pointer(value), err: err}
		}, err
	}
	add := func(owner string, r result) {
		if r.err != nil {
			s.Failed(owner, r.err)
		} else if r.value != nil {
			s.Add(owner, (*T)(r.value))
		}
	}
	return &Part{inputs: s.Inputs, codec: codecOf(reflect.TypeFor[*T](), nil), reader: reader, add: add, follower: s.Follower}
}
