package batch

import (
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

var (
	errHasAid    = domain.Conflict.Because("this person already got this item on that day")
	errSignedAid = domain.Conflict.Because("this aid is in a signed report; take it back in the case itself, and say why")
)

// earlierAid returns when the person of c got the item that a batch is about to give.
func (h header) earlierAid(r *domain.GuardedTx, c domain.Case) ([]care.ReceivedAid, error) {
	if h.State != Previewed || h.Input == nil || h.Input.Service == nil {
		return nil, nil
	}
	return caseload.EarlierAid(r, c, h.Input.Service.AidItem())
}

// checkAidIsNew catches a colleague's batch for the same aid, however it was spelled.
func checkAidIsNew(tx domain.Tx, c domain.Case, s care.Service) error {
	r, isReader := tx.(*domain.GuardedTx)
	if !isReader {
		return errors.New("aid was checked outside a use case")
	}
	earlier, err := caseload.EarlierAid(r, c, s.AidItem())
	if slices.ContainsFunc(earlier, func(aid care.ReceivedAid) bool { return aid.Day == s.Day && aid.Value == s.Value }) {
		return errHasAid
	}
	return err
}

// repeats reports whether the case is about to get an item that its person already has.
func (it item) repeats() bool { return it.GotBefore && it.Outcome == Ready }

func (s *Service) showItem(r *domain.GuardedTx, by domain.Actor, h header, it item) (SelectedCase, error) {
	card, err := s.cfg.Cases.FindCard(r, by, it.Case)
	shown := SelectedCase{Card: card, Outcome: it.Outcome, Reasons: it.Reasons, Worker: it.newWorker()}
	if err != nil || !it.GotBefore {
		return shown, err
	}
	c, readable, err := r.Listed(domain.ReadCase, it.Case)
	if !readable {
		return shown, err
	}
	shown.Earlier, err = h.earlierAid(r, c)
	return shown, err
}
