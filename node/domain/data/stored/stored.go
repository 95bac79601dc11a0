// Package stored reads and writes the rows of a transaction as values of their type.
//
// A package declares a handle for each of its tables beside the row type, so a row of another type does not compile:
//
//	var loansTable = stored.Table[Loan]{Name: table.Loans}
//
//	loans, err := loansTable.Rows(tx, caseID)
//
// The compiler copies a generic body into each package that calls it, once for each row type. So the methods here are
// short, and those with type parameters of their own are compiled only where they are called.
package stored

import (
	"fmt"

	"serasi/node/domain/data/table"
)

// Tx is the reading half of domain.Tx.
type Tx interface {
	Get(t table.Name, owner, id string, into any) (bool, error)
	Each(t table.Name, owner, from string, f func(id string, decode func(into any) error) (bool, error)) error
	All(t table.Name, f func(owner, id string, decode func(into any) error) (bool, error)) error
}

// A PrefixTx is a Tx that wants to know that a scan ends with a prefix, because it notes what is read.
type PrefixTx interface {
	// EachWithPrefix is Each from prefix on. The caller stops at the first id that lacks the prefix, and ignores that row.
	EachWithPrefix(t table.Name, owner, prefix string, f func(id string, decode func(into any) error) (bool, error)) error
}

// Writer is the writing half of domain.Tx.
type Writer interface {
	Put(t table.Name, owner, id string, v any) error
	Delete(t table.Name, owner, id string) error
}

// nodeOwner is domain.NodeOwner.
const nodeOwner = ""

// In returns what f reads in the transaction that view gives it.
func In[T, X any](view func(func(X) error) error, f func(X) (T, error)) (v T, err error) {
	err = view(func(tx X) (err error) {
		v, err = f(tx)
		return err
	})
	return ZeroOnError(v, err)
}

// ZeroOnError ends a use case. After an error the caller must not get v: it was not stored, or it
// was read without a line in the audit trail.
func ZeroOnError[T any](v T, err error) (none T, _ error) {
	if err != nil {
		return none, err
	}
	return v, nil
}

func reading(t table.Name, err error) error {
	if err != nil {
		return fmt.Errorf("read %s: %w", t, err)
	}
	return nil
}
