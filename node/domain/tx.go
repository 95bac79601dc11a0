package domain

import (
	"context"

	"serasi/node/domain/data/table"
)

// NodeOwner is the owner id under which the database stores rows that belong to no case, such as settings and accounts.
const NodeOwner = ""

// Tx is one transaction of the node's database. A row is addressed by its table, its owner and its id. The owner is what the
// row belongs to, usually the id of a case, and each owner's rows are encrypted with a key of their own. The store encodes the
// values, so a read returns a copy. A Tx may be used only inside the function that it was given to, and only by one goroutine.
type Tx interface {
	// Get decodes one row into the pointer into, and reports whether the row exists.
	Get(t table.Name, owner, id string, into any) (bool, error)
	// Put writes one row. The first row of an owner (usually a case) also creates the key that encrypts all of that owner's rows.
	Put(t table.Name, owner, id string, v any) error
	// Delete removes one row. It is not an error if the row does not exist.
	Delete(t table.Name, owner, id string) error
	// Each calls f for the rows of a table that belong to one owner (usually a case), in the order of their ids. It
	// starts at the first id that is not less than from, and stops when f returns false or an error.
	Each(t table.Name, owner, from string, f func(id string, decode func(into any) error) (bool, error)) error
	// All calls f for every row of a table, whichever case or other owner the row belongs to, in no particular order.
	All(t table.Name, f func(owner, id string, decode func(into any) error) (bool, error)) error
	// Last returns the highest id among the rows of a table that belong to one owner (usually a case), or "" if there are none.
	Last(t table.Name, owner string) (string, error)
	// After registers f to be called once the transaction is on disk. If the transaction fails, f is never called.
	After(f func())
}

// CaseOf reads a case. The error is NotFound if this node has no case with that id.
func CaseOf(tx Tx, id CaseID) (Case, error) {
	return CasesTable.Need(tx, id, id, errNoCase)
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
