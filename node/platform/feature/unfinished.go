package feature

import (
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// Backlog is the work that keeps a balai from leaving the federation, and its cases from moving to a successor.
type Backlog struct {
	Work  []table.Work                 // each kind once, in the order of table.Works
	Cases map[domain.CaseID]table.Work // what each case waits for
}

// Backlog asks each table that is declared to block. It has no counts, which would tell of confidential cases.
func (l TableHookList) Backlog(store domain.Store) (Backlog, error) {
	found, cases := map[table.Work]bool{}, map[domain.CaseID]table.Work{}
	err := store.View(func(tx domain.Tx) error {
		for _, k := range l {
			if k.Unfinished == nil {
				continue
			}
			work := k.Table.Table().Fate.Work
			err := k.Unfinished(tx, func(of ...domain.CaseID) {
				found[work] = true
				for _, id := range of {
					cases[id] = work
				}
			})
			if err != nil {
				return fmt.Errorf("look for unfinished %s: %w", k.Table, err)
			}
		}
		return nil
	})
	delete(cases, "")
	work := slices.DeleteFunc(slices.Clone(table.Works), func(w table.Work) bool { return !found[w] })
	return Backlog{Work: work, Cases: cases}, err
}

// UnfinishedWhere makes TableHooks.Unfinished from a function that says whether a row is open, and which cases wait for it.
func UnfinishedWhere[T any](t stored.Table[T], isOpen func(T) (bool, []domain.CaseID)) func(domain.Tx, func(...domain.CaseID)) error {
	return func(tx domain.Tx, see func(...domain.CaseID)) error {
		return t.All(tx, func(_, _ string, row T) error {
			if open, cases := isOpen(row); open {
				see(cases...)
			}
			return nil
		})
	}
}
