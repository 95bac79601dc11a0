package caseload

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
)

// Edit changes the fields of a case that p names. version is the one the
// caller saw.
//
// The error is Frozen while the case is on offer or arriving, that of Config.CheckEditable if it has one,
// Conflict if the case is elsewhere, Stale (see domain.BothVersions) if somebody else
// was quicker, Invalid with the fields at fault, Forbidden or NotFound. To say who has the case
// (lead, unit) needs the right to assign and is possible while the case is on its way. Whoever
// grants secrecy may put a case into a group, which is also possible once its transfer is accepted.
// Nobody else may take it out, because more people
// then find it; that needs a reason and nothing else in p. All else needs the right to write.
// A closed case can be corrected, and stays closed.
func (cs *Cases) Edit(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, p domain.Patch) (c domain.Case, err error) {
	act, open := domain.WriteCase, cs.editableOrClosed
	if p.Assigns() && !p.Writes() {
		act, open = domain.Assign, assignable
	}
	err = cs.cfg.WriteVia(ctx, by, act, ofCase, func(r *domain.GuardedTx) error {
		if classes, err := cs.needsConfidentialityRight(r, by, id, p); err != nil {
			return err
		} else if classes {
			act, open, r.Line = domain.GrantSecrecy, cs.editableOrClosed, by.Did(domain.GrantSecrecy, ofSecrecy)
		}
		was, err := r.Case(act, id)
		if err != nil {
			return err
		}
		if follows, err := confidentialityFollows(r, was, p); err != nil {
			return err
		} else if follows {
			open = assignable
		}
		c, err = cs.caseIn(r, was, by.User).changeAtVersion(version, open, func(f *caseTx) error { return f.edit(by, act, p) })
		return err
	})
	return stored.ZeroOnError(c, err)
}

// edit applies p for somebody who has passed the authorizer for act.
func (f *caseTx) edit(by domain.Actor, act domain.Action, p domain.Patch) error {
	if p.Assigns() && p.Writes() {
		if err := f.authorizer.Check(f.tx, by, domain.Assign, &f.was); err != nil {
			return err
		}
	}
	assessed, err := forms.AssessedGroups(f.tx, f.c.ID)
	if err != nil {
		return err
	}
	f.was.Assessed, f.c.Assessed = assessed, assessed
	f.c = p.Apply(f.c)
	if err := f.checkConfidentialityEdit(act, p); err != nil || reflect.DeepEqual(f.c, f.was) {
		return err
	}
	if err := f.checkNewLead(); err != nil {
		return err
	}
	if err := domain.JoinFieldErrors(f.c.Check(f.knownCodes())...); err != nil {
		return err
	}
	if err := f.decideByEdit(); err != nil {
		return err
	}
	return f.Step(domain.HistoryEntry{What: domain.WasEdited, Words: strings.TrimSpace(f.changedAlert() + " " + p.Why)})
}

// needsConfidentialityRight reports whether p needs the right to grant secrecy: it takes the case out of a group, or
// is about the groups alone and by may not write the case.
func (cs *Cases) needsConfidentialityRight(tx domain.Tx, by domain.Actor, id domain.CaseID, p domain.Patch) (bool, error) {
	if p.Confidentiality == nil {
		return false, nil
	}
	tx = domain.UnguardedTx(tx)
	c, err := domain.CaseOf(tx, id)
	if err == nil {
		c.Assessed, err = forms.AssessedGroups(tx, id)
	}
	return err == nil && (p.Loosens(c) || p.OnlyConfidentiality() && cs.mayOnly(tx, by, domain.GrantSecrecy, id)), err
}

// checkConfidentialityEdit checks an edit that decides about secrecy groups: a caller who passed the authorizer for that
// may change nothing else, and must say why more people may see the case.
func (f *caseTx) checkConfidentialityEdit(act domain.Action, p domain.Patch) error {
	rest := f.c
	rest.Confidentiality, rest.Cleared = f.was.Confidentiality, f.was.Cleared
	switch loosens := p.Loosens(f.was); {
	case act != domain.GrantSecrecy && !loosens:
		return nil
	case act != domain.GrantSecrecy || !reflect.DeepEqual(rest, f.was):
		return domain.Conflict.Because("take the case out of its confidentiality group by itself, then change the rest")
	case !loosens && len(f.c.Undecided()) == 0:
		return nil
	}
	return domain.JoinFieldErrors(p.CheckWhy()...)
}

// editableOrClosed returns nil if c may be corrected here.
func (cs *Cases) editableOrClosed(c domain.Case) error {
	if c.State == domain.Closed {
		return cs.ledgerAllows(c)
	}
	return cs.editable(c)
}

// editable returns nil if c may be edited here, by its state and by the ledger.
func (cs *Cases) editable(c domain.Case) error {
	if err := c.Editable(); err != nil {
		return err
	}
	return cs.ledgerAllows(c)
}

func (cs *Cases) ledgerAllows(c domain.Case) error {
	if cs.cfg.CheckEditable == nil {
		return nil
	}
	return cs.cfg.CheckEditable(c)
}

func (cs *Cases) checkNotArchived(c domain.Case) error {
	if cs.cfg.CheckNotArchived == nil {
		return nil
	}
	return cs.cfg.CheckNotArchived(c)
}

// assignable returns nil if c is here or on its way: somebody must look after
// it while it may not be edited.
func assignable(c domain.Case) error {
	if err := c.Editable(); !errors.Is(err, domain.Frozen) {
		return err
	}
	return nil
}

// knownCodes is the lists of today, and the codes the case has from older ones.
func (f *caseTx) knownCodes() domain.Known {
	today := domain.Listed(f.now.In(f.cfg.Zone))
	return func(list, code string) bool {
		return today(list, code) || list == domain.ListCluster && code == f.was.Cluster || list == domain.ListPPKS && slices.Contains(f.was.PPKS, code)
	}
}

// change is the use case of changeAtVersion, for whoever may write the case.
func (cs *Cases) change(
	ctx context.Context, by domain.Actor, what string, id domain.CaseID, version uint64, open func(domain.Case) error, do func(*caseTx) error,
) (c domain.Case, err error) {
	err = cs.write(ctx, by, domain.WriteCase, what, id, func(f *caseTx) (err error) {
		c, err = f.changeAtVersion(version, open, do)
		return err
	})
	return stored.ZeroOnError(c, err)
}

// changeAtVersion runs do on a case that is open for it, and stores what has changed if the case
// stands at version. Otherwise the caller is shown both: what is stored and what it would have
// made of what it saw.
func (f *caseTx) changeAtVersion(version uint64, open func(domain.Case) error, do func(*caseTx) error) (domain.Case, error) {
	stale := f.c.Version != version
	err := open(f.c)
	if err == nil {
		err = do(f)
	}
	if err == nil && stale {
		err = domain.Stale(f.was, f.c)
	}
	if err == nil {
		err = f.Save(false)
	}
	return f.c, err
}

// AddClaims adds what somebody said or showed about the person of a case.
// Nothing is overwritten; the screen shows the firmest and newest. It returns
// the person, and what is doubtful now.
//
// The errors are those of Edit, but never Stale: claims do not conflict.
func (cs *Cases) AddClaims(
	ctx context.Context, by domain.Actor, id domain.CaseID, claims []domain.IdentityDetail,
) (domain.Person, []domain.Warning, error) {
	var (
		p domain.Person
		c domain.Case
	)
	claims = cs.stampClaims(claims, by.User, cs.now())
	faults := append(domain.CheckIdentityDetails("claims", claims), domain.CheckBirths("claims", claims, cs.cfg.Today())...)
	if len(claims) == 0 {
		faults = append(faults, domain.FieldError{Field: "claims", Words: "is missing"})
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return p, nil, err
	}
	err := cs.write(ctx, by, domain.WriteCase, ofClaims, id, func(f *caseTx) (err error) {
		if err := cs.editableOrClosed(f.c); err != nil {
			return err
		}
		if err := f.addOwnClaims(claims); err != nil {
			return err
		}
		c = f.c
		p, err = domain.PersonFor(f.tx, cs.authorizer, by, f.c)
		return err
	})
	if err != nil {
		return domain.Person{}, nil, err
	}
	return p, domain.Doubts(c, p, cs.cfg.Now()), nil
}

// checkWords checks a reason that may be empty.
func checkWords(field, words string) error {
	if words == "" {
		return nil
	}
	var faults domain.Checker
	faults.Need(field, words, domain.MaxText)
	return domain.JoinFieldErrors(faults...)
}

// Close ends a case with one of domain.Endings. "dirujuk" is for a case with
// a referral that has ended: a transfer closes the case here by itself, and Care.Discharge records a
// referral that was made on paper. It happened on day; "" is today, here and below.
//
// The errors are those of Edit.
func (cs *Cases) Close(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, reason string, day domain.Day) (domain.Case, error) {
	if !slices.Contains(domain.Endings, reason) {
		return domain.Case{}, domain.JoinFieldErrors(domain.FieldError{Field: "reason", Words: "is not in the list of endings"})
	}
	return cs.closeCase(ctx, by, id, version, closureRows, func(f *caseTx) error {
		if err := f.mustBeDischarged(); err != nil {
			return err
		}
		if err := f.setEventDay(day); err != nil {
			return err
		}
		if err := f.mustKnowWhereReferred(reason); err != nil {
			return err
		}
		return f.end(reason)
	})
}

// mustKnowWhereReferred returns a Conflict if a case would end as referred, and nothing says where to.
func (f *caseTx) mustKnowWhereReferred(reason string) error {
	if reason != domain.EndedReferred {
		return nil
	}
	ended, err := referred(f.tx, f.c.ID)
	if err != nil || ended {
		return err
	}
	return domain.Conflict.Because(
		"case %s has no referral that ended; for one made on paper, name the destination in the record of termination", f.c.Number)
}

// end closes the case for a reason.
func (f *caseTx) end(reason string) error {
	if err := f.checkNotAtDestination(reason); err != nil {
		return err
	}
	next, err := f.c.Move(domain.Closed)
	if err != nil {
		return err
	}
	next.Ended, next.Reason, next.Stage = f.EventTime(), reason, domain.Termination
	f.c = next
	return f.Step(domain.HistoryEntry{What: domain.WasClosed})
}

// Reopen opens a closed case again. Its stage stays the last one, from where
// every earlier one can follow. The errors are those of Edit; Conflict also if
// the case is not closed. If the person has another open case, a task asks which goes on.
//
// A day after the closure says that the person came back on it. Otherwise the closure is cancelled.
// TakeBackClosure also restores the stage and the bed.
func (cs *Cases) Reopen(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, day domain.Day) (domain.Case, error) {
	return cs.change(ctx, by, ofReopening, id, version, cs.reopenable, func(f *caseTx) (err error) {
		if err := f.setEventDay(day); err != nil {
			return err
		}
		if day > f.day(f.c.Ended) && !isClosedByDeath(f.c) && !f.c.RegisteredInError() {
			return f.readmit()
		}
		return f.reopen()
	})
}

// reopenable returns nil if c is closed and the ledger lets this balai edit it.
func (cs *Cases) reopenable(c domain.Case) error {
	if c.State == domain.Closed {
		return cs.ledgerAllows(c)
	}
	return cmp.Or(c.Editable(), domain.Conflict.Because("case %s is not closed", c.Number))
}

// referred reports whether a referral of the case has ended.
func referred(tx domain.Tx, id domain.CaseID) (bool, error) {
	list, err := handoffsOf(tx, id)
	return slices.ContainsFunc(list, func(h referral.Handoff) bool { return h.Kind == referral.Referral && !h.Ended.IsZero() }), err
}

// HandoffsOf returns the handoffs of a case, in no order. It is for features that
// have asked the authorizer.
func (cs *Cases) HandoffsOf(tx domain.Tx, id domain.CaseID) ([]referral.Handoff, error) {
	return handoffsOf(tx, id)
}

// handoffsOf returns the handoffs of a case that the store has a row of.
func handoffsOf(tx domain.Tx, id domain.CaseID) ([]referral.Handoff, error) {
	rows, err := handoffRowsOf(tx, id)
	var list []referral.Handoff
	for _, row := range rows {
		list = append(list, row.Handoff)
	}
	return list, err
}
