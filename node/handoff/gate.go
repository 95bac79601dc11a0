package handoff

import (
	"context"
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
)

var errNoHandoff = casework.NotFound.Because("there is no such handoff")

// judged is what the gate judges for a handoff.
func judged(tx casework.Tx, rec record) (casework.Unopened, error) {
	if rec.Erased && rec.Case == "" { // the groups that kept the offer confidential were erased with it
		return casework.Unopened{}, errNoHandoff
	}
	c, err := referral.About(tx, rec.Case, rec.ID)
	if errors.Is(err, casework.NotFound) { // erased
		err = errNoHandoff
	}
	return c, err
}

// may asks the gate about a handoff, and opens nothing.
func (svc *Service) may(tx casework.Tx, by casework.Actor, act casework.Action, rec record) error {
	c, err := judged(tx, rec)
	if err != nil {
		return err
	}
	return c.May(tx, svc.cfg.Gate, by, act)
}

// open opens the correspondence and the case of a handoff for act. One that is secret to by is like one
// that never was, unless their list shows it veiled.
func (svc *Service) open(r *casework.Reader, by casework.Actor, act casework.Action, rec record) error {
	c, err := judged(r, rec)
	if err != nil {
		return err
	}
	if _, err = r.Open(act, c, errNoHandoff, rec.Held); errors.Is(err, casework.NotFound) && svc.showsVeiled(r, by, rec) {
		return c.May(r, svc.cfg.Gate, by, act)
	}
	return err
}

// openToRead is open for whoever may see anything of a handoff.
func (svc *Service) openToRead(r *casework.Reader, by casework.Actor, rec record) error {
	seen, _ := svc.visibilityOf(r, by, rec) // open meets the same error
	return svc.open(r, by, seen.right(rec), rec)
}

// openToPrepare is openToRead for whoever may also prepare answers.
func (svc *Service) openToPrepare(r *casework.Reader, by casework.Actor, rec record) error {
	if err := svc.openToRead(r, by, rec); err != nil {
		return err
	}
	return r.May(casework.PrepareAnswer, nil)
}

// openCases opens cases for act, and leaves it to the caller to name them in the trail.
func openCases(r *casework.Reader, act casework.Action, ids ...casework.CaseID) error {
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

// namedRecord reads the row of a handoff, and names it and its case in the trail.
func namedRecord(r *casework.Reader, id casework.HandoffID) (record, error) {
	rec, err := needRecord(r, id)
	r.Line.Handoff, r.Line.Case = id, rec.Case
	return rec, err
}

// endLine records the line of a handoff before a use case goes on to the next: each has its own.
func (svc *Service) endLine(r *casework.Reader) error {
	if r.Line.Handoff == "" {
		return nil
	}
	return svc.cfg.Record(r, r.Line)
}

// writeAndShow runs a use case on one handoff, which f opens, and returns it as it is then.
func (svc *Service) writeAndShow(
	ctx context.Context, by casework.Actor, act casework.Action, what string, id casework.HandoffID, f func(*casework.Reader, record) error,
) (h referral.Handoff, err error) {
	err = svc.cfg.WriteVia(ctx, by, act, what, func(r *casework.Reader) error {
		rec, err := namedRecord(r, id)
		if err != nil {
			return err
		}
		if err := f(r, rec); err != nil {
			return err
		}
		h, err = svc.view(r, by, id)
		return err
	})
	return stored.UnlessFailed(h, err)
}
