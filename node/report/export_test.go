package report

import (
	"slices"

	"serasi/node/casework"
)

// Remembers reports whether anything that was read of a case is in memory.
func (svc *Service) Remembers(id casework.CaseID) bool {
	all := append(slices.Concat(svc.memory.people...), svc.memory.cases...)
	return slices.ContainsFunc(all, func(d *digest) bool { return d.id == id })
}
