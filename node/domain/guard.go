package domain

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain/data/auditbatch"
	"serasi/node/domain/data/writehook"
)

// A Guard runs use cases: the gate before them, their line in the trail with
// them. What is refused is in the trail too.
type Guard struct {
	Store Store
	Gate  Gate
	Trail Trail
}

// Read runs f on a consistent copy, if by may do act to no case in particular, then records it.
// What f found may be given out only if Read returns nil, which means that the line is durable.
// Within an auditbatch.Batch, that holds once the batch is committed.
func (g Guard) Read(ctx context.Context, by Actor, act Action, what string, f func(*Reader) error) error {
	return g.ReadVia(ctx, by, act, what, onNoCase(act, f))
}

// Write is Read for a change, which is durable together with its line or not at all.
func (g Guard) Write(ctx context.Context, by Actor, act Action, what string, f func(*Reader) error) error {
	return g.WriteVia(ctx, by, act, what, onNoCase(act, f))
}

// ReadCase is Read for one case.
func (g Guard) ReadCase(ctx context.Context, by Actor, act Action, what string, id CaseID, f func(*Reader, Case) error) error {
	return g.ReadVia(ctx, by, act, what, onCase(act, id, f))
}

// WriteCase is Write for one case.
func (g Guard) WriteCase(ctx context.Context, by Actor, act Action, what string, id CaseID, f func(*Reader, Case) error) error {
	return g.WriteVia(ctx, by, act, what, onCase(act, id, f))
}

func onNoCase(act Action, f func(*Reader) error) func(*Reader) error {
	return func(r *Reader) error {
		if err := r.May(act, nil); err != nil {
			return err
		}
		return f(r)
	}
}

func onCase(act Action, id CaseID, f func(*Reader, Case) error) func(*Reader) error {
	return func(r *Reader) error {
		c, err := r.Case(act, id)
		if err != nil {
			return err
		}
		return f(r, c)
	}
}

// ReadVia is Read for an f that first has to find out what to ask the gate. It fails if f never did.
// The line is written apart, so that reading never holds the store's one writer.
func (g Guard) ReadVia(ctx context.Context, by Actor, act Action, what string, f func(*Reader) error) error {
	r := &Reader{gate: g.Gate, by: by, Line: by.Did(act, what)}
	if err := g.Store.View(func(tx Tx) error { return r.run(tx, f) }); err != nil {
		return g.refuse(ctx, r, err)
	}
	r.Line.Cases = r.Shown(ctx)
	r.isFirstRead(ctx, r.Line.Case) // so that a list on the case's own page does not cover it again
	return auditbatch.Write(ctx, g.Store, func(tx Tx) error { return g.recordAll(tx, r) })
}

// WriteVia is ReadVia for a change.
func (g Guard) WriteVia(ctx context.Context, by Actor, act Action, what string, f func(*Reader) error) error {
	r := &Reader{gate: g.Gate, by: by, Line: by.Did(act, what)}
	return g.refuse(ctx, r, g.Store.Update(ctx, func(tx Tx) error {
		if err := r.runWrite(ctx, tx, f); err != nil {
			return err
		}
		r.Line.Cases = r.Shown(context.Background()) // the line does not wait for a batch
		return g.recordAll(tx, r)
	}))
}

// Peek is ReadVia that records only a refusal, and the cases of a list whose files were read. It is for what is read
// before a write that has the line, and for lists that name nobody. A test lists its callers.
func (g Guard) Peek(ctx context.Context, by Actor, act Action, what string, f func(*Reader) error) error {
	r := &Reader{gate: g.Gate, by: by, Line: by.Did(act, what)}
	if err := g.Store.View(func(tx Tx) error { return r.run(tx, f) }); err != nil {
		return g.refuse(ctx, r, err)
	}
	line := by.Did(Find, what)
	if line.Cases = r.Shown(ctx); line.Cases == "" {
		return nil
	}
	return g.RecordApart(ctx, line)
}

// Ask records only a refusal. If by may do act to no case in particular, it runs f as Plain does.
// f may be nil.
func (g Guard) Ask(ctx context.Context, by Actor, act Action, what string, f func(Tx) error) error {
	return g.Peek(ctx, by, act, what, onNoCase(act, func(r *Reader) error {
		if f == nil {
			return nil
		}
		return f(&Reader{tx: r.tx})
	}))
}

// Plain runs f on a consistent copy that gives nothing of a person: settings, lists, accounts.
func (g Guard) Plain(f func(Tx) error) error {
	return g.Store.View(func(tx Tx) error { return f(&Reader{tx: tx}) })
}

// ForReading returns g for use cases that only read what their act is about: a token needs the
// scope "read" for them, and nobody needs a fresh proof.
func (g Guard) ForReading() Guard {
	if gate, ok := g.Gate.(readChecker); ok {
		g.Gate = readingGate{gate}
	}
	return g
}

type readChecker interface {
	CheckRead(tx Tx, by Actor, act Action, c *Case) error
}

type readingGate struct{ readChecker }

func (g readingGate) Check(tx Tx, by Actor, act Action, c *Case) error {
	return g.CheckRead(tx, by, act, c)
}

func (r *Reader) run(tx Tx, f func(*Reader) error) error {
	r.tx = tx
	if err := f(r); err != nil || r.passed {
		return err
	}
	return errors.New("a use case never asked the gate")
}

func (r *Reader) runWrite(ctx context.Context, tx Tx, f func(*Reader) error) error {
	r.check = writehook.ReadCheckFrom(ctx)
	hook := writehook.From[*Reader](ctx)
	if hook == nil {
		return r.run(tx, f)
	}
	// The hook has its own Reader, so that its access checks do not stand in for those of the use case.
	return hook(&Reader{tx: tx, gate: r.gate, by: r.by}, func() error { return r.run(tx, f) })
}

func (g Guard) recordAll(tx Tx, r *Reader) error {
	err := g.Record(tx, r.Line)
	if err != nil {
		return err
	}
	for _, l := range r.further {
		line := r.Line
		line.Act, line.Case, line.Person, line.Document, line.Cases = l.Act, l.Case, l.Person, "", ""
		if l.Handoff != "" {
			line.Handoff = l.Handoff
		}
		if err := g.Record(tx, line); err != nil {
			return err
		}
	}
	return nil
}

// refuse records a refusal, also one that whoever asked takes for a missing case.
func (g Guard) refuse(ctx context.Context, r *Reader, err error) error {
	if r.refused.Case != "" && r.Line.Case != "" { // not one that was opened before it
		r.Line.Case, r.Line.Person = r.refused.Case, r.refused.Person
	}
	if r.hid != nil && errors.Is(err, NotFound) {
		if failed := g.Deny(ctx, r.Line, r.hid); !errors.Is(failed, Forbidden) {
			return failed
		}
		return err
	}
	return g.Deny(ctx, r.Line, err)
}

// Record writes a line in the transaction of what it tells of.
func (g Guard) Record(tx Tx, line Line) error {
	if err := g.Trail.Record(tx, line); err != nil {
		return fmt.Errorf("write the audit line: %w", err)
	}
	return nil
}

// RecordApart writes lines outside the transaction of what they tell of, in commits so small that
// other writers need not wait. That may be given out only if RecordApart returns nil.
func (g Guard) RecordApart(ctx context.Context, lines ...Line) error {
	for some := range slices.Chunk(lines, 200) {
		if err := auditbatch.Write(ctx, g.Store, func(tx Tx) (err error) {
			for _, line := range some {
				if err := g.Record(tx, line); err != nil {
					return err
				}
			}
			return nil
		}); err != nil {
			return err
		}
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
	line.Outcome, line.Cases = Denied, ""
	if err := g.Store.Update(context.WithoutCancel(ctx), func(tx Tx) error { return g.Record(tx, line) }); err != nil {
		return fmt.Errorf("record a denial: %w", err)
	}
	return nil
}
