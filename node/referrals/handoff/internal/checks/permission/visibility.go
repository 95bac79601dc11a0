package permission

import (
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// RightFor says which action of the permission table each act is.
var RightFor = map[ledger.Act]domain.Action{
	ledger.Answer:        domain.Offer,
	ledger.Withdraw:      domain.Offer,
	ledger.Depart:        domain.PrepareOffer,
	ledger.Cancel:        domain.Offer,
	ledger.Close:         domain.Offer,
	ledger.Accept:        domain.Answer,
	ledger.Wait:          domain.Answer,
	ledger.Ask:           domain.Answer,
	ledger.Decline:       domain.Answer,
	ledger.Redirect:      domain.Answer,
	ledger.ConfirmCancel: domain.Answer,
	ledger.Start:         domain.Answer,
	ledger.Hold:          domain.Answer,
	ledger.Report:        domain.Answer,
	ledger.Receive:       domain.Arrive,
}

func (svc *Checker) ViewerOf(tx domain.Tx, by domain.Actor, id domain.CaseID) (copyrules.Viewer, error) {
	c, err := domain.CaseOf(tx, id)
	return copyrules.Viewer{Tx: tx, Authorizer: svc.cfg.Authorizer, By: by, Case: c}, err
}

// RightToList lets in whoever may prepare an answer: the others read no handoff.
const RightToList = domain.PrepareAnswer

// Visibility is how much somebody sees of a handoff.
type Visibility uint8

const (
	Hidden  Visibility = iota
	Veiled             // that it is there and needs a grant
	Outline            // how far it is, and the handover: another balai has the case
	Whole
)

// Right is what it takes to see so much of a handoff.
func (s Visibility) Right(r record.Record) domain.Action {
	switch {
	case r.Case == "":
		return domain.PrepareAnswer
	case s == Outline:
		return domain.FollowUp
	}
	return domain.ReadCase
}

// VisibilityOf returns how much by may see of r, and the refusal if that is nothing. Of an
// offer that has only come in there is no case yet: whoever may prepare an answer
// may read it, if they have the grants of its secrecy groups.
func (svc *Checker) VisibilityOf(tx domain.Tx, by domain.Actor, r record.Record) (Visibility, error) {
	if r.Case == "" {
		if err := svc.May(tx, by, domain.PrepareAnswer, r); err != nil {
			return Hidden, err
		}
		return Whole, nil
	}
	c, err := domain.UnopenedCase(tx, r.Case)
	if err != nil {
		return Hidden, err
	}
	switch all, err := c.Sees(tx, svc.cfg.Authorizer, by); {
	case err != nil:
		return Hidden, err
	case all:
		return Whole, nil
	}
	return Outline, nil
}

func (svc *Checker) MayRead(tx domain.Tx, by domain.Actor, r record.Record) error {
	_, err := svc.VisibilityOf(tx, by, r)
	return err
}

// VisibilityInList is VisibilityOf for a list, where a refusal is no error.
func (svc *Checker) VisibilityInList(tx domain.Tx, by domain.Actor, r record.Record) (Visibility, error) {
	s, err := svc.VisibilityOf(tx, by, r)
	switch {
	case err == nil, errors.Is(err, domain.NotFound): // erased
		return s, nil
	case !errors.Is(err, domain.Forbidden):
		return s, err
	case svc.showsVeiled(tx, by, r):
		return Veiled, nil
	}
	return Hidden, nil
}

// showsVeiled lets whoever gives grants see that an offer needs one: otherwise nobody might answer it.
func (svc *Checker) showsVeiled(tx domain.Tx, by domain.Actor, r record.Record) bool {
	by.StepUp = true // one more proof is asked for when the grant is given
	return r.Case == "" && svc.cfg.Authorizer.Check(tx, by, RightToList, nil) == nil &&
		svc.cfg.Authorizer.Check(tx, by, domain.GrantSecrecy, nil) == nil
}

// MayPrepareAct reports whether by may prepare a step of a handoff for the head.
func (svc *Checker) MayPrepareAct(tx domain.Tx, by domain.Actor, rec record.Record) bool {
	return svc.cfg.Authorizer.Check(tx, by, domain.PrepareAnswer, nil) == nil && svc.MayRead(tx, by, rec) == nil
}
