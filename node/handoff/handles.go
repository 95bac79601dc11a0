package handoff

import (
	"cmp"
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// caseOf finds the case here that has a handle, also one that this node does not
// know to have travelled. For that it may read all cases.
func (svc *Service) caseOf(tx casework.Tx, handle string) (casework.CaseID, error) {
	id, known, err := svc.cfg.Cases.Place(tx, handle)
	if err != nil || known {
		return id, err
	}
	err = tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
		var c casework.Case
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

// caseNow is caseOf in a view of its own, so that no writer waits for it.
func (svc *Service) caseNow(handle string) (casework.CaseID, error) {
	return stored.In(svc.cfg.Store.View, func(tx casework.Tx) (casework.CaseID, error) { return svc.caseOf(tx, handle) })
}

// findCases sets caseSeen in the events that name a case by its handle alone: a reassignment, and
// a transfer from here that this node has forgotten.
func (svc *Service) findCases(tx casework.Tx, events []pulledEvent) (err error) {
	seen := map[ledger.ID]casework.CaseID{}
	for i, s := range events {
		var handle ledger.ID
		switch {
		case s.Act == ledger.Approve:
		case s.Subject.Kind == ledger.OfCase:
			handle = s.Subject.ID()
		case !s.h.Case.IsZero() && s.h.Side(ledger.NodeID(svc.cfg.Balai)) != ledger.Destination:
			if _, known, err := loadRecord(tx, casework.HandoffID(s.h.ID.String())); err != nil {
				return err
			} else if !known {
				handle = s.h.Case
			}
		}
		if _, done := seen[handle]; !done && !handle.IsZero() {
			if seen[handle], err = svc.caseOf(tx, handle.String()); err != nil {
				return err
			}
		}
		events[i].caseSeen = seen[handle]
	}
	return nil
}

// confirmCase returns the case that has a handle now, given what caseOf saw in an earlier view. A handle
// never changes, and Place knows each case that has arrived since.
func (svc *Service) confirmCase(tx casework.Tx, handle string, seen casework.CaseID) (casework.CaseID, error) {
	id, _, err := svc.cfg.Cases.Place(tx, handle)
	if id = cmp.Or(id, seen); err != nil || id == "" {
		return "", err
	}
	if _, err = casework.CaseOf(tx, id); errors.Is(err, casework.NotFound) { // Place also knows erased cases
		return "", nil
	}
	return id, err
}
