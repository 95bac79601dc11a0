package views

import (
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/handoff/internal/record"
	"serasi/node/internal/journey"
)

// addCaseFacts adds what only the case knows about the person of a handoff, if the reader may read that case.
func (svc *Service) addCaseFacts(tx casework.Tx, rec record.Record, h *referral.Handoff) error {
	c, found, err := readableCase(tx, rec)
	if err != nil || !found {
		return err
	}
	if rec.Case != "" {
		if *h, err = journey.WithCase(tx, *h, c); err != nil {
			return err
		}
	}
	if rec.Box == referral.In && rec.CareContinues() {
		h.CaseMovedOn, err = svc.isOfferedAgain(tx, rec)
		return err
	}
	mayFollowLapse := rec.Kind == referral.Transfer && !rec.Accepted && c.Lapsed != ""
	if !mayFollowLapse {
		return nil
	}
	lapsed, _, err := record.Load(tx, c.Lapsed)
	if lapsed.To == rec.To && lapsed.Created.Before(rec.Created) {
		h.ArrivedBefore = lapsed.Arrived
	}
	return err
}

// isOfferedAgain reports whether the sender of a lapsed transfer has sent a new one, which is still open.
func (svc *Service) isOfferedAgain(tx casework.Tx, lapsed record.Record) (bool, error) {
	open, err := svc.listEntries(tx, referral.HandoffQuery{Box: referral.In, State: "open", Other: lapsed.From}, svc.cfg.Records.Now())
	if err != nil {
		return false, err
	}
	for _, entry := range open {
		offer, _, err := record.Load(tx, entry.id)
		if err != nil {
			return false, err
		}
		if offer.Kind == referral.Transfer && offer.Handle == lapsed.Handle {
			return true, nil
		}
	}
	return false, nil
}

// readableCase returns the case of rec. An offer that has none here yet may be about a case that an earlier transfer brought.
func readableCase(tx casework.Tx, rec record.Record) (c casework.Case, found bool, err error) {
	if rec.Case != "" {
		c, err = casework.CaseOf(tx, rec.Case)
		return c, err == nil, err
	}
	reader, isReader := tx.(*casework.Reader)
	if !isReader || rec.Handle == "" {
		return c, false, nil
	}
	var id casework.CaseID
	if found, err = tx.Get(table.Handles, casework.NodeOwner, rec.Handle, &id); err != nil || !found {
		return c, false, err
	}
	return reader.Listed(casework.ReadCase, id)
}
