package report

import (
	"slices"

	"serasi/node/domain"
)

// Remembers reports whether anything that was read of a case is in memory.
func (svc *Service) Remembers(id domain.CaseID) bool {
	all := append(slices.Concat(svc.memory.people...), svc.memory.cases...)
	return slices.ContainsFunc(all, func(d *digest) bool { return d.id == id })
}
