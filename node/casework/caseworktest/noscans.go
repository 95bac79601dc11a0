package caseworktest

import (
	"context"
	"fmt"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// NoScans returns a store that fails each update which walks through the whole of one of the tables.
// All other writers would wait for such an update.
func NoScans(s casework.Store, tables ...table.Name) casework.Store { return noScanStore{s, tables} }

type noScanStore struct {
	casework.Store
	tables []table.Name
}

type noScanTx struct {
	casework.Tx
	tables []table.Name
}

func (s noScanStore) Update(ctx context.Context, f func(casework.Tx) error) error {
	return s.Store.Update(ctx, func(tx casework.Tx) error { return f(noScanTx{tx, s.tables}) })
}

func (x noScanTx) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	if slices.Contains(x.tables, t) {
		return fmt.Errorf("an update lists %s", t)
	}
	return x.Tx.All(t, f)
}

func (x noScanTx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	if owner == casework.NodeOwner && from == "" && slices.Contains(x.tables, t) {
		return x.All(t, nil)
	}
	return x.Tx.Each(t, owner, from, f)
}
