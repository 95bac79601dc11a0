package handoff

import (
	"errors"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps"
	"serasi/replication/ledger"
)

// This file applies the events of an ordinary handoff. applymessage.go stores the messages that come with them.
// The rare cases are in applyrestored.go, for a node that has lost data, and in reassignment.go.

// applyEvent writes the local effects of one event of the ledger. Applying the same event again changes nothing.
func (svc *Service) applyEvent(tx domain.Tx, event pulledEvent) error {
	ownMessage, err := svc.closeAnsweredRows(tx, event)
	if err != nil {
		return err
	}
	switch {
	case event.Act == ledger.Approve:
		// An approval is one federation officer's signature on a motion. The decision is a separate event.
		return nil
	case event.Act == ledger.SetBack:
		return svc.followSetBack(tx, event.Time)
	case event.Subject.Kind == ledger.OfHandoff:
		return svc.applyHandoffEvent(tx, event, ownMessage)
	case event.Subject.Kind == ledger.OfCase:
		return svc.applyReassignment(tx, event)
	default:
		svc.recheckSealKey(tx, event)
		return nil
	}
}

// closeAnsweredRows closes the outbox rows that an event settles, which ends their retries. This is how the sender learns for
// certain that a command was committed, even if it crashed before the ledger's answer arrived.
// It returns the message that staff wrote with the committed step, or an empty message.
func (svc *Service) closeAnsweredRows(tx domain.Tx, event pulledEvent) (record.Message, error) {
	if event.Actor != ledger.NodeID(svc.cfg.Balai) {
		return record.Message{}, nil
	}
	rows, err := outbox.PendingOf(tx, func(row outbox.Row) bool { return event.commits(row) || event.voids(row) })
	if err != nil {
		return record.Message{}, err
	}
	var message record.Message
	for _, row := range rows {
		if event.voids(row) {
			if err := svc.outbox.Close(tx, row, outbox.Rejected, "withdrawn before the ledger had it", 0); err != nil {
				return record.Message{}, err
			}
			continue
		}
		// Closing an outbox row deletes its message, so the message is read first.
		message, err = outbox.LoadMessage(tx, row)
		if err != nil {
			return record.Message{}, err
		}
		if err := svc.outbox.Close(tx, row, outbox.Committed, "", event.N); err != nil {
			return record.Message{}, err
		}
	}
	return message, nil
}

// commits reports whether the event is the command that an outbox row was waiting to get committed.
func (event pulledEvent) commits(row outbox.Row) bool {
	return row.Command == event.command.ID || event.commitsRestoredRow(row)
}

// voids reports whether the event withdraws the offer that still waits in an outbox row. The ledger will never accept that offer.
func (event pulledEvent) voids(row outbox.Row) bool {
	isOfferOfSameHandoff := row.Offer != nil && row.Handoff == event.handoffID()
	return event.Act == ledger.Withdraw && isOfferOfSameHandoff
}

// applyHandoffEvent updates the record of a handoff, its correspondence and its case.
// ownMessage is what staff of this balai wrote with the step, if the step is theirs.
func (svc *Service) applyHandoffEvent(tx domain.Tx, event pulledEvent, ownMessage record.Message) error {
	rec, isKnown, err := record.Load(tx, event.handoffID())
	if err != nil {
		return err
	}
	if isKnown && rec.Event >= event.N {
		// The record of the handoff already includes this event, so there is nothing to apply.
		return nil
	}
	if !isKnown {
		rec, err = svc.newRecord(tx, event)
		if err != nil {
			return err
		}
	}
	copyLedgerState(&rec, event)
	if isKnown && svc.wasAppliedBeforeRecovery(event) {
		return record.Put(tx, rec)
	}

	if err := svc.storeMessage(tx, rec, event, ownMessage); err != nil {
		return err
	}
	// An offer that was withdrawn as a mistake must not count as a referral in the monthly figures.
	if event.Act == ledger.Withdraw && rec.WasSentInError() {
		if err := record.UncountOffer(tx, rec, svc.cfg.Zone); err != nil {
			return err
		}
	}
	err = svc.applyToCase(tx, &rec, event)
	if record.IsRefusal(err) {
		svc.noteCaseMismatch(&rec, event, err)
	} else if err != nil {
		return err
	}
	if err := svc.documents.FollowDocuments(tx, &rec, event.Act); err != nil {
		return err
	}
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	return svc.repeatRetractions(tx, rec, event)
}

// newRecord returns the record for a handoff that this node sees for the first time. Ordinarily that is an offer to this balai.
func (svc *Service) newRecord(tx domain.Tx, event pulledEvent) (record.Record, error) {
	inLedger := event.handoff
	handoff := referral.Handoff{
		ID:          event.handoffID(),
		Kind:        record.KindFromLedger(inLedger.Kind),
		Box:         referral.In,
		From:        domain.BalaiCode(inLedger.From),
		To:          domain.BalaiCode(inLedger.To),
		Residential: inLedger.Residential,
		Packet:      record.PacketNone,
		Created:     inLedger.Offered.Time(),
	}
	rec := record.Record{
		// There is no local case yet, so the correspondence is stored under the handoff's own id.
		Stored:  referral.Stored{Handoff: handoff, Held: string(handoff.ID)},
		Content: inLedger.Content,
		SealKey: inLedger.SealKey,
		Salt:    record.NewSalt(),
	}
	var err error
	rec.Merger, err = svc.isMerger(inLedger)
	if err != nil {
		return rec, err
	}
	if !inLedger.Group.IsZero() && !rec.Merger {
		rec.Group = inLedger.Group.String()
	}
	if !inLedger.Case.IsZero() {
		rec.Handle = inLedger.Case.String()
	}
	if inLedger.Side(ledger.NodeID(svc.cfg.Balai)) != ledger.Destination {
		// The source writes its record before it sends the offer, so it can lack the record only after losing data.
		return svc.rebuildOwnOffer(tx, rec, event)
	}
	rec.Erased, err = takeErasedMark(tx, rec.ID)
	return rec, err
}

// isBookkeeping reports whether an act leaves the stage of its handoff unchanged.
// Deliver and Read are receipts, and Fade is the ledger dropping the last message of an ended handoff.
func isBookkeeping(act ledger.Act) bool {
	return act == ledger.Deliver || act == ledger.Read || act == ledger.Fade
}

// copyLedgerState copies the stage, times and terms of a handoff from an event into its record.
func copyLedgerState(rec *record.Record, event pulledEvent) {
	rec.Event = event.N
	if !isBookkeeping(event.Act) {
		copyStep(rec, event)
	}
	rec.CopyTimes(event.handoff)
	rec.Conditional = event.handoff.Conditional
	rec.Redirect = domain.BalaiCode(event.handoff.Redirect)
	rec.Epoch = max(rec.Epoch, event.Outcome.Epoch)
}

// copyStep copies into a record the stage to which a step has moved the handoff, with the step's time and reason.
func copyStep(rec *record.Record, event pulledEvent) {
	// Staff may have laid the handoff aside because the other balai was gone. A new step makes it current again.
	rec.Aside = time.Time{}
	rec.Stage = event.Outcome.Stage.String()
	rec.Head = event.Outcome.Head
	rec.Last = event.Act.String()
	switch event.Act {
	case ledger.Depart:
		// A departure time that the source has already reported is more exact than the time of the commit, so it is kept.
		if rec.Departed.IsZero() {
			rec.Departed = event.Time.Time()
		}
	case ledger.Accept:
		rec.Ticks.Accepted = record.WallTime(event.Time)
	case ledger.Cancel:
		rec.CancelAsked = record.WallTime(event.Time)
	}
	rec.HideVoidDeparture()
	if event.step.Reason != 0 {
		rec.Reason = steps.ReasonCode(event.Act, event.step.Reason)
	}
}

// applyToCase updates the local case to match its handoff. The caller stores rec.
func (svc *Service) applyToCase(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	// A federation that was recovered from an earlier event may have lost the end of a transfer.
	// The transfer is then open again, so what this node noted about its lapse is cleared.
	if !rec.HasFailed() {
		if err := record.SettleLapse(tx, rec, ""); err != nil {
			return err
		}
	}
	if event.Act == ledger.Accept && rec.Kind == referral.Transfer {
		if err := svc.inheritJourney(tx, rec); err != nil {
			return err
		}
	}
	if rec.Box == referral.In {
		return svc.applyAtDestination(tx, rec, event)
	}
	return svc.applyAtSource(tx, rec, event)
}

// applyAtSource keeps the case of a transfer frozen until the transfer ends, and then hands it over or thaws it.
func (svc *Service) applyAtSource(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	if rec.Kind != referral.Transfer {
		return nil
	}
	// The acceptance is noted even if the case was lost, because the destination then has a copy from which to rebuild it.
	if event.Act == ledger.Accept {
		rec.Accepted = true
	}
	if rec.Case == "" {
		// This node has lost data and found no case for the transfer. If the case turns up, alignIfNeeded corrects its state.
		svc.replica.Misaligned.Store(true)
		return nil
	}
	if err := svc.cfg.Cases.SawEpoch(tx, rec.Case, event.Outcome.Epoch); err != nil {
		return err
	}
	stage := event.Outcome.Stage
	if isBookkeeping(event.Act) || !stage.Ended() {
		return nil
	}
	// Once the transfer has ended, staff no longer need the warning that its packet was lost.
	if rec.Packet == record.PacketLost {
		rec.Trouble = ""
	}
	if stage == ledger.Received {
		return svc.handOverCase(tx, rec, event)
	}
	return svc.thawCase(tx, rec)
}

// handOverCase turns the source's case into a read-only stub, after the destination has received the person.
func (svc *Service) handOverCase(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	correspondence, err := record.LoadCorrespondence(tx, *rec)
	if err != nil {
		return err
	}
	before, err := domain.CaseOf(tx, rec.Case)
	if err != nil {
		return err
	}
	if err := svc.keepNurses(tx, rec); err != nil {
		return err
	}
	_, handOverErr := svc.cfg.Cases.HandOver(tx, caseload.Stub{
		Case:    rec.Case,
		Handoff: rec.ID,
		To:      rec.To,
		Epoch:   event.Outcome.Epoch,
		At:      svc.arrivalTime(*rec, correspondence.Talk, event.Time.Time()),
		Contact: contactIn(correspondence.Talk, rec.To),
	})
	if handOverErr != nil && !record.IsRefusal(handOverErr) {
		return handOverErr
	}

	// Entries that were added after the freeze must follow the case, even if the case has refused the handover.
	// A node that rebuilt the record from the ledger cannot tell whether there are any, and so assumes that there are.
	editedSinceOffer := before.Revision != rec.FrozenRevision
	if !editedSinceOffer && !rec.RebuiltFromLedger {
		return handOverErr
	}
	forwardErr := svc.changes.ForwardChanges(tx, *rec)
	return errors.Join(handOverErr, forwardErr)
}

// thawCase makes the source's case editable again, after its transfer has ended without a handover.
func (svc *Service) thawCase(tx domain.Tx, rec *record.Record) error {
	// A destination that had accepted may have written entries into its copy, so the source fetches them.
	if rec.Accepted {
		rec.Follow = record.FollowWanted
		svc.fetches.Schedule(tx, rec.ID)
	}
	if err := svc.keepJourney(tx, rec); err != nil {
		return err
	}
	_, err := svc.cfg.Cases.Thaw(tx, rec.Case, rec.ID)
	return err
}

// applyAtDestination confirms the delivery of an offer. For a transfer, it starts the download after the acceptance,
// and takes the case over or releases it when the transfer ends.
func (svc *Service) applyAtDestination(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	if event.Act == ledger.Offer {
		return svc.confirmDelivery(tx, *rec, event.handoff)
	}
	if isBookkeeping(event.Act) || rec.Kind != referral.Transfer {
		return nil
	}
	if bringsErasedPerson(*rec, event) {
		rec.Accepted = true
		rec.Packet = record.PacketGone
		return nil
	}
	switch stage := event.Outcome.Stage; {
	case event.Act == ledger.Accept:
		rec.Accepted = true
		rec.Packet = record.PacketFetching
		svc.fetches.Schedule(tx, rec.ID)
	case stage == ledger.Received:
		return svc.takeOverCase(tx, rec, event)
	case stage.Ended():
		return svc.endAtDestination(tx, rec)
	}
	return nil
}

// confirmDelivery queues the receipt that tells the source that its offer has reached this node.
// No receipt is needed if the ledger already has one, or if the handoff has ended.
func (svc *Service) confirmDelivery(tx domain.Tx, rec record.Record, inLedger ledger.Handoff) error {
	if inLedger.Delivered != 0 || inLedger.Stage.Ended() {
		return nil
	}
	return svc.outbox.QueueReceipt(tx, rec, ledger.Deliver)
}

// takeOverCase makes the arriving case editable at the destination, after the ledger has committed the handover.
func (svc *Service) takeOverCase(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	// The source may have added entries until the handover, so the destination fetches them once more.
	rec.Follow = record.FollowWanted
	svc.fetches.Schedule(tx, rec.ID)
	if rec.Case == "" {
		// A restore has lost the case file. It is being fetched again, and the case is taken over when it arrives.
		return nil
	}
	correspondence, err := record.LoadCorrespondence(tx, *rec)
	if err != nil {
		return err
	}
	arrived := svc.arrivalTime(*rec, correspondence.Talk, event.Time.Time())
	if _, err := svc.cfg.Cases.TakeOver(tx, rec.Case, rec.ID, event.Outcome.Epoch, arrived); err != nil {
		return err
	}
	return svc.families.AdoptLinks(tx, *rec)
}

// arrivalTime returns when the person arrived. If the destination's handover names an earlier day that is possible,
// that is noon of that day. Otherwise it is the time at which the ledger committed the handover.
func (svc *Service) arrivalTime(rec record.Record, talk []referral.Remark, committed time.Time) time.Time {
	committedDay := domain.DayOf(committed.In(svc.cfg.Zone))
	firstPossibleDay := domain.DayOf(rec.EarliestEvent().In(svc.cfg.Zone))
	for _, remark := range talk {
		isHandover := remark.Act == ledger.Receive.String() && remark.By == rec.To
		isBackdated := remark.Day != "" && remark.Day < committedDay
		if isHandover && isBackdated && remark.Day >= firstPossibleDay {
			return remark.Day.In(svc.cfg.Zone).Add(12 * time.Hour)
		}
	}
	return committed
}

// contactIn returns whom to call at a balai: the receiver that its latest handover record names, or "".
func contactIn(talk []referral.Remark, balai domain.BalaiCode) string {
	contact := ""
	for _, remark := range talk {
		receivedBy := remark.Form["receivedBy"]
		if remark.By == balai && receivedBy != "" {
			contact = receivedBy
		}
	}
	return contact
}
