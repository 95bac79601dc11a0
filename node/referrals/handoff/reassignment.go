package handoff

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/record"
)

// applyReassignment gives a case to another balai without a transfer. Officials can decide that in the ledger once the responsible balai
// has been silent for longer than ledger.Lease. A balai that loses a case in this way keeps a read-only copy.
func (svc *Service) applyReassignment(tx domain.Tx, event pulledEvent) error {
	id, err := svc.records.ConfirmCase(tx, event.Subject.ID().String(), event.foundCase)
	if err != nil {
		return err
	}
	if id == "" {
		// This balai has no copy of the reassigned case, so nothing changes at this node.
		return nil
	}
	localCase, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	isOursNow := domain.BalaiCode(event.Outcome.Owner) == svc.cfg.Balai
	switch {
	case localCase.AwaitsHandover():
		err = svc.reassignInCare(tx, localCase, event)
	case isOursNow && localCase.State != domain.Open:
		err = svc.regainCase(tx, localCase, event)
	case isOursNow || localCase.State == domain.HandedOver:
		// The local case is already in the right state, so only the ledger's counter of its changes of balai (the epoch) is stored.
		return svc.cfg.Cases.SawEpoch(tx, id, event.Outcome.Epoch)
	default:
		err = svc.surrenderCase(tx, localCase, event)
	}
	if record.IsRefusal(err) {
		// The state of the local case does not allow the change. A retry would fail too and block all later events, so it is only logged.
		svc.cfg.Log.Error("what officers decided about a case could not be carried out here", "case", id, "event", event.N, "err", err)
		return nil
	}
	return err
}

// reassignmentID returns the id that the history of a case shows when the case was given to another balai without a transfer.
// There is no transfer id then, so the id of the ledger command takes its place.
func reassignmentID(event pulledEvent) domain.HandoffID {
	return domain.HandoffID(event.command.ID.String())
}

// regainCase makes the local copy of a case editable, after the ledger has reassigned the case to this balai without a transfer.
func (svc *Service) regainCase(tx domain.Tx, localCase domain.Case, event pulledEvent) error {
	if err := svc.endOpenTransfer(tx, localCase, event); err != nil {
		return err
	}
	_, err := svc.cfg.Cases.TakeBack(tx, localCase.ID, reassignmentID(event), event.Outcome.Epoch)
	return err
}

// surrenderCase makes the local copy of a case read-only, after the ledger has reassigned it to another balai without a transfer.
func (svc *Service) surrenderCase(tx domain.Tx, localCase domain.Case, event pulledEvent) error {
	if err := svc.endOpenTransfer(tx, localCase, event); err != nil {
		return err
	}
	return svc.aligner.SurrenderCase(tx, caseload.Stub{
		Case:    localCase.ID,
		Handoff: reassignmentID(event),
		To:      domain.BalaiCode(event.Outcome.Owner),
		Epoch:   event.Outcome.Epoch,
		At:      event.Time.Time(),
	})
}

// endOpenTransfer ends the transfer, if there is one, that was under way when the ledger reassigned its case by officials' decision.
func (svc *Service) endOpenTransfer(tx domain.Tx, localCase domain.Case, event pulledEvent) error {
	if _, err := record.ReplaceLapsed(tx, localCase.ID); err != nil {
		return err
	}
	isSource := localCase.State == domain.OnOffer
	isDestination := localCase.State == domain.Arriving
	if !isSource && !isDestination {
		return nil
	}
	rec, found, err := record.Load(tx, localCase.Handoff)
	if err != nil {
		return err
	}
	if !found {
		return nil
	}
	endByReassignment(&rec, event)
	if isSource && domain.BalaiCode(event.Outcome.Owner) == svc.cfg.Balai {
		if err := svc.keepJourney(tx, &rec); err != nil {
			return err
		}
	}
	if isSource {
		_, err = svc.cfg.Cases.Thaw(tx, localCase.ID, rec.ID)
	} else {
		_, err = svc.cfg.Cases.Release(tx, localCase.ID, rec.ID)
	}
	// The transfer has ended in the ledger, so it is stored as ended even if the state of the local case did not allow the change.
	if err != nil && !record.IsRefusal(err) {
		return err
	}
	return record.Put(tx, rec)
}
