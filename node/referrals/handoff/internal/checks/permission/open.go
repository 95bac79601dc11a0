package permission

import (
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// Judged is what the access check judges for a handoff.
func Judged(tx domain.Tx, rec record.Record) (domain.Unopened, error) {
	if rec.Erased && rec.Case == "" { // the groups that kept the offer confidential were erased with it
		return domain.Unopened{}, record.ErrNoHandoff
	}
	c, err := referral.About(tx, rec.Case, rec.ID)
	if errors.Is(err, domain.NotFound) { // erased
		err = record.ErrNoHandoff
	}
	return c, err
}

// May checks access to a handoff, and opens nothing.
func (svc *Checker) May(tx domain.Tx, by domain.Actor, act domain.Action, rec record.Record) error {
	c, err := Judged(tx, rec)
	if err != nil {
		return err
	}
	return c.May(tx, svc.cfg.Authorizer, by, act)
}

// Open opens the correspondence and the case of a handoff for act. One that is secret to by is like one
// that never was, unless their list shows it veiled.
func (svc *Checker) Open(r *domain.GuardedTx, by domain.Actor, act domain.Action, rec record.Record) error {
	c, err := Judged(r, rec)
	if err != nil {
		return err
	}
	if _, err = r.Open(act, c, record.ErrNoHandoff, rec.Held); errors.Is(err, domain.NotFound) && svc.showsVeiled(r, by, rec) {
		return c.May(r, svc.cfg.Authorizer, by, act)
	}
	return err
}

// OpenToRead is open for whoever may see anything of a handoff.
func (svc *Checker) OpenToRead(r *domain.GuardedTx, by domain.Actor, rec record.Record) error {
	seen, _ := svc.VisibilityOf(r, by, rec) // open meets the same error
	return svc.Open(r, by, seen.Right(rec), rec)
}

// OpenToPrepare is OpenToRead for whoever may also prepare answers.
func (svc *Checker) OpenToPrepare(r *domain.GuardedTx, by domain.Actor, rec record.Record) error {
	if err := svc.OpenToRead(r, by, rec); err != nil {
		return err
	}
	return r.May(domain.PrepareAnswer, nil)
}

// OpenCases opens cases for act, and leaves it to the caller to name them in the trail.
func OpenCases(r *domain.GuardedTx, act domain.Action, ids ...domain.CaseID) error {
	line := r.Line
	defer func() { r.Line = line }()
	for _, id := range ids {
		r.Line.Case = id // or each further case would get a line
		if _, err := r.Case(act, id); err != nil {
			return err
		}
	}
	return nil
}

// NamedRecord reads the row of a handoff, and names it and its case in the trail.
func NamedRecord(r *domain.GuardedTx, id domain.HandoffID) (record.Record, error) {
	rec, err := record.Need(r, id)
	r.Line.Handoff, r.Line.Case = id, rec.Case
	return rec, err
}

// EndLine records the line of a handoff before a use case goes on to the next: each has its own.
func (svc *Checker) EndLine(r *domain.GuardedTx) error {
	if r.Line.Handoff == "" {
		return nil
	}
	return svc.cfg.Record(r, r.Line)
}
