package caseload

import "serasi/node/domain"

// What a node does again that has come back from an older state: see package revocation.

// RepeatWithdrawal ends a consent that was withdrawn in the lost time. A second call changes nothing.
// It raises no wish: the one of that time is repeated too.
func (cs *Cases) RepeatWithdrawal(tx domain.Tx, id domain.CaseID, consent domain.ConsentID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	var c domain.Consent
	if found, err := domain.ConsentsTable.Get(tx, id, consent, &c); err != nil || !found {
		return err
	}
	isWithdrawn := !c.Withdrawn.IsZero() && !c.InError
	if isWithdrawn || c.Refused {
		return nil
	}
	c.InError = false // it was marked after the withdrawal, and that was repeated first
	if err := f.withdrawals().EndConsent(&c, f.now); err != nil {
		return err
	}
	if err := f.withdrawals().NoteInHistory(c); err != nil {
		return err
	}
	if err := f.Save(true); err != nil {
		return err
	}
	return f.recordAsNode(ofConsents)
}

// CloseForErasure closes an open case that was erased in the lost time, so that its bed and its places
// are free when it goes.
func (cs *Cases) CloseForErasure(tx domain.Tx, id domain.CaseID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.State != domain.Open {
		return err
	}
	f.c.State = domain.Closed
	return f.Save(false)
}
