package steps

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/replication/ledger"
)

const (
	// maxPullWait is the longest time for which WaitUntilPulled delays a user's request.
	maxPullWait = 3 * time.Second
	// pullCheckInterval is how often WaitUntilPulled checks whether this node has applied the ledger's newest events.
	pullCheckInterval = 20 * time.Millisecond
)

// WaitUntilPulled waits until the local record of a transfer or referral includes every event in this node's copy of the ledger.
// An event is applied a moment after it reaches that copy, and a user's command in between would be based on an outdated record.
// The wait is short, and giving up is no error, because the ledger itself refuses a command that is outdated.
func (svc *Service) WaitUntilPulled(ctx context.Context, id domain.HandoffID) error {
	limited, cancel := context.WithTimeout(ctx, maxPullWait)
	defer cancel()
	for {
		rec, err := svc.cfg.Records.Get(id)
		if err != nil {
			return err
		}
		if !svc.isPullAboutToChange(rec) {
			return ctx.Err()
		}
		if !loop.Pause(limited, pullCheckInterval, nil) {
			return ctx.Err()
		}
	}
}

// isPullAboutToChange reports whether the ledger has an event that rec lacks, and that this node can be expected to apply soon.
func (svc *Service) isPullAboutToChange(rec record.Record) bool {
	inLedger, _, err := svc.cfg.Replica.Handoff(rec.LedgerID())
	if err != nil {
		return false
	}
	return inLedger.Head != rec.Head && svc.cfg.Replica.Writable() == nil
}

// A request is one step of a transfer or referral, such as "accept", that a user wants to take, with what they have entered for it.
type request struct {
	by    domain.Actor
	rec   record.Record
	act   ledger.Act
	input referral.StepInput
	// together holds the steps that the user takes at the same time in the transfers of the person's relatives. It is nil if none.
	together families.PlannedActs
}

// checkInput returns an Invalid error that names every field that the user has filled in wrongly for the requested step.
func (req request) checkInput() error {
	return domain.JoinFieldErrors(req.input.Check(req.act.String(), req.rec.Handoff)...)
}

// newRow returns the outbox row that queues the user's request for the ledger, still without the command's body.
func (req request) newRow() outbox.Row {
	return outbox.Row{
		Queued: referral.Queued{Handoff: req.rec.ID, Act: req.act.String(), To: req.rec.Other()},
		Handle: req.rec.Handle,
		Prev:   req.rec.Head,
		By:     req.by.User,
		Staff:  outbox.StaffPseudonym(req.rec.Salt, req.by.User),
		Held:   req.rec.Held,
	}
}

// QueueAct checks that a step of a transfer or referral, such as "accept", is possible now, and queues its command for the ledger.
// The caller has checked the user's right.
func (svc *Service) QueueAct(tx domain.Tx, by domain.Actor, rec record.Record, act ledger.Act, input referral.StepInput) error {
	return svc.QueueActWith(tx, by, rec, act, input, nil)
}

// QueueActWith is QueueAct for a user who decides on the transfers of several relatives at once.
// The decisions for the relatives count in the check whether this one separates a child from their carer.
func (svc *Service) QueueActWith(
	tx domain.Tx, by domain.Actor, rec record.Record, act ledger.Act, input referral.StepInput, together families.PlannedActs,
) error {
	req := request{by: by, rec: rec, act: act, input: input, together: together}
	queued, hasQueued, err := outbox.PendingAct(tx, rec.ID)
	if err != nil {
		return err
	}

	// Three rare requests are allowed but would fail the ordinary checks below, so they come first: a second departure of the person,
	// repeating a command that was restored from a backup, and withdrawing an offer that is not yet in the ledger.
	if act == ledger.Depart && rec.DepartsByNote() {
		return svc.departAgain(tx, req)
	}
	if hasQueued && confirmsRestoredRow(act, queued) {
		return svc.resumeRestoredRow(tx, queued)
	}
	isOfferUncommitted := rec.Box == referral.Out && rec.Stage == record.StageQueued
	if act == ledger.Withdraw && isOfferUncommitted {
		return svc.withdrawQueuedOffer(tx, req)
	}

	if hasQueued {
		if err := checkMayFollow(queued, act); err != nil {
			return err
		}
	}
	if err := svc.checkStep(req); err != nil {
		return err
	}
	if hasQueued {
		if err := svc.dropIfBlocking(tx, queued); err != nil {
			return err
		}
	}
	return svc.queueStep(tx, req)
}

// checkMayFollow refuses a new command while an earlier one of the same transfer or referral is still queued for the ledger, unless the
// new one withdraws or cancels it.
func checkMayFollow(queued outbox.Row, act ledger.Act) error {
	if queued.LedgerAct() == act {
		return domain.Conflict.Because("this is on its way to the ledger already")
	}
	if !queued.YieldsTo(act) {
		return domain.Conflict.Because("%s is on its way to the ledger; wait for its answer", queued.Act)
	}
	return nil
}

// checkStep refuses a step, such as "accept", that is not possible at the transfer's or referral's current stage, or has invalid input.
func (svc *Service) checkStep(req request) error {
	if req.act == ledger.Receive && req.rec.Packet == record.PacketLost {
		return record.ErrLostThere
	}
	legal := req.rec.AsLedger().Actions(ledger.NodeID(svc.cfg.Balai))
	if !slices.Contains(legal, req.act) {
		return domain.Conflict.Because("%s is not possible now: the handoff is %s", req.act, req.rec.Stage)
	}
	return req.checkInput()
}

// dropIfBlocking gives up an unsent command that could stay queued for ever, so that a withdrawal or cancellation behind it can be sent.
func (svc *Service) dropIfBlocking(tx domain.Tx, queued outbox.Row) error {
	// A node that was restored from a backup cannot know whether it sent the command after the backup was made.
	// The outbox's DropTakenBack decides that once the node has caught up with the ledger.
	if !queued.MayWaitForEver() || svc.cfg.Replica.Restored.Load() {
		return nil
	}
	return svc.cfg.Outbox.Reject(tx, queued, "taken back before it was sent")
}

// queueStep queues the ledger command of a checked request, with its message. The command may wait days for the network, so what it says
// about the assigned worker and the person's departure or arrival is stored locally at once.
func (svc *Service) queueStep(tx domain.Tx, req request) error {
	if req.input.Worker != "" {
		if err := svc.assignWorker(tx, req.by, req.rec, req.input.Worker); err != nil {
			return err
		}
	}
	if req.act == ledger.Depart {
		if err := record.SetDeparture(tx, req.rec.ID, svc.timeOfDeparture(req)); err != nil {
			return err
		}
	}
	message, err := svc.messageOf(tx, req)
	if err != nil {
		return err
	}
	// When two balai merge, only the case files are transferred and nobody travels, so no arrival is recorded.
	if req.act == ledger.Receive && !req.rec.Merger {
		if err := svc.recordArrival(tx, req, message); err != nil {
			return err
		}
	}
	row := req.newRow()
	row.HasMessage = message.Said()
	row.Step, err = stepBody(req, message)
	if err != nil {
		return err
	}
	if err := svc.cfg.Outbox.Enqueue(tx, &row); err != nil {
		return err
	}
	if !row.HasMessage {
		return nil
	}
	return svc.cfg.Outbox.PutMessage(tx, row, message)
}

// assignWorker stores which staff member will look after the person at this balai, and makes them the lead worker of the case.
// If the case file is not here yet, package inbound does the latter when it stores the file.
func (svc *Service) assignWorker(tx domain.Tx, by domain.Actor, rec record.Record, worker domain.UserID) error {
	_, faults, err := domain.MayWork(tx, "worker", worker, true)
	if err != nil {
		return err
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return err
	}
	rec.Worker = worker
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	if rec.Case == "" {
		return nil
	}
	localCase, err := domain.CaseOf(tx, rec.Case)
	if err != nil {
		return err
	}
	// A case in the state HandedOver is the read-only copy from the person's earlier stay here.
	// The worker is assigned to it only when the new case file has arrived.
	if localCase.Lead == worker || localCase.State == domain.HandedOver {
		return nil
	}
	if err := svc.cfg.Authorizer.Check(tx, by, domain.Assign, &localCase); err != nil {
		return err
	}
	return svc.cfg.Cases.Entrust(tx, by.User, rec.Case, worker)
}

// messageOf returns the message for the other balai that is encrypted and sent with a command.
// It checks the day that the user has entered, and demands a reason if the command separates a child from their carer.
func (svc *Service) messageOf(tx domain.Tx, req request) (record.Message, error) {
	message := record.NewMessage(req.act.String(), strings.TrimSpace(req.input.Text), req.input.Form)
	day, err := svc.dayOfMove(req, message)
	if err != nil {
		return message, err
	}
	message.Day = day
	// A departure or arrival that is dated before the previous event of the person's journey is probably a typing
	// mistake, so the user must confirm it.
	if !req.input.SureOfTime {
		move := journey.MoveTime{IsArrival: req.act == ledger.Receive, Day: req.input.Day, At: req.input.At}
		laterStep := move.StepAfter(req.rec.Shown(), svc.cfg.Records.Now().In(svc.cfg.Zone))
		if !laterStep.IsZero() {
			return message, journey.ErrBeforePreviousStep
		}
	}
	separations, err := svc.cfg.Families.CheckSeparation(tx, req.by, req.rec, req.act, req.input, req.together)
	if err != nil {
		return message, err
	}
	if err := svc.cfg.Families.StoreSeparations(tx, req.rec, &message, separations); err != nil {
		return message, err
	}
	return message, envelope.CheckPayloadSize(message)
}

// dayOfMove returns the day on which the person left or arrived, or "" if the request names none. Both balai record that day.
func (svc *Service) dayOfMove(req request, message record.Message) (domain.Day, error) {
	day, field := req.input.Day, "day"
	today := svc.cfg.Today()
	if at := req.input.At; !at.IsZero() {
		if journey.IsInFuture(at, svc.cfg.Records.Now()) {
			return "", domain.JoinFieldErrors(domain.FieldError{Field: "at", Words: "is in the future"})
		}
		day, field = min(domain.DayOf(at.In(svc.cfg.Zone)), today), "at"
	}
	if day == "" {
		// The command that completes a transfer may wait days for the network, so its message keeps the day on which it was written.
		if req.act == ledger.Receive && message.Said() {
			return today, nil
		}
		return "", nil
	}
	if day > today {
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "day", Words: "is in the future"})
	}
	if day < domain.DayOf(req.rec.EarliestEvent().In(svc.cfg.Zone)) {
		return "", domain.JoinFieldErrors(domain.FieldError{Field: field, Words: "is before the offer was made"})
	}
	return day, nil
}

// recordArrival records the person as arrived as soon as a user confirms receiving them, so that their care can begin before the
// ledger has committed the transfer.
func (svc *Service) recordArrival(tx domain.Tx, req request, handover record.Message) error {
	rec, err := record.Need(tx, req.rec.ID)
	if err != nil {
		return err
	}
	now := svc.cfg.Records.Now()
	// If staff have recorded the arrival earlier, that time is more exact and is kept, unless the person has gone back since.
	isNewArrival := rec.Arrived.IsZero() || journey.FollowsReturn(rec.Handoff)
	arrived := rec.Arrived
	if isNewArrival {
		arrived = svc.timeOfMove(req)
	}
	// If the user has entered an earlier day, the person counts as having arrived on that day, and without an hour at noon.
	if handover.Day != "" && handover.Day < domain.DayOf(arrived.In(svc.cfg.Zone)) {
		arrived = cmp.Or(req.input.At, handover.Day.In(svc.cfg.Zone).Add(12*time.Hour)).UTC()
	}
	// If the person went back and has now arrived again, a direct message tells the other balai, so that both list every trip.
	hasReturned := len(rec.Trips)+len(rec.Stays) > 0
	if isNewArrival && hasReturned {
		return svc.cfg.SendArrival(tx, rec, arrived, handover.Form["condition"])
	}
	rec.Arrived = arrived
	rec.Journey.NotArrived = false
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	return record.BeginCare(tx, rec, now)
}

// stepBody returns the fields of a command that the ledger stores unencrypted. Every balai can read them, so they hold no free text.
func stepBody(req request, message record.Message) (*ledger.StepBody, error) {
	input := req.input
	body := &ledger.StepBody{Conditional: input.Conditional, Redirect: ledger.NodeID(input.Redirect)}
	if input.Reason != "" {
		// The ledger stores a reason as its position in the list of reasons for this kind of command, counted from 1.
		body.Reason = uint8(1 + slices.Index(referral.ActReasons(req.act.String()), input.Reason))
	}
	if !input.Expected.IsZero() {
		body.Expected = ledger.At(input.Expected)
	}
	if req.act != ledger.Receive {
		return body, nil
	}
	// The command that completes a transfer signs the digests of the case file and the handover form, so neither can be disputed later.
	body.Content = req.rec.Content
	if len(input.Form) > 0 {
		text, err := json.Marshal(message)
		if err != nil {
			return nil, fmt.Errorf("encode the handover record: %w", err)
		}
		body.Record = sha256.Sum256(text)
	}
	return body, nil
}

// WriteLetter writes the official letter that goes with a step such as "accept".
// If the letter is incomplete, the step is still taken, and staff finish the letter later.
func (svc *Service) WriteLetter(tx domain.Tx, by domain.Actor, handoff referral.Handoff, act string, input referral.StepInput) error {
	if svc.cfg.Letters == nil {
		return nil
	}
	err := svc.cfg.Letters().Along(tx, by, handoff, act, input)
	if err == nil {
		return nil
	}
	kind, _ := domain.Explain(err)
	if kind == domain.Internal {
		return fmt.Errorf("write the letter of %s: %w", act, err)
	}
	svc.cfg.Log.Info("the letter of a step is not signed yet", "handoff", handoff.ID, "act", act, "why", kind)
	return nil
}

// departAgain records that the person has left for the other balai, after staff retracted an earlier departure.
// The ledger allows only one departure in a transfer, so this one goes to the other balai as a direct message.
func (svc *Service) departAgain(tx domain.Tx, req request) error {
	if err := req.checkInput(); err != nil {
		return err
	}
	message, err := svc.messageOf(tx, req)
	if err != nil {
		return err
	}
	return svc.cfg.SendDeparture(tx, req.rec, svc.timeOfDeparture(req), message)
}

// confirmsRestoredRow reports whether a user repeats a withdrawal or cancellation that was still queued in a restored backup.
// Such a command is held until a user decides, and repeating it is their decision that it is still to be sent.
func confirmsRestoredRow(act ledger.Act, queued outbox.Row) bool {
	isSameUndecidedStep := queued.State == outbox.Undecided && queued.LedgerAct() == act
	return isSameUndecidedStep && outbox.TakesBack(act)
}

// resumeRestoredRow lets the outbox send a command that has been held since it was restored from a backup.
func (svc *Service) resumeRestoredRow(tx domain.Tx, row outbox.Row) error {
	row.State = outbox.Pending
	tx.After(svc.cfg.Outbox.Wake)
	return outbox.Put(tx, row)
}

// withdrawQueuedOffer withdraws the offer of a case that is not yet known to be in the ledger. An offer that was never sent ends at once.
// Otherwise a withdrawal is queued, without a message, because the other balai may never see the offer.
func (svc *Service) withdrawQueuedOffer(tx domain.Tx, req request) error {
	queuedRows, err := outbox.OpenOf(tx, req.rec.ID)
	if err != nil {
		return err
	}
	if err := req.checkInput(); err != nil {
		return err
	}
	withdrawal := req.newRow()
	for _, queued := range slices.Backward(queuedRows) {
		if queued.LedgerAct() == ledger.Withdraw {
			return domain.Conflict.Because("this is on its way to the ledger already")
		}
		if queued.Offer == nil {
			continue
		}
		if queued.IsSigned() {
			// A signed offer may be in the ledger already. The ledger then accepts the withdrawal only if Prev is the offer's hash.
			// If the withdrawal arrives first, the ledger ignores Prev and stores it as withdrawn, which makes it refuse the offer.
			withdrawal.Prev = queued.Proposal().Hash()
			continue
		}
		// An unsigned offer was never sent, unless this node was restored from a backup and sent it after the backup was made.
		// In that case the outbox's DropTakenBack decides, once the node has caught up with the ledger.
		if !svc.cfg.Replica.Restored.Load() {
			return svc.dropUnsentOffer(tx, req, queued)
		}
	}
	withdrawal.Step, err = stepBody(req, record.Message{})
	if err != nil {
		return err
	}
	return svc.cfg.Outbox.Enqueue(tx, &withdrawal)
}

// dropUnsentOffer ends a transfer or referral that was withdrawn before it was sent to the ledger. Its case is editable at once.
func (svc *Service) dropUnsentOffer(tx domain.Tx, req request, offer outbox.Row) error {
	// A transfer or referral that was withdrawn as a mistake must not count in the monthly statistics.
	withdrawn := referral.Handoff{Stage: ledger.Withdrawn.String(), Reason: req.input.Reason}
	if withdrawn.WasSentInError() {
		if err := record.UncountOffer(tx, req.rec, svc.cfg.Zone); err != nil {
			return err
		}
	}
	return svc.cfg.Outbox.Reject(tx, offer, "withdrawn before it was sent")
}
