package handoff

import (
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// This file applies the ledger events of an ordinary transfer or referral. applymessage.go stores the messages that come with
// them. The rare cases are in applyrestored.go, for a node that has lost data, and in reassignment.go, for a case that
// changes its balai without a transfer.

// applyEvent writes the local effects of one event of the ledger. Applying the same event again changes nothing.
func (svc *Service) applyEvent(tx domain.Tx, event pulledEvent) error {
	if err := svc.noteForgottenHandover(tx, event); err != nil {
		return err
	}
	ownMessage, err := svc.closeAnsweredRows(tx, event)
	if err != nil {
		return err
	}
	switch {
	case event.Act == ledger.Approve:
		// Approve is only one official's vote on a proposal, such as reassigning a case. The decision comes as a separate event.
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

// closeAnsweredRows ends the retries of the queued commands that a ledger event commits or makes void.
// This is how a node learns for certain that its command was committed, even if it crashed before the ledger's answer arrived.
// It returns the message that staff wrote with the committed command, or an empty message.
func (svc *Service) closeAnsweredRows(tx domain.Tx, event pulledEvent) (record.Message, error) {
	if event.Actor != ledger.NodeID(svc.cfg.Balai) {
		return record.Message{}, nil
	}
	rows, err := outbox.OpenOf(tx, event.queuedUnder())
	if err != nil {
		return record.Message{}, err
	}
	rows = slices.DeleteFunc(rows, func(row outbox.Row) bool { return !event.commits(row) && !event.voids(row) })
	var message record.Message
	for _, row := range rows {
		if event.voids(row) {
			if err := svc.outbox.Close(tx, row, outbox.Rejected, "withdrawn before the ledger had it", 0); err != nil {
				return record.Message{}, err
			}
			continue
		}
		// Closing an outbox row deletes the message that staff wrote with its command, so the message is read first.
		message, err = outbox.LoadMessage(tx, row)
		if err != nil {
			return record.Message{}, err
		}
		if err := svc.outbox.Close(tx, row, outbox.Committed, "", event.N); err != nil {
			return record.Message{}, err
		}
		tx.After(func() { svc.lease.noteCommitted(row.ID) })
	}
	return message, nil
}

// queuedUnder returns the transfer or referral under which the outbox has the event's command. It is empty for other commands.
func (event pulledEvent) queuedUnder() domain.HandoffID {
	if event.Subject.Kind != ledger.OfHandoff {
		return ""
	}
	return domain.HandoffID(event.Subject.ID().String())
}

// commits reports whether the ledger event is the result of the command that is queued in an outbox row.
func (event pulledEvent) commits(row outbox.Row) bool {
	return row.Command == event.command.ID || event.commitsRestoredRow(row)
}

// voids reports whether the event withdraws a transfer or referral whose opening command (the offer) is still queued in row.
// The ledger has stored the withdrawal, and so will never accept that offer.
func (event pulledEvent) voids(row outbox.Row) bool {
	isOfferOfSameHandoff := row.Offer != nil && row.Handoff == event.handoffID()
	return event.Act == ledger.Withdraw && isOfferOfSameHandoff
}

// applyHandoffEvent applies a ledger event to the local record of a transfer or referral, to its messages and to its case.
// ownMessage is what staff of this balai wrote with the command, if the command is theirs.
func (svc *Service) applyHandoffEvent(tx domain.Tx, event pulledEvent, ownMessage record.Message) error {
	rec, isKnown, err := record.Load(tx, event.handoffID())
	if err != nil {
		return err
	}
	if isKnown && rec.Event >= event.N {
		// This event was applied to the record earlier, so there is nothing to do.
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
	if err := svc.askForUnreadable(tx, &rec, event); err != nil {
		return err
	}
	// A transfer or referral that was withdrawn as a mistake must not count in the monthly statistics.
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

// newRecord returns the local record for a transfer or referral that this node sees for the first time.
// Ordinarily that means that another balai has just offered it a case.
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
		// There is no local case yet, so the summary and messages are stored under the id of the transfer or referral.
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
		// The sending balai stores its record before it sends anything to the ledger, so it can lack one only after losing data.
		return svc.rebuildOwnOffer(tx, rec, event)
	}
	rec.Erased, err = takeErasedMark(tx, rec.ID)
	return rec, err
}

// isBookkeeping reports whether a kind of ledger event leaves the stage of a transfer or referral unchanged.
// Deliver and Read confirm that a message arrived or was read, and Fade deletes the last message from the ledger after the end.
func isBookkeeping(act ledger.Act) bool {
	return act == ledger.Deliver || act == ledger.Read || act == ledger.Fade
}

// copyLedgerState copies the stage, times and conditions of a transfer or referral from a ledger event into its local record.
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

// copyStep copies into a local record the stage that a step such as "accept" has led to, with the step's time and reason.
func copyStep(rec *record.Record, event pulledEvent) {
	// Staff may have shelved this handoff, for example because the other balai had left. A new ledger event puts it back in use.
	rec.Aside = time.Time{}
	rec.Stage = event.Outcome.Stage.String()
	rec.Head = event.Outcome.Head
	rec.Last = event.Act.String()
	switch event.Act {
	case ledger.Depart:
		// If the time of the person's departure is already known, it is kept, because the ledger's commit may have come much later.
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
		rec.Reason = referral.ReasonCode(event.Act.String(), event.step.Reason)
	}
}

// applyToCase updates the local case after a ledger event of its transfer or referral. The caller stores rec.
func (svc *Service) applyToCase(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	// If a transfer fails after the person has arrived, both balai mark it as referral.LapseInCare: the receiving balai keeps
	// the person's bed and medication chart, and the sending balai offers no doses, although it is still responsible for the case.
	// A ledger that was rebuilt from older data may lack the event that made the transfer fail, so that the transfer is open again.
	// The mark is then cleared, because both balai would otherwise go on treating the transfer as failed.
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

// applyAtSource applies a ledger event at the balai that sends a case. The case stays locked until its transfer ends.
// It then becomes read-only if the other balai has taken it over, and editable again if not.
func (svc *Service) applyAtSource(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	if rec.Kind != referral.Transfer {
		return nil
	}
	// The acceptance is stored even if this node has lost the case, because the accepting balai may have a copy to rebuild it from.
	if event.Act == ledger.Accept {
		rec.Accepted = true
	}
	if rec.Case == "" {
		// This node has lost data and found no case for the transfer.
		// The flag makes Pull check all cases against the ledger, which corrects this one if it has turned up.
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
	// Once the transfer has ended, staff no longer need the warning that its exported case file was lost.
	if rec.Packet == record.PacketLost {
		rec.Trouble = ""
	}
	if stage == ledger.Received {
		return svc.handOverCase(tx, rec, event)
	}
	return svc.thawCase(tx, rec)
}

// handOverCase makes the sending balai's copy of a case read-only, after the other balai has received the person.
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

	// Entries that staff added during the transfer must be sent to the case's new balai, even if HandOver was refused above.
	// A node that lost its record of the transfer cannot tell whether there are any, and so assumes that there are.
	editedSinceOffer := before.Revision != rec.FrozenRevision
	if !editedSinceOffer && !rec.RebuiltFromLedger {
		return handOverErr
	}
	forwardErr := svc.changes.ForwardChanges(tx, *rec)
	return errors.Join(handOverErr, forwardErr)
}

// thawCase makes a case editable again at the sending balai, after its transfer has ended without the other balai taking it over.
func (svc *Service) thawCase(tx domain.Tx, rec *record.Record) error {
	// If the other balai had accepted the transfer, its staff may have added entries to their copy, so this node downloads them.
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

// applyAtDestination applies a ledger event at the balai to which a case is offered.
// It acknowledges a new offer, and starts to download the case file once this balai has accepted a transfer.
// When the transfer ends, the case becomes editable here if the person was received, and otherwise stays the sending balai's.
func (svc *Service) applyAtDestination(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	if event.Act == ledger.Offer {
		return svc.outbox.ConfirmDelivery(tx, *rec)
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

// takeOverCase makes a case editable at the receiving balai, after the ledger has committed its transfer as completed.
func (svc *Service) takeOverCase(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	// The sending balai may have added entries to the case until the transfer was completed, so this node asks for them once more.
	rec.Follow = record.FollowWanted
	svc.fetches.Schedule(tx, rec.ID)
	if rec.Case == "" {
		// A restore from backup has lost the case file. It is being downloaded again, and the case becomes editable when it arrives.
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

// arrivalTime returns when the person arrived at the receiving balai. If its staff entered a plausible earlier day when they completed
// the transfer, that is noon of that day. Otherwise it is the time at which the ledger committed the completion.
func (svc *Service) arrivalTime(rec record.Record, talk []referral.Remark, committed time.Time) time.Time {
	committedDay := domain.DayOf(committed.In(svc.cfg.Zone))
	firstPossibleDay := domain.DayOf(rec.EarliestEvent().In(svc.cfg.Zone))
	for _, remark := range talk {
		isHandover := remark.Act == ledger.Receive.String() && remark.By == rec.To
		isBackdated := remark.Day != "" && remark.Day < committedDay
		isPlausiblyBackdated := isBackdated && remark.Day >= firstPossibleDay
		if isHandover && isPlausiblyBackdated {
			return remark.Day.In(svc.cfg.Zone).Add(12 * time.Hour)
		}
	}
	return committed
}

// contactIn returns whom to call at a balai: the staff member who received the person according to its latest handover form, or "".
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
