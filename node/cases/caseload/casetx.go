package caseload

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"time"

	"serasi/node/cases/caseload/casenumbers"
	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// Words of the audit trail for what is read or written of a case. They are
// stored: add, never rename.
const (
	ofCase      = "case"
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

// caseTx is one case inside one transaction. Every write to a case goes through it; the packages below this one
// get it as a casewrite.File.
type caseTx struct {
	*Cases
	tx  domain.Tx
	by  domain.UserID // empty: the node itself
	was domain.Case   // as stored
	c   domain.Case   // as it shall be
	now time.Time
	at  time.Time      // when the recorded event happened; zero: now
	own *domain.Person // the row under the case as written in this transaction; nil: as stored

	numbers casenumbers.Counter // Save writes it

	newConsent domain.ConsentID // written in this transaction: its row has only the time when it was given

	alreadyWaits  bool // of a new case: see domain.Intake
	isBeingOpened bool // this transaction has created the case
	isNoEdit      bool // it records a consent or a task, which an archived case takes too

	whyAidChanges string // see aidLog

	isKeeping bool // see versions.keep

	sentBack map[revocation.RowRef]bool // see merger.noteSentBack
}

func (cs *Cases) caseIn(tx domain.Tx, c domain.Case, by domain.UserID) *caseTx {
	return &caseTx{Cases: cs, tx: tx, by: by, was: c, c: c, now: cs.now()}
}

// loadCase is for a caller who has asked the authorizer, or is the node.
func (cs *Cases) loadCase(tx domain.Tx, id domain.CaseID, by domain.UserID) (*caseTx, error) {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return nil, err
	}
	return cs.caseIn(tx, c, by), nil
}

// errNoCase is all that is heard of a case that is secret, erased or unknown.
var errNoCase = domain.NotFound.Because("there is no such case, or it needs a grant that you do not have")

// Other features bring their own transaction. If that is a Reader, listed and unlock open cases in it.
// They leave its line alone.

// listed is GuardedTx.Listed for any transaction.
func (cs *Cases) listed(tx domain.Tx, by domain.Actor, act domain.Action, id domain.CaseID) (domain.Case, bool, error) {
	if r, ok := tx.(*domain.GuardedTx); ok {
		return r.Listed(act, id)
	}
	c, err := cs.permitted(tx, by, act, id)
	if errors.Is(err, domain.NotFound) || errors.Is(err, domain.Forbidden) {
		return domain.Case{}, false, nil
	}
	return c, err == nil, err
}

// unlock is GuardedTx.Admit for any transaction. c is nil for a case that is being opened.
func (cs *Cases) unlock(tx domain.Tx, by domain.Actor, act domain.Action, id domain.CaseID, c *domain.Case) error {
	if r, ok := tx.(*domain.GuardedTx); ok {
		return r.Admit(act, string(id), c, errNoCase)
	}
	return cs.authorizer.Check(tx, by, act, c)
}

// permitted returns a case if by may do act to it, and else the refusal.
func (cs *Cases) permitted(tx domain.Tx, by domain.Actor, act domain.Action, id domain.CaseID) (c domain.Case, err error) {
	r, ok := tx.(*domain.GuardedTx)
	if !ok {
		if c, err = domain.CaseOf(tx, id); err == nil {
			err = cs.authorizer.Check(tx, by, act, &c)
		}
		return stored.ZeroOnError(c, err)
	}
	u, err := domain.UnopenedCase(r, id)
	if err != nil {
		return c, err
	}
	opened, err := r.Open(act, u, errNoCase)
	if err != nil {
		return c, err
	}
	return *opened, nil
}

// writeIn is write inside the caller's transaction. The caller records a refusal.
func (cs *Cases) writeIn(tx domain.Tx, by domain.Actor, act domain.Action, what string, id domain.CaseID, f func(*caseTx) error) error {
	c, err := cs.permitted(tx, by, act, id)
	if err != nil {
		return err
	}
	if err := f(cs.caseIn(tx, c, by.User)); err != nil {
		return err
	}
	return cs.record(tx, by, act, what, c)
}

func put[T any](tx domain.Tx, t stored.Table[T], owner domain.CaseID, id string, row T) error {
	return t.Put(caseWriter{tx}, owner, id, row)
}

// A caseWriter writes the rows of a case, and keeps the stored rows that are derived from them up to date.
type caseWriter struct{ domain.Tx }

func (w caseWriter) Put(t table.Name, owner, id string, v any) error {
	if err := w.Tx.Put(t, owner, id, v); err != nil {
		return fmt.Errorf("write %s: %w", t, err)
	}
	if stay, ok := v.(care.Record[care.Stay]); ok {
		return noteNights(w.Tx, stay)
	}
	return voidDoseDigest(w.Tx, t, domain.CaseID(owner), id)
}

func count(tx domain.Tx, t table.Name, owner domain.CaseID) (int, error) {
	ids, err := stored.IDs(tx, t, string(owner))
	return len(ids), err
}

// checkStaffEdit refuses an edit of an archived case. Every write of staff ends in Save, whichever use case it began in.
func (f *caseTx) checkStaffEdit() error {
	if f.by == "" || f.isNoEdit {
		return nil
	}
	return f.checkNotArchived(f.was)
}

// Save writes the case if anything about it changed. Version grows with the
// case's own fields; touched says that something beside them has changed.
func (f *caseTx) Save(touched bool) error {
	changed := !reflect.DeepEqual(&f.was, &f.c)
	if !changed && !touched {
		return nil
	}
	if err := f.checkStaffEdit(); err != nil {
		return err
	}
	if changed {
		f.c.Version++
	}
	if touched {
		if err := f.followWork(); err != nil {
			return err
		}
	}
	if err := (aidLog{f}).followRegistration(); err != nil {
		return err
	}
	if err := f.inheritIdentity(); err != nil {
		return err
	}
	f.c.Revision++
	f.c.Changed = f.now
	if err := f.settleIfEnded(); err != nil {
		return err
	}
	if err := f.vacate(); err != nil {
		return err
	}
	if err := f.endStaysElsewhere(); err != nil {
		return err
	}
	if err := f.numbers.CountStates(f.tx, f.was.State, f.c.State); err != nil {
		return err
	}
	if f.was.State != 0 && f.was.State != f.c.State {
		if err := access.IndexTeam(f.tx, f.c); err != nil {
			return err
		}
	}
	if err := f.numbers.Write(f.tx); err != nil {
		return err
	}
	if f.cfg.NoCases {
		return domain.Conflict.Because("this node only relays and votes (no-cases); cases are kept at a balai")
	}
	if err := put(f.tx, domain.CasesTable, f.c.ID, string(f.c.ID), f.c); err != nil {
		return err
	}
	if err := f.noteMadeConfidential(); err != nil {
		return err
	}
	if err := f.noteLostAccess(); err != nil {
		return err
	}
	was := f.was
	f.was = f.c
	all, err := f.episodes()
	for _, e := range all { // the others gain or lose the claims of this one
		f.indexAfterCommit(domain.EntryOf(e.Case, all.PersonOf(e.Case.ID)))
	}
	if err != nil {
		return err
	}
	return f.raiseFacts(was)
}

// indexAfterCommit tells the index, once the transaction is durable.
func (f *caseTx) indexAfterCommit(e domain.Entry) {
	f.tx.After(func() { f.indexer.Put(e) })
}

// Step writes what became of the case.
func (f *caseTx) Step(s domain.HistoryEntry) error {
	s.ID, s.Case, s.At, s.By, s.Balai, s.Stage = f.cfg.NewID(), f.c.ID, f.EventTime(), f.by, f.cfg.Balai, f.c.Stage
	if f.at.IsZero() {
		s.Clock = f.clockIsWrong()
	} else {
		s.Written = f.now
	}
	if s.Dated() && !f.at.IsZero() {
		rows, err := f.Timeline().DatedSteps()
		if err != nil {
			return err
		}
		if err := f.Timeline().GiveWay(rows, f.at, nil); err != nil {
			return err
		}
	}
	return put(f.tx, timeline.StepsTable, f.c.ID, s.ID, f.withChanges(s))
}

// write is Guard.WriteCase for a change of the case itself.
func (cs *Cases) write(ctx context.Context, by domain.Actor, act domain.Action, what string, id domain.CaseID, f func(*caseTx) error) error {
	return cs.cfg.WriteCase(ctx, by, act, what, id, func(r *domain.GuardedTx, c domain.Case) error {
		file := cs.caseIn(r, c, by.User)
		file.isNoEdit = what == ofConsents || what == ofTask
		return f(file)
	})
}

// read returns what f makes of a case that by may read, once the line is durable.
func read[T any](
	ctx context.Context, cs *Cases, by domain.Actor, what string, id domain.CaseID, f func(*domain.GuardedTx, domain.Case) (T, error),
) (v T, err error) {
	err = cs.cfg.ReadCase(ctx, by, domain.ReadCase, what, id, func(r *domain.GuardedTx, c domain.Case) (err error) {
		v, err = f(r, c)
		return err
	})
	return stored.ZeroOnError(v, err)
}

// record writes a line about c beside that of the use case, which may be another feature's.
func (cs *Cases) record(tx domain.Tx, by domain.Actor, act domain.Action, what string, c domain.Case) error {
	line := by.Did(act, what)
	line.Case, line.Person = c.ID, c.Person
	return cs.cfg.Record(tx, line)
}
