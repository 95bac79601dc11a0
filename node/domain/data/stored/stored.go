// Package stored reads the rows of a transaction as values of their type. Its errors name the table.
package stored

import (
	"fmt"
	"strings"

	"serasi/node/domain/data/table"
)

// Tx is the reading half of domain.Tx.
type Tx interface {
	Get(t table.Name, owner, id string, into any) (bool, error)
	Each(t table.Name, owner, from string, f func(id string, decode func(into any) error) (bool, error)) error
	All(t table.Name, f func(owner, id string, decode func(into any) error) (bool, error)) error
}

// Row returns one row, which is zero if there is none.
func Row[T any, O, I ~string](tx Tx, t table.Name, owner O, id I) (T, error) {
	return Need[T](tx, t, owner, id, nil)
}

// Need returns one row, or missing if there is none.
func Need[T any, O, I ~string](tx Tx, t table.Name, owner O, id I, missing error) (row T, err error) {
	found, err := tx.Get(t, string(owner), string(id), &row)
	if err == nil && !found {
		return row, missing
	}
	return row, reading(t, err)
}

// Rows returns all rows of an owner, in the order of their ids.
func Rows[T any, O ~string](tx Tx, t table.Name, owner O) ([]T, error) {
	return WithPrefix[T](tx, t, owner, "")
}

// WithPrefix is Rows for those whose id begins with prefix.
func WithPrefix[T any, O ~string](tx Tx, t table.Name, owner O, prefix string) (rows []T, err error) {
	err = Each(tx, t, owner, prefix, func(_ string, row T) error {
		rows = append(rows, row)
		return nil
	})
	return ZeroOnError(rows, err)
}

// Each calls f for each row that WithPrefix would return, until f fails.
func Each[T any, O ~string](tx Tx, t table.Name, owner O, prefix string, f func(id string, row T) error) error {
	return tx.Each(t, string(owner), prefix, func(id string, decode func(any) error) (bool, error) {
		if !strings.HasPrefix(id, prefix) {
			return false, nil
		}
		var row T
		if err := decode(&row); err != nil {
			return false, reading(t, err)
		}
		return true, f(id, row)
	})
}

// All calls f for the rows of all owners, in no order, until f fails.
func All[T any](tx Tx, t table.Name, f func(owner, id string, row T) error) error {
	return tx.All(t, func(owner, id string, decode func(any) error) (bool, error) {
		var row T
		if err := decode(&row); err != nil {
			return false, reading(t, err)
		}
		return true, f(owner, id, row)
	})
}

// Where returns the rows of all owners that are wanted, in no order.
func Where[T any](tx Tx, t table.Name, wanted func(T) bool) (rows []T, err error) {
	err = All(tx, t, func(_, _ string, row T) error {
		if wanted(row) {
			rows = append(rows, row)
		}
		return nil
	})
	return ZeroOnError(rows, err)
}

// IDsWhere returns the ids of the node's own rows that are wanted, in order.
func IDsWhere[T any](tx Tx, t table.Name, wanted func(T) bool) (ids []string, err error) {
	err = Each(tx, t, "", "", func(id string, row T) error {
		if wanted(row) {
			ids = append(ids, id)
		}
		return nil
	})
	return ZeroOnError(ids, err)
}

// IDs returns the ids of an owner's rows in order, and decodes none.
func IDs(tx Tx, t table.Name, owner string) (ids []string, err error) {
	err = tx.Each(t, owner, "", func(id string, _ func(any) error) (bool, error) {
		ids = append(ids, id)
		return true, nil
	})
	return ZeroOnError(ids, reading(t, err))
}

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
