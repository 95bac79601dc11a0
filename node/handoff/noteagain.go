package handoff

import (
	"errors"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
	"serasi/node/courier"
)

const (
	// kindNoteAgain is a note that is said again, with its place among those of its author. An
	// earlier release, which could not tell it from a new note, does not know the kind.
	kindNoteAgain courier.Kind = "handoff note again"

	// receiptLasts is how long an earlier release is sure to know a message that it has had.
	receiptLasts = 60 * 24 * time.Hour

	noteStalled courier.Outcome = "stalled" // a Delivery: the other node keeps saying "not yet"
)

type noteAgain struct {
	noteMessage
	Before []string `json:"before,omitempty"` // IDs of the notes that its author wrote later
}

func (svc *Service) joinCourier() {
	svc.post = svc.cfg.Courier.Join("notes", openNotes{svc})
	stalled := func(tx casework.Tx, m courier.Message) error { return svc.recordDelivery(tx, m, noteStalled) }
	courier.Handle(svc.post, kindNote, courier.Handler[noteMessage]{Receive: svc.receiveNote, Done: svc.recordDelivery, Stalled: stalled})
	courier.Handle(svc.post, kindNoteAgain, courier.Handler[noteAgain]{Receive: svc.receiveNoteAgain, Done: svc.noteAgainDone, Stalled: stalled})
	svc.joinAddenda()
	svc.joinDangers()
}

// noteID is empty for a note that an earlier release wrote or stored.
func (p correspondence) noteID(index int) string {
	if index < len(p.NoteIDs) {
		return p.NoteIDs[index]
	}
	return ""
}

func (p *correspondence) setNoteID(index int, id string) {
	for len(p.NoteIDs) <= index {
		p.NoteIDs = append(p.NoteIDs, "")
	}
	p.NoteIDs[index] = id
}

// indexOf finds the note with the ID of m, or returns -1.
func (p correspondence) indexOf(by casework.BalaiCode, m noteMessage) int {
	for i, n := range p.Notes {
		if n.By == by && m.ID != "" && p.noteID(i) == m.ID {
			return i
		}
	}
	return -1
}

// hasWithoutID reports whether m is here although one of the two ends has no ID for it. Its time
// may have been corrected here, or a name erased from its text, but hardly both.
func (p correspondence) hasWithoutID(by casework.BalaiCode, m noteMessage) bool {
	for i, n := range p.Notes {
		alike := n.By == by && n.Kind == m.Kind && n.When.Equal(m.When) && (n.At.Equal(m.At) || n.Text == m.Text && n.Escort == m.Escort)
		if alike && (m.ID == "" || p.noteID(i) == "") {
			return true
		}
	}
	return false
}

// openNotes are the notes of this balai on handoffs that are under way, ended lately or differ from the paper.
type openNotes struct{ *Service }

func (svc openNotes) Open(tx casework.Tx) (open []courier.Thing, err error) {
	now, err := svc.ledgerNow()
	if err != nil {
		return nil, err
	}
	err = eachRecord(tx, func(r record) (bool, error) {
		if r.Erased || r.Held == "" || r.ended() && r.Unreconciled.IsZero() && casework.Since(now, r.Ended) > svc.cfg.KeepSealed {
			return true, nil
		}
		p, err := loadCorrespondence(tx, r)
		if slices.ContainsFunc(p.Notes, func(n referral.HandoffNote) bool { return n.By == svc.cfg.Balai }) {
			open = append(open, courier.Thing{With: r.other(), ID: string(r.ID)})
		}
		return true, err
	})
	return open, err
}

// notesToRepeat returns no notes if the person was erased here, or has a secret that the offer did not name.
func notesToRepeat(tx casework.Tx, id casework.HandoffID) (rec record, p correspondence, err error) {
	if rec, err = needRecord(tx, id); err != nil {
		return rec, p, err
	}
	if p, err = loadCorrespondence(tx, rec); err != nil || !rec.keepsNotes(p) {
		return rec, correspondence{}, err
	}
	if rec.Case == "" {
		return rec, p, nil
	}
	var c casework.Case
	found, err := tx.Get(table.Cases, string(rec.Case), string(rec.Case), &c)
	if !found || p.hasUntoldSecret(c) {
		p = correspondence{}
	}
	return rec, p, err
}

func (p correspondence) noteMessage(rec record, index int) noteMessage {
	n := p.Notes[index]
	return noteMessage{n.NewHandoffNote, rec.ID, n.At, p.noteID(index)}
}

func (svc openNotes) Repeat(tx casework.Tx, t courier.Thing) error {
	rec, p, err := notesToRepeat(tx, casework.HandoffID(t.ID))
	for i, n := range p.Notes {
		release, refused := svc.releaseNote(tx, rec, n.Kind)
		if standing.ObstacleIn(refused) == 0 {
			err = errors.Join(err, refused)
		}
		if refused != nil || n.By != svc.cfg.Balai {
			continue
		}
		again := noteAgain{noteMessage: p.noteMessage(rec, i)}
		for later := i + 1; later < len(p.Notes); later++ {
			if p.Notes[later].By == n.By && p.noteID(later) != "" {
				again.Before = append(again.Before, p.noteID(later))
			}
		}
		m := noteLetter(rec, i, again.noteMessage)
		m.Kind, m.ID, m.Body = kindNoteAgain, "", again
		err = errors.Join(err, svc.post.Send(tx, release, m))
	}
	return err
}

// End has nothing to do: the courier ends the notes that are on their way, and nobody waits for the others.
func (openNotes) End(casework.Tx, courier.Thing) error { return nil }

// noteAgainDone gives an earlier release the first message once more, which it knows by its receipt.
func (svc *Service) noteAgainDone(tx casework.Tx, m courier.Message, outcome courier.Outcome) error {
	if outcome != courier.Unsupported {
		return svc.recordDelivery(tx, m, outcome)
	}
	id, index, err := noteOf(m)
	if err != nil {
		return err
	}
	rec, p, err := notesToRepeat(tx, id)
	if err != nil || p.noteID(index) == "" || casework.Elapsed(svc.now(), p.Notes[index].At) > receiptLasts {
		return err
	}
	release, err := svc.releaseNote(tx, rec, p.Notes[index].Kind)
	if standing.ObstacleIn(err) != 0 {
		return nil
	} else if err != nil {
		return err
	}
	if err := svc.post.Send(tx, release, noteLetter(rec, index, p.noteMessage(rec, index))); !errors.Is(err, casework.Invalid) {
		return err
	}
	return nil
}

// receiveNoteAgain stores a note that was lost here, in front of those that its author wrote later.
func (svc *Service) receiveNoteAgain(tx casework.Tx, from casework.BalaiCode, m noteAgain) error {
	load := func() (rec record, p correspondence, err error) {
		if casework.IsID(string(m.Handoff)) {
			rec, _, err = loadRecord(tx, m.Handoff)
		}
		if err == nil && rec.ID != "" {
			p, err = loadCorrespondence(tx, rec)
		}
		return rec, p, err
	}
	rec, p, err := load()
	if err != nil || rec.Erased || p.indexOf(from, m.noteMessage) >= 0 || p.hasWithoutID(from, m.noteMessage) {
		return err
	}
	if err := svc.receiveNote(tx, from, m.noteMessage); errors.Is(err, casework.NotFound) {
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
		if p.Notes[i].By == from && slices.Contains(m.Before, p.noteID(i)) {
			p.Notes[i], p.Notes[at], p.NoteIDs[i], p.NoteIDs[at] = p.Notes[at], p.Notes[i], p.NoteIDs[at], p.NoteIDs[i]
			at = i
		}
	}
	all := referral.Handoff{Notes: p.Notes}
	rec.Planned, rec.Arrived = all.LastNote(referral.NotePlanned).When, all.LastNote(referral.NoteArrived).When
	return errors.Join(putCorrespondence(tx, rec, p), putRecord(tx, rec))
}
