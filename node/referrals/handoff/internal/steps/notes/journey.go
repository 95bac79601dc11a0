package notes

import (
	"cmp"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

var errHandoverSigned = domain.Conflict.Because("the handover is signed, and that is final; a new transfer brings the case back")

// endsMove reports whether a note says that a departure or an arrival no longer holds. No such note follows a signed handover.
func endsMove(kind referral.NoteKind) bool { return kind.TakesBack() || kind == referral.NoteReturned }

// checkEndsMove returns why such a note cannot be written now. It is nil for any other kind of note.
func (svc *Service) checkEndsMove(tx domain.Tx, rec record.Record, kind referral.NoteKind) error {
	if !endsMove(kind) {
		return nil
	}
	return checkNoHandover(tx, rec)
}

func checkNoHandover(tx domain.Tx, rec record.Record) error {
	waiting, busy, err := outbox.PendingAct(tx, rec.ID)
	if busy && waiting.LedgerAct() == ledger.Receive {
		return errHandoverSigned
	}
	return err
}

// stampJourney keeps the notes of this balai in order, also if its clock was set back.
func stampJourney(rec record.Record, n *referral.HandoffNote) {
	last := rec.Journey.ArrivalTold
	if rec.Box == referral.Out {
		last = rec.Journey.DepartureTold
	}
	if n.Kind.TellsWhereabouts() && !n.At.After(last) {
		n.At = last.Add(time.Nanosecond)
	}
}

// A move is a note about where the person is, with what only its message knows.
type move struct {
	referral.HandoffNote
	earlierStays int // of a departure: see record.Journey

	// mayBeOutdated is set for a note of this balai that comes back after a restore, if a later arrival may follow it.
	// The destination does not give up its copy of the case for such a note, because no later note could bring it back.
	mayBeOutdated bool
}

// followMove applies a move to the handoff and its case. The caller stores rec.
func (svc *Service) followMove(tx domain.Tx, rec *record.Record, m move) error {
	if m.Kind == referral.NoteDeparted && !m.At.Before(rec.Journey.DepartureTold) {
		rec.Journey.EarlierStays = max(0, m.earlierStays)
	}
	if !rec.TakeJourneyNote(m.HandoffNote) {
		return nil
	}
	if err := svc.followInCase(tx, rec, m); err != nil {
		return err
	}
	// The move may have been on its way while a new transfer took over the journey.
	successor, isReplaced, err := record.Successor(tx, *rec)
	if err != nil || !isReplaced {
		return err
	}
	if err := svc.followMove(tx, &successor, m); err != nil {
		return err
	}
	return record.Put(tx, successor)
}

func (svc *Service) followInCase(tx domain.Tx, rec *record.Record, m move) error {
	now, isOwn := svc.cfg.Records.Now(), m.By == svc.cfg.Balai
	saysHere := m.Kind == referral.NoteReturned || m.Kind == referral.NoteStillHere
	switch {
	case rec.Box == referral.Out && rec.HasFailed():
		return svc.followAtSenderAfterEnd(tx, rec)
	case rec.Box == referral.Out && isOwn && saysHere:
		return record.Settle(tx, *rec, now)
	case rec.Box == referral.Out || !isOwn: // the destination keeps the bed and the chart until its own staff say otherwise
		return nil
	case m.Kind == referral.NoteArrived:
		return record.BeginCare(tx, *rec, now)
	case rec.CareContinues() && !m.mayBeOutdated:
		return svc.cfg.ReleaseCopy(tx, rec)
	case rec.HasEnded():
		return nil
	case m.Kind == referral.NoteReturned:
		return svc.endStay(tx, *rec)
	}
	return record.EndCare(tx, *rec)
}

func (svc *Service) followAtSenderAfterEnd(tx domain.Tx, rec *record.Record) error {
	wasInCare := rec.CareContinues()
	if err := record.FollowAfterEnd(tx, rec, svc.cfg.Records.Now()); err != nil {
		return err
	}
	if !wasInCare || rec.CareContinues() {
		return nil
	}
	return svc.cfg.FollowDocuments(tx, rec)
}

// endStay ends the bed and the doses of somebody who has left the destination of an open transfer. The file stays.
func (svc *Service) endStay(tx domain.Tx, rec record.Record) error {
	id, err := record.CaseInCare(tx, rec)
	if err != nil || id == "" {
		return err
	}
	if err := svc.cfg.EndStay(tx, id); err != nil {
		return err
	}
	return record.EndCare(tx, rec)
}

// yieldToDispute takes the arrival back if the sender had the person with it afterwards. The sender offers doses again only
// once it has this answer, so that they are never offered at both balai. A signed handover stands.
func (svc *Service) yieldToDispute(tx domain.Tx, id domain.HandoffID) error {
	rec, err := record.Need(tx, id)
	if err != nil || rec.Box != referral.In || rec.Disputed.IsZero() || rec.HasEnded() {
		return err
	}
	const clockMargin = 15 * time.Minute
	if rec.Arrived.After(rec.Disputed.Add(clockMargin)) || checkNoHandover(tx, rec) != nil {
		rec.Disputed = time.Time{}
		return record.Put(tx, rec)
	}
	if rec.Case != "" {
		if err := caseload.NoteCareEnded(tx, rec.Case, svc.cfg.Records.Now()); err != nil {
			return err
		}
	}
	answer := referral.HandoffNote{By: svc.cfg.Balai, At: svc.cfg.Records.Now()}
	answer.Kind = referral.NoteNotArrived
	return svc.SendNote(tx, rec, answer)
}

// SendArrival tells of the arrival that a handover stands for after a return. The sender would otherwise learn of it only
// from the ledger, which may lack a majority for days.
func (svc *Service) SendArrival(tx domain.Tx, rec record.Record, at time.Time, condition string) error {
	note := referral.HandoffNote{By: svc.cfg.Balai, At: svc.cfg.Records.Now()}
	note.Kind, note.When, note.Text = referral.NoteArrived, at, cmp.Or(condition, "-") // an arrival needs a text
	return svc.send(tx, rec, note, nil)
}

// SendDeparture tells of a departure that follows a return, or one that was taken back. w has its record.
func (svc *Service) SendDeparture(tx domain.Tx, rec record.Record, at time.Time, w record.Message) error {
	note := referral.HandoffNote{By: svc.cfg.Balai, At: svc.cfg.Records.Now()}
	note.Kind, note.When = referral.NoteDeparted, at
	w.Family = record.Message{}.Family
	return svc.send(tx, rec, note, &w)
}

// SendRefusedDeparture tells of a first departure that reached the ledger only after the transfer had failed.
// The destination would otherwise never learn that the person is on the road.
func (svc *Service) SendRefusedDeparture(tx domain.Tx, id domain.HandoffID) error {
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	isNewestMove := !rec.Departed.IsZero() && rec.Journey.DepartureTold.IsZero()
	mustTell := rec.HasFailed() && !rec.Erased && isNewestMove
	if !mustTell {
		return nil
	}
	note := referral.HandoffNote{By: svc.cfg.Balai, At: svc.cfg.Records.Now()}
	note.Kind, note.When = referral.NoteDeparted, rec.Departed
	err = svc.send(tx, rec, note, nil)
	if record.IsRefusal(err) { // the handoff takes no notes any more, and trying again cannot change that
		return nil
	}
	return err
}

// storeDeparture puts the record of a departure where those from the ledger are. It may be nil.
func storeDeparture(tx domain.Tx, rec record.Record, n referral.HandoffNote, w *record.Message) error {
	if n.Kind != referral.NoteDeparted || w == nil || !w.IsRemark() {
		return nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	remark := w.Remark(n.By, ledger.At(n.At))
	remark.Act = ledger.Depart.String()
	p.Talk = append(p.Talk, remark)
	return record.PutCorrespondence(tx, rec, p)
}
