package stored

import "serasi/node/domain/data/table"

// A Setting is the handle of one of the node's rows in table.Settings, or of a family of rows whose ids begin with ID.
type Setting[T any] struct{ ID string }

// Of returns the row of a family that belongs to key.
func (s Setting[T]) Of[K ~string](key K) Setting[T] { return Setting[T]{s.ID + string(key)} }

// Get decodes the row, and reports whether it exists.
func (s Setting[T]) Get(tx Tx, into *T) (bool, error) {
	return tx.Get(table.Settings, nodeOwner, s.ID, into)
}

// Value returns the row, which is zero if there is none.
func (s Setting[T]) Value(tx Tx) (value T, err error) {
	err = need(tx, table.Settings, nodeOwner, s.ID, &value, nil)
	return value, err
}

// Put writes the row.
func (s Setting[T]) Put(tx Writer, value T) error {
	return tx.Put(table.Settings, nodeOwner, s.ID, value)
}

// Delete removes the row, if it exists.
func (s Setting[T]) Delete(tx Writer) error { return tx.Delete(table.Settings, nodeOwner, s.ID) }

// Family returns the rows of a family, in the order of their ids.
func (s Setting[T]) Family[X Tx](tx X) ([]T, error) {
	return ReadOnly[T]{table.Settings}.WithPrefix(tx, nodeOwner, s.ID)
}

// Each calls f for each row that Family would return, until f fails.
func (s Setting[T]) Each[X Tx](tx X, f func(id string, row T) error) error {
	return ReadOnly[T]{table.Settings}.Each(tx, nodeOwner, s.ID, f)
}
