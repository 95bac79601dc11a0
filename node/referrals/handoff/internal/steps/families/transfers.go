package families

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// RelativesTransfers returns the transfers of the person's present relatives between the same two balai, for a user who
// has opened rec. Unlike VisibleRelatives it includes cases that the user may not read, so the caller must judge each
// before it counts it.
func (svc *Service) RelativesTransfers(r *domain.GuardedTx, rec record.Record) ([]domain.HandoffID, error) {
	if rec.Kind != referral.Transfer {
		return nil, nil
	}
	if rec.Box == referral.Out {
		return svc.outgoingTransfers(r, rec)
	}
	return svc.incomingTransfers(r, rec)
}

func (svc *Service) isPresent(relation caseload.Relation) bool {
	return caseload.InFamilyView("present", relation.Until, svc.cfg.Today())
}

func (svc *Service) incomingTransfers(r *domain.GuardedTx, rec record.Record) (ids []domain.HandoffID, _ error) {
	p, err := record.LoadCorrespondence(r, rec)
	if err != nil {
		return nil, err
	}
	for _, link := range p.Links {
		theirs, offered, err := linkedTransfer(r, rec, link)
		if err != nil {
			return nil, err
		}
		if offered && slices.ContainsFunc(link.Relations, svc.isPresent) {
			ids = append(ids, theirs.ID)
		}
	}
	return ids, nil
}

func (svc *Service) outgoingTransfers(r *domain.GuardedTx, rec record.Record) (ids []domain.HandoffID, _ error) {
	relations, err := caseload.RelationsTable.Rows(r, rec.Case)
	if err != nil {
		return nil, err
	}
	for _, relation := range relations {
		other, found, err := r.Listed(domain.Find, relation.Other)
		if err != nil {
			return nil, err
		}
		isLeaving := found && other.State == domain.OnOffer
		if !isLeaving || !svc.isPresent(relation) {
			continue
		}
		theirs, _, err := record.Load(r, other.Handoff)
		if err != nil {
			return nil, err
		}
		if theirs.To == rec.To {
			ids = append(ids, theirs.ID)
		}
	}
	return ids, nil
}
