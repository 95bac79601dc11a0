package access

import (
	"context"
	"errors"

	"serasi/node/casework"
)

// A rule is the gate of a use case that no single cell of the permission table decides, or whose
// line is named otherwise than its right. It opens no case.
type rule func(tx casework.Tx, by casework.Actor) error

// Check is that of casework.Gate.
func (may rule) Check(tx casework.Tx, by casework.Actor, _ casework.Action, c *casework.Case) error {
	if c != nil {
		return errors.New("only the permission table opens a case")
	}
	return may(tx, by)
}

func (a *Accounts) guardBy(may rule) casework.Guard {
	return casework.Guard{Store: a.store, Gate: may, Trail: a.trail}
}

// right is the rule of the permission table.
func (a *Accounts) right(act casework.Action) rule {
	return func(tx casework.Tx, by casework.Actor) error { return a.gate.Check(tx, by, act, nil) }
}

// ownerOrAdmin is the rule for what belongs to one account. Its owner needs no right.
func (a *Accounts) ownerOrAdmin(owner casework.UserID) rule {
	return func(tx casework.Tx, by casework.Actor) error {
		if by.User != "" && by.User == owner {
			return nil
		}
		return a.gate.Check(tx, by, casework.ManageUsers, nil)
	}
}

var errStepUp = stepUpError{casework.Forbidden.Because("sign in again to confirm this")}

// steppedUp refuses what an open screen must not do.
func steppedUp(_ casework.Tx, by casework.Actor) error {
	switch {
	case by.User == "":
		return casework.Unknown.Because("sign in first")
	case !by.StepUp:
		return errStepUp
	}
	return nil
}

// provenNow refuses what a stolen token must not do either.
func provenNow(tx casework.Tx, by casework.Actor) error {
	if by.User != "" && by.Token != "" {
		return casework.Forbidden.Because("a token cannot do this; sign in with your password")
	}
	return steppedUp(tx, by)
}

// view shows accounts and settings, which leaves no line.
func (a *Accounts) view(by casework.Actor, may rule, f func(casework.Tx) error) error {
	return a.guard.Plain(func(tx casework.Tx) error {
		if err := may(tx, by); err != nil {
			return err
		}
		return f(tx)
	})
}

// errUndone ends a write without a change and without a line.
var errUndone = errors.New("nothing was changed")

// write is Guard.Write under a rule. If only a second person is missing, that is no denial: it asks for one.
func (a *Accounts) write(ctx context.Context, by casework.Actor, may rule, act casework.Action, f func(*casework.Reader) error) error {
	var waits secondError
	err := a.guardBy(may).Write(ctx, by, act, "", func(r *casework.Reader) error {
		err := f(r)
		if errors.As(err, &waits) {
			return errUndone
		}
		return err
	})
	switch {
	case waits.error != nil:
		if err := a.AskSecond(ctx, waits.ask); err != nil {
			return err // nobody was asked, so nobody must wait
		}
		return waits
	case errors.Is(err, errUndone):
		return nil
	}
	return err
}

// manage is write for an admin IT. f returns the account, which the line names.
func (a *Accounts) manage(ctx context.Context, by casework.Actor, act casework.Action, f func(casework.Tx) (casework.UserID, error)) error {
	return a.write(ctx, by, a.right(casework.ManageUsers), act, func(r *casework.Reader) error {
		id, err := f(r)
		r.Line.Why = "account " + string(id)
		return err
	})
}

// ask only asks a rule, before work that costs much or leaves no line. A refusal is recorded.
func (a *Accounts) ask(ctx context.Context, by casework.Actor, may rule, act casework.Action) error {
	return a.guardBy(may).Ask(ctx, by, act, "", nil)
}
