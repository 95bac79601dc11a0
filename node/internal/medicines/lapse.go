package medicines

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/internal/medchart"
)

// addThaw takes the sender's step for a transfer that ended without a handover. If it lapsed after the arrival, the
// person stays at the destination until somebody records their return.
func (l Loader) addThaw(h *medchart.History, ended casework.Step, steps []casework.Step) error {
	if ended.Handoff == "" || stayedOn(steps, ended.Handoff) {
		return nil
	}
	transfer, err := stored.Row[referral.Stored](l.Tx, table.Handoffs, casework.NodeOwner, ended.Handoff)
	if err != nil {
		return err
	}
	switch transfer.AfterLapse {
	case referral.LapseInCare:
		return l.addJourney(h, ended.Handoff, medchart.Absence{})
	case referral.LapseReplaced: // the new transfer has the same journey
		return nil
	case referral.LapseReturned:
		ended.At = transfer.Returned
	}
	return l.addCancellation(h, ended, transfer.Replaces)
}

// stayedOn reports whether a transfer brought the file, and its destination neither got the case by it nor gave it back.
// The steps travel with the case, so every later balai can tell.
func stayedOn(steps []casework.Step, id casework.HandoffID) bool {
	has := func(what string) bool {
		return slices.ContainsFunc(steps, func(s casework.Step) bool { return s.What == what && s.Handoff == id })
	}
	hasEnded := has(casework.WentBack) || has(casework.WasReceived)
	return has(casework.Came) && !hasEnded
}

// firstFile returns the step by which the file came for a transfer, or for the first lapsed one that it has replaced.
// Medicines that were checked since then need no second check. The steps are in order.
func firstFile(steps []casework.Step, id casework.HandoffID) (first casework.Step) {
	for _, s := range steps {
		switch s.What {
		case casework.Came:
			if first.Balai != s.Balai {
				first = s
			}
			if s.Handoff == id {
				return first
			}
		case casework.WentBack, casework.WasReceived:
			if s.Handoff == id {
				return first
			}
			first = casework.Step{}
		}
	}
	return first
}
