package access

import (
	"fmt"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// needRow reads a row of the node. It returns missing if there is none.
func needRow[T any](tx casework.Tx, t table.Name, id string, missing error) (row T, err error) {
	found, err := tx.Get(t, casework.NodeOwner, id, &row)
	if err == nil && !found {
		return row, missing
	}
	return row, wrapError(string(t), err)
}

// putRow writes a row of the node.
func putRow(tx casework.Tx, t table.Name, id string, row any) error {
	return wrapError(string(t), tx.Put(t, casework.NodeOwner, id, row))
}

// eachRow calls f for the rows of the node whose ids begin with prefix, in order of id.
func eachRow[T any](tx casework.Tx, t table.Name, prefix string, f func(id string, row T)) error {
	return tx.Each(t, casework.NodeOwner, prefix, func(id string, decode func(any) error) (bool, error) {
		if !strings.HasPrefix(id, prefix) {
			return false, nil
		}
		var row T
		if err := decode(&row); err != nil {
			return false, wrapError(string(t), err)
		}
		f(id, row)
		return true, nil
	})
}

// wrapError adds to err what was being read or written. It returns nil for nil.
func wrapError(what string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", what, err)
}

// unlessFailed returns v only if err is nil. A transaction that failed left no audit line,
// so the caller must not see what it read.
func unlessFailed[T any](v T, err error) (none T, _ error) {
	if err != nil {
		return none, err
	}
	return v, nil
}
