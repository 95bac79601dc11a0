package record

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

func (p *Correspondence) AddSeparation(s Separation) {
	p.Separations = slices.DeleteFunc(p.Separations, func(old Separation) bool { return old.Handle == s.Handle && old.Act == s.Act })
	p.Separations = append(p.Separations, s)
}

// HasUntoldSecret reports whether c needs a grant that the offer did not name.
func (p Correspondence) HasUntoldSecret(c domain.Case) bool {
	untold := func(g domain.ConfidentialityGroup) bool {
		return p.Summary == nil || !slices.Contains(p.Summary.Groups(), g)
	}
	return c.Hidden || slices.ContainsFunc(c.Groups(), untold)
}

// NoteMessage is a note on the wire.
type NoteMessage struct {
	referral.NewHandoffNote
	Handoff domain.HandoffID `json:"handoff"`
	At      time.Time        `json:"at"`
	ID      string           `json:"id,omitempty"` // earlier releases give none

	Departure *Message `json:"departure,omitempty"` // the record that goes with referral.NoteDeparted

	EarlierStays int `json:"earlierStays,omitempty"` // with referral.NoteDeparted: see Journey.EarlierStays
}

// NoteID is empty for a note that an earlier release wrote or stored.
func (p Correspondence) NoteID(index int) string {
	if index < len(p.NoteIDs) {
		return p.NoteIDs[index]
	}
	return ""
}

func (p *Correspondence) SetNoteID(index int, id string) {
	for len(p.NoteIDs) <= index {
		p.NoteIDs = append(p.NoteIDs, "")
	}
	p.NoteIDs[index] = id
}

// IndexOf finds the note with the ID of m, or returns -1.
func (p Correspondence) IndexOf(by domain.BalaiCode, m NoteMessage) int {
	for i, n := range p.Notes {
		if n.By == by && m.ID != "" && p.NoteID(i) == m.ID {
			return i
		}
	}
	return -1
}

// HasWithoutID reports whether m is here although one of the two ends has no ID for it. Its time
// may have been corrected here, or a name erased from its text, but hardly both.
func (p Correspondence) HasWithoutID(by domain.BalaiCode, m NoteMessage) bool {
	for i, n := range p.Notes {
		alike := n.By == by && n.Kind == m.Kind && n.When.Equal(m.When) && (n.At.Equal(m.At) || n.Text == m.Text && n.Escort == m.Escort)
		if alike && (m.ID == "" || p.NoteID(i) == "") {
			return true
		}
	}
	return false
}

func (p Correspondence) NoteMessage(rec Record, index int) NoteMessage {
	n := p.Notes[index]
	m := NoteMessage{NewHandoffNote: n.NewHandoffNote, Handoff: rec.ID, At: n.At, ID: p.NoteID(index)}
	if n.Kind == referral.NoteDeparted {
		m.EarlierStays = rec.Journey.EarlierStays
	}
	return m
}

// Correspondence is a row of Correspondence: what people wrote and may read at this end.
type Correspondence struct {
	referral.Told
	Terms   *referral.NewOffer     `json:"terms,omitempty"` // source: the offer as it was made
	Notes   []referral.HandoffNote `json:"notes,omitempty"`
	NoteIDs []string               `json:"noteIds,omitempty"` // by the index in Notes: see NoteID
	Sent    []SentMessage          `json:"sent,omitempty"`

	DangerTaken bool `json:"dangerTaken,omitempty"` // destination: the case has the signs of Danger
	DangerHeld  bool `json:"dangerHeld,omitempty"`  // source: Danger may not leave yet

	Links       []FamilyLink `json:"links,omitempty"` // destination
	Separations []Separation `json:"separations,omitempty"`

	Changes ChangeState `json:"changes,omitzero"`
}

var correspondenceTable = stored.Table[Correspondence]{Name: table.Correspondence}

func LoadCorrespondence(tx domain.Tx, r Record) (Correspondence, error) {
	return correspondenceTable.Row(tx, r.Held, r.ID)
}

// PutCorrespondence keeps nothing of a person who was erased here, although the other end may still write.
func PutCorrespondence(tx domain.Tx, r Record, p Correspondence) error {
	if r.Erased {
		return nil
	}
	return correspondenceTable.Put(tx, r.Held, r.ID, p)
}
