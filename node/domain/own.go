package domain

import (
	"context"
	"fmt"
	"strings"

	"serasi/node/domain/data/auditbatch"
	"serasi/node/domain/data/table"
)

// ViewOwn is ViewImpersonal that also gives what by keeps for themselves, such as a draft: the rows that are
// named after them in a table declared personal.
func (g Guard) ViewOwn(by Actor, f func(Tx) error) error {
	return g.Store.View(func(tx Tx) error { return f(ownTx{&GuardedTx{tx: tx}, string(by.User)}) })
}

// UpdateOwn is ViewOwn for a change. It asks no right and leaves no line, so it writes only those rows.
func (g Guard) UpdateOwn(ctx context.Context, by Actor, f func(Tx) error) error {
	return g.Store.Update(ctx, func(tx Tx) error { return f(ownTx{&GuardedTx{tx: tx}, string(by.User)}) })
}

type ownTx struct {
	*GuardedTx
	user string
}

func (o ownTx) has(t table.Name, id string) bool {
	user, _, _ := strings.Cut(id, " ")
	return t.Table() != nil && t.Table().Personal && user == o.user
}

func (o ownTx) Get(t table.Name, owner, id string, into any) (bool, error) {
	if o.has(t, id) {
		return o.tx.Get(t, owner, id, into)
	}
	return o.GuardedTx.Get(t, owner, id, into)
}

func (o ownTx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	if !o.has(t, from) {
		return o.GuardedTx.Each(t, owner, from, f)
	}
	return o.tx.Each(t, owner, from, func(id string, decode func(any) error) (bool, error) {
		if !o.has(t, id) {
			return false, nil
		}
		return f(id, decode)
	})
}

func (o ownTx) Put(t table.Name, owner, id string, v any) error {
	if !o.has(t, id) {
		return fmt.Errorf("a row of table %q was written without the gate", t)
	}
	return o.tx.Put(t, owner, id, v)
}

func (o ownTx) Delete(t table.Name, owner, id string) error {
	if !o.has(t, id) {
		return fmt.Errorf("a row of table %q was deleted without the gate", t)
	}
	return o.tx.Delete(t, owner, id)
}

// UpdateOwnInBatch is UpdateOwn, but within an auditbatch.Batch f runs only when that is committed.
func (g Guard) UpdateOwnInBatch(ctx context.Context, by Actor, f func(Tx) error) error {
	return auditbatch.Write(ctx, g.Store, func(tx Tx) error { return f(ownTx{&GuardedTx{tx: tx}, string(by.User)}) })
}
