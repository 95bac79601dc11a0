package handoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/courier"
	"serasi/replication/ledger"
)

const (
	kindNote courier.Kind = "handoff note"

	maxNotes = 20 // of one kind, by one balai, on one handoff
)

// noteMessage is a note on the wire.
type noteMessage struct {
	referral.NewHandoffNote
	Handoff casework.HandoffID `json:"handoff"`
	At      time.Time          `json:"at"`
	ID      string             `json:"id,omitempty"` // earlier releases give none
}

var errNoteNotNow = casework.Conflict.Because("this note is not possible now: look at the handoff again")

// AddNote writes a note on a handoff and queues it for the other balai. It needs no network.
// The error is Invalid with the fields, NotFound, Forbidden, or Conflict if the note is not
// possible now.
func (svc *Service) AddNote(
	ctx context.Context, by casework.Actor, id casework.HandoffID, in referral.NewHandoffNote,
) (referral.Handoff, error) {
	note := referral.HandoffNote{NewHandoffNote: in, By: svc.cfg.Balai, At: svc.now()}
	if in.Kind == referral.NoteArrived && in.When.IsZero() {
		note.When = note.At
	}
	return svc.writeAndShow(ctx, by, casework.PrepareAnswer, "handoff note", id, func(r *casework.Reader, rec record) error {
		act := rec.noteGate(in.Kind)
		r.Line.Act = string(act)
		if err := svc.openToRead(r, by, rec); err != nil {
			return err
		}
		if err := cmp.Or(svc.may(r, by, act, rec), svc.checkOwnNote(rec, note)); err != nil {
			return err
		}
		return svc.sendNote(r, rec, note)
	})
}

// releaseNote asks whether a note may leave. An arrival, like the handover, is told to the balai that
// still answers for the person, whatever they have said since.
func (svc *Service) releaseNote(tx casework.Tx, rec record, kind referral.NoteKind) (standing.Release, error) {
	switch {
	case rec.Case == "":
		return standing.WithoutCase(), nil
	case kind == referral.NoteArrived:
		return svc.toCustodian(tx, rec.Case, rec.other())
	}
	return standing.MayLeave(tx, rec.Case, standing.Balai(rec.other(), ""), svc.now())
}

// noteGate is the right that a note takes.
func (r record) noteGate(kind referral.NoteKind) casework.Action {
	switch {
	case kind == referral.NoteReconciled && r.Case == "":
		return casework.Answer
	case kind == referral.NoteReconciled:
		return casework.Offer
	case kind == referral.NoteArrived || r.Case == "":
		return casework.PrepareAnswer
	}
	return casework.PrepareOffer
}

// mayAuthor reports whether a kind of note on r can come from a balai.
func (r record) mayAuthor(balai casework.BalaiCode, kind referral.NoteKind) bool {
	switch kind {
	case referral.NotePlanned:
		return r.Kind == referral.Transfer && balai == r.From
	case referral.NoteArrived:
		return r.Kind == referral.Transfer && balai == r.To
	}
	return balai == r.From || balai == r.To
}

// noteFitsStage reports whether this balai has reason to write a kind of note now. The notes of
// the other balai are not held to it: they may have been on their way for days.
func (r record) noteFitsStage(kind referral.NoteKind) bool {
	switch stage := r.asLedger().Stage; kind {
	case referral.NotePlanned:
		return stage == ledger.Accepted && r.Arrived.IsZero()
	case referral.NoteArrived:
		return stage == ledger.Accepted || stage == ledger.Departed || stage == ledger.Cancelling
	case referral.NoteReconciled:
		return !r.Unreconciled.IsZero()
	}
	return r.Stage != stageQueued && r.Stage != stageRejected
}

// keepsNotes reports whether notes on r would lie under a key that is still to be shredded, and
// behind known secrecy groups.
func (r record) keepsNotes(p correspondence) bool {
	return !r.Erased && r.Held != "" && (r.Case != "" || p.Summary != nil)
}

// possibleNotes returns the kinds of notes that by may write now.
func (svc *Service) possibleNotes(tx casework.Tx, by casework.Actor, rec record, p correspondence) []referral.NoteKind {
	by.StepUp = true // one more proof is asked for when the note is written
	return slices.DeleteFunc(slices.Clone(referral.NoteKinds), func(k referral.NoteKind) bool {
		if !rec.keepsNotes(p) || !rec.mayAuthor(svc.cfg.Balai, k) || !rec.noteFitsStage(k) {
			return true
		}
		_, refused := svc.releaseNote(tx, rec, k)
		return refused != nil || svc.mayRead(tx, by, rec) != nil || svc.may(tx, by, rec.noteGate(k), rec) != nil
	})
}

func (svc *Service) checkOwnNote(rec record, n referral.HandoffNote) error {
	f := casework.Checker(n.Check())
	dayOf := func(t time.Time) casework.Day { return casework.DayOf(t.In(svc.cfg.Zone)) }
	switch planned, arrived := n.Kind == referral.NotePlanned, n.Kind == referral.NoteArrived; {
	case len(f) > 0:
	case !rec.mayAuthor(n.By, n.Kind) || !rec.noteFitsStage(n.Kind):
		return errNoteNotNow
	case planned && dayOf(n.When) < dayOf(n.At):
		f.Addf("when", "is on a day that has passed")
	case planned && !rec.Deadline.IsZero() && n.When.After(rec.Deadline):
		f.Addf("when", "is after the deadline for the arrival")
	case arrived && n.When.After(n.At.Add(5*time.Minute)): // a wall clock may be a little ahead
		f.Addf("when", "is in the future")
	case arrived && dayOf(n.When) < dayOf(rec.Created):
		f.Addf("when", "is before the offer was made")
	}
	return casework.Faulty(f...)
}

func (svc *Service) sendNote(tx casework.Tx, rec record, n referral.HandoffNote) error {
	release, err := svc.releaseNote(tx, rec, n.Kind)
	if err != nil {
		return err
	}
	n.Delivery = referral.NotePending
	id := svc.cfg.NewID()
	index, err := svc.storeNote(tx, rec, n, id)
	if err != nil {
		return err
	}
	m := noteLetter(rec, index, noteMessage{n.NewHandoffNote, rec.ID, n.At, id})
	if err = svc.post.Send(tx, release, m); errors.Is(err, casework.Invalid) {
		return svc.recordDelivery(tx, m, courier.Gone)
	}
	return err
}

// noteLetter is the message of the note with an index in the correspondence.
func noteLetter(rec record, index int, m noteMessage) courier.Message {
	return courier.Message{
		To:    rec.other(),
		Kind:  kindNote,
		About: string(rec.ID),
		Owner: rec.Held,
		Ref:   fmt.Sprintf("%s %d", rec.ID, index),
		ID:    m.ID,
		Body:  m,
	}
}

func noteOf(m courier.Message) (id casework.HandoffID, index int, err error) {
	if _, err := fmt.Sscan(m.Ref, &id, &index); err != nil {
		return id, 0, fmt.Errorf("read which note was sent: %w", err)
	}
	return id, index, nil
}

// storeNote appends a note to the correspondence and returns its index there.
func (svc *Service) storeNote(tx casework.Tx, rec record, n referral.HandoffNote, id string) (index int, err error) {
	p, err := loadCorrespondence(tx, rec)
	if err != nil {
		return 0, err
	}
	if !rec.keepsNotes(p) {
		return 0, errNoteNotNow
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
		return 0, casework.Conflict.Because("this handoff has too many notes of this kind")
	}
	switch n.When = n.When.UTC(); {
	case n.Kind == referral.NotePlanned:
		rec.Planned = n.When
	case n.Kind == referral.NoteArrived:
		rec.Arrived = n.When
	case n.Kind == referral.NoteDiffers && rec.Unreconciled.IsZero():
		rec.Unreconciled = svc.now()
	case n.Kind == referral.NoteReconciled && n.By == svc.cfg.Balai: // no balai settles it for the other
		rec.Unreconciled = time.Time{}
	}
	p.Notes = append(p.Notes, n)
	p.setNoteID(len(p.Notes)-1, id)
	return len(p.Notes) - 1, errors.Join(putCorrespondence(tx, rec, p), putRecord(tx, rec))
}

// receiveNote stores a note of the other end of a handoff.
func (svc *Service) receiveNote(tx casework.Tx, from casework.BalaiCode, m noteMessage) error {
	if !casework.IsID(string(m.Handoff)) || len(m.Check()) > 0 || m.ID != "" && !casework.IsID(m.ID) {
		return errNoteNotNow
	}
	rec, found, err := loadRecord(tx, m.Handoff)
	now := svc.now()
	switch {
	case err != nil:
		return err
	case !found: // a note may overtake the ledger
		return casework.Unavailable.Because("there is no such handoff")
	case from != rec.other() || !rec.mayAuthor(from, m.Kind):
		return errNoteNotNow
	}
	if rec.Case != "" { // an older program erased cases without marking their handoffs
		if _, err := casework.CaseOf(tx, rec.Case); err != nil {
			return err
		}
	}
	p, err := loadCorrespondence(tx, rec)
	if err != nil || p.indexOf(from, m) >= 0 {
		return err
	}
	if !rec.Erased && !rec.keepsNotes(p) && (svc.restored.Load() || rec.wantsPacket() || !rec.ended()) {
		return casework.Unavailable.Because("there is no such handoff") // its letter was lost with a disk, and its file may still come
	}
	if m.At.After(now) || m.At.Before(rec.Created) {
		m.At = now
	}
	note := referral.HandoffNote{NewHandoffNote: m.NewHandoffNote, By: from, At: m.At.UTC()}
	if _, err := svc.storeNote(tx, rec, note, m.ID); err != nil {
		return err
	}
	return svc.audit(tx, casework.PrepareAnswer, "handoff note", rec)
}

// recordDelivery writes beside a note of this balai how its message ended.
func (svc *Service) recordDelivery(tx casework.Tx, m courier.Message, outcome courier.Outcome) error {
	id, index, err := noteOf(m)
	if err != nil {
		return err
	}
	rec, err := needRecord(tx, id)
	if err != nil {
		return err
	}
	p, err := loadCorrespondence(tx, rec)
	if err != nil || index >= len(p.Notes) { // forgotten meanwhile
		return err
	}
	// What was delivered is in doubt only if it did not stay. The refusal of an earlier release may tell of an erasure.
	if p.Notes[index].Delivery == string(courier.Delivered) && (m.Kind == kindNote || outcome == courier.Gone) {
		return nil
	}
	p.Notes[index].Delivery = string(outcome)
	return svc.putDeliveries(tx, rec, p)
}

// putDeliveries stores p, and notes in the row whether people must call the other balai.
func (svc *Service) putDeliveries(tx casework.Tx, rec record, p correspondence) error {
	unheard := false
	for _, n := range p.Notes {
		if n.By == svc.cfg.Balai && n.Delivery != referral.NotePending {
			unheard = n.Undelivered()
		}
	}
	if rec.Unheard.IsZero() != unheard {
		return putCorrespondence(tx, rec, p)
	}
	if rec.Unheard = (time.Time{}); unheard {
		rec.Unheard = svc.now()
	}
	return errors.Join(putCorrespondence(tx, rec, p), putRecord(tx, rec))
}

// clearNoteTimes removes what notes have left in the row, which outlives them.
func (r *record) clearNoteTimes() {
	r.Planned, r.Arrived, r.Unreconciled, r.Unheard = time.Time{}, time.Time{}, time.Time{}, time.Time{}
}

func markErased(tx casework.Tx, rec record) error {
	rec.Erased = true
	rec.clearNoteTimes()
	return putRecord(tx, rec)
}
