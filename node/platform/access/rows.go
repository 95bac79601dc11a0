package access

import (
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// eachRow calls f for the rows of the node whose ids begin with prefix, in order of id.
func eachRow[T any](tx domain.Tx, t stored.Table[T], prefix string, f func(id string, row T)) error {
	return t.Each(tx, domain.NodeOwner, prefix, func(id string, row T) error {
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
