package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/caselist"
)

const pageFilter = "status=open&column=disability"

// pageLists reads the same pages twice as one reader. Only the first read of a day adds rows to the cases' trails.
// The first pass ends early when its time is over.
func (b Bench) pageLists(ctx context.Context, store domain.Store, lists *caselist.Service) error {
	head := newWorker()
	head.Roles = []domain.Role{domain.Head}
	q, err := caselist.Parse(pageFilter)
	if err != nil {
		return err
	}
	pages, deadline := listRounds, time.Now().Add(b.Each)
	for pass, name := range []string{"page with a column, first read", "page with a column, again"} {
		before, err := trailBytes(store)
		if err != nil {
			return err
		}
		var took []time.Duration
		var page caselist.CaseList
		for len(took) == 0 || len(took) < pages && page.Next != "" {
			began := time.Now()
			if page, err = lists.List(ctx, head, q, page.Next, domain.English); err != nil {
				return err
			}
			took = append(took, time.Since(began))
			if pass == 0 && time.Now().After(deadline) {
				pages = len(took)
			}
		}
		after, err := trailBytes(store)
		if err != nil {
			return err
		}
		f := listFigure(name, took, page.Scope.Total)
		f.Note += fmt.Sprintf("; the trail grows by %d bytes a page", (after-before)/len(took))
		b.Out(f)
	}
	return nil
}

// trailBytes adds up the keys and the values of the audit trail, before their encryption.
func trailBytes(store domain.Store) (size int, _ error) {
	add := func(owner, id string, decode func(*json.RawMessage) error) (bool, error) {
		var row json.RawMessage
		err := decode(&row)
		size += len(owner) + len(id) + len(row)
		return true, err
	}
	err := store.View(func(tx domain.Tx) error {
		if err := stored.JSON(table.Audit).ScanAll(tx, add); err != nil {
			return err
		}
		return stored.JSON(table.AuditByCase).ScanAll(tx, add)
	})
	return size, err
}
