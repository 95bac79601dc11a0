package domain

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain/data/auditbatch"
	"serasi/node/domain/data/writehook"
)

// A Guard runs one operation of a user in a database transaction, with an access check before it and an entry in
// the audit log after it. If access is denied, the audit log records that too.
//
// In its methods, by is the user who acts, act is the permission that the operation needs, and what names the
// operation in the audit log.
type Guard struct {
	Store      Store
	Authorizer Authorizer
	Trail      AuditTrail
}

// Read checks a permission that concerns no particular case, runs f on a snapshot of the database, and then writes an
// audit entry. The caller may show what f has read only if Read returns nil, because only then is the entry on disk. If
// ctx collects audit entries for one shared commit (an auditbatch.Batch), the caller must also wait for that commit.
func (g Guard) Read(ctx context.Context, by Actor, act Action, what string, f func(*GuardedTx) error) error {
	return g.ReadVia(ctx, by, act, what, onNoCase(act, f))
}

// Write checks a permission that concerns no particular case, and runs f in a write transaction. The audit entry is part of
// that transaction, so no change is ever stored without its entry.
func (g Guard) Write(ctx context.Context, by Actor, act Action, what string, f func(*GuardedTx) error) error {
	return g.WriteVia(ctx, by, act, what, onNoCase(act, f))
}

// ReadCase checks the user's permission for one case, runs f with that case on a snapshot, and audits the read as [Guard.Read] does.
func (g Guard) ReadCase(ctx context.Context, by Actor, act Action, what string, id CaseID, f func(*GuardedTx, Case) error) error {
	return g.ReadVia(ctx, by, act, what, onCase(act, id, f))
}

// WriteCase checks the user's permission for one case, and runs f with that case in a write transaction that includes the audit entry.
func (g Guard) WriteCase(ctx context.Context, by Actor, act Action, what string, id CaseID, f func(*GuardedTx, Case) error) error {
	return g.WriteVia(ctx, by, act, what, onCase(act, id, f))
}

func onNoCase(act Action, f func(*GuardedTx) error) func(*GuardedTx) error {
	return func(r *GuardedTx) error {
		if err := r.May(act, nil); err != nil {
			return err
		}
		return f(r)
	}
}

func onCase(act Action, id CaseID, f func(*GuardedTx, Case) error) func(*GuardedTx) error {
	return func(r *GuardedTx) error {
		c, err := r.Case(act, id)
		if err != nil {
			return err
		}
		return f(r, c)
	}
}

// ReadVia runs f on a snapshot and audits the read as [Guard.Read] does, but leaves the access check to f, which
// may first have to look up which case is meant. If f returns nil without having passed a check, ReadVia fails.
func (g Guard) ReadVia(ctx context.Context, by Actor, act Action, what string, f func(*GuardedTx) error) error {
	r := &GuardedTx{authorizer: g.Authorizer, by: by, Line: by.Did(act, what)}
	if err := g.Store.View(func(tx Tx) error { return r.run(tx, f) }); err != nil {
		return g.auditIfDenied(ctx, r, err)
	}
	r.Line.Cases = r.Shown(ctx)
	// The result is not needed: the call notes that this case now has an audit entry, so that a list of cases on the
	// same web page does not log the case a second time.
	r.isFirstRead(ctx, r.Line.Case)
	// The audit entry gets a transaction of its own, so that a slow read never holds up the store's single writer.
	return auditbatch.Write(ctx, g.Store, func(tx Tx) error { return g.recordAll(tx, r) })
}

// WriteVia runs f in a write transaction that includes the audit entry, but leaves the access check to f. If f
// returns nil without having passed a check, WriteVia fails and stores nothing.
func (g Guard) WriteVia(ctx context.Context, by Actor, act Action, what string, f func(*GuardedTx) error) error {
	r := &GuardedTx{authorizer: g.Authorizer, by: by, Line: by.Did(act, what)}
	err := g.Store.Update(ctx, func(tx Tx) error {
		if err := r.runWrite(ctx, tx, f); err != nil {
			return err
		}
		// With ctx, Shown could leave out cases whose audit entries wait for a later commit. The entry of a
		// change is committed with the change, and must be complete by itself.
		r.Line.Cases = r.Shown(context.Background())
		return g.recordAll(tx, r)
	})
	if err != nil {
		return g.auditIfDenied(ctx, r, err)
	}
	return nil
}

// Peek runs f on a snapshot, and f must make an access check. It writes an audit entry only if access is denied,
// or if f has read case files to show them in a list. It is for a read that prepares a write with its own audit
// entry, and for lists that name no person. A test in node/tests/architecture lists every caller.
func (g Guard) Peek(ctx context.Context, by Actor, act Action, what string, f func(*GuardedTx) error) error {
	r := &GuardedTx{authorizer: g.Authorizer, by: by, Line: by.Did(act, what)}
	if err := g.Store.View(func(tx Tx) error { return r.run(tx, f) }); err != nil {
		return g.auditIfDenied(ctx, r, err)
	}
	entry := by.Did(Find, what)
	entry.Cases = r.Shown(ctx)
	if entry.Cases == "" {
		return nil
	}
	return g.RecordApart(ctx, entry)
}

// Authorize checks a permission that concerns no particular case, and writes an audit entry only if it is denied. If it is granted
// and f is not nil, Authorize runs f as [Guard.ViewImpersonal] does, without access to any person's data.
func (g Guard) Authorize(ctx context.Context, by Actor, act Action, what string, f func(Tx) error) error {
	return g.Peek(ctx, by, act, what, onNoCase(act, func(r *GuardedTx) error {
		if f == nil {
			return nil
		}
		return f(&GuardedTx{tx: r.tx})
	}))
}

// ViewImpersonal runs f on a snapshot without an access check or an audit entry. f can read settings, lists and accounts, but gets an
// error from every table that holds a person's data.
func (g Guard) ViewImpersonal(f func(Tx) error) error {
	return g.Store.View(func(tx Tx) error { return f(&GuardedTx{tx: tx}) })
}

// ForReading returns a Guard for operations that only read, but require a permission to change something. With it,
// an API token needs only the scope "read", and a user is not asked to prove their identity again.
func (g Guard) ForReading() Guard {
	if gate, ok := g.Authorizer.(readChecker); ok {
		g.Authorizer = readingAuthorizer{gate}
	}
	return g
}

type readChecker interface {
	CheckRead(tx Tx, by Actor, act Action, c *Case) error
}

type readingAuthorizer struct{ readChecker }

func (g readingAuthorizer) Check(tx Tx, by Actor, act Action, c *Case) error {
	return g.CheckRead(tx, by, act, c)
}

// run calls f in the transaction tx. It fails if f has passed no access check, so that a forgotten check cannot go unnoticed.
func (g *GuardedTx) run(tx Tx, f func(*GuardedTx) error) error {
	g.tx = tx
	if err := f(g); err != nil {
		return err
	}
	if !g.passed {
		return errors.New("a use case never asked the gate")
	}
	return nil
}

// runWrite calls f in a write transaction. If the caller has put a hook into ctx, for example to make this a dry
// run, the hook runs around f in that transaction.
func (g *GuardedTx) runWrite(ctx context.Context, tx Tx, f func(*GuardedTx) error) error {
	g.check = writehook.ReadCheckFrom(ctx)
	hook := writehook.From[*GuardedTx](ctx)
	if hook == nil {
		return g.run(tx, f)
	}
	// The hook gets its own GuardedTx, so that an access check that it passes does not hide one that f has forgotten.
	return hook(&GuardedTx{tx: tx, authorizer: g.authorizer, by: g.by}, func() error { return g.run(tx, f) })
}

// recordAll writes the audit entry of an operation, and one more for each further case or transfer that the operation has touched.
func (g Guard) recordAll(tx Tx, r *GuardedTx) error {
	if err := g.Record(tx, r.Line); err != nil {
		return err
	}
	for _, further := range r.further {
		entry := r.Line
		entry.Act, entry.Case, entry.Person = further.Act, further.Case, further.Person
		entry.Document, entry.Cases = "", ""
		if further.Handoff != "" {
			entry.Handoff = further.Handoff
		}
		if err := g.Record(tx, entry); err != nil {
			return err
		}
	}
	return nil
}

// auditIfDenied returns the error of a failed operation. If the cause was a denied access, it first records that in the audit log.
func (g Guard) auditIfDenied(ctx context.Context, r *GuardedTx, err error) error {
	// If the operation opened one case and was then denied another, the audit entry must name the denied one.
	if r.refused.Case != "" && r.Line.Case != "" {
		r.Line.Case, r.Line.Person = r.refused.Case, r.refused.Person
	}
	caseWasHidden := r.hid != nil && errors.Is(err, NotFound)
	if !caseWasHidden {
		return g.Deny(ctx, r.Line, err)
	}
	// The user must not learn that a confidential case exists. So the audit log gets the denial, and the user gets NotFound.
	if auditErr := g.Deny(ctx, r.Line, r.hid); !errors.Is(auditErr, Forbidden) {
		return auditErr
	}
	return err
}

// Record writes an audit entry in the transaction of the action that it describes.
func (g Guard) Record(tx Tx, line AuditEntry) error {
	if err := g.Trail.Record(tx, line); err != nil {
		return fmt.Errorf("write the audit line: %w", err)
	}
	return nil
}

// RecordApart writes audit entries in transactions of their own, for data that were read earlier. The caller may show those
// data only if RecordApart returns nil.
func (g Guard) RecordApart(ctx context.Context, lines ...AuditEntry) error {
	// A long list of entries is split into small transactions, so that other writers need not wait for all of it.
	const entriesPerTransaction = 200
	for entries := range slices.Chunk(lines, entriesPerTransaction) {
		err := auditbatch.Write(ctx, g.Store, func(tx Tx) error {
			for _, entry := range entries {
				if err := g.Record(tx, entry); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Deny returns err, after recording line as denied if err is Forbidden. The denial needs a transaction of its own, because
// the one in which it happened was rolled back. If it cannot be recorded, Deny returns that failure instead of err, and the
// caller must give no other answer.
func (g Guard) Deny(ctx context.Context, line AuditEntry, err error) error {
	if !errors.Is(err, Forbidden) {
		return err
	}
	_, line.Why = Explain(err)
	if failed := g.RecordDenial(ctx, line); failed != nil {
		return failed
	}
	return err
}

// RecordDenial records line as denied, in a transaction of its own. The entry is on disk before RecordDenial returns, even if ctx has
// ended, so that a user cannot avoid the audit log by disconnecting.
func (g Guard) RecordDenial(ctx context.Context, line AuditEntry) error {
	line.Outcome, line.Cases = Denied, ""
	if err := g.Store.Update(context.WithoutCancel(ctx), func(tx Tx) error { return g.Record(tx, line) }); err != nil {
		return fmt.Errorf("record a denial: %w", err)
	}
	return nil
}
