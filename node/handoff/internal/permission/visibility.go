package permission

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/handoff/internal/record"
	"serasi/node/internal/copies"
	"serasi/replication/ledger"
)

// Gates says which action of the permission table each act is.
var Gates = map[ledger.Act]casework.Action{
	ledger.Answer:        casework.Offer,
	ledger.Withdraw:      casework.Offer,
	ledger.Depart:        casework.PrepareOffer,
	ledger.Cancel:        casework.Offer,
	ledger.Close:         casework.Offer,
	ledger.Accept:        casework.Answer,
	ledger.Wait:          casework.Answer,
	ledger.Ask:           casework.Answer,
	ledger.Decline:       casework.Answer,
	ledger.Redirect:      casework.Answer,
	ledger.ConfirmCancel: casework.Answer,
	ledger.Start:         casework.Answer,
	ledger.Hold:          casework.Answer,
	ledger.Report:        casework.Answer,
	ledger.Receive:       casework.Arrive,
}

func (svc *Checker) ViewerOf(tx casework.Tx, by casework.Actor, id casework.CaseID) (copies.Viewer, error) {
	c, err := casework.CaseOf(tx, id)
	return copies.Viewer{Tx: tx, Gate: svc.cfg.Gate, By: by, Case: c}, err
}

// RightToList lets in whoever may prepare an answer: the others read no handoff.
const RightToList = casework.PrepareAnswer

// Visibility is how much somebody sees of a handoff.
type Visibility uint8

const (
	Hidden  Visibility = iota
	Veiled             // that it is there and needs a grant
	Outline            // how far it is, and the handover: another balai has the case
	Whole
)

// Right is what it takes to see so much of a handoff.
func (s Visibility) Right(r record.Record) casework.Action {
	switch {
	case r.Case == "":
		return casework.PrepareAnswer
	case s == Outline:
		return casework.FollowUp
	}
	return casework.ReadCase
}

// VisibilityOf returns how much by may see of r, and the refusal if that is nothing. Of an
// offer that has only come in there is no case yet: whoever may prepare an answer
// may read it, if they have the grants of its secrecy groups.
func (svc *Checker) VisibilityOf(tx casework.Tx, by casework.Actor, r record.Record) (Visibility, error) {
	if r.Case == "" {
		if err := svc.May(tx, by, casework.PrepareAnswer, r); err != nil {
			return Hidden, err
		}
		return Whole, nil
	}
	c, err := casework.UnopenedCase(tx, r.Case)
	if err != nil {
		return Hidden, err
	}
	switch all, err := c.Sees(tx, svc.cfg.Gate, by); {
	case err != nil:
		return Hidden, err
	case all:
		return Whole, nil
	}
	return Outline, nil
}

func (svc *Checker) MayRead(tx casework.Tx, by casework.Actor, r record.Record) error {
	_, err := svc.VisibilityOf(tx, by, r)
	return err
}

// VisibilityInList is VisibilityOf for a list, where a refusal is no error.
func (svc *Checker) VisibilityInList(tx casework.Tx, by casework.Actor, r record.Record) (Visibility, error) {
	s, err := svc.VisibilityOf(tx, by, r)
	switch {
	case err == nil, errors.Is(err, casework.NotFound): // erased
		return s, nil
	case !errors.Is(err, casework.Forbidden):
		return s, err
	case svc.showsVeiled(tx, by, r):
		return Veiled, nil
	}
	return Hidden, nil
}

// showsVeiled lets whoever gives grants see that an offer needs one: otherwise nobody might answer it.
func (svc *Checker) showsVeiled(tx casework.Tx, by casework.Actor, r record.Record) bool {
	by.StepUp = true // one more proof is asked for when the grant is given
	return r.Case == "" && svc.cfg.Gate.Check(tx, by, RightToList, nil) == nil && svc.cfg.Gate.Check(tx, by, casework.GrantSecrecy, nil) == nil
}

// MayPrepareAct reports whether by may prepare a step of a handoff for the head.
func (svc *Checker) MayPrepareAct(tx casework.Tx, by casework.Actor, rec record.Record) bool {
	return svc.cfg.Gate.Check(tx, by, casework.PrepareAnswer, nil) == nil && svc.MayRead(tx, by, rec) == nil
}
