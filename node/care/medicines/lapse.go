package medicines

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/referral"
)

// transfer is zero for one between two other balai, whose steps have come with the case.
func (l Loader) transfer(id domain.HandoffID) (referral.Stored, error) {
	if id == "" {
		return referral.Stored{}, nil
	}
	return referral.StoredHandoffsTable.Row(l.Tx, domain.NodeOwner, id)
}

// addJourney adds the absences of a transfer. latest says how the newest one ends, if the person has not come back from it.
func (l Loader) addJourney(h *medchart.History, transfer referral.Stored, latest medchart.Absence) {
	for _, p := range journey.EarlierAbsences(transfer) {
		h.Absences = append(h.Absences, medchart.Absence{Period: medchart.Period{From: p.From, Until: p.Until}, NeedsCheck: true})
	}
	if latest.From = journey.AwaySince(transfer); !latest.From.IsZero() {
		h.Absences = append(h.Absences, latest)
	}
}

// addOpenTransfer is for the sender, where the person is away until somebody says that they are back.
func (l Loader) addOpenTransfer(h *medchart.History, id domain.HandoffID) error {
	transfer, err := l.transfer(id)
	if err != nil {
		return err
	}
	if !transfer.Back.IsZero() {
		l.addDestinationsOrders(h, domain.HistoryEntry{Handoff: id, Balai: l.Here, At: transfer.Back}, transfer.Replaces)
	}
	l.addJourney(h, transfer, medchart.Absence{})
	return nil
}

// addThaw takes the sender's step for a transfer that ended without a handover. That end brings nobody back.
func (l Loader) addThaw(h *medchart.History, c domain.Case, ended domain.HistoryEntry, steps []domain.HistoryEntry) error {
	transfer, err := l.transfer(ended.Handoff)
	if err != nil {
		return err
	}
	if ended.Handoff == "" || stayedOn(steps, ended.Handoff) {
		return nil
	}
	if transfer.AfterLapse == referral.LapseReplaced { // the new transfer has the same journey
		return nil
	}
	isStillAway := transfer.CareContinues() || c.Unsettled == ended.Handoff && transfer.Back.IsZero()
	if isStillAway && ended.Balai == l.Here {
		l.addJourney(h, transfer, medchart.Absence{})
		return nil
	}
	link, err := caseload.CaseHandoffsTable.Row(l.Tx, c.ID, ended.Handoff)
	if err != nil {
		return err
	}
	// The last two are for transfers that ended before release 1.0, which took that end for the person's return.
	ended.At = cmp.Or(transfer.Back, link.Settled, transfer.Returned, ended.At)
	l.addDestinationsOrders(h, ended, transfer.Replaces)
	if ended.Balai == l.Here {
		l.addJourney(h, transfer, medchart.Absence{Period: medchart.Period{Until: ended.At}, NeedsCheck: ended.At.After(h.Upgraded)})
	}
	return nil
}

// addDestinationsOrders lets each line wait for a confirmation when the person is back, if the destination has written an order.
func (l Loader) addDestinationsOrders(h *medchart.History, back domain.HistoryEntry, replaced domain.HandoffID) {
	isDestinationsOrder := func(s medchart.Step) bool {
		isOfTransfer := s.Handoff == back.Handoff || s.Handoff == cmp.Or(replaced, back.Handoff)
		isOrder := !s.Data.Confirms && s.Data.Stopped == ""
		return isOfTransfer && s.Balai != back.Balai && isOrder
	}
	if slices.ContainsFunc(h.Steps, isDestinationsOrder) {
		l.addLeg(h, back.Balai, medchart.Arrival{At: back.At, FileCame: back.At, Balai: back.Balai, Cancelled: true})
	}
}

// stayedOn reports whether a transfer brought the file, and its destination neither got the case by it nor gave it back.
// The steps travel with the case, so every later balai can tell.
func stayedOn(steps []domain.HistoryEntry, id domain.HandoffID) bool {
	has := func(what string) bool {
		return slices.ContainsFunc(steps, func(s domain.HistoryEntry) bool { return s.What == what && s.Handoff == id })
	}
	hasEnded := has(domain.WentBack) || has(domain.WasReceived)
	return has(domain.Came) && !hasEnded
}

// firstFile returns the step by which the file came for a transfer, or for the first lapsed one that it has replaced.
// Medicines that were checked since then need no second check. The steps are in order.
func firstFile(steps []domain.HistoryEntry, id domain.HandoffID) (first domain.HistoryEntry) {
	for _, s := range steps {
		switch s.What {
		case domain.Came:
			if first.Balai != s.Balai {
				first = s
			}
			if s.Handoff == id {
				return first
			}
		case domain.WentBack, domain.WasReceived:
			if s.Handoff == id {
				return first
			}
			first = domain.HistoryEntry{}
		}
	}
	return first
}
