package access

import (
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// putRow writes a row of the node.
func putRow(tx domain.Tx, t table.Name, id string, row any) error {
	return tx.Put(t, domain.NodeOwner, id, row)
}

// eachRow calls f for the rows of the node whose ids begin with prefix, in order of id.
func eachRow[T any](tx domain.Tx, t table.Name, prefix string, f func(id string, row T)) error {
	return stored.Each(tx, t, domain.NodeOwner, prefix, func(id string, row T) error {
		f(id, row)
		return nil
	})
}

// wrapError adds to err what was being read or written. It returns nil for nil.
func wrapError(what string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", what, err)
}
