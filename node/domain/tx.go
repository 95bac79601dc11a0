package domain

import (
	"context"

	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// NodeOwner owns the rows that belong to no case.
const NodeOwner = ""

// Tx is one transaction of the node's store, as use cases see it. Values are
// encoded by the store; what comes back is a copy. It is valid only inside the
// function it was given to, and by one goroutine.
type Tx interface {
	// Get reads one row into into, a pointer. It reports whether there is one.
	Get(t table.Name, owner, id string, into any) (bool, error)
	// Put writes one row. The first row of an owner makes the owner's key.
	Put(t table.Name, owner, id string, v any) error
	// Delete removes one row; a missing one is no error.
	Delete(t table.Name, owner, id string) error
	// Each calls f for the rows of one owner in order of id, from the first id
	// >= from, until f returns false or an error.
	Each(t table.Name, owner, from string, f func(id string, decode func(into any) error) (bool, error)) error
	// All calls f for every row of every owner, in no order that means anything.
	All(t table.Name, f func(owner, id string, decode func(into any) error) (bool, error)) error
	// Last returns the highest id of an owner in t, or "".
	Last(t table.Name, owner string) (string, error)
	// After calls f once the transaction is durable; never if it failed.
	After(f func())
}

// CaseOf reads a case. The error is NotFound if there is none here.
func CaseOf(tx Tx, id CaseID) (Case, error) {
	return stored.Need[Case](tx, table.Cases, id, id, errNoCase)
}

// Store runs transactions. It is implemented by node/platform/store.
type Store interface {
	// Update runs f in a transaction and returns after it is durable. If f
	// returns an error nothing of it is kept and that error is returned. Many
	// callers share one commit; f runs once, must be quick, and must not wait
	// for anything but the store.
	Update(ctx context.Context, f func(Tx) error) error
	// View runs f on a consistent copy. f must not write and must not do
	// network I/O: a long view keeps old pages alive.
	View(f func(Tx) error) error
}
