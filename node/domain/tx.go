package domain

import (
	"context"

	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// NodeOwner is the owner of the rows that belong to no case, such as settings and accounts.
const NodeOwner = ""

// Tx is one transaction of the node's database, as use cases see it. A row is addressed by its table, its owner and its id.
// The owner is usually a case, and each owner's rows are encrypted with a key of their own. The store encodes the values, so
// a read returns a copy. A Tx may be used only inside the function that it was given to, and only by one goroutine.
type Tx interface {
	// Get decodes one row into the pointer into, and reports whether the row exists.
	Get(t table.Name, owner, id string, into any) (bool, error)
	// Put writes one row. Writing the first row of an owner creates that owner's encryption key.
	Put(t table.Name, owner, id string, v any) error
	// Delete removes one row. It is not an error if the row does not exist.
	Delete(t table.Name, owner, id string) error
	// Each calls f for the rows of one owner in the order of their ids, starting at the first id that is not less than from.
	// It stops when f returns false or an error.
	Each(t table.Name, owner, from string, f func(id string, decode func(into any) error) (bool, error)) error
	// All calls f for the rows of every owner in a table, in no particular order.
	All(t table.Name, f func(owner, id string, decode func(into any) error) (bool, error)) error
	// Last returns the highest id that an owner has in a table, or "" if it has no row there.
	Last(t table.Name, owner string) (string, error)
	// After registers f to be called once the transaction is on disk. If the transaction fails, f is never called.
	After(f func())
}

// CaseOf reads a case. The error is NotFound if this node has no case with that id.
func CaseOf(tx Tx, id CaseID) (Case, error) {
	return stored.Need[Case](tx, table.Cases, id, id, errNoCase)
}

// Store runs transactions on the node's database. It is implemented by node/platform/store.
type Store interface {
	// Update runs f once in a transaction, and returns after its writes are on disk. If f returns an error, none of its
	// writes are kept and Update returns that error. All updates run one after the other, so f must be quick and must not
	// wait for anything but the store.
	Update(ctx context.Context, f func(Tx) error) error
	// View runs f on a consistent snapshot of the database. f must not write. It must not use the network either, because
	// the database cannot reuse old pages while a view is open.
	View(f func(Tx) error) error
}
