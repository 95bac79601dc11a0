package caseload

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Words of the audit trail for what is read or written of a case. They are
// stored: add, never rename.
const (
	ofCase      = "case"
	ofSearch    = "search"
	ofList      = "list"
	ofClaims    = "claims"
	ofStage     = "stage"
	ofClosing   = "closing"
	ofReopening = "reopening"
	ofNotes     = "notes"
	ofDocuments = "documents"
	ofContent   = "document content"
	ofConsents  = "consents"
	ofTimeline  = "timeline"
	ofTrail     = "audit trail"
	ofCustody   = "custody"
	ofEpisode   = "new episode"
	ofSecrecy   = "secrecy"
)

// An auditEntry is who does what, as the gate judges it and the trail records it.
type auditEntry struct {
	by   casework.Actor
	act  casework.Action
	what string
}

// caseTx is one case inside one transaction.
type caseTx struct {
	*Cases
	tx  casework.Tx
	by  casework.UserID // empty: the node itself
	was casework.Case   // as stored
	c   casework.Case   // as it shall be
	now time.Time
	at  time.Time        // when the recorded event happened; zero: now
	n   *counters        // as they shall be; nil: not looked at
	own *casework.Person // the row under the case as written in this transaction; nil: as stored
}

func (cs *Cases) caseIn(tx casework.Tx, c casework.Case, by casework.UserID) *caseTx {
	return &caseTx{Cases: cs, tx: tx, by: by, was: c, c: c, now: cs.now()}
}

// loadCase is for a caller who has asked the gate, or is the node.
func (cs *Cases) loadCase(tx casework.Tx, id casework.CaseID, by casework.UserID) (*caseTx, error) {
	c, err := casework.CaseOf(tx, id)
	if err != nil {
		return nil, err
	}
	return cs.caseIn(tx, c, by), nil
}

// errNoCase is all that is heard of a case that is secret, erased or unknown.
var errNoCase = casework.NotFound.Because("there is no such case, or it needs a grant that you do not have")

// Other rooms bring their own transaction. If that is a Reader, listed and unlock open cases in it.
// They leave its line alone.

// listed is Reader.Listed for any transaction.
func (cs *Cases) listed(tx casework.Tx, by casework.Actor, act casework.Action, id casework.CaseID) (casework.Case, bool, error) {
	if r, ok := tx.(*casework.Reader); ok {
		return r.Listed(act, id)
	}
	c, err := cs.permitted(tx, by, act, id)
	if errors.Is(err, casework.NotFound) || errors.Is(err, casework.Forbidden) {
		return casework.Case{}, false, nil
	}
	return c, err == nil, err
}

// unlock is Reader.Admit for any transaction. c is nil for a case that is being opened.
func (cs *Cases) unlock(tx casework.Tx, by casework.Actor, act casework.Action, id casework.CaseID, c *casework.Case) error {
	if r, ok := tx.(*casework.Reader); ok {
		return r.Admit(act, string(id), c, errNoCase)
	}
	return cs.gate.Check(tx, by, act, c)
}

// permitted returns a case if by may do act to it, and else the refusal.
func (cs *Cases) permitted(tx casework.Tx, by casework.Actor, act casework.Action, id casework.CaseID) (casework.Case, error) {
	c, err := casework.CaseOf(casework.AsNode(tx), id)
	if err == nil {
		err = cs.unlock(tx, by, act, id, &c)
	}
	return zeroOnError(c, err)
}

// writeIn is write inside the caller's transaction. The caller records a refusal.
func (cs *Cases) writeIn(tx casework.Tx, by casework.Actor, act casework.Action, what string, id casework.CaseID, f func(*caseTx) error) error {
	c, err := cs.permitted(tx, by, act, id)
	if err != nil {
		return err
	}
	if err := f(cs.caseIn(tx, c, by.User)); err != nil {
		return err
	}
	return cs.record(tx, auditEntry{by, act, what}, id, c.Person)
}

func put(tx casework.Tx, t table.Name, owner casework.CaseID, id string, v any) error {
	if err := tx.Put(t, string(owner), id, v); err != nil {
		return fmt.Errorf("write %s: %w", t, err)
	}
	return nil
}

func count(tx casework.Tx, t table.Name, owner casework.CaseID) (int, error) {
	n := 0
	err := tx.Each(t, string(owner), "", func(string, func(any) error) (bool, error) {
		n++
		return true, nil
	})
	return n, err
}

// save writes the case if anything about it changed. Version grows with the
// case's own fields; touched says that something beside them has changed.
func (f *caseTx) save(touched bool) error {
	changed := !reflect.DeepEqual(&f.was, &f.c)
	if !changed && !touched {
		return nil
	}
	if changed {
		f.c.Version++
	}
	f.c.Revision++
	f.c.Changed = f.now
	if err := f.vacate(); err != nil {
		return err
	}
	if err := f.countStates(f.was.State, f.c.State); err != nil {
		return err
	}
	if f.was.State != 0 && f.was.State != f.c.State {
		if err := access.IndexTeam(f.tx, f.c); err != nil {
			return err
		}
	}
	if err := f.writeCounters(); err != nil {
		return err
	}
	if f.cfg.NoCases {
		return casework.Conflict.Because("this node only carries and votes (no-cases); cases are kept at a balai")
	}
	if err := put(f.tx, table.Cases, f.c.ID, string(f.c.ID), &f.c); err != nil {
		return err
	}
	f.was = f.c
	all, err := f.episodes()
	for _, e := range all { // the others gain or lose the claims of this one
		f.indexAfterCommit(casework.EntryOf(e.Case, all.PersonOf(e.Case.ID)))
	}
	return err
}

// indexAfterCommit tells the index, once the transaction is durable.
func (f *caseTx) indexAfterCommit(e casework.Entry) {
	f.tx.After(func() {
		f.reindex(e)
		f.waits.Changed(e.ID)
	})
}

// step writes what became of the case.
func (f *caseTx) step(s casework.Step) error {
	s.ID, s.Case, s.At, s.By, s.Balai, s.Stage = f.cfg.NewID(), f.c.ID, f.eventTime(), f.by, f.cfg.Balai, f.c.Stage
	if f.at.IsZero() {
		s.Clock = f.clockIsWrong()
	} else {
		s.Written = f.now
	}
	return put(f.tx, table.Steps, f.c.ID, s.ID, f.withChanges(s))
}

// write runs f on a case as one use case: gate, change, audit line.
func (cs *Cases) write(ctx context.Context, d auditEntry, id casework.CaseID, f func(*caseTx) error) error {
	err := cs.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		fl, err := cs.loadCase(tx, id, d.by.User)
		if err != nil {
			return err
		}
		if err := cs.gate.Check(tx, d.by, d.act, &fl.c); err != nil {
			return err
		}
		if err := f(fl); err != nil {
			return err
		}
		return cs.record(tx, d, id, fl.c.Person)
	})
	return cs.denied(ctx, d, id, err)
}

// read runs f on a case, then records that it was read. What f found may be given out only if read
// returns nil, which means that the audit line is durable. The two are apart so that reading never
// holds the store's one writer.
func (cs *Cases) read(ctx context.Context, d auditEntry, id casework.CaseID, f func(casework.Tx, casework.Case) error) error {
	return cs.readPart(ctx, d, id, "", f)
}

// readPart is read whose line names a document.
func (cs *Cases) readPart(ctx context.Context, d auditEntry, id casework.CaseID, doc casework.DocumentID, f func(casework.Tx, casework.Case) error) error {
	var who casework.PersonID
	err := cs.cfg.Store.View(func(tx casework.Tx) error {
		c, err := casework.CaseOf(tx, id)
		if err != nil {
			return err
		}
		who = c.Person
		if err := cs.gate.Check(tx, d.by, d.act, &c); err != nil {
			return err
		}
		return f(tx, c)
	})
	if err != nil {
		return cs.denied(ctx, d, id, err)
	}
	line := d.line(id, who)
	line.Document = doc
	return cs.cfg.Store.Update(ctx, func(tx casework.Tx) error { return cs.cfg.Record(tx, line) })
}

func (cs *Cases) record(tx casework.Tx, d auditEntry, id casework.CaseID, who casework.PersonID) error {
	return cs.cfg.Record(tx, d.line(id, who))
}

func (d auditEntry) line(id casework.CaseID, who casework.PersonID) casework.Line {
	line := d.by.Did(d.act, d.what)
	line.Case, line.Person = id, who
	return line
}

func (cs *Cases) denied(ctx context.Context, d auditEntry, id casework.CaseID, err error) error {
	return cs.cfg.Deny(ctx, d.line(id, ""), err)
}

// zeroOnError ends a use case. After an error the caller must not get v: it was not
// stored, or it was read without a line in the audit trail.
func zeroOnError[T any](v T, err error) (T, error) {
	if err != nil {
		var zero T
		return zero, err
	}
	return v, nil
}
