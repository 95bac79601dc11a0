package handoff

import (
	"context"
	"crypto/sha256"
	"errors"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// The cases of a merged balai move by ordinary transfers, whose steps the nodes take themselves.
// Package merger decides when, and has the heads' approval.

// mergerAnswerIn lets an offer wait over a long holiday. One that expires is made again.
const mergerAnswerIn = 14 * 24 * time.Hour

// mergerGroup marks these transfers in the ledger, so that a restored node recognises them too.
func mergerGroup(from domain.BalaiCode) ledger.ID {
	sum := sha256.Sum256([]byte("SERASI merger 1\x00" + from))
	return ledger.ID(sum[:len(ledger.ID{})])
}

// isMerger does not trust the mark alone, which any member could set.
func (svc *Service) isMerger(h ledger.Handoff) (bool, error) {
	from := domain.BalaiCode(h.From)
	if h.Kind != ledger.Transfer || h.Group != mergerGroup(from) {
		return false, nil
	}
	ofSource, sourceErr := svc.replica.SuccessorOf(from)
	ofDestination, destinationErr := svc.replica.SuccessorOf(domain.BalaiCode(h.To))
	return ofSource != from && ofSource == ofDestination, errors.Join(sourceErr, destinationErr)
}

// OfferToSuccessor puts an open or closed case on offer to the balai into which this one has merged.
// holders lists who got something of it.
func (svc *Service) OfferToSuccessor(
	ctx context.Context, id domain.CaseID, holders func(domain.Tx, domain.Case) ([]feature.Holding, error),
) error {
	o, err := svc.obstacles.CheckTerms(referral.NewOffer{
		Kind: referral.Transfer, Cases: []domain.CaseID{id}, To: svc.cfg.Balai, AnswerIn: mergerAnswerIn,
		Reason: "Penggabungan balai", Wanted: "Mengambil alih berkas", Basis: domain.ByLegalDuty, BasisWhy: "Penggabungan balai",
	})
	if err := errors.Join(err, svc.replica.Writable()); err != nil {
		return err
	}
	var offer packedOffer
	var b caseload.Bundle
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		if b, err = svc.exportForSuccessor(tx, &offer, id, o.To); err != nil {
			return err
		}
		b.Succession.Holders, err = holders(tx, b.Case)
		return err
	})
	if err != nil {
		return err
	}
	if offer, err = svc.summarizeAndPack(ctx, offer, o, b); err != nil {
		return err
	}
	offer.rec.Merger = true
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if err := caseload.BeginSuccession(tx, id, offer.rec.ID, svc.records.Now()); err != nil {
			return err
		}
		line := record.TheNode.Did(domain.Offer, "merger")
		line.Case, line.Handoff = id, offer.rec.ID
		if err := svc.queueOffer(tx, record.TheNode, o, &offer); err != nil {
			return err
		}
		return svc.cfg.Record(tx, line)
	})
	if err != nil {
		svc.discardPackets([]packedOffer{offer})
	}
	return err
}

func (svc *Service) exportForSuccessor(
	tx domain.Tx, offer *packedOffer, id domain.CaseID, to domain.BalaiCode,
) (b caseload.Bundle, _ error) {
	permit, err := svc.disclosure.ToCustodian(tx, id, to)
	if err != nil {
		return b, err
	}
	if err := svc.obstacles.CheckCustody(permit.Case()); err != nil {
		return b, err
	}
	if b, err = svc.cfg.Cases.Export(tx, permit); err != nil {
		return b, err
	}
	if b.Succession, err = caseload.SuccessionOf(tx, b.Case); err != nil {
		return b, err
	}
	if b.Succession.Ties, err = caseload.TiesOf(tx, b.Case); err != nil {
		return b, err
	}
	offer.stamp = b.Mark()
	if b, err = b.ForNextBalai(tx); err != nil {
		return b, err
	}
	b, offer.danger, err = withDangerSigns(tx, b)
	return b, err
}

// AdvanceMergerTransfer takes the successor's next step, if one is due: it accepts, and receives once the file is here.
func (svc *Service) AdvanceMergerTransfer(ctx context.Context, id domain.HandoffID) error {
	rec, err := svc.records.Get(id)
	if err != nil || rec.NextMergerAct() == 0 {
		return err
	}
	if err := svc.replica.Writable(); err != nil {
		return err
	}
	return svc.records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
		_, busy, err := outbox.PendingAct(tx, id)
		if err != nil || busy || rec.NextMergerAct() == 0 {
			return err
		}
		return svc.steps.QueueAct(tx, record.TheNode, rec, rec.NextMergerAct(), referral.StepInput{})
	})
}
