package caseload

import "serasi/node/domain"

// AddOutsideOutcome files what an office itself has answered. The caller has checked the right to do so, and
// writes the audit line.
func (cs *Cases) AddOutsideOutcome(tx domain.Tx, id domain.CaseID, o Outcome) error {
	f, err := cs.loadCase(tx, id, "")
	if err == nil {
		err = checkResponsible(f.c)
	}
	if err == nil {
		_, err = f.addOutcome(o)
	}
	return err
}

// AddSenderDocument files a document of whoever sent the person. Its content lies under the key of the case already.
// The error is Conflict if the case has ended or is elsewhere.
func (cs *Cases) AddSenderDocument(tx domain.Tx, d domain.Document) error {
	f, err := cs.loadCase(tx, d.Case, "")
	if err != nil {
		return err
	}
	how, err := cs.addition(f.c, true)
	if err != nil {
		return err
	}
	d.ID, d.At, d.Balai = domain.DocumentID(cs.cfg.NewID()), f.now, cs.cfg.Balai
	d.Addendum, d.Handoff, d.Epoch = how.addendum, how.under, how.epoch
	if err := domain.JoinFieldErrors(d.Check()...); err != nil {
		return err
	}
	if err := put(tx, domain.DocumentsTable, d.Case, string(d.ID), d); err != nil {
		return err
	}
	return f.Save(true)
}
