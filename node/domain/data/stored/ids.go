package stored

import "serasi/node/domain/data/table"

// Has reports whether a row exists. It fails if the row is damaged.
func Has[O, I ~string](tx Tx, t table.Name, owner O, id I) (bool, error) {
	return tx.Get(t, string(owner), string(id), new(struct{}))
}

// HasRows reports whether an owner has a row in a table. It decodes nothing.
func HasRows(tx Tx, t table.Name, owner string) (found bool, err error) {
	err = EachID(tx, t, owner, "", func(string) (bool, error) {
		found = true
		return false, nil
	})
	return found, err
}

// IDs returns the ids of an owner's rows in order, and decodes none.
func IDs(tx Tx, t table.Name, owner string) (ids []string, err error) {
	err = EachID(tx, t, owner, "", func(id string) (bool, error) {
		ids = append(ids, id)
		return true, nil
	})
	return ZeroOnError(ids, reading(t, err))
}

// EachID calls f for the ids of an owner's rows in order, beginning at from, until f returns false or fails.
func EachID[O ~string](tx Tx, t table.Name, owner O, from string, f func(id string) (bool, error)) error {
	return tx.Each(t, string(owner), from, func(id string, _ func(any) error) (bool, error) { return f(id) })
}

// AllIDs is EachID for the rows of all owners, in no order.
func AllIDs(tx Tx, t table.Name, f func(owner, id string) (bool, error)) error {
	return tx.All(t, func(owner, id string, _ func(any) error) (bool, error) { return f(owner, id) })
}
