package handoff

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/loop"
	"serasi/replication/ledger"
)

// reasonWord is the code behind a number in the ledger.
func reasonWord(act ledger.Act, n uint8) string {
	if list := referral.ActReasons(act.String()); n > 0 && int(n) <= len(list) {
		return list[n-1]
	}
	if n > 0 {
		return "lainnya" // of a newer program
	}
	return ""
}

// gates says which action of the permission table each act is.
var gates = map[ledger.Act]casework.Action{
	ledger.Answer:        casework.Offer,
	ledger.Withdraw:      casework.Offer,
	ledger.Depart:        casework.Offer,
	ledger.Cancel:        casework.Offer,
	ledger.Close:         casework.Offer,
	ledger.Accept:        casework.Answer,
	ledger.Wait:          casework.Answer,
	ledger.Ask:           casework.Answer,
	ledger.Decline:       casework.Answer,
	ledger.Redirect:      casework.Answer,
	ledger.ConfirmCancel: casework.Answer,
	ledger.Start:         casework.Answer,
	ledger.Hold:          casework.Answer,
	ledger.Report:        casework.Answer,
	ledger.Receive:       casework.Arrive,
}

// Act takes a step of a handoff in the name of this balai. It is checked against
// what was pulled, written to the outbox, and takes effect when the ledger has
// it: until then the handoff that is returned shows it as Pending.
//
// A receive waits in the outbox until the file is here and checked. A withdraw
// of an offer that was never sent ends it at once.
//
// Nothing happens unless all of this holds:
//
//   - act is a step that people take (else Invalid)
//   - unless act takes back, the ledger of this node has not diverged and was heard since a restore (else Unavailable)
//   - the handoff is known here, and not secret to by (else NotFound)
//   - by has the right that gates names for the step (else Forbidden)
//   - unless the step only ends or protects, the person has not said "stop" (else Forbidden or Invalid)
//   - no other step of the handoff waits in the outbox, unless this one takes back (else Conflict)
//   - the table of moves allows the step to this balai now (else Conflict)
//   - for a receive, the file is not known to be lost (else Conflict)
//   - in is well formed, with its day and its worker (else Invalid with the fields)
//   - a step that parts a child from their carer states why (else Invalid with the field separation)
func (svc *Service) Act(ctx context.Context, by casework.Actor, id casework.HandoffID, act string, in referral.Said) (referral.Handoff, error) {
	return svc.act(ctx, by, id, act, in, func(*casework.Reader) error { return nil })
}

// act is Act with more to write in its transaction.
func (svc *Service) act(
	ctx context.Context, by casework.Actor, id casework.HandoffID, act string, in referral.Said, also func(*casework.Reader) error,
) (referral.Handoff, error) {
	a, ok := ledger.ParseAct(act)
	gate, mine := gates[a]
	if !ok || !mine {
		return referral.Handoff{}, casework.Invalid.Because("there is no such step of a handoff")
	}
	reader := by
	by.TakesBack = takesBack(a)
	if err := svc.writable(); err != nil && !by.TakesBack { // that waits in the outbox
		return referral.Handoff{}, err
	}
	if err := svc.waitUntilPulled(ctx, id); err != nil {
		return referral.Handoff{}, err
	}
	var out referral.Handoff
	end := svc.cfg.Step(id, "decide "+act)
	err := svc.cfg.WriteVia(ctx, by, gate, act, func(r *casework.Reader) error {
		rec, err := namedRecord(r, id)
		if err != nil {
			return err
		}
		if err := svc.open(r, by, gate, rec); err != nil {
			return err
		}
		if err := svc.mayTake(r, rec, a, strings.TrimSpace(in.Text) != ""); err != nil {
			return err
		}
		if err := svc.queueAct(r, by, rec, a, in); err != nil {
			return err
		}
		if err := also(r); err != nil {
			return err
		}
		if out, err = svc.view(r, by, id); err != nil {
			return err
		}
		if err := svc.writeLetter(r, by, out, act, in); err != nil || !by.TakesBack {
			return err
		}
		out, err = svc.viewAfterTakingBack(r, reader, rec)
		return err
	})
	end(err)
	if err != nil {
		return referral.Handoff{}, err
	}
	svc.cfg.Point("act.queued")
	return out, nil
}

// waitUntilPulled waits until Pull has applied what the local ledger knows of a handoff, so
// that nobody decides on an outdated view: the ledger answers a moment before Pull writes the
// effects. It waits only briefly; the ledger itself catches later conflicts.
func (svc *Service) waitUntilPulled(ctx context.Context, id casework.HandoffID) error {
	give, cancel := context.WithTimeout(ctx, pullWait)
	defer cancel()
	for {
		rec, err := svc.recordNow(id)
		if err != nil {
			return err
		}
		h, _, err := svc.ledgerHandoff(rec.id())
		if err != nil || h.Head == rec.Head || svc.writable() != nil || !loop.Pause(give, pullPoll, nil) {
			return ctx.Err()
		}
	}
}

// How long an act waits for the pull, and how often it looks.
const (
	pullWait = 3 * time.Second
	pullPoll = 20 * time.Millisecond
)

func (svc *Service) queueAct(tx casework.Tx, by casework.Actor, rec record, a ledger.Act, in referral.Said) error {
	return svc.queueActWith(tx, by, rec, a, in, nil)
}

// queueActWith is queueAct for a step that is taken together with others.
func (svc *Service) queueActWith(
	tx casework.Tx, by casework.Actor, rec record, a ledger.Act, in referral.Said, together plannedActs,
) error {
	waiting, busy, err := pendingAct(tx, rec.ID)
	if err != nil {
		return err
	}
	row := outRow{
		Queued: referral.Queued{Handoff: rec.ID, Act: a.String(), To: rec.other()}, Handle: rec.Handle,
		Prev: rec.Head, By: by.User, Staff: staffPseudonym(rec.Salt, by.User), Held: rec.Held,
	}
	switch {
	case busy && waiting.act() == a && waiting.State == Undecided && takesBack(a): // to say it again decides it
		waiting.State = Pending
		tx.After(svc.outbox.kick)
		return putOut(tx, waiting)
	case a == ledger.Withdraw && rec.Stage == stageQueued && rec.Box == referral.Out:
		return svc.withdrawQueued(tx, rec, row, in)
	case busy && waiting.act() == a:
		return casework.Conflict.Because("this is on its way to the ledger already")
	case busy && !waiting.yieldsTo(a):
		return casework.Conflict.Because("%s is on its way to the ledger; wait for its answer", waiting.Act)
	case a == ledger.Receive && rec.Packet == packetLost:
		return errLostThere
	case !slices.Contains(rec.asLedger().Actions(ledger.NodeID(svc.cfg.Balai)), a):
		return casework.Conflict.Because("%s is not possible now: the handoff is %s", a, rec.Stage)
	}
	if err := casework.Faulty(in.Check(a.String(), rec.Handoff)...); err != nil {
		return err
	}
	if busy && waiting.mayWaitForEver() && !svc.restored.Load() { // else see dropTakenBack
		if err := svc.reject(tx, waiting, "taken back before it was sent"); err != nil {
			return err
		}
	}
	if in.Worker != "" {
		if err := svc.entrust(tx, by, rec, in.Worker); err != nil {
			return err
		}
	}
	w, err := svc.messageOf(tx, by, rec, a, in, together)
	if err != nil {
		return err
	}
	row.HasWord = w.said()
	if row.Step, err = stepOf(in, a, rec, w); err != nil {
		return err
	}
	if err := svc.enqueue(tx, &row); err != nil || !row.HasWord {
		return err
	}
	return svc.putMessage(tx, row, w)
}

// messageOf returns what goes sealed with a step.
func (svc *Service) messageOf(
	tx casework.Tx, by casework.Actor, rec record, a ledger.Act, in referral.Said, together plannedActs,
) (message, error) {
	w := newMessage(a.String(), strings.TrimSpace(in.Text), in.Form)
	if err := svc.setMessageDay(&w, in.Day, a, rec); err != nil {
		return w, err
	}
	parted, err := svc.checkSeparation(tx, by, rec, a, in, together)
	if err != nil {
		return w, err
	}
	if err := svc.storeSeparations(tx, rec, &w, parted); err != nil {
		return w, err
	}
	return w, checkPayloadSize(w)
}

// setMessageDay puts into w the day on which the person left or arrived: both balai count by
// it. A handover that waits for the network keeps the day on which it was written.
func (svc *Service) setMessageDay(w *message, day casework.Day, a ledger.Act, rec record) error {
	today := svc.cfg.Today()
	switch {
	case day == "" && a == ledger.Receive && w.said():
		day = today
	case day > today:
		return casework.Faulty(casework.Fault{Field: "day", Words: "is in the future"})
	case day != "" && day < casework.DayOf(rec.Created.In(svc.cfg.Zone)):
		return casework.Faulty(casework.Fault{Field: "day", Words: "is before the offer was made"})
	}
	w.Day = day
	return nil
}

// arrivalTime is when the receiving balai says that the person arrived, or the ledger's time
// if that day is impossible.
func (svc *Service) arrivalTime(rec record, talk []referral.Remark, at time.Time) time.Time {
	day := casework.DayOf(at.In(svc.cfg.Zone))
	for _, r := range talk {
		if r.Act == ledger.Receive.String() && r.By == rec.To && r.Day != "" && r.Day < day && r.Day >= casework.DayOf(rec.Created.In(svc.cfg.Zone)) {
			return r.Day.In(svc.cfg.Zone).Add(12 * time.Hour)
		}
	}
	return at
}

// entrust notes who looks after the person at this balai. A case that is still on its
// way gets its worker when it is here.
func (svc *Service) entrust(tx casework.Tx, by casework.Actor, rec record, worker casework.UserID) error {
	_, faults, err := casework.MayWork(tx, "worker", worker, true)
	if err := errors.Join(casework.Faulty(faults...), err); err != nil {
		return err
	}
	rec.Worker = worker
	if err := putRecord(tx, rec); err != nil || rec.Case == "" {
		return err
	}
	c, err := casework.CaseOf(tx, rec.Case)
	if err != nil || c.Lead == worker || c.State == casework.HandedOver { // it comes back: see adopt
		return err
	}
	if err := svc.cfg.Gate.Check(tx, by, casework.Assign, &c); err != nil {
		return err
	}
	return svc.cfg.Cases.Entrust(tx, by.User, rec.Case, worker)
}

// withdrawQueued withdraws an offer that the ledger has not answered. An unsent offer ends
// here. A sent one may still reach the ledger, so the withdrawal names it as its predecessor,
// which voids it. The withdrawal carries no message, because there may be nobody to read it.
func (svc *Service) withdrawQueued(tx casework.Tx, rec record, row outRow, in referral.Said) error {
	rows, err := pendingOf(tx, ofHandoff(rec.ID))
	if err != nil {
		return err
	}
	if err := casework.Faulty(in.Check(ledger.Withdraw.String(), rec.Handoff)...); err != nil {
		return err
	}
	for _, r := range slices.Backward(rows) {
		switch {
		case r.act() == ledger.Withdraw:
			return casework.Conflict.Because("this is on its way to the ledger already")
		case r.Offer != nil && r.stored():
			row.Prev = r.proposal().Hash()
		case r.Offer != nil && !svc.restored.Load(): // else see dropTakenBack
			return svc.reject(tx, r, "withdrawn before it was sent")
		}
	}
	if row.Step, err = stepOf(in, ledger.Withdraw, rec, message{}); err != nil {
		return err
	}
	return svc.enqueue(tx, &row)
}

// stepOf makes the terms of an act. The record of a handover is named by the
// digest of the words that carry it.
func stepOf(in referral.Said, a ledger.Act, rec record, w message) (*ledger.StepBody, error) {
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

// writeLetter writes the letter of an act. An incomplete letter does not block the act: people
// finish it later.
func (svc *Service) writeLetter(tx casework.Tx, by casework.Actor, h referral.Handoff, act string, said referral.Said) error {
	if svc.cfg.Letters == nil {
		return nil
	}
	err := svc.cfg.Letters().Along(tx, by, h, act, said)
	if kind, _ := casework.Explain(err); err != nil && kind != casework.Internal {
		svc.cfg.Log.Info("the letter of a step is not signed yet", "handoff", h.ID, "act", act, "why", kind)
		return nil
	}
	if err != nil {
		return fmt.Errorf("write the letter of %s: %w", act, err)
	}
	return nil
}
