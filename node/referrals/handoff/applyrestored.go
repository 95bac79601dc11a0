package handoff

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// This file holds what applying a ledger event needs only after data was lost: this node was restored from a backup, its disk was
// reverted to an earlier day, or the ledger itself was rebuilt from older data. A crash needs none of it.

// commitsRestoredRow reports whether the ledger event is the step, such as "accept", that was still queued in a restored backup.
// The command ids may differ, because the node may have signed and sent the step after the backup was made.
func (event pulledEvent) commitsRestoredRow(row outbox.Row) bool {
	isSameStep := row.LedgerAct() == event.Act && row.Handoff == event.handoffID()
	return row.State == outbox.Undecided && isSameStep
}

// wasAppliedBeforeRecovery reports whether this node applied the event before the ledger was rebuilt from older data.
// The rebuilt ledger repeats such an event under a new number, and its effects must not be written twice.
func (svc *Service) wasAppliedBeforeRecovery(event pulledEvent) bool {
	return svc.parted() && svc.past.again[effectPrint(event.Event)]
}

// recheckSealKey wakes the maintenance loop after a ledger event has published an encryption key for this balai.
// After a restore or a reverted disk, this node may lack the private key.
// The loop then makes a new key, so that other balai do not encrypt files that nobody can decrypt.
func (svc *Service) recheckSealKey(tx domain.Tx, event pulledEvent) {
	changesSealKey := event.Act == ledger.Rotate || event.Act == ledger.Renew
	if changesSealKey && event.Actor == ledger.NodeID(svc.cfg.Balai) {
		tx.After(func() { loop.Wake(svc.housekeeping) })
	}
}

// noteForgottenHandover detects a reverted disk by a handover that this balai has signed, but that is not in its outbox.
// The case file is then downloaded again, as it was offered. Earlier balai of the case may have delivered late entries since, and
// would not send them a second time, so the courier asks all balai to repeat what they have open with this one.
func (svc *Service) noteForgottenHandover(tx domain.Tx, event pulledEvent) error {
	isOwnHandover := event.Act == ledger.Receive && event.Actor == ledger.NodeID(svc.cfg.Balai)
	if !isOwnHandover || svc.wasAppliedBeforeRecovery(event) {
		return nil
	}
	rec, _, err := record.Load(tx, event.handoffID())
	if err != nil {
		return err
	}
	queued, err := outbox.OpenOf(tx, event.handoffID())
	if err != nil {
		return err
	}
	isRemembered := slices.ContainsFunc(queued, event.commits) || rec.Stage == ledger.Received.String()
	if isRemembered {
		return nil
	}
	return svc.cfg.Courier.NoteRevertedIn(tx, event.Time.Time())
}

// bringsErasedPerson reports whether the event would start to download the case of a person whose data this balai has since erased.
// A node that was restored from a backup applies such old events again, and must not undo the erasure. See stopErasedArrival.
func bringsErasedPerson(rec record.Record, event pulledEvent) bool {
	startsDownload := event.Act == ledger.Accept || event.Outcome.Stage == ledger.Received
	return startsDownload && rec.Erased && rec.Case == ""
}

// noteCaseMismatch handles a ledger event that could not be applied because the state of the local case contradicts it.
// A retry would fail too, so the node goes on to the next event, and alignIfNeeded corrects the case once all are applied.
func (svc *Service) noteCaseMismatch(rec *record.Record, event pulledEvent, refusal error) {
	svc.replica.Misaligned.Store(true)
	if rec.RebuiltFromLedger {
		// This node lost its record of the transfer, so its case is known to be out of date, and the mismatch is not reported.
		return
	}
	rec.Trouble = record.InWords(refusal)
	svc.cfg.Log.Error("an event could not be carried out here", "event", event.N, "act", event.Act, "handoff", rec.ID, "err", refusal)
}

// rebuildOwnOffer rebuilds from the ledger the record of a transfer or referral that this balai started and then lost, for example in a
// restore from backup. If the node still has the case of a transfer, the case is locked against edits again.
func (svc *Service) rebuildOwnOffer(tx domain.Tx, rec record.Record, event pulledEvent) (record.Record, error) {
	rec.Box = referral.Out
	rec.RebuiltFromLedger = true
	if rec.Handle == "" {
		// The ledger names a case only for a transfer. This is a referral for a service, so its case cannot be found again.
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

// freezeAgain locks a case against edits again, after this node has lost the record of its transfer.
// stage is the transfer's current stage in the ledger.
func (svc *Service) freezeAgain(tx domain.Tx, rec record.Record, stage ledger.Stage) error {
	// Freeze refuses a closed case. So a case that moves because two balai merge is marked as exempt from that rule, and any other case
	// whose transfer was completed is reopened first.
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
		// The case may have been transferred more than once since the backup. The flag makes Pull correct it once all events are applied.
		svc.replica.Misaligned.Store(true)
		return nil
	}
	return err
}

// findCases looks up the local case of each event for which this node has no record that names the case, and sets foundCase.
// The search may read every case, so it runs in a read transaction before the events are applied.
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

// handleToSearch returns the ledger's id of the event's case if the local case must be searched for, and otherwise zero.
// A search is needed if the case was reassigned without a transfer, or if this balai sent it and has lost its record of that.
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
