package notes

import (
	"errors"
	"slices"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

const (
	// kindNoteAgain is a note that is said again, with its place among those of its author.
	kindNoteAgain peerqueue.Kind = "handoff note again"

	noteStalled peerqueue.Outcome = "stalled" // a Delivery: the other node keeps saying "not yet"
)

type noteAgain struct {
	record.NoteMessage
	Before []string `json:"before,omitempty"` // IDs of the notes that its author wrote later

	Returned bool `json:"returned,omitempty"` // its recipient wrote it: see relearn.go
	Outdated bool `json:"outdated,omitempty"` // with Returned: its recipient has recorded a later move
}

func (svc *Service) join() {
	svc.post = svc.cfg.Courier.Join("notes", openNotes{svc})
	stalled := func(tx domain.Tx, m peerqueue.Message) error { return svc.recordDelivery(tx, m, noteStalled) }
	peerqueue.Handle(svc.post, kindNote, peerqueue.Handler[record.NoteMessage]{
		Receive: svc.receiveNote, Done: svc.recordDelivery, Stalled: stalled,
	})
	peerqueue.Handle(svc.post, kindEarlyReturn, peerqueue.Handler[noteAgain]{
		Receive: svc.receiveNoteAgain, Done: svc.recordDelivery, Stalled: stalled,
	})
	peerqueue.Handle(svc.post, kindNoteAgain, peerqueue.Handler[noteAgain]{
		Receive: svc.receiveNoteAgain, Done: svc.noteAgainDone,
		Stalled: func(tx domain.Tx, m peerqueue.Message) error { return svc.noteAgainDone(tx, m, noteStalled) },
	})
}

// openNotes are the notes of this balai on handoffs that are under way, ended lately or differ from the paper.
type openNotes struct{ *Service }

func (svc openNotes) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	now, err := svc.cfg.Replica.Now()
	if err != nil {
		return nil, err
	}
	err = record.Each(tx, func(r record.Record) (bool, error) {
		if r.Erased || r.Held == "" || r.HasEnded() && r.Unreconciled.IsZero() && domain.Since(now, r.Ended) > svc.cfg.KeepSealed {
			return true, nil
		}
		p, err := record.LoadCorrespondence(tx, r)
		if slices.ContainsFunc(p.Notes, func(n referral.HandoffNote) bool { return n.By == svc.cfg.Balai || isReturnable(r, n) }) {
			open = append(open, peerqueue.OpenItem{With: r.Other(), ID: string(r.ID)})
		}
		return true, err
	})
	return open, err
}

// notesToRepeat returns no notes if the person was erased here. If they have a secret that the offer did not name, it blanks
// all notes but those that take a move back, tell of a return or follow one, and these lose their words.
func notesToRepeat(tx domain.Tx, id domain.HandoffID) (rec record.Record, p record.Correspondence, err error) {
	if rec, err = record.Need(tx, id); err != nil {
		return rec, p, err
	}
	if p, err = record.LoadCorrespondence(tx, rec); err != nil || !rec.KeepsNotes(p) {
		return rec, record.Correspondence{}, err
	}
	if rec.Case == "" {
		return rec, p, nil
	}
	var c domain.Case
	found, err := domain.CasesTable.Get(tx, rec.Case, rec.Case, &c)
	if !found {
		return rec, record.Correspondence{}, err
	}
	if p.HasUntoldSecret(c) {
		p.Notes = onlyTakingBack(p.Notes)
	}
	return rec, p, err
}

// onlyTakingBack keeps each note at its index, by which messages name it.
func onlyTakingBack(notes []referral.HandoffNote) []referral.HandoffNote {
	kept := make([]referral.HandoffNote, len(notes))
	isAfterSlip := false
	for i, n := range notes {
		isAfterSlip = isAfterSlip || endsMove(n.Kind)
		if !isAfterSlip || !n.Kind.TellsWhereabouts() {
			continue
		}
		if n.Text != "" {
			n.Text = "-" // an arrival needs one
		}
		kept[i] = n
	}
	return kept
}

func (svc openNotes) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	rec, p, err := notesToRepeat(tx, domain.HandoffID(t.ID))
	if err != nil || len(p.Notes) == 0 {
		return err
	}
	if err := svc.returnNotes(tx, rec); err != nil { // first, or a dispute that is long settled would count again
		return err
	}
	for i, n := range p.Notes {
		permit, refused := svc.releaseNote(tx, rec, n.Kind)
		if refused != nil && disclosure.ObstacleIn(refused) == 0 {
			return refused
		}
		if refused != nil || n.By != svc.cfg.Balai {
			continue
		}
		again := noteAgain{NoteMessage: p.NoteMessage(rec, i)}
		for later := i + 1; later < len(p.Notes); later++ {
			if p.Notes[later].By == n.By && p.NoteID(later) != "" {
				again.Before = append(again.Before, p.NoteID(later))
			}
		}
		m := noteLetter(rec, i, again.NoteMessage)
		m.Kind, m.ID, m.Body = kindNoteAgain, "", again
		if isEarlyReturn(rec, n) {
			err = svc.sendEarlyReturn(tx, permit, m, again)
		} else {
			err = svc.post.Send(tx, permit, m)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// End has nothing to do: the courier ends the notes that are on their way, and nobody waits for the others.
func (openNotes) End(domain.Tx, peerqueue.OpenItem) error { return nil }

func (svc *Service) noteAgainDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	if m.Ref == "" { // a returned note
		return nil
	}
	return svc.recordDelivery(tx, m, outcome)
}

// receiveNoteAgain stores a note that was lost here, in front of those that its author wrote later.
func (svc *Service) receiveNoteAgain(tx domain.Tx, from domain.BalaiCode, m noteAgain) error {
	if m.Returned {
		return svc.receiveReturned(tx, from, m)
	}
	load := func() (rec record.Record, p record.Correspondence, err error) {
		if domain.IsID(string(m.Handoff)) {
			rec, _, err = record.Load(tx, m.Handoff)
		}
		if err == nil && rec.ID != "" {
			p, err = record.LoadCorrespondence(tx, rec)
		}
		return rec, p, err
	}
	rec, p, err := load()
	if err != nil || rec.Erased || p.IndexOf(from, m.NoteMessage) >= 0 || p.HasWithoutID(from, m.NoteMessage) {
		return err
	}
	if err := svc.receiveNote(tx, from, m.NoteMessage); errors.Is(err, domain.NotFound) {
		return nil // the case was erased, which a refusal would tell
	} else if err != nil {
		return err
	}
	if rec, p, err = load(); err != nil {
		return err
	}
	// Only the notes of that balai change places, because messages name ours by their index.
	at := len(p.Notes) - 1
	for i := at - 1; i >= 0; i-- {
		if p.Notes[i].By == from && slices.Contains(m.Before, p.NoteID(i)) {
			p.Notes[i], p.Notes[at], p.NoteIDs[i], p.NoteIDs[at] = p.Notes[at], p.Notes[i], p.NoteIDs[at], p.NoteIDs[i]
			at = i
		}
	}
	if planned := (referral.Handoff{Notes: p.Notes}).LastNote(referral.NotePlanned); m.Kind == referral.NotePlanned {
		rec.Planned = planned.When
	}
	if err := record.PutCorrespondence(tx, rec, p); err != nil {
		return err
	}
	return record.Put(tx, rec)
}
