package record

import (
	"cmp"
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// CaseOf finds the case here that has a handle, also one that this node does not
// know to have travelled. For that it may read all cases.
func (svc *Store) CaseOf(tx domain.Tx, handle string) (domain.CaseID, error) {
	id, known, err := svc.cfg.Cases.Place(tx, handle)
	if err != nil || known {
		return id, err
	}
	err = domain.CasesTable.ScanAll(tx, func(_, _ string, decode func(*domain.Case) error) (bool, error) {
		var c domain.Case
		if err := decode(&c); err != nil {
			return false, err
		}
		if c.Handle == handle {
			id = c.ID
		}
		return id == "", nil
	})
	return id, err
}

// CaseNow is CaseOf in a view of its own, so that no writer waits for it.
func (svc *Store) CaseNow(handle string) (domain.CaseID, error) {
	return stored.In(svc.cfg.Store.View, func(tx domain.Tx) (domain.CaseID, error) { return svc.CaseOf(tx, handle) })
}

// ConfirmCase returns the case that has a handle now, given what CaseOf saw in an earlier view. A handle
// never changes, and Place knows each case that has arrived since.
func (svc *Store) ConfirmCase(tx domain.Tx, handle string, seen domain.CaseID) (domain.CaseID, error) {
	id, _, err := svc.cfg.Cases.Place(tx, handle)
	if id = cmp.Or(id, seen); err != nil || id == "" {
		return "", err
	}
	if _, err = domain.CaseOf(tx, id); errors.Is(err, domain.NotFound) { // Place also knows erased cases
		return "", nil
	}
	return id, err
}
