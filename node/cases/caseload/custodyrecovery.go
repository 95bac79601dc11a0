package caseload

// This file corrects a case whose state here contradicts the ledger. That happens after a restore of this node,
// after a recovery of the federation, and when the federation officers reassign a case.

import (
	"time"

	"serasi/node/domain"
)

// Revive lets a transfer that has ended here freeze its case again. It is for a federation that was recovered from
// an older ledger, which lacks the event that ended the transfer. It does nothing unless h has thawed the case.
func (cs *Cases) Revive(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	link, err := f.linkOf(h)
	if err != nil {
		return err
	}
	if link.Stage != linkThawed {
		return nil
	}
	return f.setLink(h, linkNone)
}

// Unclose reopens a case that staff here have closed although the ledger gives it to another balai. Only an open
// case can be frozen and handed over, which the caller does next. It does nothing unless the case is closed.
func (cs *Cases) Unclose(tx domain.Tx, id domain.CaseID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	if f.c.State != domain.Closed {
		return nil
	}
	f.c.State, f.c.Ended, f.c.Reason = domain.Open, time.Time{}, ""
	// Save the case before the step is written. A step lists the changes that are not saved yet, and those would
	// be sent after the case like an edit by staff.
	if err := f.Save(false); err != nil {
		return err
	}
	return f.Step(domain.HistoryEntry{What: domain.WasReopened})
}

// TakeBack makes a case that was handed over editable here again, as it was when it left. The federation officers
// decide this, by the act h, when the balai that had the case is gone. What was written there is lost unless that
// balai returns. A second call with the same act has no effect.
func (cs *Cases) TakeBack(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64) (domain.Case, error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return domain.Case{}, err
	}
	err = f.becomeResponsible(custodyMove{
		handoff: h,
		from:    linkNone,
		to:      linkReceived,
		state:   domain.Open,
		step:    domain.HistoryEntry{What: domain.WasReceived, Other: f.c.To},
		set: func(c *domain.Case) {
			c.Handoff, c.To, c.Epoch, c.Ended, c.Reason = h, "", max(c.Epoch, epoch), time.Time{}, ""
			// If the case became confidential after it left, only the other balai knew why. The case then
			// gets all confidentiality groups as its own, and the head here decides which of them stay.
			c.Confidentiality, c.Hidden = c.Groups(), false
		},
	})
	return f.c, err
}
