package casework

import (
	"context"
	"errors"
	"fmt"
)

// The outcomes of a Line.
const (
	Done   = "done"
	Denied = "denied" // the permission table, a wrong password, a spent code
)

// Did is the line of the audit trail that says that by did act. The trail fills
// in the time, the number and the hashes.
func (by Actor) Did(act Action, what string) Line {
	line := Line{User: by.User, Name: by.Name, Via: by.Via, Token: by.Token, Act: string(act), What: what, Outcome: Done}
	if len(by.Roles) > 0 {
		line.Role = by.Roles[0]
	}
	return line
}

// Gate decides who may do what. access.Gate is one.
type Gate interface {
	// Check returns nil if by may do act on c; a nil c is no case in
	// particular. Secrecy groups narrow it. The error is Forbidden or Unknown.
	// Check only decides: it writes nothing.
	Check(tx Tx, by Actor, act Action, c *Case) error
}

// Trail is the audit trail. access.Trail is one.
type Trail interface {
	// Record appends a line in the same transaction as what it tells of.
	Record(tx Tx, line Line) error
}

// A Guard runs use cases: the gate before them, their line in the trail with
// them. What is refused is in the trail too.
type Guard struct {
	Store Store
	Gate  Gate
	Trail Trail
}

// Change runs f in one transaction with its line, if by may do act to no case in
// particular.
func (g Guard) Change(ctx context.Context, by Actor, act Action, what string, f func(Tx) error) error {
	line := by.Did(act, what)
	return g.Deny(ctx, line, g.Store.Update(ctx, func(tx Tx) error {
		if err := g.Gate.Check(tx, by, act, nil); err != nil {
			return err
		}
		if err := f(tx); err != nil {
			return err
		}
		return g.Record(tx, line)
	}))
}

// Look runs f on a consistent copy, if by may do act to no case in particular, then records it.
// What f found may be given out only if Look returns nil, which means that the audit line is
// durable.
func (g Guard) Look(ctx context.Context, by Actor, act Action, what string, f func(Tx) error) error {
	line := by.Did(act, what)
	err := g.Store.View(func(tx Tx) error {
		if err := g.Gate.Check(tx, by, act, nil); err != nil {
			return err
		}
		return f(tx)
	})
	if err != nil {
		return g.Deny(ctx, line, err)
	}
	return g.Store.Update(ctx, func(tx Tx) error { return g.Record(tx, line) })
}

// Record writes a line in the transaction of what it tells of.
func (g Guard) Record(tx Tx, line Line) error {
	if err := g.Trail.Record(tx, line); err != nil {
		return fmt.Errorf("write the audit line: %w", err)
	}
	return nil
}

// Deny returns err. If it is a refusal of the gate, which undid the transaction
// it happened in, line is in the trail as denied before that. If it cannot be,
// the error says so, and nothing else may be answered.
func (g Guard) Deny(ctx context.Context, line Line, err error) error {
	if !errors.Is(err, Forbidden) {
		return err
	}
	_, line.Why = Explain(err)
	if failed := g.Refused(ctx, line); failed != nil {
		return failed
	}
	return err
}

// Refused records line as denied in a transaction of its own. It is durable before Refused
// returns, even if ctx has ended: a caller must not escape the audit trail by disconnecting.
func (g Guard) Refused(ctx context.Context, line Line) error {
	line.Outcome = Denied
	if err := g.Store.Update(context.WithoutCancel(ctx), func(tx Tx) error { return g.Record(tx, line) }); err != nil {
		return fmt.Errorf("record a denial: %w", err)
	}
	return nil
}
