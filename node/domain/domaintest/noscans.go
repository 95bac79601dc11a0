package domaintest

import (
	"context"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// NoScans returns a store that fails each update which walks through the whole of one of the tables.
// All other writers would wait for such an update.
func NoScans(s domain.Store, tables ...table.Name) domain.Store { return noScanStore{s, tables} }

type noScanStore struct {
	domain.Store
	tables []table.Name
}

type noScanTx struct {
	domain.Tx
	tables []table.Name
}

func (s noScanStore) Update(ctx context.Context, f func(domain.Tx) error) error {
	return s.Store.Update(ctx, func(tx domain.Tx) error { return f(noScanTx{tx, s.tables}) })
}

func (x noScanTx) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	if slices.Contains(x.tables, t) {
		return fmt.Errorf("an update lists %s", t)
	}
	return x.Tx.All(t, f)
}

func (x noScanTx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	if owner == domain.NodeOwner && from == "" && slices.Contains(x.tables, t) {
		return x.All(t, nil)
	}
	return x.Tx.Each(t, owner, from, f)
}
