package report

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// Remembers reports whether anything that was read of a case is in memory.
func (svc *Service) Remembers(id domain.CaseID) bool {
	all := append(slices.Concat(svc.memory.people...), svc.memory.cases...)
	return slices.ContainsFunc(all, func(d *digest) bool { return d.id == id })
}

// PlantRead makes each digest look in t whether its case is still counted, until undo is called.
func PlantRead(t table.Name) (undo func()) {
	was := countedAsErasedTable
	countedAsErasedTable.Name = t
	return func() { countedAsErasedTable = was }
}
