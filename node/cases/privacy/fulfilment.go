package privacy

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/access"
)

// A RequestStep is what an open data subject request needs next. It is derived from the case and its audit trail.
type RequestStep string

// The steps of a request. An erasure has no answer, because the request is erased with its case.
const (
	StepCopy     RequestStep = "copy"
	StepPrint    RequestStep = "print"
	StepCorrect  RequestStep = "correct"
	StepRestrict RequestStep = "restrict"
	StepHeld     RequestStep = "held"  // a court needs the case
	StepClose    RequestStep = "close" // the person is still in care
	StepErase    RequestStep = "erase"
	StepConfirm  RequestStep = "confirm" // the erasure waits for its second person
	StepAnswer   RequestStep = "answer"  // it was carried out, and the person has yet to be told

	// Only of a correction request about a case that was handed over.
	StepForwarded RequestStep = "forwarded" // it waits for the balai that holds the case
	StepRefused   RequestStep = "refused"   // that balai has refused it
	StepContact   RequestStep = "contact"   // it could not be forwarded
)

var firstSteps = map[string]RequestStep{
	AskCopy: StepCopy, AskLooks: StepPrint, AskRestrict: StepRestrict, AskObject: StepRestrict,
}

// NextStep returns what an open request about c needs, and in which case of the person.
func NextStep(tx domain.Tx, c domain.Case, r SubjectRequest) (RequestStep, domain.Case, error) {
	if r.Kind == AskErase {
		return erasureStep(tx, c)
	}
	if r.Kind == AskMend {
		return correctionStep(c, r), c, nil
	}
	done, err := wasCarriedOut(tx, c, r.Kind, r.At)
	if done {
		return StepAnswer, c, err
	}
	return firstSteps[r.Kind], c, err
}

func isInCare(c domain.Case) bool {
	return c.State != domain.Closed && c.State != domain.HandedOver
}

func erasureStep(tx domain.Tx, c domain.Case) (RequestStep, domain.Case, error) {
	if _, held, err := holdOf(tx, c.ID); held || err != nil {
		return StepHeld, c, err
	}
	cases, err := c.OwnCases(tx)
	if err != nil {
		return "", c, err
	}
	for _, one := range cases {
		if isInCare(one) && (one.ID == c.ID || one.Covers(c)) { // a step must not link an ordinary case to a confidential one
			return StepClose, one, nil
		}
	}
	all, err := erasures(tx)
	if slices.ContainsFunc(all, func(e Erasure) bool { return e.Open() && slices.Contains(e.Cases, c.ID) }) {
		return StepConfirm, c, err
	}
	return StepErase, c, err
}

// wasCarriedOut reports whether the node has done since a time what a kind of request asks for.
func wasCarriedOut(tx domain.Tx, c domain.Case, kind string, since time.Time) (bool, error) {
	var proves func(domain.AuditEntry) bool
	switch kind {
	case AskRestrict, AskObject:
		person, err := disclosure.Of(tx, c.ID)
		return person.RestrictedByUs(), err
	case AskCopy:
		proves = func(l domain.AuditEntry) bool {
			return l.Act == string(domain.Export) && strings.HasPrefix(l.What, "archive ")
		}
	case AskLooks:
		proves = func(l domain.AuditEntry) bool { return l.Act == string(domain.ReadAudit) && l.What == "printout" }
	default:
		return false, nil
	}
	return trailShows(tx, c.ID, since, proves)
}

// mayBeCarriedOut also accepts what only a person can judge: whoever answers a correction request confirms it,
// and an objection may have been met by ending the service or a consent.
func mayBeCarriedOut(tx domain.Tx, c domain.Case, kind string, since time.Time) (bool, error) {
	if done, err := wasCarriedOut(tx, c, kind, since); done || err != nil {
		return done, err
	}
	switch kind {
	case AskMend:
		return true, nil
	case AskObject:
		consents, err := domain.ConsentsTable.Rows(tx, c.ID)
		withdrawn := slices.ContainsFunc(consents, func(x domain.Consent) bool { return !x.InError && !x.Withdrawn.Before(since) })
		return withdrawn || c.State == domain.Closed && !c.Ended.Before(since), err
	}
	return false, nil
}

// trailShows reports whether the audit trail of a case has a successful act since a time that matches.
func trailShows(tx domain.Tx, id domain.CaseID, since time.Time, matches func(domain.AuditEntry) bool) (bool, error) {
	numbers, err := access.LinesOfCase(tx, id)
	if err != nil {
		return false, err
	}
	for _, seq := range numbers {
		line, err := access.LineOfCase(tx, id, seq)
		if err != nil {
			return false, err
		}
		if line.Outcome == domain.Done && !line.At.Before(since) && matches(line) {
			return true, nil
		}
	}
	return false, nil
}

// checkCarriedOut refuses the claim that r was carried out if the node knows that it was not.
func checkCarriedOut(tx domain.Tx, c domain.Case, r SubjectRequest) error {
	if r.Kind == AskMend {
		return checkCorrected(c, r)
	}
	if done, err := mayBeCarriedOut(tx, c, r.Kind, r.At); done || err != nil {
		return err
	}
	switch r.Kind {
	case AskCopy:
		return domain.Conflict.Because("no copy was made since this request; make it first, or refuse the request")
	case AskLooks:
		return domain.Conflict.Because("the access list was not opened since this request; print it first, or refuse the request")
	case AskErase:
		return domain.Conflict.Because("nothing has been erased; the request ends when two people erase the case, or when you refuse it")
	}
	return domain.Conflict.Because("the case is not restricted; restrict it first, or refuse the request")
}

// changeOpenRequests stores the open requests of a case that are of these kinds, after change.
func changeOpenRequests(tx domain.Tx, id domain.CaseID, kinds []string, change func(*SubjectRequest)) error {
	all, err := RequestsTable.Rows(tx, id)
	if err != nil {
		return err
	}
	for _, r := range all {
		if r.Done.IsZero() && slices.Contains(kinds, r.Kind) {
			change(&r)
			if err := RequestsTable.Put(tx, id, r.ID, r); err != nil {
				return err
			}
		}
	}
	return nil
}

// endRequestsToRestrict ends the requests that a restriction of their case carries out.
func endRequestsToRestrict(tx domain.Tx, by Restriction) error {
	return changeOpenRequests(tx, by.Case, []string{AskRestrict, AskObject}, func(r *SubjectRequest) {
		r.Done, r.DoneBy, r.CarriedOut = by.Since, by.By, true
	})
}

// touchRequestsToErase returns the earliest deadline of the open requests to erase some cases.
// It writes them again, so that the task list notices that their next step has changed.
func touchRequestsToErase(tx *domain.GuardedTx, cases ...domain.CaseID) (due time.Time, _ error) {
	for _, id := range cases {
		_, there, err := tx.Listed(domain.KeepPrivacy, id)
		if there {
			err = changeOpenRequests(tx, id, []string{AskErase}, func(r *SubjectRequest) {
				if due.IsZero() || r.Due.Before(due) {
					due = r.Due
				}
			})
		}
		if err != nil {
			return due, err
		}
	}
	return due, nil
}

// ReopenUnfulfilled checks the requests that an earlier release recorded as carried out, and opens again those that were not.
func (p *Service) ReopenUnfulfilled(ctx context.Context) error {
	unchecked, err := stored.In(p.store.View, func(tx domain.Tx) ([]SubjectRequest, error) {
		return RequestsTable.Where(tx, func(r SubjectRequest) bool { return !r.Done.IsZero() && !r.Refused && !r.CarriedOut })
	})
	for _, r := range unchecked {
		failed := p.store.Update(ctx, func(tx domain.Tx) error { return p.recheck(tx, r) })
		if !errors.Is(failed, domain.NotFound) { // the case was erased meanwhile
			err = errors.Join(err, failed)
		}
	}
	return err
}

func (p *Service) recheck(tx domain.Tx, r SubjectRequest) error {
	c, err := domain.CaseOf(tx, r.Case)
	if err != nil {
		return err
	}
	const slack = 24 * time.Hour // earlier releases let people do the work and record it in either order
	r.CarriedOut, err = mayBeCarriedOut(tx, c, r.Kind, r.At.Add(-slack))
	if err == nil && !r.CarriedOut && firstSteps[r.Kind] == StepRestrict {
		r.CarriedOut, err = trailShows(tx, c.ID, r.At, func(l domain.AuditEntry) bool { return l.What == "restriction lifted" })
	}
	if err != nil {
		return err
	}
	if !r.CarriedOut {
		r.Earlier = EarlierAnswer{At: r.Done, By: r.DoneBy, Answer: r.Answer}
		r.Done, r.DoneBy, r.Answer = time.Time{}, "", ""
		line := domain.Actor{Via: "node"}.Did(domain.KeepPrivacy, "request")
		line.Case, line.Person, line.Why = c.ID, c.Person, "reopened "+r.ID
		err = p.trail.Record(tx, line)
		if err != nil {
			return err
		}
	}
	return RequestsTable.Put(tx, c.ID, r.ID, r)
}
