package fieldwork

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/caseforms"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/writehook"
)

// An attempt files one entry in the name of a user, or leaves it waiting.
type attempt struct {
	*Service
	by     domain.Actor
	writer domain.User
	card   Card
	entry  FieldEntry
	isNew  bool // it comes from the phone, and has no receipt yet

	parentWaits bool
	filed       bool
	released    []Card // waited for the person whom this entry has registered, or for its date
}

// errSettled rolls a transaction back because another request came first.
var errSettled = errors.New("the entry is settled already")

// waitError makes an entry wait.
type waitError Reason

func (e waitError) Error() string { return "the entry waits: " + string(e) }

func (a *attempt) run(ctx context.Context) error {
	err := a.file(ctx)
	if err == nil {
		a.filed = true
		return a.fileReleased(ctx)
	}
	a.card.Reason, a.card.FieldErrors = reasonFor(err)
	if a.card.Reason == "" {
		return err
	}
	return a.cfg.WriteVia(ctx, a.by, domain.AddToCase, ofEntry, func(r *domain.GuardedTx) error {
		if err := mayEver(r, a.by); err != nil {
			return err
		}
		return a.hold(r)
	})
}

// reasonFor returns no reason for an error that may pass by itself.
func reasonFor(err error) (Reason, []domain.FieldError) {
	var wait waitError
	kind, words := domain.Explain(err)
	switch {
	case errors.As(err, &wait):
		return Reason(wait), nil
	case errors.Is(err, caseforms.ErrNewerAnswers):
		return NewerAnswers, nil
	case len(domain.FieldErrors(err)) > 0:
		return Refused, domain.FieldErrors(err)
	case kind == domain.Forbidden || kind == domain.NotFound:
		return NoAccess, []domain.FieldError{{Words: words}}
	case kind == domain.Invalid || kind == domain.Conflict || kind == domain.Frozen:
		return Refused, []domain.FieldError{{Words: words}}
	}
	return "", nil
}

func (a *attempt) file(ctx context.Context) error {
	if a.card.Case == "" && a.card.Kind != KindPerson {
		return waitError(UnknownCase)
	}
	for _, doubt := range a.card.Doubts {
		if !a.card.accepts(doubt) {
			return waitError(doubt)
		}
	}
	if a.card.Kind == KindPerson {
		return a.register(ctx)
	}
	return a.addToCase(writehook.With(ctx, a.aroundAddition))
}

// aroundAddition runs in the transaction of the use case.
func (a *attempt) aroundAddition(tx *domain.GuardedTx, write func() error) error {
	c, err := tx.Case(domain.AddToCase, a.card.Case)
	if err != nil {
		return cmp.Or(write(), err) // the use case's own refusal names the case in the audit trail
	}
	if err := a.checkUnsettled(tx); err != nil {
		return err
	}
	repeats, err := a.repeatsAid(tx)
	if err != nil {
		return err
	}
	if err := write(); err != nil {
		return err
	}
	if len(care.DayDoubts(c, a.day(), a.cfg.Now())) > 0 && !a.card.accepts(DoubtfulDay) {
		return waitError(DoubtfulDay)
	}
	if repeats {
		return waitError(RepeatedAid)
	}
	if c.State == domain.HandedOver {
		if !a.card.Taken {
			return c.Editable()
		}
		err = a.cfg.ForwardEntry(tx, c)
		if err != nil {
			return err
		}
	}
	return a.settle(tx, c.ID)
}

func (a *attempt) day() domain.Day { return domain.DayOf(a.card.At.In(a.cfg.Zone)) }

func (a *attempt) checkUnsettled(tx domain.Tx) error {
	var receipt receiptRow
	arrived, err1 := fieldReceiptsTable.Get(tx, domain.NodeOwner, a.card.ID, &receipt)
	card, err2 := readCard(tx, a.card.ID)
	if err := errors.Join(err1, err2); err != nil {
		return err
	}
	if arrived && (a.isNew || card.ID == "") {
		a.filed = receipt.Filed
		return errSettled
	}
	return nil
}

// afterRegistration runs in the transaction that opens a case.
func (a *attempt) afterRegistration(tx domain.Tx, opened []caseload.Registered) error {
	isLater := func(e privacy.Erasure) bool { return e.Done.After(a.card.At) || e.Confirmed.After(a.card.At) }
	erasures, err := privacy.ErasuresTable.Where(tx, isLater)
	if err := cmp.Or(err, a.checkUnsettled(tx)); err != nil {
		return err
	}
	if len(erasures) > 0 && a.card.Case == "" && !a.card.accepts(AfterErasure) {
		return waitError(AfterErasure)
	}
	return a.settle(tx, opened[0].Case.ID)
}

// settle records that the entry is in a case.
func (a *attempt) settle(tx domain.Tx, id domain.CaseID) (err error) {
	receipt := receiptRow{Filed: true}
	if a.card.Kind == KindPerson {
		receipt.Case = id
		err = a.release(tx, id)
		if err != nil {
			return err
		}
	}
	if !a.isNew {
		if err := a.redateAttachments(tx); err != nil {
			return err
		}
		if err := a.card.remove(tx); err != nil {
			return err
		}
	}
	return fieldReceiptsTable.Put(tx, domain.NodeOwner, a.card.ID, receipt)
}

// release gives the entries about a new person their case. If the node stops before they are filed, each is a task.
func (a *attempt) release(tx domain.Tx, id domain.CaseID) error {
	children, err := childrenOf(tx, a.card.ID)
	if err != nil {
		return err
	}
	for _, child := range children {
		if child.Case != "" {
			continue
		}
		child.Case, child.Reason = id, Ready
		// Whoever vouched for the sender has not seen the dates of the other entries.
		child.Accepted = slices.DeleteFunc(slices.Clone(a.card.Accepted), func(r Reason) bool { return r == WrongClock })
		if err := child.save(tx); err != nil {
			return err
		}
		a.released = append(a.released, child)
	}
	return nil
}

func (a *attempt) fileReleased(ctx context.Context) error {
	slices.SortFunc(a.released, func(x, y Card) int { return x.At.Compare(y.At) })
	for _, child := range a.released {
		_, err := a.File(ctx, a.by, child.ID, FieldDecision{})
		if err != nil && !errors.Is(err, domain.NotFound) { // else it is somebody else's to decide
			return err
		}
	}
	return nil
}

// hold keeps the entry for a decision, unless its person is gone. Its danger does not wait.
func (a *attempt) hold(tx *domain.GuardedTx) error {
	if err := a.checkUnsettled(tx); err != nil {
		return err
	}
	gone, err := a.locate(tx)
	if err != nil {
		return err
	}
	if err := fieldReceiptsTable.Put(tx, domain.NodeOwner, a.card.ID, receiptRow{}); err != nil {
		return err
	}
	switch {
	case gone:
		return a.card.discard(tx)
	case a.card.Reason != UnknownCase:
	case a.card.Case != "":
		a.card.Reason = Ready
	case a.parentWaits:
		a.card.Reason = PersonWaits
	}
	if a.isNew {
		a.card.Owner = a.card.Case
		if err := fieldEntriesTable.Put(tx, a.card.Owner, a.card.ID, a.entry); err != nil {
			return err
		}
	}
	if err := a.markWhileWaiting(tx); err != nil {
		return err
	}
	return a.card.save(tx)
}
