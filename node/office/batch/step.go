package batch

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/data/writehook"
)

// These roll a transaction back, and never reach a caller.
var (
	errDryRun     = errors.New("dry run")
	errSuperseded = errors.New("the case is no longer due")
)

// dryRun returns what the action would return, and keeps nothing.
func (s step) dryRun(ctx context.Context, action string) error {
	hook := func(r *domain.GuardedTx, write func() error) error {
		_, err := s.apply(r, action, write)
		return cmp.Or(err, errDryRun)
	}
	err := operations[action].do(s, writehook.With(ctx, hook))
	if errors.Is(err, errDryRun) {
		return nil
	}
	return err
}

// commit does or undoes the action, and saves the item in the same transaction.
func (s step) commit(ctx context.Context, h header) error {
	useCase, around := operations[h.Action].do, s.apply
	if h.State == Undoing {
		useCase, around = operations[h.Action].undo, s.revert
	}
	hook := func(r *domain.GuardedTx, write func() error) error {
		if err := r.May(domain.Find, nil); err != nil {
			return err
		}
		if err := checkStillDue(r, h, s.item); err != nil {
			return err
		}
		next, err := around(r, h.Action, write)
		if err != nil {
			return err
		}
		return next.save(r)
	}
	return useCase(s, writehook.With(ctx, hook))
}

// checkStillDue fails if another request, an undo or an erasure came first.
func checkStillDue(tx domain.Tx, h header, it item) error {
	storedHeader, err1 := batchesTable.Row(tx, domain.NodeOwner, headerKey(h.User, h.ID))
	storedItem, err2 := batchItemsTable.Row(tx, domain.NodeOwner, it.key())
	if storedHeader.State != h.State || storedItem.Outcome != it.Outcome {
		return cmp.Or(err1, err2, errSuperseded)
	}
	return nil
}

func (s step) apply(r *domain.GuardedTx, action string, write func() error) (item, error) {
	op, next := operations[action], s.item
	if err := s.precheck(r, action, op.check, write); err != nil {
		return next, err
	}
	entry, err := addedRow(r, op.adds, s.Case, write)
	if err != nil {
		return next, err
	}
	c, err := domain.CaseOf(r, s.Case)
	next.Outcome, next.Entry, next.Version = Done, entry, c.Version
	return next, err
}

func (s step) revert(r *domain.GuardedTx, action string, write func() error) (item, error) {
	next := s.item
	if err := s.precheck(r, action, operations[action].checkUndo, write); err != nil {
		return next, err
	}
	next.Outcome = TakenBack
	if err := write(); err != nil {
		return next, err
	}
	return next, s.askForOneCheck(r, action)
}

func (s step) precheck(r *domain.GuardedTx, action string, check func(step, domain.Tx, domain.Case) error, write func() error) error {
	c, err := r.Case(PermissionOf(action), s.Case)
	if err != nil {
		return cmp.Or(write(), err) // the use case's own refusal names the case in the audit trail
	}
	if check == nil {
		return nil
	}
	return check(s, r, c)
}

// addedRow runs write, and returns the id of the row that it added to t. A write that
// only changed an earlier row is refused, because an undo could not bring that row back.
func addedRow(tx domain.Tx, t table.Name, id domain.CaseID, write func() error) (string, error) {
	if t == "" {
		return "", write()
	}
	before, err := stored.IDs(tx, t, string(id))
	if err != nil {
		return "", err
	}
	if err := write(); err != nil {
		return "", err
	}
	after, err := stored.IDs(tx, t, string(id))
	for _, row := range after {
		if _, existed := slices.BinarySearch(before, row); !existed {
			return row, err
		}
	}
	return "", cmp.Or(err, errHasEntry)
}
