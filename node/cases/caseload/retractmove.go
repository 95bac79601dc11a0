package caseload

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// An entryMove copies a note or a document into the right case, in the transaction that retracts it. The zero value does nothing.
// Neither file says where the entry came from or went, because the other case may be confidential.
type entryMove struct {
	to   domain.CaseID
	blob string // the document's content under the key of that case

	target   MoveTarget
	original domain.Document // zero for a note
}

var (
	errNotMovable = domain.JoinFieldErrors(domain.FieldError{
		Field: "moveTo", Words: "must stay empty: only a note or a document that can be read here can be moved",
	})
	errNoMoveTarget = domain.JoinFieldErrors(domain.FieldError{
		Field: "moveTo", Words: "is not another open case that you work on; check the case number",
	})
	errLessConfidential = domain.JoinFieldErrors(domain.FieldError{
		Field: "moveTo", Words: "is less confidential than this case; ask the head to make it confidential, or mark the entry without moving it",
	})
	errMoveOnHold = domain.JoinFieldErrors(domain.FieldError{
		Field: "moveTo", Words: "must stay empty while this case is under a legal hold; mark the entry without moving it",
	})
)

// A MoveTarget is the case into which an entry would move.
type MoveTarget struct {
	Case   domain.CaseID `json:"case"`
	Number string        `json:"number"`
	Name   string        `json:"name"`
}

// PreviewMove says whose case Retract would move an entry into, and changes nothing. The error is that of Retract.
func (cs *Cases) PreviewMove(ctx context.Context, by domain.Actor, id domain.CaseID, in NewRetraction) (MoveTarget, error) {
	m, err := cs.planMove(ctx, by, id, in)
	return stored.ZeroOnError(m.target, err)
}

// planMove finds the target, and checks that the entry may go there.
func (cs *Cases) planMove(ctx context.Context, by domain.Actor, id domain.CaseID, in NewRetraction) (m entryMove, _ error) {
	target := strings.TrimSpace(in.MoveTo)
	m.to = domain.CaseID(target)
	if !domain.IsID(target) {
		m.to = Assistance{cs: cs}.CaseNumbered(by, target)
	}
	err := cs.cfg.ReadVia(ctx, by, domain.AddToCase, ofEntries, func(r *domain.GuardedTx) error {
		u, err := cs.openEntries(r, by, id, actsToRetract)
		if err := cmp.Or(err, in.check()); err != nil {
			return err
		}
		entry, found, err := u.entry(in.Entry)
		if err != nil {
			return err
		}
		if !found { // also the second time: an earlier retraction may have moved nothing
			return errNoEntry
		}
		to, _, err := m.open(r, u, entry)
		if err != nil {
			return err
		}
		r.AlsoAbout(to.c.ID)
		person, err1 := PersonForTeam(r, Assistance{cs: cs}.authorizer(), by, to.c)
		original, err2 := domain.DocumentsTable.Row(r, id, entry.ID)
		m.target, m.original = MoveTarget{Case: to.c.ID, Number: to.c.Number, Name: person.Name()}, original
		return cmp.Or(err1, err2)
	})
	return m, err
}

// prepareMove copies the content of a document, which cannot be done in a transaction. If the move
// then fails, housekeeping removes the copy.
func (cs *Cases) prepareMove(ctx context.Context, by domain.Actor, id domain.CaseID, in NewRetraction) (entryMove, error) {
	if strings.TrimSpace(in.MoveTo) == "" {
		return entryMove{}, nil
	}
	m, err := cs.planMove(ctx, by, id, in)
	if err != nil || m.original.ID == "" {
		return m, err
	}
	content, err := cs.cfg.Blobs.OpenBlob(string(id), m.original.Blob)
	if errors.Is(err, domain.NotFound) {
		err = missingContent(m.original)
	}
	if err != nil {
		return m, err
	}
	m.blob, _, _, err = cs.cfg.Blobs.PutBlob(ctx, string(m.to), content)
	return m, errors.Join(err, content.Close())
}

// dropOriginal removes a moved document's content from the case that it left. If that fails, housekeeping does it.
func (cs *Cases) dropOriginal(m entryMove) {
	if m.original.Blob == "" {
		return
	}
	if err := cs.cfg.Blobs.DropBlob(m.original.Blob); err != nil {
		cs.cfg.Log.Warn("the original of a moved document stays until the next sweep", "err", err)
	}
}

func (f *caseTx) checkMoveInto(to domain.Case) error {
	switch {
	case !copyrules.MayMove(f.c, to):
		return errLessConfidential
	case isOnLegalHold(f.tx, f.c.ID):
		return errMoveOnHold
	}
	return nil
}

func (m entryMove) open(r *domain.GuardedTx, from entryUser, e FileEntry) (*caseTx, additionMode, error) {
	if !e.Movable {
		return nil, additionMode{}, errNotMovable
	}
	if m.to == "" {
		return nil, additionMode{}, errNoMoveTarget
	}
	for _, act := range actsToMoveInto {
		c, allowed, err := r.Listed(act, m.to)
		if err != nil {
			return nil, additionMode{}, err
		}
		how, refused := from.lateAddition(c, true)
		if allowed && refused == nil && c.ID != from.c.ID {
			return from.caseIn(r, c, from.by), how, from.checkMoveInto(c)
		}
	}
	return nil, additionMode{}, errNoMoveTarget
}

func (m entryMove) carryOut(r *domain.GuardedTx, from entryUser, e FileEntry) error {
	if m.to == "" {
		return nil
	}
	to, how, err := m.open(r, from, e)
	if err != nil {
		return err
	}
	what := ofNotes
	if e.Kind == table.Documents {
		what, err = ofDocuments, m.copyDocument(from.c.ID, e.ID, to, how)
		if err != nil {
			return err
		}
	} else {
		err = copyNote(from.c.ID, e, to, how)
		if err != nil {
			return err
		}
	}
	if err := to.Save(true); err != nil {
		return err
	}
	return to.record(r, from.actor, domain.AddToCase, what, to.c)
}

func (m entryMove) copyDocument(from domain.CaseID, id string, to *caseTx, how additionMode) error {
	d, err := domain.DocumentsTable.Need(to.tx, from, id, errNoEntry)
	if err != nil {
		return err
	}
	d.ID, d.Case, d.Blob = domain.DocumentID(to.cfg.NewID()), to.c.ID, m.blob
	d.At, d.By, d.Balai = to.now, to.by, to.cfg.Balai
	d.Addendum, d.Handoff, d.Epoch = how.addendum, how.under, how.epoch
	d.Sender, d.SentWith = "", "" // its sender knows it only in the other case
	return put(to.tx, domain.DocumentsTable, to.c.ID, string(d.ID), d)
}

// copyNote keeps the author and the day. A serious incident or an urgent note now marks the right person.
func copyNote(from domain.CaseID, e FileEntry, to *caseTx, how additionMode) error {
	sign := signID("raised", signID("incident", e.rows[len(e.rows)-1].Key))
	n, err1 := domain.NotesTable.Need(to.tx, from, e.ID, errNoEntry)
	mark, err2 := care.DangersTable.Row(to.tx, from, sign)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	n.ID, n.Case, n.Written, n.Corrects, n.For = domain.NoteID(to.cfg.NewID()), to.c.ID, to.now, "", ""
	n.Addendum, n.Handoff, n.Epoch = how.addendum, how.under, how.epoch
	var fears danger.Kind
	if raised := mark.Data.Raised; raised != nil {
		fears = raised.Kind
	}
	return to.putNote(n, fears)
}
