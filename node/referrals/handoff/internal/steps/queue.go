package steps

import (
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
	// maxPullWait is how long WaitUntilPulled delays a step at most.
	maxPullWait = 3 * time.Second
	// pullCheckInterval is how often WaitUntilPulled checks whether the pull has caught up.
	pullCheckInterval = 20 * time.Millisecond
)

// WaitUntilPulled waits until the record of a handoff includes every step that this node's copy of the ledger has.
// An event reaches that copy a moment before the pull applies it, and a step taken in between would be based on an outdated
// record. The wait is short, and giving up is no error, because the ledger itself refuses a step that is outdated.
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

// isPullAboutToChange reports whether the ledger has a step that a record lacks, and the pull can be expected to apply it soon.
func (svc *Service) isPullAboutToChange(rec record.Record) bool {
	inLedger, _, err := svc.cfg.Replica.Handoff(rec.LedgerID())
	if err != nil {
		return false
	}
	return inLedger.Head != rec.Head && svc.cfg.Replica.Writable() == nil
}

// A request is one step that a user wants to take, with what they have entered for it.
type request struct {
	by    domain.Actor
	rec   record.Record
	act   ledger.Act
	input referral.StepInput
	// together holds the steps that the user takes for relatives at the same time. It is nil for a single step.
	together families.PlannedActs
}

// checkInput returns an Invalid error that names every field of the input that does not fit the step.
func (req request) checkInput() error {
	return domain.JoinFieldErrors(req.input.Check(req.act.String(), req.rec.Handoff)...)
}

// newRow returns the outbox row of the step, still without its body.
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

// QueueAct checks that a step of a handoff is possible now, and writes it to the outbox. The caller has checked the user's right.
func (svc *Service) QueueAct(tx domain.Tx, by domain.Actor, rec record.Record, act ledger.Act, input referral.StepInput) error {
	return svc.QueueActWith(tx, by, rec, act, input, nil)
}

// QueueActWith is QueueAct for a step that is taken together with steps for relatives.
// Those count in the check whether the step parts a child from their carer.
func (svc *Service) QueueActWith(
	tx domain.Tx, by domain.Actor, rec record.Record, act ledger.Act, input referral.StepInput, together families.PlannedActs,
) error {
	req := request{by: by, rec: rec, act: act, input: input, together: together}
	queued, hasQueued, err := outbox.PendingAct(tx, rec.ID)
	if err != nil {
		return err
	}

	// Three rare steps would fail the ordinary checks below although they are allowed, so they are handled first.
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

// checkMayFollow refuses a step while an earlier one of its handoff waits in the outbox, unless the new step takes the handoff back.
func checkMayFollow(queued outbox.Row, act ledger.Act) error {
	if queued.LedgerAct() == act {
		return domain.Conflict.Because("this is on its way to the ledger already")
	}
	if !queued.YieldsTo(act) {
		return domain.Conflict.Because("%s is on its way to the ledger; wait for its answer", queued.Act)
	}
	return nil
}

// checkStep refuses a step that is not possible at the handoff's current stage, or whose input is not valid.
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

// dropIfBlocking rejects an unsent step that could wait for ever, so that the step that takes the handoff back can be sent.
func (svc *Service) dropIfBlocking(tx domain.Tx, queued outbox.Row) error {
	// A restored node cannot know whether it sent the step before it lost its disk.
	// The outbox's DropTakenBack decides that once the node has caught up with the ledger.
	if !queued.MayWaitForEver() || svc.cfg.Replica.Restored.Load() {
		return nil
	}
	return svc.cfg.Outbox.Reject(tx, queued, "taken back before it was sent")
}

// queueStep writes a checked step and its message to the outbox. The step may wait days for the ledger,
// so the worker, the departure and the arrival that it names are stored at once.
func (svc *Service) queueStep(tx domain.Tx, req request) error {
	if req.input.Worker != "" {
		if err := svc.assignWorker(tx, req.by, req.rec, req.input.Worker); err != nil {
			return err
		}
	}
	if req.act == ledger.Depart {
		if err := record.SetDeparture(tx, req.rec.ID, svc.cfg.Records.Now()); err != nil {
			return err
		}
	}
	message, err := svc.messageOf(tx, req)
	if err != nil {
		return err
	}
	// When two balai merge, only the files move, so no arrival of a person is recorded.
	if req.act == ledger.Receive && !req.rec.Merger {
		if err := svc.recordArrival(tx, req.rec.ID, message); err != nil {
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

// assignWorker stores who will look after the person at this balai, and makes them the lead of the case if it has arrived.
// Otherwise package inbound makes them the lead when it stores the case file.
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
	// A handed-over case is only the stub of a person who is coming back. It gets its lead when the new file has arrived.
	if localCase.Lead == worker || localCase.State == domain.HandedOver {
		return nil
	}
	if err := svc.cfg.Authorizer.Check(tx, by, domain.Assign, &localCase); err != nil {
		return err
	}
	return svc.cfg.Cases.Entrust(tx, by.User, rec.Case, worker)
}

// messageOf returns the message that is sealed and sent with a step. It checks the day that the user has entered,
// and asks for a reason if the step parts a child from their carer.
func (svc *Service) messageOf(tx domain.Tx, req request) (record.Message, error) {
	message := record.NewMessage(req.act.String(), strings.TrimSpace(req.input.Text), req.input.Form)
	day, err := svc.dayOfMove(req, message)
	if err != nil {
		return message, err
	}
	message.Day = day
	// A move that is dated before the previous step of the journey is probably a mistake, so the user must confirm it.
	if !req.input.SureOfTime {
		move := journey.MoveTime{IsArrival: req.act == ledger.Receive, Day: req.input.Day}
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

// dayOfMove returns the day on which the person left or arrived, or "" if the step names none. Both balai count by that day.
func (svc *Service) dayOfMove(req request, message record.Message) (domain.Day, error) {
	day := req.input.Day
	today := svc.cfg.Today()
	if day == "" {
		// A handover may wait days for the network, so its message keeps the day on which it was written.
		if req.act == ledger.Receive && message.Said() {
			return today, nil
		}
		return "", nil
	}
	if day > today {
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "day", Words: "is in the future"})
	}
	if day < domain.DayOf(req.rec.EarliestEvent().In(svc.cfg.Zone)) {
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "day", Words: "is before the offer was made"})
	}
	return day, nil
}

// recordArrival takes a signed handover as the person's arrival, so that care can begin before the ledger has committed it.
func (svc *Service) recordArrival(tx domain.Tx, id domain.HandoffID, handover record.Message) error {
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	now := svc.cfg.Records.Now()
	// An earlier note of the arrival has the more exact time, unless either balai has since recorded that the person went back.
	isNewArrival := rec.Arrived.IsZero() || journey.FollowsReturn(rec.Handoff)
	arrived := rec.Arrived
	if isNewArrival {
		arrived = now
	}
	// If the handover names an earlier day, the person counts as having arrived at noon of that day.
	if handover.Day != "" && handover.Day < domain.DayOf(arrived.In(svc.cfg.Zone)) {
		arrived = handover.Day.In(svc.cfg.Zone).Add(12 * time.Hour).UTC()
	}
	// An arrival after a return is sent as a note, so that both balai add it to the person's earlier trips.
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

// stepBody returns the part of a step that the ledger stores unencrypted. Every member can read it, so it holds no free text.
func stepBody(req request, message record.Message) (*ledger.StepBody, error) {
	input := req.input
	body := &ledger.StepBody{Conditional: input.Conditional, Redirect: ledger.NodeID(input.Redirect)}
	if input.Reason != "" {
		// The ledger stores a reason as its position in the act's list of reasons, counted from 1.
		body.Reason = uint8(1 + slices.Index(referral.ActReasons(req.act.String()), input.Reason))
	}
	if !input.Expected.IsZero() {
		body.Expected = ledger.At(input.Expected)
	}
	if req.act != ledger.Receive {
		return body, nil
	}
	// A "receive" signs the digests of the case file and of the handover record, so that neither can be disputed later.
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

// ReasonCode returns the code of the reason that the ledger stores as a number, or "" for the number 0.
func ReasonCode(act ledger.Act, number uint8) string {
	if number == 0 {
		return ""
	}
	codes := referral.ActReasons(act.String())
	if int(number) > len(codes) {
		// A newer release has sent a reason that this one does not know, so it is shown as "other".
		return "lainnya"
	}
	return codes[number-1]
}

// WriteLetter writes the official letter of a step. An incomplete letter does not block the step, and staff finish it later.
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

// departAgain records a departure after an earlier one was taken back. The ledger allows only one departure
// in a transfer, so this one goes to the other balai as a note.
func (svc *Service) departAgain(tx domain.Tx, req request) error {
	if err := req.checkInput(); err != nil {
		return err
	}
	message, err := svc.messageOf(tx, req)
	if err != nil {
		return err
	}
	return svc.cfg.SendDeparture(tx, req.rec, message)
}

// confirmsRestoredRow reports whether a user takes a handoff back with the very step that came back from a backup as undecided.
// Repeating the step is their decision that it is still to be sent.
func confirmsRestoredRow(act ledger.Act, queued outbox.Row) bool {
	isSameUndecidedStep := queued.State == outbox.Undecided && queued.LedgerAct() == act
	return isSameUndecidedStep && outbox.TakesBack(act)
}

// resumeRestoredRow lets the outbox send a row that came back from a backup.
func (svc *Service) resumeRestoredRow(tx domain.Tx, row outbox.Row) error {
	row.State = outbox.Pending
	tx.After(svc.cfg.Outbox.Wake)
	return outbox.Put(tx, row)
}

// withdrawQueuedOffer withdraws an offer that the ledger has not answered. An offer that was never sent ends at once.
// Otherwise a withdrawal is queued. It carries no message, because the destination may never see the offer.
func (svc *Service) withdrawQueuedOffer(tx domain.Tx, req request) error {
	queuedRows, err := outbox.PendingOf(tx, outbox.OfHandoff(req.rec.ID))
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
			// A signed offer may still reach the ledger. The withdrawal names it as its predecessor, which voids it.
			withdrawal.Prev = queued.Proposal().Hash()
			continue
		}
		// An unsigned offer was never sent, unless this node was restored and sent it before it lost its disk.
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

// dropUnsentOffer ends an offer that was withdrawn before it left this node, which also thaws its case.
func (svc *Service) dropUnsentOffer(tx domain.Tx, req request, offer outbox.Row) error {
	// An offer that was withdrawn as a mistake must not count as a referral in the monthly figures.
	withdrawn := referral.Handoff{Stage: ledger.Withdrawn.String(), Reason: req.input.Reason}
	if withdrawn.WasSentInError() {
		if err := record.UncountOffer(tx, req.rec, svc.cfg.Zone); err != nil {
			return err
		}
	}
	return svc.cfg.Outbox.Reject(tx, offer, "withdrawn before it was sent")
}
