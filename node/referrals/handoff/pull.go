package handoff

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// ErrDiverged means that this node's copy of the ledger contradicts the events that the node has already applied, for example because its
// files were exchanged. No case can be transferred or edited until an admin has found out which is right.
var ErrDiverged = errors.New("handoff: the ledger here is not the one that was followed")

// ErrBehind means that this node's copy of the ledger is being rebuilt, and does not yet reach the last event that the
// node has applied. Nothing is lost, and the error ends once the copy has caught up.
var ErrBehind = errors.New("handoff: the ledger here is behind what was followed")

// Pull applies all new events of the ledger to the local transfers, referrals and cases. A stored cursor names the last event that was
// applied. It advances in the same transaction as the effects, so a crash neither skips an event nor applies one twice.
//
// Run calls Pull, and only one call may run at a time. The error is ErrDiverged, ErrBehind, or one of the store or the ledger.
func (svc *Service) Pull(ctx context.Context) error {
	for {
		cursor, err := svc.replica.CursorNow()
		if err != nil {
			return err
		}
		if mismatch := svc.checkCursor(cursor); mismatch != nil {
			// The ledger may lack this node's last applied event because it was rebuilt from older data after a disaster.
			// The cursor then goes back to the last event that the old and the new ledger share.
			rewound, err := svc.rewindCursor(ctx, cursor)
			if !rewound {
				return errors.Join(mismatch, err)
			}
			continue
		}
		events, err := svc.cfg.Ledger.Since(cursor.N, replica.PullBatch)
		if err != nil {
			return fmt.Errorf("read events after %d: %w", cursor.N, err)
		}
		if len(events) == 0 {
			return svc.finishPull(ctx, cursor)
		}
		svc.cfg.FailPoint("pull.before")
		if events, err = svc.pullBatch(ctx, cursor, events); err != nil {
			return err
		}
		svc.cfg.FailPoint("pull.after")
		if slices.ContainsFunc(events, mayLiftRefusal) {
			svc.retryAll()
		}
	}
}

// finishPull runs when all ledger events are applied, because only then can the local cases be checked against the ledger.
func (svc *Service) finishPull(ctx context.Context, cursor replica.Cursor) error {
	if svc.replica.Restored.Load() {
		return svc.finishRestore(ctx, cursor)
	}
	// forgetPast deletes what was kept of a ledger that has since been rebuilt.
	// Correcting the cases that contradict the ledger does not depend on that, so it runs even if forgetPast fails.
	forgetErr := svc.forgetPast(ctx)
	alignErr := svc.alignIfNeeded(ctx)
	return errors.Join(forgetErr, alignErr)
}

// mayLiftRefusal reports whether the ledger may now accept commands that it refused before the event.
// That is so when a balai becomes an active member, or when a new version of the ledger's rules comes into force.
func mayLiftRefusal(event ledger.Event) bool {
	return slices.Contains([]ledger.Act{ledger.Activate, ledger.Renew, ledger.Resume, ledger.Switch}, event.Act)
}

// checkCursor returns nil if this node's copy of the ledger contains the last event that the node has applied (the cursor).
// It also records whether the two contradict each other, and when the ledger's newest event arrived.
func (svc *Service) checkCursor(cursor replica.Cursor) error {
	var newest uint64
	var hashAtCursor ledger.Hash
	var hasCursorEvent bool
	now := svc.moment()
	err := svc.cfg.Ledger.View(func(view ledger.View) error {
		newest, _, _ = view.Head()
		svc.newestEvent.Store(newest)
		svc.lease.notice(newest, now)
		hashAtCursor, hasCursorEvent = view.HashAt(cursor.N)
		return nil
	})
	if err != nil {
		return fmt.Errorf("read the ledger: %w", err)
	}
	if cursor.N == 0 {
		// This node has applied no event yet, so the ledger cannot contradict it.
		return nil
	}
	if !hasCursorEvent || newest < cursor.N {
		return fmt.Errorf("%w: event %d of %d", ErrBehind, newest, cursor.N)
	}
	if hashAtCursor != cursor.Hash {
		svc.replica.Diverged.Store(true)
		return fmt.Errorf("%w: event %d", ErrDiverged, cursor.N)
	}
	svc.replica.Diverged.Store(false)
	return nil
}

// A pulledEvent is an event of the ledger together with everything that is needed to apply it.
// All of that is read and decrypted beforehand, so that the write transaction stays short.
type pulledEvent struct {
	ledger.Event
	// command is the signed command that caused the event. It is zero if the ledger made the event itself, as for a missed deadline.
	command ledger.Command
	// step is the body of the command, if the command is a later step of a transfer or referral, such as "accept".
	step ledger.StepBody
	// handoff is the ledger's current state of the event's transfer or referral, which may already include later events.
	handoff ledger.Handoff

	// payload is the encrypted text that the other balai sent with the event. openPayload decrypts it into summary or message.
	payload []byte
	summary *record.SealedOffer
	message *record.Message
	// messageDigest is the SHA-256 of the decrypted message.
	// The command that completes a transfer signs this digest, which proves what the handover form said.
	messageDigest ledger.Hash
	// isUnreadable is true if the event has a payload that could not be decrypted.
	isUnreadable bool
	// isPayloadDeleted is true if the event had a payload, which the ledger has deleted since the transfer or referral ended.
	isPayloadDeleted bool

	// foundCase is the local case that the event is about, if no stored transfer leads to it and findCases had to search for it.
	foundCase domain.CaseID
}

// handoffID returns the id of the transfer or referral that the event is about.
func (event pulledEvent) handoffID() domain.HandoffID {
	return domain.HandoffID(event.handoff.ID.String())
}

// eventsACommit limits how many events of this balai's handoffs one transaction applies, because staff wait for the store meanwhile.
const eventsACommit = 32

// pullBatch applies the first events of a batch, and stores the last of them as the new cursor in the same transaction.
// It returns those events.
func (svc *Service) pullBatch(ctx context.Context, from replica.Cursor, batch []ledger.Event) ([]ledger.Event, error) {
	events, err := svc.relevantEvents(batch)
	if err != nil {
		return nil, err
	}
	if len(events) == eventsACommit {
		lastRelevant := events[len(events)-1].N
		batch = batch[:1+slices.IndexFunc(batch, func(e ledger.Event) bool { return e.N == lastRelevant })]
	}
	if err := svc.cfg.Store.View(func(tx domain.Tx) error { return svc.findCases(tx, events) }); err != nil {
		return nil, err
	}
	keys := svc.sealKeys.Keys()
	for i := range events {
		svc.openPayload(keys, &events[i])
	}

	var endSpans []func(error)
	for _, event := range events {
		if event.Subject.Kind == ledger.OfHandoff {
			id := domain.HandoffID(event.Subject.ID().String())
			endSpans = append(endSpans, svc.cfg.TraceStep(id, "follow "+event.Act.String()))
		}
	}
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		// If a concurrent call of Pull has applied events since this batch was read, writing it could move the cursor backwards.
		current, err := replica.LoadCursor(tx)
		if err != nil {
			return err
		}
		if current != from {
			return fmt.Errorf("the cursor moved from %d to %d meanwhile", from.N, current.N)
		}
		for _, event := range events {
			if err := svc.applyEvent(tx, event); err != nil {
				return fmt.Errorf("event %d, %s: %w", event.N, event.Act, err)
			}
		}
		// The last event of the whole batch is stored as applied, so events that concern only other balai are not read again.
		last := batch[len(batch)-1]
		next := replica.Cursor{N: last.N, Hash: last.Hash, Pulled: ledger.At(svc.records.Now())}
		return replica.CursorRow.Put(tx, next)
	})
	for _, endSpan := range endSpans {
		endSpan(err)
	}
	return batch, err
}

// relevantEvents returns the first eventsACommit events that concern this balai, each with the data that it needs from the ledger.
func (svc *Service) relevantEvents(batch []ledger.Event) ([]pulledEvent, error) {
	self := ledger.NodeID(svc.cfg.Balai)
	var relevant []pulledEvent
	err := svc.cfg.Ledger.View(func(view ledger.View) error {
		for _, raw := range batch {
			event, err := decodeEvent(view, raw)
			if err != nil {
				return err
			}
			if !event.concerns(self) {
				continue
			}
			// A payload is encrypted for its recipient, so this node loads only those that the other balai has sent, and not its own.
			isFromOtherEnd := event.Subject.Kind == ledger.OfHandoff && event.Actor != self
			if isFromOtherEnd && !event.command.Payload.IsZero() {
				event.payload = view.Payload(event.handoff.ID, event.N)
				event.isPayloadDeleted = len(event.payload) == 0
			}
			relevant = append(relevant, event)
			if len(relevant) == eventsACommit {
				return nil
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the ledger: %w", err)
	}
	return relevant, nil
}

// decodeEvent returns a ledger event with its decoded command, and the current state of its transfer or referral if it has one.
func decodeEvent(view ledger.View, raw ledger.Event) (pulledEvent, error) {
	event := pulledEvent{Event: raw}
	if raw.Subject.Kind == ledger.OfHandoff {
		event.handoff, _ = view.Handoff(raw.Subject.ID())
	}
	if raw.Derived() {
		// The ledger made this event by itself when a deadline passed, so it has no command.
		return event, nil
	}
	command, err := raw.Command()
	if err != nil {
		return event, fmt.Errorf("event %d: %w", raw.N, err)
	}
	event.command = command
	if step, isStep := command.Body.(*ledger.StepBody); isStep {
		event.step = *step
	}
	return event, nil
}

// concerns reports whether the ledger event may affect the given balai's data. A node skips all other events.
func (event pulledEvent) concerns(balai ledger.NodeID) bool {
	switch event.Subject.Kind {
	case ledger.OfHandoff:
		isSourceOrDestination := event.handoff.Side(balai) != 0
		return isSourceOrDestination
	case ledger.OfCase:
		// The event reassigns a case to another balai without a transfer, and any balai may hold a copy of that case.
		return true
	default:
		// A balai needs the events of its own commands to stop resending them.
		// SetBack corrects the ledger's clock, which may change any balai's deadlines.
		return event.Actor == balai || event.Act == ledger.SetBack
	}
}

// openPayload decrypts the case summary or message that the other balai sent with an event. If that fails, for example because the key
// was lost with a disk, the event is still applied, and staff see a placeholder until the text has been sent again.
func (svc *Service) openPayload(keys envelope.Keyring, event *pulledEvent) {
	if len(event.payload) == 0 {
		return
	}
	// The encryption does not prove who sent a payload. The ledger has verified the signature of the command,
	// and the command names the payload's digest, so this comparison proves the sender.
	if sha256.Sum256(event.payload) != event.command.Payload {
		event.isUnreadable = true
		return
	}
	if err := svc.decryptPayload(keys, event); err != nil {
		svc.cfg.Log.Warn("what came with an event does not open", "event", event.N, "handoff", event.handoff.ID, "err", err)
		event.isUnreadable = true
	}
}

// decryptPayload decrypts an event's payload: into event.summary if the event offers a case, and otherwise into event.message.
// If it fails, it sets neither.
func (svc *Service) decryptPayload(keys envelope.Keyring, event *pulledEvent) error {
	address := svc.replica.AddressOf(event.handoff.ID, domain.BalaiCode(event.Actor), svc.cfg.Balai, event.Act.String())
	if event.Act == ledger.Offer {
		address.Part = packet.PartSummary
		var summary record.SealedOffer
		if _, err := envelope.OpenText(event.payload, keys, address, &summary); err != nil {
			return err
		}
		event.summary = &summary
		return nil
	}
	var message record.Message
	text, err := envelope.OpenText(event.payload, keys, address, &message)
	if err != nil {
		return err
	}
	event.message = &message
	event.messageDigest = sha256.Sum256(text)
	return nil
}
