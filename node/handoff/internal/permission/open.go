package permission

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/handoff/internal/record"
)

// Judged is what the gate judges for a handoff.
func Judged(tx casework.Tx, rec record.Record) (casework.Unopened, error) {
	if rec.Erased && rec.Case == "" { // the groups that kept the offer confidential were erased with it
		return casework.Unopened{}, record.ErrNoHandoff
	}
	c, err := referral.About(tx, rec.Case, rec.ID)
	if errors.Is(err, casework.NotFound) { // erased
		err = record.ErrNoHandoff
	}
	return c, err
}

// May asks the gate about a handoff, and opens nothing.
func (svc *Checker) May(tx casework.Tx, by casework.Actor, act casework.Action, rec record.Record) error {
	c, err := Judged(tx, rec)
	if err != nil {
		return err
	}
	return c.May(tx, svc.cfg.Gate, by, act)
}

// Open opens the correspondence and the case of a handoff for act. One that is secret to by is like one
// that never was, unless their list shows it veiled.
func (svc *Checker) Open(r *casework.Reader, by casework.Actor, act casework.Action, rec record.Record) error {
	c, err := Judged(r, rec)
	if err != nil {
		return err
	}
	if _, err = r.Open(act, c, record.ErrNoHandoff, rec.Held); errors.Is(err, casework.NotFound) && svc.showsVeiled(r, by, rec) {
		return c.May(r, svc.cfg.Gate, by, act)
	}
	return err
}

// OpenToRead is open for whoever may see anything of a handoff.
func (svc *Checker) OpenToRead(r *casework.Reader, by casework.Actor, rec record.Record) error {
	seen, _ := svc.VisibilityOf(r, by, rec) // open meets the same error
	return svc.Open(r, by, seen.Right(rec), rec)
}

// OpenToPrepare is OpenToRead for whoever may also prepare answers.
func (svc *Checker) OpenToPrepare(r *casework.Reader, by casework.Actor, rec record.Record) error {
	if err := svc.OpenToRead(r, by, rec); err != nil {
		return err
	}
	return r.May(casework.PrepareAnswer, nil)
}

// OpenCases opens cases for act, and leaves it to the caller to name them in the trail.
func OpenCases(r *casework.Reader, act casework.Action, ids ...casework.CaseID) error {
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
func NamedRecord(r *casework.Reader, id casework.HandoffID) (record.Record, error) {
	rec, err := record.Need(r, id)
	r.Line.Handoff, r.Line.Case = id, rec.Case
	return rec, err
}

// EndLine records the line of a handoff before a use case goes on to the next: each has its own.
func (svc *Checker) EndLine(r *casework.Reader) error {
	if r.Line.Handoff == "" {
		return nil
	}
	return svc.cfg.Record(r, r.Line)
}
