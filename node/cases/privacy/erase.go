package privacy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// AskErasure is the first of the two people it takes to erase the person of a
// case with all their cases here. All must be closed or handed over: nobody is
// erased while somebody works with them. The error is Invalid with the faulty
// fields, Conflict, NotFound or Forbidden.
func (p *Service) AskErasure(ctx context.Context, by domain.Actor, id domain.CaseID, in NewErasure) (Erasure, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return Erasure{}, err
	}
	now := p.clock().UTC()
	e := Erasure{ID: access.SortableID(now), Reason: in.Reason, Letter: in.Letter, Asked: now, AskedBy: by.User}
	err := p.guard.WriteCase(ctx, by, domain.Erase, "asked", id, func(tx *domain.GuardedTx, c domain.Case) error {
		all, err := p.casesWith(tx, by, id)
		if err != nil {
			return err
		}
		for _, one := range all {
			e.Cases, e.Numbers = append(e.Cases, one.ID), append(e.Numbers, one.Number)
		}
		open, err := erasures(tx)
		if err != nil {
			return err
		}
		for _, other := range open {
			if other.Open() && slices.Contains(other.Cases, id) {
				return domain.Conflict.Because("somebody asked for this already; it waits for the second person")
			}
		}
		if err := p.refuseEarlyAsking(tx, e); err != nil {
			return err
		}
		if e.Due, err = touchRequestsToErase(tx, e.Cases...); err != nil {
			return err
		}
		if err := putErasure(tx, e); err != nil {
			return err
		}
		to, err := access.AnswerableForPrivacy(tx)
		if err != nil {
			return err
		}
		to = slices.DeleteFunc(to, func(id domain.UserID) bool { return id == by.User })
		return p.accounts.Tell(tx, access.Notice{Kind: access.NoticeErasure, Number: c.Number, About: e.ID, By: by.Name}, to...)
	})
	if err == nil {
		e, _, err = p.showTraces(ctx, by, e.ID)
	}
	return stored.ZeroOnError(e, err)
}

// showTraces returns an erasure with its traces, and notes which they are: no other will be erased.
// news reports whether there is one that was not noted before.
func (p *Service) showTraces(ctx context.Context, by domain.Actor, id string) (e Erasure, news bool, err error) {
	err = p.viewErasures(by, func(tx domain.Tx) (err error) {
		if e, err = getErasure(tx, id); err != nil {
			return err
		}
		return p.addTraces(tx, by, &e)
	})
	for _, t := range e.Traces {
		if !t.Waits && !slices.Contains(e.Shown, t.ID) {
			e.Shown, news = append(e.Shown, t.ID), true
		}
	}
	if err == nil && news {
		err = p.changeErasure(ctx, by, id, "shown", Erasure.Open, func(stored *Erasure) { stored.Shown = e.Shown })
	}
	return e, news, err
}

// addTraces is for those who decide an erasure. It searches anew, for a row may have come since.
func (p *Service) addTraces(tx domain.Tx, by domain.Actor, e *Erasure) (err error) {
	if !e.AwaitsDecision() || !p.authorizer.Ever(by, domain.Erase) {
		return nil
	}
	found, err := p.inspect(tx, *e, true)
	e.Traces, e.Owed = found.traces, found.owed(*e)
	return err
}

// Spare says which traces of an erasure that waits are about somebody else, in place of what was
// said before. The error is Invalid, Conflict, NotFound or Forbidden.
func (p *Service) Spare(ctx context.Context, by domain.Actor, id string, in SparedTraces) (e Erasure, err error) {
	if len(in.Traces) > domain.MaxRows || slices.ContainsFunc(in.Traces, func(s string) bool { return !domain.IsID(s) }) {
		return e, domain.JoinFieldErrors(domain.FieldError{Field: "traces", Words: "is not in the list"})
	}
	err = p.changeErasure(ctx, by, id, "spared", Erasure.AwaitsDecision, func(stored *Erasure) { stored.Spared = in.Traces; e = *stored })
	if err == nil {
		err = p.viewErasures(by, func(tx domain.Tx) error { return p.addTraces(tx, by, &e) })
	}
	return stored.ZeroOnError(e, err)
}

// viewErasures runs f for somebody who may erase. It writes no audit entry.
func (p *Service) viewErasures(by domain.Actor, f func(domain.Tx) error) error {
	return p.guard.ViewImpersonal(func(tx domain.Tx) error {
		if err := p.accounts.MayErase(tx, by); err != nil {
			return err
		}
		return f(tx)
	})
}

// casesWith returns all cases of the person of one, if by may erase them all, nobody
// works with one, and no court needs one.
func (p *Service) casesWith(r *domain.GuardedTx, by domain.Actor, id domain.CaseID) ([]domain.Case, error) {
	u, err := domain.UnopenedCase(r, id)
	if err != nil {
		return nil, err
	}
	c, err := r.Open(domain.Erase, u, access.ErrNeedsGrant)
	if err != nil {
		return nil, err
	}
	all, err := domain.CasesIncludingConfidential(r, *c)
	if err != nil {
		return nil, err
	}
	for _, one := range all {
		// Whoever erases must hear that a grant is missing, or the person would never be erased.
		if err := r.Admit(domain.Erase, string(one.ID), &one, access.ErrNeedsGrant); err != nil {
			return nil, err
		}
		if one.State != domain.Closed && one.State != domain.HandedOver {
			return nil, domain.Conflict.Because("case %s is %s; only what is closed or handed over can be erased", one.Number, one.State)
		}
		if h, held, err := holdOf(r, one.ID); err != nil {
			return nil, err
		} else if held && h.reasonFor(by, one) == (NewHold{}) {
			return nil, domain.Conflict.Because("case %s is still needed", one.Number)
		} else if held {
			return nil, domain.Conflict.Because("case %s is still needed, by letter %s: %s", one.Number, h.Paper, h.Needed)
		}
	}
	return all, nil
}

func erasures(tx domain.Tx) (list []Erasure, err error) {
	return ErasuresTable.Rows(tx, domain.NodeOwner)
}

func getErasure(tx domain.Tx, id string) (e Erasure, err error) {
	return ErasuresTable.Need(tx, domain.NodeOwner, id, domain.NotFound.Because("nobody asked for this erasure"))
}

func putErasure(tx domain.Tx, e Erasure) error {
	return ErasuresTable.Put(tx, domain.NodeOwner, e.ID, e)
}

// ConfirmErasure is the second of the two people. The cases are erased with
// their keys before it returns; only backups made before still hold them, until
// the day the certificate names. If it fails half-way, it is done by the next
// FinishErasures. For an erasure that AwaitsReview, it erases the traces that are not spared.
// The error is Conflict, NotFound or Forbidden.
func (p *Service) ConfirmErasure(ctx context.Context, by domain.Actor, id string) (Erasure, error) {
	e, news, err := p.showTraces(ctx, by, id)
	if news && err == nil {
		return Erasure{}, domain.Conflict.Because("something that bears this name has come since this was asked; look at the erasure again, then confirm")
	} else if err != nil && !errors.Is(err, domain.Forbidden) { // a refusal comes again below, with its line
		return Erasure{}, err
	}
	if e.AwaitsReview() {
		return p.confirmReturned(ctx, by, id)
	}
	err = p.guard.WriteVia(ctx, by, domain.Erase, "confirmed", func(r *domain.GuardedTx) (err error) {
		r.Line.Why = "erasure " + id
		if err := p.accounts.MayErase(r, by); err != nil {
			return err
		}
		if e, err = getErasure(r, id); err != nil {
			return err
		}
		return p.confirm(r, by, &e)
	})
	if err != nil {
		return Erasure{}, err
	}
	return p.finishErasure(ctx, e)
}

// confirm stores the second person's decision, if e is still as it was asked.
func (p *Service) confirm(r *domain.GuardedTx, by domain.Actor, e *Erasure) error {
	if !e.Open() {
		return domain.Conflict.Because("this was decided already")
	}
	if e.AskedBy == by.User {
		return domain.Forbidden.Because("a second person has to confirm what you asked for")
	}
	if len(e.Cases) == 0 {
		return domain.Conflict.Because("there is nothing left to erase")
	}
	all, err := p.casesWith(r, by, e.Cases[0])
	if err != nil {
		return err
	}
	// A case that was opened since is not part of what was asked.
	if len(all) != len(e.Cases) {
		return domain.Conflict.Because("the person has other cases than when this was asked; ask again")
	}
	e.Confirmed, e.Second = p.clock().UTC(), by.User
	if err := p.settleDebts(r, *e); err != nil {
		return err
	}
	if err := putErasure(r, *e); err != nil {
		return err
	}
	return feature.Raise(p.facts, r, feature.SubjectNotice{Kind: feature.Erasure, Cases: all, Local: e.Reason == revocation.ErasedAfterTerm})
}

// finishErasure erases what two people decided. It may be done again. If it fails, the cases stay closed to everybody.
func (p *Service) finishErasure(ctx context.Context, e Erasure) (_ Erasure, err error) {
	ctx = context.WithoutCancel(ctx) // an erasure must not stop half-way
	pending := revocation.Pending{Effect: erasureEffect(e, nil), Kind: table.Erasure, Failed: true}
	defer func() {
		if err != nil {
			markErr := p.store.Update(ctx, func(tx domain.Tx) error { return revocation.Mark(tx, pending) })
			err = errors.Join(err, markErr)
		}
	}()
	owners, err := p.eraseBesideCases(ctx, &e)
	if err != nil {
		return e, fmt.Errorf("erase what lies beside the cases: %w", err)
	}
	for _, id := range e.Cases {
		owners = append(owners, string(id))
		p.cfg.RemoveFromIndex(id)
	}
	if err := p.cfg.Shred(ctx, owners...); err != nil {
		return e, fmt.Errorf("erase: %w", err)
	}
	for _, id := range e.Cases {
		p.cfg.RemoveFromIndex(id) // an index being built may have read it before
	}
	err = p.store.Update(ctx, func(tx domain.Tx) error {
		if err := keepErasedTraces(tx, e); err != nil {
			return err
		}
		e.Done, e.Shown, e.Spared = p.clock().UTC(), nil, nil
		e.Gone = e.Done.Add(BackupsKept)
		if err := putErasure(tx, e); err != nil {
			return err
		}
		if err := revocation.Clear(tx, pending.Effect); err != nil {
			return err
		}
		if err := p.recordDone(tx, e); err != nil {
			return err
		}
		return addFormerFolders(tx, &e)
	})
	return e, err
}

func (p *Service) recordDone(tx domain.Tx, e Erasure) error {
	line := domain.AuditEntry{Via: "node", Act: string(domain.Erase), What: "done", Outcome: domain.Done, Why: "erasure " + e.ID}
	return p.trail.Record(tx, line)
}

// addFormerFolders names on a receipt what the erasure has not reached. The names are never stored with it,
// because the head may have a folder destroyed at any time.
func addFormerFolders(tx domain.Tx, e *Erasure) (err error) {
	if !e.Done.IsZero() {
		e.FormerFolders, err = restorestate.FolderNames(tx)
	}
	return err
}

// FinishErasures does what two people decided and a crash cut short, and erases what a repair has brought back. The node
// calls it when it starts.
func (p *Service) FinishErasures(ctx context.Context) error {
	var all []Erasure
	err := p.guard.ViewImpersonal(func(tx domain.Tx) (err error) {
		all, err = erasures(tx)
		return err
	})
	for _, e := range all {
		if !e.Confirmed.IsZero() && e.Done.IsZero() {
			_, failed := p.finishErasure(ctx, e)
			err = errors.Join(err, failed)
		}
	}
	searchErr := p.searchAfterRepair(ctx)
	return errors.Join(err, searchErr)
}

// DropErasure takes back what was asked and not confirmed. It needs the right to erase.
func (p *Service) DropErasure(ctx context.Context, by domain.Actor, id string) error {
	drop := func(e *Erasure) { e.Dropped, e.Shown, e.Spared = p.clock().UTC(), nil, nil }
	return p.changeErasure(ctx, by, id, "dropped", Erasure.Open, drop)
}

func (p *Service) changeErasure(
	ctx context.Context, by domain.Actor, id, what string, mayChange func(Erasure) bool, change func(*Erasure),
) error {
	by.TakesBack = true // it erases nothing, so it need not wait for an access review
	return p.guard.WriteVia(ctx, by, domain.Erase, what, func(r *domain.GuardedTx) error {
		if err := cmp.Or(p.accounts.MayErase(r, by), r.May(domain.KeepPrivacy, nil)); err != nil {
			return err
		}
		e, err := getErasure(r, id)
		if err != nil {
			return err
		}
		if !mayChange(e) {
			return domain.Conflict.Because("this was decided already")
		}
		change(&e)
		r.Line.Why = "erasure " + id
		if e.Done.IsZero() { // else the cases and their requests are gone
			if _, err := touchRequestsToErase(r, e.Cases...); err != nil {
				return err
			}
		}
		return putErasure(r, e)
	})
}

// Erasures returns all erasures, newest first. It needs the right to oversee the balai.
func (p *Service) Erasures(ctx context.Context, by domain.Actor) (list []Erasure, err error) {
	err = p.guard.Read(ctx, by, domain.Oversee, "erasures", func(tx *domain.GuardedTx) (err error) {
		list, err = erasures(tx)
		if err != nil {
			return err
		}
		for i := range list {
			if err := p.addTraces(tx, by, &list[i]); err != nil {
				return err
			}
			if err := addFormerFolders(tx, &list[i]); err != nil {
				return err
			}
		}
		return nil
	})
	slices.Reverse(list)
	return stored.ZeroOnError(list, err)
}
