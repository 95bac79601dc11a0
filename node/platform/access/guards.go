package access

import (
	"context"
	"errors"

	"serasi/node/domain"
)

// A rule is the authorizer of a use case that no single cell of the permission table decides, or whose
// line is named otherwise than its right. It opens no case.
type rule func(tx domain.Tx, by domain.Actor) error

// Check is that of domain.Authorizer.
func (may rule) Check(tx domain.Tx, by domain.Actor, _ domain.Action, c *domain.Case) error {
	if c != nil {
		return errors.New("only the permission table opens a case")
	}
	return may(tx, by)
}

func (a *Accounts) guardBy(may rule) domain.Guard {
	return domain.Guard{Store: a.store, Authorizer: may, Trail: a.trail}
}

// right is the rule of the permission table.
func (a *Accounts) right(act domain.Action) rule {
	return func(tx domain.Tx, by domain.Actor) error { return a.authorizer.Check(tx, by, act, nil) }
}

// ownerOrAdmin is the rule for what belongs to one account. Its owner needs no right.
func (a *Accounts) ownerOrAdmin(owner domain.UserID) rule {
	return func(tx domain.Tx, by domain.Actor) error {
		if by.User != "" && by.User == owner {
			return nil
		}
		return a.authorizer.Check(tx, by, domain.ManageUsers, nil)
	}
}

var errStepUp = stepUpError{domain.Forbidden.Because("sign in again to confirm this")}

// steppedUp refuses what an open screen must not do.
func steppedUp(_ domain.Tx, by domain.Actor) error {
	switch {
	case by.User == "":
		return domain.Unknown.Because("sign in first")
	case !by.StepUp:
		return errStepUp
	}
	return nil
}

// provenNow refuses what a stolen token must not do either.
func provenNow(tx domain.Tx, by domain.Actor) error {
	if by.User != "" && by.Token != "" {
		return domain.Forbidden.Because("a token cannot do this; sign in with your password")
	}
	return steppedUp(tx, by)
}

// view shows accounts and settings, which leaves no line.
func (a *Accounts) view(by domain.Actor, may rule, f func(domain.Tx) error) error {
	return a.guard.ViewImpersonal(func(tx domain.Tx) error {
		if err := may(tx, by); err != nil {
			return err
		}
		return f(tx)
	})
}

// errUndone ends a write without a change and without a line.
var errUndone = errors.New("nothing was changed")

// write is Guard.Write under a rule. If only a second person is missing, that is no denial: it asks for one.
func (a *Accounts) write(ctx context.Context, by domain.Actor, may rule, act domain.Action, f func(*domain.GuardedTx) error) error {
	var waits twoPersonError
	err := a.guardBy(may).Write(ctx, by, act, "", func(r *domain.GuardedTx) error {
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
func (a *Accounts) manage(ctx context.Context, by domain.Actor, act domain.Action, f func(domain.Tx) (domain.UserID, error)) error {
	return a.write(ctx, by, a.right(domain.ManageUsers), act, func(r *domain.GuardedTx) error {
		id, err := f(r)
		r.Line.Why = aboutAccount(id)
		return err
	})
}

// ask only asks a rule, before work that costs much or leaves no line. A refusal is recorded.
func (a *Accounts) ask(ctx context.Context, by domain.Actor, may rule, act domain.Action) error {
	return a.guardBy(may).Authorize(ctx, by, act, "", nil)
}
