package stored

import (
	"encoding/json"
	"strings"

	"serasi/node/domain/data/table"
)

// A Table is the handle of a table whose rows have the type T.
type Table[T any] struct{ ReadOnly[T] }

// ReadOnly is the handle of a table whose rows embed T. Writing a T would drop the other fields of the row.
type ReadOnly[T any] struct{ Name table.Name }

// As returns a handle for a table that is chosen at run time. The caller vouches for the type of its rows.
func As[T any](t table.Name) Table[T] { return Table[T]{Name: t} }

// JSON is the handle of any table, for code that copies or compares rows without knowing their type.
func JSON(t table.Name) Table[json.RawMessage] { return As[json.RawMessage](t) }

// Put writes one row.
func (t Table[T]) Put[O, I ~string](tx Writer, owner O, id I, row T) error {
	return tx.Put(t.Name, string(owner), string(id), row)
}

// Get decodes one row, and reports whether it exists.
func (t ReadOnly[T]) Get[O, I ~string](tx Tx, owner O, id I, into *T) (bool, error) {
	return tx.Get(t.Name, string(owner), string(id), into)
}

// Row returns one row, which is zero if there is none.
func (t ReadOnly[T]) Row[O, I ~string](tx Tx, owner O, id I) (row T, err error) {
	err = need(tx, t.Name, string(owner), string(id), &row, nil)
	return row, err
}

// Need returns one row, or missing if there is none.
func (t ReadOnly[T]) Need[O, I ~string](tx Tx, owner O, id I, missing error) (row T, err error) {
	err = need(tx, t.Name, string(owner), string(id), &row, missing)
	return row, err
}

func need(tx Tx, t table.Name, owner, id string, into any, missing error) error {
	found, err := tx.Get(t, owner, id, into)
	if err != nil {
		return reading(t, err)
	}
	if !found {
		return missing
	}
	return nil
}

// Rows returns all rows of an owner, in the order of their ids.
func (t ReadOnly[T]) Rows[O ~string](tx Tx, owner O) ([]T, error) {
	return t.WithPrefix(tx, string(owner), "")
}

// WithPrefix is Rows for those whose id begins with prefix.
func (t ReadOnly[T]) WithPrefix[O ~string](tx Tx, owner O, prefix string) (rows []T, err error) {
	next := func() any {
		rows = append(rows, *new(T))
		return &rows[len(rows)-1]
	}
	if err := each(tx, t.Name, string(owner), prefix, next, nil); err != nil {
		return nil, err
	}
	return rows, nil
}

// Each calls f for each row that WithPrefix would return, until f fails.
func (t ReadOnly[T]) Each[O ~string](tx Tx, owner O, prefix string, f func(id string, row T) error) error {
	var row *T
	next := func() any {
		row = new(T)
		return row
	}
	return each(tx, t.Name, string(owner), prefix, next, func(id string) error { return f(id, *row) })
}

// each decodes every row with the prefix into the pointer that next returns, and then calls decoded, unless that is nil.
func each(tx Tx, t table.Name, owner, prefix string, next func() any, decoded func(id string) error) error {
	visit := func(id string, decode func(any) error) (bool, error) {
		if !strings.HasPrefix(id, prefix) {
			return false, nil
		}
		if err := decode(next()); err != nil {
			return false, reading(t, err)
		}
		if decoded == nil {
			return true, nil
		}
		return true, decoded(id)
	}
	if p, ok := tx.(PrefixTx); ok {
		return p.EachWithPrefix(t, owner, prefix, visit)
	}
	return tx.Each(t, owner, prefix, visit)
}

// Scan is domain.Tx.Each, for a caller that stops early or decodes only some rows.
func (t ReadOnly[T]) Scan[O ~string](tx Tx, owner O, from string, f func(id string, decode func(*T) error) (bool, error)) error {
	return tx.Each(t.Name, string(owner), from, func(id string, decode func(any) error) (bool, error) {
		return f(id, func(into *T) error { return decode(into) })
	})
}

// ScanAll is Scan for the rows of all owners, in no order.
func (t ReadOnly[T]) ScanAll[X Tx](tx X, f func(owner, id string, decode func(*T) error) (bool, error)) error {
	return tx.All(t.Name, func(owner, id string, decode func(any) error) (bool, error) {
		return f(owner, id, func(into *T) error { return decode(into) })
	})
}

// All calls f for the rows of all owners, in no order, until f fails.
func (t ReadOnly[T]) All[X Tx](tx X, f func(owner, id string, row T) error) error {
	return tx.All(t.Name, func(owner, id string, decode func(any) error) (bool, error) {
		var row T
		if err := decode(&row); err != nil {
			return false, reading(t.Name, err)
		}
		return true, f(owner, id, row)
	})
}

// Where returns the rows of all owners that are wanted, in no order.
func (t ReadOnly[T]) Where[X Tx](tx X, wanted func(T) bool) (rows []T, err error) {
	err = t.All(tx, func(_, _ string, row T) error {
		if wanted(row) {
			rows = append(rows, row)
		}
		return nil
	})
	return ZeroOnError(rows, err)
}

// IDsWhere returns the ids of the node's own rows that are wanted, in order.
func (t ReadOnly[T]) IDsWhere[X Tx](tx X, wanted func(T) bool) (ids []string, err error) {
	err = t.Each(tx, nodeOwner, "", func(id string, row T) error {
		if wanted(row) {
			ids = append(ids, id)
		}
		return nil
	})
	return ZeroOnError(ids, err)
}
