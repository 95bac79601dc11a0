package handoff

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// findCases sets caseSeen in the events that name a case by its handle alone: a reassignment, and
// a transfer from here that this node has forgotten.
func (svc *Service) findCases(tx domain.Tx, events []pulledEvent) (err error) {
	seen := map[ledger.ID]domain.CaseID{}
	for i, s := range events {
		var handle ledger.ID
		switch {
		case s.Act == ledger.Approve:
		case s.Subject.Kind == ledger.OfCase:
			handle = s.Subject.ID()
		case !s.h.Case.IsZero() && s.h.Side(ledger.NodeID(svc.cfg.Balai)) != ledger.Destination:
			if _, known, err := record.Load(tx, domain.HandoffID(s.h.ID.String())); err != nil {
				return err
			} else if !known {
				handle = s.h.Case
			}
		}
		if _, done := seen[handle]; !done && !handle.IsZero() {
			if seen[handle], err = svc.records.CaseOf(tx, handle.String()); err != nil {
				return err
			}
		}
		events[i].caseSeen = seen[handle]
	}
	return nil
}

// ErrDiverged means that the ledger of this node does not contain what effects
// were written from before: its disk was exchanged, or its history was. No
// handoff and no edit is possible until people have found out which is true.
var ErrDiverged = errors.New("handoff: the ledger here is not the one that was followed")

// ErrBehind means that the ledger of this node has not yet come as far as it was
// followed before, because it is being rebuilt. Nothing is lost: wait.
var ErrBehind = errors.New("handoff: the ledger here is behind what was followed")

// Pull writes the effects of all events since the cursor. Effects and cursor go
// into one transaction, so a crash loses nothing and doubles nothing. Run calls
// it; only one call may run at a time. The error is ErrDiverged, ErrBehind, or
// one of the store or the ledger.
func (svc *Service) Pull(ctx context.Context) error {
	for {
		at, err := svc.replica.CursorNow()
		if err != nil {
			return err
		}
		if err := svc.sameHistory(at); err != nil {
			turned, also := svc.rewindCursor(ctx, at)
			if !turned {
				return errors.Join(err, also)
			}
			continue
		}
		events, err := svc.cfg.Ledger.Since(at.N, replica.PullBatch)
		if err != nil {
			return fmt.Errorf("read events after %d: %w", at.N, err)
		}
		if len(events) == 0 {
			return svc.finishRestore(ctx, at)
		}
		svc.cfg.Point("pull.before")
		if err := svc.pullBatch(ctx, at, events); err != nil {
			return err
		}
		svc.cfg.Point("pull.after")
		if slices.ContainsFunc(events, mayLiftRefusal) {
			svc.retryAll()
		}
	}
}

// mayLiftRefusal reports whether an event brings a balai back or puts a ledger version in force.
func mayLiftRefusal(e ledger.Event) bool {
	return e.Act == ledger.Activate || e.Act == ledger.Renew || e.Act == ledger.Resume || e.Act == ledger.Switch
}

// sameHistory compares the ledger with the cursor.
func (svc *Service) sameHistory(at replica.Cursor) error {
	var hash ledger.Hash
	var known bool
	var head uint64
	err := svc.cfg.Ledger.View(func(v ledger.View) error {
		var last ledger.Time
		head, _, last = v.Head()
		svc.noteNews(at, head, last)
		hash, known = v.HashAt(at.N)
		return nil
	})
	switch {
	case err != nil:
		return fmt.Errorf("read the ledger: %w", err)
	case at.N == 0:
		return nil
	case !known || head < at.N:
		return fmt.Errorf("%w: event %d of %d", ErrBehind, head, at.N)
	case hash != at.Hash:
		svc.replica.Diverged.Store(true)
		return fmt.Errorf("%w: event %d", ErrDiverged, at.N)
	}
	svc.replica.Diverged.Store(false)
	return nil
}

// pulledEvent is one event with all that its effect needs, read and opened before the
// transaction.
type pulledEvent struct {
	ledger.Event
	cmd     ledger.Command // zero for events of the clock
	h       ledger.Handoff // as the ledger has it now, perhaps later than the event
	step    ledger.StepBody
	payload []byte
	summary *record.SealedOffer
	message *record.Message
	digest  ledger.Hash // of the text of message
	closed  bool        // the payload did not open

	caseSeen domain.CaseID // see findCases
}

func (svc *Service) pullBatch(ctx context.Context, at replica.Cursor, events []ledger.Event) error {
	ours, err := svc.relevantEvents(events)
	if err != nil {
		return err
	}
	if err := svc.cfg.Store.View(func(tx domain.Tx) error { return svc.findCases(tx, ours) }); err != nil {
		return err
	}
	keys := svc.sealKeys.Keys()
	for i := range ours {
		svc.openPayload(keys, &ours[i])
	}
	last := events[len(events)-1]
	var ends []func(error)
	for _, s := range ours {
		if s.Subject.Kind == ledger.OfHandoff {
			ends = append(ends, svc.cfg.Step(domain.HandoffID(s.Subject.ID().String()), "follow "+s.Act.String()))
		}
	}
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		now, err := replica.LoadCursor(tx)
		if err != nil {
			return err
		}
		if now != at {
			return fmt.Errorf("the cursor moved from %d to %d meanwhile", at.N, now.N)
		}
		for _, s := range ours {
			if err := svc.applyEvent(tx, s); err != nil {
				return fmt.Errorf("event %d, %s: %w", s.N, s.Act, err)
			}
		}
		return tx.Put(table.Settings, domain.NodeOwner, replica.CursorRow, replica.Cursor{
			N: last.N, Hash: last.Hash, Pulled: ledger.At(svc.records.Now()),
		})
	})
	for _, end := range ends {
		end(err)
	}
	return err
}

// relevantEvents picks the events that concern this balai and copies what they need out
// of the ledger in one short view.
func (svc *Service) relevantEvents(events []ledger.Event) (ours []pulledEvent, err error) {
	self := ledger.NodeID(svc.cfg.Balai)
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		for _, e := range events {
			s := pulledEvent{Event: e}
			if !e.Derived() {
				if s.cmd, err = e.Command(); err != nil {
					return fmt.Errorf("event %d: %w", e.N, err)
				}
				if b, ok := s.cmd.Body.(*ledger.StepBody); ok {
					s.step = *b
				}
			}
			switch e.Subject.Kind {
			case ledger.OfHandoff:
				s.h, _ = v.Handoff(e.Subject.ID())
				if s.h.Side(self) == 0 {
					continue
				}
				if e.Actor != self && !s.cmd.Payload.IsZero() {
					s.payload = v.Payload(s.h.ID, e.N)
				}
			case ledger.OfCase:
			default:
				if e.Actor != self && e.Act != ledger.SetBack {
					continue
				}
			}
			ours = append(ours, s)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the ledger: %w", err)
	}
	return ours, nil
}

// openPayload opens what the other side sealed. HPKE proves no sender: that is
// why the ledger has checked the signature first, and the digest is checked
// here. What does not open, because its key died with an old disk, leaves a gap
// that people see.
func (svc *Service) openPayload(keys envelope.Keyring, s *pulledEvent) {
	if len(s.payload) == 0 {
		return
	}
	if sha256.Sum256(s.payload) != s.cmd.Payload {
		s.closed = true
		return
	}
	at := svc.replica.AddressOf(s.h.ID, domain.BalaiCode(s.Actor), svc.cfg.Balai, s.Act.String())
	var err error
	if s.Act == ledger.Offer {
		at.Part, s.summary = packet.PartSummary, new(record.SealedOffer)
		_, err = envelope.OpenText(s.payload, keys, at, s.summary)
	} else {
		var text []byte
		s.message = new(record.Message)
		text, err = envelope.OpenText(s.payload, keys, at, s.message)
		s.digest = sha256.Sum256(text)
	}
	if err != nil {
		svc.cfg.Log.Warn("what came with an event does not open", "event", s.N, "handoff", s.h.ID, "err", err)
		s.summary, s.message, s.closed = nil, nil, true
	}
}
