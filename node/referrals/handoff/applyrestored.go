package handoff

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// This file holds what applying an event needs only after data was lost: this node was restored from a backup,
// its disk was reverted to an earlier day, or the federation was recovered from an earlier event. A crash needs none of it.

// commitsRestoredRow reports whether the event is the step that an outbox row from a backup was waiting to send.
// The command ids may differ, because the node may have signed the step after the backup was made.
func (event pulledEvent) commitsRestoredRow(row outbox.Row) bool {
	isSameStep := row.LedgerAct() == event.Act && row.Handoff == event.handoffID()
	return row.State == outbox.Undecided && isSameStep
}

// wasAppliedBeforeRecovery reports whether this node has applied the event before the federation was recovered.
// The recovered ledger repeats such an event under a new number, and its effects must not be written twice.
func (svc *Service) wasAppliedBeforeRecovery(event pulledEvent) bool {
	return svc.parted() && svc.past.again[effectPrint(event.Event)]
}

// recheckSealKey starts the housekeeping after an event that has put a sealing key of this balai in force.
// The node may lack that key: it was reverted to an earlier day, or it replaced the key of its restore before the renewal
// was committed. The housekeeping then makes a new key, so that other balai do not seal files that nobody can open.
func (svc *Service) recheckSealKey(tx domain.Tx, event pulledEvent) {
	changesSealKey := event.Act == ledger.Rotate || event.Act == ledger.Renew
	if changesSealKey && event.Actor == ledger.NodeID(svc.cfg.Balai) {
		tx.After(func() { loop.Wake(svc.housekeeping) })
	}
}

// bringsErasedPerson reports whether the event would start the download of a person who has since been erased at this balai.
// A restored node reads such old events again, and must not undo the erasure. See stopErasedArrival.
func bringsErasedPerson(rec record.Record, event pulledEvent) bool {
	startsDownload := event.Act == ledger.Accept || event.Outcome.Stage == ledger.Received
	return startsDownload && rec.Erased && rec.Case == ""
}

// noteCaseMismatch handles an event that the local case has refused, because its state contradicts the ledger.
// The pull goes on, since a retry would be refused too, and alignIfNeeded corrects the case once all events are applied.
func (svc *Service) noteCaseMismatch(rec *record.Record, event pulledEvent, refusal error) {
	svc.replica.Misaligned.Store(true)
	if rec.RebuiltFromLedger {
		// The local case is older than a handoff that was rebuilt from the ledger, so its refusal is expected and is not reported.
		return
	}
	rec.Trouble = record.InWords(refusal)
	svc.cfg.Log.Error("an event could not be carried out here", "event", event.N, "act", event.Act, "handoff", rec.ID, "err", refusal)
}

// rebuildOwnOffer completes the record of an offer that this balai made and then lost, for example in a restore.
// If the node still has the case of a transfer, the case is frozen again.
func (svc *Service) rebuildOwnOffer(tx domain.Tx, rec record.Record, event pulledEvent) (record.Record, error) {
	rec.Box = referral.Out
	rec.RebuiltFromLedger = true
	if rec.Handle == "" {
		// The ledger does not name the case of a service referral, so the record stays without one.
		return rec, nil
	}
	var err error
	rec.Case, err = svc.records.ConfirmCase(tx, rec.Handle, event.foundCase)
	if err != nil {
		return rec, err
	}
	if rec.Case == "" {
		return rec, nil
	}
	rec.Held = string(rec.Case)
	return rec, svc.freezeAgain(tx, rec, event.handoff.Stage)
}

// freezeAgain repeats the freeze of a case whose offer this node has lost. stage is the transfer's current stage in the ledger.
func (svc *Service) freezeAgain(tx domain.Tx, rec record.Record, stage ledger.Stage) error {
	// A closed case refuses to be frozen. A merger may move closed cases, and any other case that has left is reopened first.
	if rec.Merger {
		if err := caseload.BeginSuccession(tx, rec.Case, rec.ID, svc.records.Now()); err != nil {
			return err
		}
	} else if stage == ledger.Received {
		if err := svc.cfg.Cases.Unclose(tx, rec.Case); err != nil {
			return err
		}
	}
	stamp, err := svc.cfg.Cases.MarkOf(tx, rec.Case)
	if err != nil {
		return err
	}
	_, err = svc.cfg.Cases.Freeze(tx, "", rec.Case, stamp, rec.ID, rec.To)
	if record.IsRefusal(err) {
		// The case may have left more than once since the backup. alignIfNeeded corrects it once all events are applied.
		svc.replica.Misaligned.Store(true)
		return nil
	}
	return err
}

// findCases sets foundCase in the events that identify a local case only by its handle. The search may read
// every case, so it runs in a read transaction before the events are applied.
func (svc *Service) findCases(tx domain.Tx, events []pulledEvent) error {
	caseByHandle := map[ledger.ID]domain.CaseID{}
	for i, event := range events {
		handle, err := svc.handleToSearch(tx, event)
		if err != nil {
			return err
		}
		if handle.IsZero() {
			continue
		}
		if _, wasSearched := caseByHandle[handle]; !wasSearched {
			caseByHandle[handle], err = svc.records.CaseOf(tx, handle.String())
			if err != nil {
				return err
			}
		}
		events[i].foundCase = caseByHandle[handle]
	}
	return nil
}

// handleToSearch returns the handle of the event's case if no handoff record leads to that case, and otherwise zero.
// That is so for a reassignment, and for a transfer from this balai whose record was lost.
func (svc *Service) handleToSearch(tx domain.Tx, event pulledEvent) (ledger.ID, error) {
	if event.Act == ledger.Approve {
		return ledger.ID{}, nil
	}
	if event.Subject.Kind == ledger.OfCase {
		return event.Subject.ID(), nil
	}
	isIncoming := event.handoff.Side(ledger.NodeID(svc.cfg.Balai)) == ledger.Destination
	if event.handoff.Case.IsZero() || isIncoming {
		return ledger.ID{}, nil
	}
	_, hasRecord, err := record.Load(tx, event.handoffID())
	if err != nil {
		return ledger.ID{}, err
	}
	if hasRecord {
		return ledger.ID{}, nil
	}
	return event.handoff.Case, nil
}
