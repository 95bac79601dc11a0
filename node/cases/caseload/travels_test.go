package caseload_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

// notingTx notes which tables are read.
type notingTx struct {
	domain.Tx
	read map[table.Name]bool
}

func (n notingTx) Get(t table.Name, owner, id string, into any) (bool, error) {
	n.read[t] = true
	return n.Tx.Get(t, owner, id, into)
}

func (n notingTx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	n.read[t] = true
	return n.Tx.Each(t, owner, from, f)
}

// Export makes the file that is handed over, and the person's copy.
func TestTheFileHasTheTablesThatTravelAndNoOther(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	read := map[table.Name]bool{table.FormsThere: true} // only with a sheet of such a form
	ok(t, d.store.View(func(tx domain.Tx) error {
		_, err := d.Export(notingTx{tx, read}, domaintest.Release(tx, c.ID))
		return err
	}))
	for _, declared := range table.All() {
		if declared.Travels() != read[declared.Name] {
			t.Errorf("table %q: declared to travel: %t, in the file: %t", declared.Name, declared.Travels(), read[declared.Name])
		}
	}
}
