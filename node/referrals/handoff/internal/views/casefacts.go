package views

import (
	"errors"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// addCaseFacts adds what only the case knows about the person of a handoff, if the reader may read that case.
func (svc *Service) addCaseFacts(tx domain.Tx, rec record.Record, h *referral.Handoff) error {
	c, found, err := readableCase(tx, rec)
	if err != nil || !found {
		return err
	}
	if rec.Case != "" {
		if *h, err = journey.WithCase(tx, *h, c); err != nil {
			return err
		}
	}
	if rec.Box == referral.In && rec.Stage == ledger.Received.String() {
		return addOnwardFacts(tx, rec, c, h)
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

// addOnwardFacts says whether the person whom rec has brought is still served here, and can be sent on under it.
func addOnwardFacts(tx domain.Tx, rec record.Record, c domain.Case, h *referral.Handoff) error {
	err := record.CheckNotSentOn(tx, rec)
	wasSentOn := errors.Is(err, domain.Conflict)
	if err != nil && !wasSentOn {
		return err
	}
	h.FileHasLeft = c.State == domain.HandedOver
	h.CaseMovedOn = wasSentOn || c.State != domain.Open || c.Died != ""
	return nil
}

// withDeathOfCase makes a list say of a death what the handoff's page says. The row learns of one only later, or from the other balai.
func withDeathOfCase(tx domain.Tx, h referral.Handoff) (referral.Handoff, error) {
	c, err := domain.CaseOf(tx, h.Case)
	if err != nil {
		return h, err
	}
	return journey.WithDeath(h, c), nil
}

// isOfferedAgain reports whether the sender of a lapsed transfer has sent a new one, which is still open.
func (svc *Service) isOfferedAgain(tx domain.Tx, lapsed record.Record) (bool, error) {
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
func readableCase(tx domain.Tx, rec record.Record) (c domain.Case, found bool, err error) {
	if rec.Case != "" {
		c, err = domain.CaseOf(tx, rec.Case)
		return c, err == nil, err
	}
	reader, isReader := tx.(*domain.GuardedTx)
	if !isReader || rec.Handle == "" {
		return c, false, nil
	}
	var id domain.CaseID
	if found, err = domain.HandlesTable.Get(tx, domain.NodeOwner, rec.Handle, &id); err != nil || !found {
		return c, false, err
	}
	return reader.Listed(domain.ReadCase, id)
}
