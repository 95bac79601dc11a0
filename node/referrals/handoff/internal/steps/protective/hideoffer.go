package protective

import (
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// A balai that was offered a case keeps the summary and the letter. If the case has become confidential since, the sender
// asks that balai to hide them. It waits until the offer has ended: a hidden offer could not be answered, and the file
// of a transfer brings its confidentiality groups along. Package datarights delivers the request, also after a restore.

// leftOfferBehind reports whether rec is an offer of this balai that was made, and has ended without moving the case.
func leftOfferBehind(rec record.Record) bool {
	wasMade := rec.Stage != record.StageQueued && rec.Stage != record.StageRejected
	hasMoved := rec.Kind == referral.Transfer && rec.Stage == ledger.Received.String()
	return rec.Box == referral.Out && wasMade && rec.HasEnded() && !hasMoved
}

// offerToHide returns the case of rec if its destination must now be asked to hide the offer, and otherwise nil.
func offerToHide(tx domain.Tx, rec record.Record) (*domain.Case, error) {
	if rec.HideAsked || !leftOfferBehind(rec) {
		return nil, nil
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if !c.NeedsGrant() {
		return nil, nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return nil, err
	}
	if !p.HasUntoldSecret(c) {
		return nil, nil
	}
	return &c, nil
}

func (svc *Service) askToHideOffer(tx domain.Tx, rec record.Record) error {
	c, err := offerToHide(tx, rec)
	if err != nil {
		return err
	}
	if c == nil {
		return nil
	}
	rec.HideAsked = true
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	return feature.Raise(svc.cfg.Facts, tx, feature.SubjectNotice{Kind: feature.Hide, Cases: []domain.Case{*c}, Offer: rec.OfferHolding()})
}

// isHidingDue reports whether rec is an incoming offer without a case here, whose request to hide has waited for its end.
func isHidingDue(rec record.Record) bool { return rec.HideAtEnd && rec.HasEnded() && rec.Case == "" }

func hideEndedOffer(tx domain.Tx, rec record.Record) error {
	if !isHidingDue(rec) {
		return nil
	}
	return record.HideOffer(tx, rec)
}
