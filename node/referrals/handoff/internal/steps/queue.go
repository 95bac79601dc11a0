package steps

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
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

// ReasonWord is the code behind a number in the ledger.
func ReasonWord(act ledger.Act, n uint8) string {
	if list := referral.ActReasons(act.String()); n > 0 && int(n) <= len(list) {
		return list[n-1]
	}
	if n > 0 {
		return "lainnya" // of a newer program
	}
	return ""
}

// WaitUntilPulled waits until Pull has applied what the local ledger knows of a handoff, so
// that nobody decides on an outdated view: the ledger answers a moment before Pull writes the
// effects. It waits only briefly; the ledger itself catches later conflicts.
func (svc *Service) WaitUntilPulled(ctx context.Context, id domain.HandoffID) error {
	give, cancel := context.WithTimeout(ctx, pullWait)
	defer cancel()
	for {
		rec, err := svc.cfg.Records.Get(id)
		if err != nil {
			return err
		}
		h, _, err := svc.cfg.Replica.Handoff(rec.LedgerID())
		if err != nil || h.Head == rec.Head || svc.cfg.Replica.Writable() != nil || !loop.Pause(give, pullPoll, nil) {
			return ctx.Err()
		}
	}
}

// How long an act waits for the pull, and how often it looks.
const (
	pullWait = 3 * time.Second
	pullPoll = 20 * time.Millisecond
)

func (svc *Service) QueueAct(tx domain.Tx, by domain.Actor, rec record.Record, a ledger.Act, in referral.Said) error {
	return svc.QueueActWith(tx, by, rec, a, in, nil)
}

// QueueActWith is QueueAct for a step that is taken together with others.
func (svc *Service) QueueActWith(
	tx domain.Tx, by domain.Actor, rec record.Record, a ledger.Act, in referral.Said, together families.PlannedActs,
) error {
	waiting, busy, err := outbox.PendingAct(tx, rec.ID)
	if err != nil {
		return err
	}
	row := outbox.Row{
		Queued: referral.Queued{Handoff: rec.ID, Act: a.String(), To: rec.Other()}, Handle: rec.Handle,
		Prev: rec.Head, By: by.User, Staff: outbox.StaffPseudonym(rec.Salt, by.User), Held: rec.Held,
	}
	switch {
	case a == ledger.Depart && rec.DepartsByNote():
		return svc.departAgain(tx, by, rec, in, together)
	case busy && waiting.LedgerAct() == a && waiting.State == outbox.Undecided && outbox.TakesBack(a): // to say it again decides it
		waiting.State = outbox.Pending
		tx.After(svc.cfg.Outbox.Kick)
		return outbox.Put(tx, waiting)
	case a == ledger.Withdraw && rec.Stage == record.StageQueued && rec.Box == referral.Out:
		return svc.withdrawQueued(tx, rec, row, in)
	case busy && waiting.LedgerAct() == a:
		return domain.Conflict.Because("this is on its way to the ledger already")
	case busy && !waiting.YieldsTo(a):
		return domain.Conflict.Because("%s is on its way to the ledger; wait for its answer", waiting.Act)
	case a == ledger.Receive && rec.Packet == record.PacketLost:
		return record.ErrLostThere
	case !slices.Contains(rec.AsLedger().Actions(ledger.NodeID(svc.cfg.Balai)), a):
		return domain.Conflict.Because("%s is not possible now: the handoff is %s", a, rec.Stage)
	}
	if err := domain.Faulty(in.Check(a.String(), rec.Handoff)...); err != nil {
		return err
	}
	if busy && waiting.MayWaitForEver() && !svc.cfg.Replica.Restored.Load() { // else see DropTakenBack
		if err := svc.cfg.Outbox.Reject(tx, waiting, "taken back before it was sent"); err != nil {
			return err
		}
	}
	if in.Worker != "" {
		if err := svc.entrust(tx, by, rec, in.Worker); err != nil {
			return err
		}
	}
	if err := svc.noteDeparture(tx, rec.ID, a); err != nil {
		return err
	}
	w, err := svc.messageOf(tx, by, rec, a, in, together)
	if err != nil {
		return err
	}
	if a == ledger.Receive && !rec.Merger { // nobody travels in a merger
		if err := svc.noteArrival(tx, rec.ID, w); err != nil {
			return err
		}
	}
	row.HasWord = w.Said()
	if row.Step, err = stepOf(in, a, rec, w); err != nil {
		return err
	}
	if err := svc.cfg.Outbox.Enqueue(tx, &row); err != nil || !row.HasWord {
		return err
	}
	return svc.cfg.Outbox.PutMessage(tx, row, w)
}

func (svc *Service) departAgain(tx domain.Tx, by domain.Actor, rec record.Record, in referral.Said,
	together families.PlannedActs) error {
	if err := domain.Faulty(in.Check(ledger.Depart.String(), rec.Handoff)...); err != nil {
		return err
	}
	w, err := svc.messageOf(tx, by, rec, ledger.Depart, in, together)
	if err != nil {
		return err
	}
	return svc.cfg.SendDeparture(tx, rec, w)
}

// noteDeparture keeps the time of a departure at once, because the step may wait days for a majority.
func (svc *Service) noteDeparture(tx domain.Tx, id domain.HandoffID, a ledger.Act) error {
	if a != ledger.Depart {
		return nil
	}
	return record.SetDeparture(tx, id, svc.cfg.Records.Now())
}

// noteArrival takes a signed handover as the arrival, because it may wait days for a majority. A note of the arrival
// is more exact, unless the handover names an earlier day, or either balai has recorded a return since.
func (svc *Service) noteArrival(tx domain.Tx, id domain.HandoffID, handover record.Message) error {
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	now := svc.cfg.Records.Now()
	hasReturned := len(rec.Trips)+len(rec.Stays) > 0
	isNew := rec.Arrived.IsZero() || journey.FollowsReturn(rec.Handoff)
	arrived := rec.Arrived
	if isNew {
		arrived = now
	}
	if day := handover.Day; day != "" && day < domain.DayOf(arrived.In(svc.cfg.Zone)) {
		arrived = day.In(svc.cfg.Zone).Add(12 * time.Hour).UTC()
	}
	if isNew && hasReturned {
		return svc.cfg.SendArrival(tx, rec, arrived, handover.Form["condition"])
	}
	rec.Arrived, rec.Journey.NotArrived = arrived, false
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	return record.BeginCare(tx, rec, now)
}

// messageOf returns what goes sealed with a step.
func (svc *Service) messageOf(
	tx domain.Tx, by domain.Actor, rec record.Record, a ledger.Act, in referral.Said, together families.PlannedActs,
) (record.Message, error) {
	w := record.NewMessage(a.String(), strings.TrimSpace(in.Text), in.Form)
	if err := svc.setMessageDay(&w, in.Day, a, rec); err != nil {
		return w, err
	}
	move := journey.MoveTime{IsArrival: a == ledger.Receive, Day: in.Day}
	if !in.SureOfTime && !move.StepAfter(rec.Shown(), svc.cfg.Records.Now().In(svc.cfg.Zone)).IsZero() {
		return w, journey.ErrBeforePreviousStep
	}
	parted, err := svc.cfg.Families.CheckSeparation(tx, by, rec, a, in, together)
	if err != nil {
		return w, err
	}
	if err := svc.cfg.Families.StoreSeparations(tx, rec, &w, parted); err != nil {
		return w, err
	}
	return w, envelope.CheckPayloadSize(w)
}

// setMessageDay puts into w the day on which the person left or arrived: both balai count by
// it. A handover that waits for the network keeps the day on which it was written.
func (svc *Service) setMessageDay(w *record.Message, day domain.Day, a ledger.Act, rec record.Record) error {
	today := svc.cfg.Today()
	switch {
	case day == "" && a == ledger.Receive && w.Said():
		day = today
	case day > today:
		return domain.Faulty(domain.Fault{Field: "day", Words: "is in the future"})
	case day != "" && day < domain.DayOf(rec.EarliestEvent().In(svc.cfg.Zone)):
		return domain.Faulty(domain.Fault{Field: "day", Words: "is before the offer was made"})
	}
	w.Day = day
	return nil
}

// entrust notes who looks after the person at this balai. A case that is still on its
// way gets its worker when it is here.
func (svc *Service) entrust(tx domain.Tx, by domain.Actor, rec record.Record, worker domain.UserID) error {
	_, faults, err := domain.MayWork(tx, "worker", worker, true)
	if err := errors.Join(domain.Faulty(faults...), err); err != nil {
		return err
	}
	rec.Worker = worker
	if err := record.Put(tx, rec); err != nil || rec.Case == "" {
		return err
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if err != nil || c.Lead == worker || c.State == domain.HandedOver { // it comes back: see adopt
		return err
	}
	if err := svc.cfg.Gate.Check(tx, by, domain.Assign, &c); err != nil {
		return err
	}
	return svc.cfg.Cases.Entrust(tx, by.User, rec.Case, worker)
}

// withdrawQueued withdraws an offer that the ledger has not answered. An unsent offer ends
// here. A sent one may still reach the ledger, so the withdrawal names it as its predecessor,
// which voids it. The withdrawal carries no message, because there may be nobody to read it.
func (svc *Service) withdrawQueued(tx domain.Tx, rec record.Record, row outbox.Row, in referral.Said) error {
	rows, err := outbox.PendingOf(tx, outbox.OfHandoff(rec.ID))
	if err != nil {
		return err
	}
	if err := domain.Faulty(in.Check(ledger.Withdraw.String(), rec.Handoff)...); err != nil {
		return err
	}
	for _, r := range slices.Backward(rows) {
		switch {
		case r.LedgerAct() == ledger.Withdraw:
			return domain.Conflict.Because("this is on its way to the ledger already")
		case r.Offer != nil && r.IsStored():
			row.Prev = r.Proposal().Hash()
		case r.Offer != nil && !svc.cfg.Replica.Restored.Load(): // else see DropTakenBack
			if (referral.Handoff{Stage: ledger.Withdrawn.String(), Reason: in.Reason}).WasSentInError() {
				if err := record.UncountOffer(tx, rec, svc.cfg.Zone); err != nil {
					return err
				}
			}
			return svc.cfg.Outbox.Reject(tx, r, "withdrawn before it was sent")
		}
	}
	if row.Step, err = stepOf(in, ledger.Withdraw, rec, record.Message{}); err != nil {
		return err
	}
	return svc.cfg.Outbox.Enqueue(tx, &row)
}

// stepOf makes the terms of an act. The record of a handover is named by the
// digest of the words that carry it.
func stepOf(in referral.Said, a ledger.Act, rec record.Record, w record.Message) (*ledger.StepBody, error) {
	b := &ledger.StepBody{Conditional: in.Conditional, Redirect: ledger.NodeID(in.Redirect)}
	if in.Reason != "" {
		b.Reason = uint8(1 + slices.Index(referral.ActReasons(a.String()), in.Reason))
	}
	if !in.Expected.IsZero() {
		b.Expected = ledger.At(in.Expected)
	}
	if a == ledger.Receive {
		b.Content = rec.Content
		if len(in.Form) > 0 {
			text, err := json.Marshal(w)
			if err != nil {
				return nil, fmt.Errorf("encode the handover record: %w", err)
			}
			b.Record = sha256.Sum256(text)
		}
	}
	return b, nil
}

// WriteLetter writes the letter of an act. An incomplete letter does not block the act: people
// finish it later.
func (svc *Service) WriteLetter(tx domain.Tx, by domain.Actor, h referral.Handoff, act string, said referral.Said) error {
	if svc.cfg.Letters == nil {
		return nil
	}
	err := svc.cfg.Letters().Along(tx, by, h, act, said)
	if kind, _ := domain.Explain(err); err != nil && kind != domain.Internal {
		svc.cfg.Log.Info("the letter of a step is not signed yet", "handoff", h.ID, "act", act, "why", kind)
		return nil
	}
	if err != nil {
		return fmt.Errorf("write the letter of %s: %w", act, err)
	}
	return nil
}
