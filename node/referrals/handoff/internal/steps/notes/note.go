package notes

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

const (
	kindNote peerqueue.Kind = "handoff note"

	maxNotes = 20 // of one kind, by one balai, on one handoff
)

var ErrNoteNotNow = domain.Conflict.Because("this note is not possible now: look at the handoff again")

// releaseNote asks whether a note may leave. Where the person is, like the handover, is told to the other
// balai whatever they have said since.
func (svc *Service) releaseNote(tx domain.Tx, rec record.Record, kind referral.NoteKind) (disclosure.DisclosurePermit, error) {
	switch {
	case rec.Case == "":
		return disclosure.WithoutCase(), nil
	case kind.TellsWhereabouts():
		return svc.cfg.Disclosure.ToCustodian(tx, rec.Case, rec.Other())
	}
	return disclosure.AuthorizeDisclosure(tx, rec.Case, disclosure.Balai(rec.Other(), ""), svc.cfg.Records.Now())
}

// PossibleNotes returns the kinds of notes that by may write now.
func (svc *Service) PossibleNotes(tx domain.Tx, by domain.Actor, rec record.Record, p record.Correspondence) []referral.NoteKind {
	by.StepUp = true // one more proof is asked for when the note is written
	return slices.DeleteFunc(slices.Clone(referral.NoteKinds), func(k referral.NoteKind) bool {
		if !rec.KeepsNotes(p) || !rec.MayAuthor(svc.cfg.Balai, k) || !rec.NoteFitsStage(tx, k) {
			return true
		}
		if endsMove(k) && checkNoHandover(tx, rec) != nil {
			return true
		}
		_, refused := svc.releaseNote(tx, rec, k)
		if refused != nil || svc.cfg.Permissions.MayRead(tx, by, rec) != nil {
			return true
		}
		return svc.cfg.Permissions.May(tx, by, rec.RightForNote(k), rec) != nil && !svc.MaySayBack(tx, by, rec, k)
	})
}

func (svc *Service) CheckOwnNote(tx domain.Tx, rec record.Record, n referral.HandoffNote) error {
	f := domain.Checker(n.Check())
	dayOf := func(t time.Time) domain.Day { return domain.DayOf(t.In(svc.cfg.Zone)) }
	planned, arrived := n.Kind == referral.NotePlanned, n.Kind == referral.NoteArrived
	isAfterDeadline := !rec.Deadline.IsZero() && n.When.After(rec.Deadline)
	isUnconfirmedArrival := arrived && !n.SureOfTime
	switch {
	case len(f) > 0:
	case !rec.MayAuthor(n.By, n.Kind) || !rec.NoteFitsStage(tx, n.Kind):
		return ErrNoteNotNow
	case planned && dayOf(n.When) < dayOf(n.At):
		f.Addf("when", "is on a day that has passed")
	case planned && isAfterDeadline:
		f.Addf("when", "is after the deadline for the arrival")
	case arrived && journey.IsInFuture(n.When, n.At):
		f.Addf("when", "is in the future")
	case arrived && dayOf(n.When) < dayOf(rec.EarliestEvent()):
		f.Addf("when", "is before the offer was made")
	case isUnconfirmedArrival && svc.isBeforePreviousStep(rec, n):
		return journey.ErrBeforePreviousStep
	}
	return domain.JoinFieldErrors(f...)
}

func (svc *Service) isBeforePreviousStep(rec record.Record, arrival referral.HandoffNote) bool {
	move := journey.MoveTime{IsArrival: true, At: arrival.When}
	return !move.StepAfter(rec.Shown(), arrival.At.In(svc.cfg.Zone)).IsZero()
}

func (svc *Service) SendNote(tx domain.Tx, rec record.Record, n referral.HandoffNote) error {
	if err := svc.checkEndsMove(tx, rec, n.Kind); err != nil {
		return err
	}
	return svc.send(tx, rec, n, nil)
}

// send stores and queues a note. departure is nil unless the note is one.
func (svc *Service) send(tx domain.Tx, rec record.Record, n referral.HandoffNote, departure *record.Message) error {
	permit, err := svc.releaseNote(tx, rec, n.Kind)
	if err != nil {
		return err
	}
	stampJourney(rec, &n)
	n.Delivery, n.SureOfTime = referral.NotePending, false // the confirmation is neither stored nor sent
	id := svc.cfg.NewID()
	own := move{HandoffNote: n}
	if n.Kind == referral.NoteDeparted && len(rec.Trips) > 0 {
		own.earlierStays = len(rec.Stays)
	}
	index, err := svc.storeNote(tx, rec, own, id)
	if err != nil {
		return err
	}
	if err := storeDeparture(tx, rec, n, departure); err != nil {
		return err
	}
	body := record.NoteMessage{NewHandoffNote: n.NewHandoffNote, Handoff: rec.ID, At: n.At, ID: id}
	body.Departure, body.EarlierStays = departure, own.earlierStays
	m := noteLetter(rec, index, body)
	if isEarlyReturn(rec, n) {
		return svc.sendEarlyReturn(tx, permit, m, noteAgain{NoteMessage: body})
	}
	return svc.queue(tx, permit, m)
}

func (svc *Service) queue(tx domain.Tx, permit disclosure.DisclosurePermit, m peerqueue.Message) error {
	err := svc.post.Send(tx, permit, m)
	if errors.Is(err, domain.Invalid) {
		return svc.recordDelivery(tx, m, peerqueue.Gone)
	}
	return err
}

// noteLetter is the message of the note with an index in the correspondence.
func noteLetter(rec record.Record, index int, m record.NoteMessage) peerqueue.Message {
	return peerqueue.Message{
		To:    rec.Other(),
		Kind:  kindNote,
		About: string(rec.ID),
		Owner: rec.Held,
		Ref:   fmt.Sprintf("%s %d", rec.ID, index),
		ID:    m.ID,
		Body:  m,
	}
}

func noteOf(m peerqueue.Message) (id domain.HandoffID, index int, err error) {
	if _, err := fmt.Sscan(m.Ref, &id, &index); err != nil {
		return id, 0, fmt.Errorf("read which note was sent: %w", err)
	}
	return id, index, nil
}

// storeNote appends a note to the correspondence and returns its index there.
func (svc *Service) storeNote(tx domain.Tx, rec record.Record, n move, id string) (index int, err error) {
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return 0, err
	}
	if !rec.KeepsNotes(p) {
		return 0, ErrNoteNotNow
	}
	left := maxNotes
	if n.Kind == referral.NoteReconciled { // one for each difference of either balai
		left *= 2
	}
	for _, earlier := range p.Notes {
		if earlier.By == n.By && earlier.Kind == n.Kind {
			left--
		}
	}
	if left <= 0 {
		return 0, domain.Conflict.Because("this handoff has too many notes of this kind")
	}
	switch n.When = n.When.UTC(); {
	case n.Kind == referral.NotePlanned:
		rec.Planned = n.When
	case n.Kind.TellsWhereabouts():
		if err := svc.followMove(tx, &rec, n); err != nil {
			return 0, err
		}
	case n.Kind == referral.NoteDiffers && rec.Unreconciled.IsZero():
		rec.Unreconciled = svc.cfg.Records.Now()
	case n.Kind == referral.NoteReconciled && n.By == svc.cfg.Balai: // no balai settles it for the other
		rec.Unreconciled = time.Time{}
	}
	p.Notes = append(p.Notes, n.HandoffNote)
	p.SetNoteID(len(p.Notes)-1, id)
	if err := record.PutCorrespondence(tx, rec, p); err != nil {
		return 0, err
	}
	return len(p.Notes) - 1, record.Put(tx, rec)
}

// receiveNote stores a note of the other end of a handoff.
func (svc *Service) receiveNote(tx domain.Tx, from domain.BalaiCode, m record.NoteMessage) error {
	if !domain.IsID(string(m.Handoff)) || len(m.Check()) > 0 || m.ID != "" && !domain.IsID(m.ID) {
		return ErrNoteNotNow
	}
	rec, found, err := record.Load(tx, m.Handoff)
	now := svc.cfg.Records.Now()
	switch {
	case err != nil:
		return err
	case !found: // a note may overtake the ledger
		return domain.Unavailable.Because("there is no such handoff")
	case from != rec.Other() || !rec.MayAuthor(from, m.Kind):
		return ErrNoteNotNow
	}
	if rec.Case != "" { // an older program erased cases without marking their handoffs
		if _, err := domain.CaseOf(tx, rec.Case); err != nil {
			return err
		}
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil || p.IndexOf(from, m) >= 0 {
		return err
	}
	if !rec.Erased && !rec.KeepsNotes(p) && (svc.cfg.Replica.Restored.Load() || rec.WantsPacket() || !rec.HasEnded()) {
		return domain.Unavailable.Because("there is no such handoff") // its letter was lost with a disk, and its file may still come
	}
	m.At = plausibleTime(m, rec, now)
	note := referral.HandoffNote{NewHandoffNote: m.NewHandoffNote, By: from, At: m.At.UTC()}
	if _, err := svc.storeNote(tx, rec, move{HandoffNote: note, earlierStays: m.EarlierStays}, m.ID); err != nil {
		return err
	}
	if err := storeDeparture(tx, rec, note, m.Departure); err != nil {
		return err
	}
	if err := svc.yieldToDispute(tx, rec.ID); err != nil {
		return err
	}
	return svc.cfg.Records.Audit(tx, domain.PrepareAnswer, "handoff note", rec)
}

// plausibleTime corrects the time of a note from a balai whose clock is off. Its moves keep their order.
func plausibleTime(m record.NoteMessage, rec record.Record, now time.Time) time.Time {
	switch {
	case m.At.Before(rec.Created) && m.Kind.TellsWhereabouts():
		return rec.Created
	case m.At.Before(rec.Created), m.At.After(now):
		return now
	}
	return m.At
}

// recordDelivery writes beside a note of this balai how its message ended.
func (svc *Service) recordDelivery(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	id, index, err := noteOf(m)
	if err != nil {
		return err
	}
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil || index >= len(p.Notes) { // forgotten meanwhile
		return err
	}
	// What was delivered is in doubt only if it did not stay. The refusal of an earlier release may tell of an erasure.
	if p.Notes[index].Delivery == string(peerqueue.Delivered) && (m.Kind == kindNote || outcome == peerqueue.Gone) {
		return nil
	}
	p.Notes[index].Delivery = string(outcome)
	return svc.putDeliveries(tx, rec, p)
}

// putDeliveries stores p, and notes in the row whether people must call the other balai.
func (svc *Service) putDeliveries(tx domain.Tx, rec record.Record, p record.Correspondence) error {
	unheard := false
	for _, n := range p.Notes {
		if n.By == svc.cfg.Balai && n.Delivery != referral.NotePending {
			unheard = n.Undelivered()
		}
	}
	if rec.UndeliveredSince.IsZero() != unheard {
		return record.PutCorrespondence(tx, rec, p)
	}
	if rec.UndeliveredSince = (time.Time{}); unheard {
		rec.UndeliveredSince = svc.cfg.Records.Now()
	}
	if err := record.PutCorrespondence(tx, rec, p); err != nil {
		return err
	}
	return record.Put(tx, rec)
}
