package caseload

// This file corrects a case whose state here contradicts the ledger. That happens after this node or the whole ledger was
// restored from an older copy, and when the officers who govern the federation of balai give a case to another balai.

import (
	"time"

	"serasi/node/domain"
)

// Revive lets the transfer h lock its case again, although this node has seen that transfer end. It is needed when the ledger was
// recovered from an older copy, in which the transfer is still open. It does nothing unless the end of h has unlocked the case.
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

// Unclose reopens a case that staff here have closed although the ledger gives it to another balai. The caller
// next hands the case over to that balai, which needs an open case. It does nothing unless the case is closed.
func (cs *Cases) Unclose(tx domain.Tx, id domain.CaseID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	if f.c.State != domain.Closed {
		return nil
	}
	f.c.State, f.c.Ended, f.c.Reason = domain.Open, time.Time{}, ""
	// Save the case before its history entry is written. That entry lists all unsaved changes, and they would be
	// forwarded to the other balai as if staff had made them.
	if err := f.Save(false); err != nil {
		return err
	}
	return f.Step(domain.HistoryEntry{What: domain.WasReopened})
}

// TakeBack makes a case that was transferred away editable here again, as it was when it left. The federation's
// officers decide that when the balai that had the case is gone, and h identifies their decision. What was written
// at that balai is lost unless it returns. A second call with the same h has no effect.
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
			// If the case became confidential after it left, only the other balai knew which staff may see it. So it is
			// restricted by every confidentiality group, until the head of this balai decides which of them apply.
			c.Confidentiality, c.Hidden = c.Groups(), false
		},
	})
	return f.c, err
}
