package notes

import (
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/handoff/internal/outbox"
	"serasi/node/handoff/internal/record"
	"serasi/replication/ledger"
)

var errHandoverSigned = casework.Conflict.Because("the handover is signed, and that is final; a new transfer brings the case back")

// checkTakesBack returns why a departure or an arrival cannot be taken back now. It is nil for any other kind of note.
func (svc *Service) checkTakesBack(tx casework.Tx, rec record.Record, kind referral.NoteKind) error {
	if !kind.TakesBack() {
		return nil
	}
	if follows, known := svc.cfg.FollowsTakingBack(rec.Other()); known && !follows {
		return casework.Conflict.Because(
			"%s runs an earlier release, which cannot follow this; phone it, and cancel the transfer if the person stays", rec.Other())
	}
	return checkNoHandover(tx, rec)
}

func checkNoHandover(tx casework.Tx, rec record.Record) error {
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

// followJourney applies a note about the departure or the arrival to the handoff and its case.
func (svc *Service) followJourney(tx casework.Tx, rec *record.Record, n referral.HandoffNote) error {
	if !rec.TakeJourneyNote(n) {
		return nil
	}
	switch n.Kind {
	case referral.NoteArrived:
		return record.BeginCare(tx, *rec, svc.cfg.Records.Now())
	case referral.NoteNotArrived:
		return record.EndCare(tx, *rec)
	}
	return nil
}

// yieldToDispute takes the arrival back if the sender had the person with it afterwards. The sender offers doses again only
// once it has this answer, so that they are never offered at both balai. A signed handover stands.
func (svc *Service) yieldToDispute(tx casework.Tx, id casework.HandoffID) error {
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

// SendDeparture tells of the true departure, after one was taken back. w has its record.
func (svc *Service) SendDeparture(tx casework.Tx, rec record.Record, w record.Message) error {
	note := referral.HandoffNote{By: svc.cfg.Balai, At: svc.cfg.Records.Now()}
	note.Kind, note.When = referral.NoteDeparted, note.At
	w.Family = record.Message{}.Family
	return svc.send(tx, rec, note, &w)
}

// storeDeparture puts the record of a departure where those from the ledger are. It may be nil.
func storeDeparture(tx casework.Tx, rec record.Record, n referral.HandoffNote, w *record.Message) error {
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
