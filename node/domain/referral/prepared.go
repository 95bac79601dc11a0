package referral

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// The states of what somebody prepared for the head of the balai. The words are stored.
const (
	PreparedDraft    = "draft"    // DRAF: still being written
	PreparedWaiting  = "waiting"  // MENUNGGU_PERSETUJUAN_KEPALA
	PreparedReturned = "returned" // sent back with words
	PreparedSent     = "sent"     // signed by the head, and in the outbox
	PreparedDropped  = "dropped"
)

// A NewPrepared is an offer, a letter to a partner, or an answer to a handoff, as
// somebody prepares it for the head to decide.
type NewPrepared struct {
	Offer *NewOffer `json:"offer,omitempty"`

	Outside *NewOutside   `json:"outside,omitempty"` // a letter to a partner that runs no node
	Case    domain.CaseID `json:"case,omitempty"`    // that it is about

	Handoff domain.HandoffID `json:"handoff,omitempty"` // of an answer
	Act     string           `json:"act,omitempty"`     // of an answer: accept, decline, ...
	Said    Said             `json:"said,omitzero"`

	Note string `json:"note,omitempty"` // for the head
	Ask  bool   `json:"ask,omitempty"`  // it is ready: ask the head

	// Complete refuses what lacks a consent, instead of leaving that to the head, who never met the person.
	Complete bool `json:"-"`
	// ChangesFirstTry has a repeated offer change the open draft of the same offer. A program may keep several such drafts.
	ChangesFirstTry bool `json:"-"`
	// Prefill is what the case said when the text was written. If it is nil, that is taken to be now.
	Prefill *CaseText `json:"-"`
}

// About returns the cases that p would send somewhere; none for an answer.
func (p NewPrepared) About() []domain.CaseID {
	switch {
	case p.Offer != nil:
		return p.Offer.Cases
	case p.Outside != nil:
		return []domain.CaseID{p.Case}
	}
	return nil
}

// A Prepared is an offer or an answer that waits for the head, or what became
// of it. Nothing of it has left the balai before it was signed.
type Prepared struct {
	ID      string             `json:"id"`
	Version uint64             `json:"version"`
	State   string             `json:"state"`
	What    NewPrepared        `json:"what"`
	Case    domain.CaseID      `json:"case,omitempty"`    // the first case of an offer, or that of the handoff
	To      domain.BalaiCode   `json:"to,omitempty"`      // the other balai, or the partner
	Partner string             `json:"partner,omitempty"` // name of the partner, as it was called then
	By      domain.UserID      `json:"by"`
	Name    string             `json:"name,omitempty"` // of whoever prepared it, for the screen
	Created time.Time          `json:"created"`
	Changed time.Time          `json:"changed"`
	Talk    []Aside            `json:"talk,omitempty"`
	Sent    []domain.HandoffID `json:"sent,omitempty"` // handoffs, or the letter to the partner

	LacksConsent bool `json:"lacksConsent,omitempty" doc:"It cannot be signed until a consent is recorded, or another basis is named"`

	Passed bool `json:"passed,omitempty" doc:"It was dropped by itself, because the handoff moved on or the head decided otherwise"`

	Obstacles []Obstacle      `json:"-"`                  // against signing it now
	Blocked   bool            `json:"blocked,omitempty"`  // an obstacle has arisen while it waited for the head
	Updated   time.Time       `json:"updated,omitzero"`   // when it last changed with its case
	Outdated  []string        `json:"outdated,omitempty"` // fields that its writer must compare with the case
	Source    *PreparedSource `json:"source,omitempty"`   // nil for an answer, and in a row of an earlier release
}

// An Aside is what two people of one balai said about what was prepared. The
// other balai never sees it.
type Aside struct {
	By   domain.UserID `json:"by"`
	Name string        `json:"name,omitempty"`
	At   time.Time     `json:"at"`
	Text string        `json:"text"`
}

// Check returns what is wrong with a.
func (a Aside) Check() []domain.Fault {
	var f domain.Checker
	f.Prose("text", a.Text, MaxLetter, true)
	return f
}

// Open reports whether p still waits for somebody.
func (p Prepared) Open() bool {
	return slices.Contains([]string{PreparedDraft, PreparedWaiting, PreparedReturned}, p.State)
}

// Check returns what is wrong with p as prepared at the balai self; what it says
// of a handoff is judged with that handoff at hand.
func (p NewPrepared) Check(self domain.BalaiCode) []domain.Fault {
	var f domain.Checker
	f.Prose("note", p.Note, MaxLetter, false)
	if p.Prefill != nil {
		for _, name := range CaseTextFields {
			f.Prose("prefill."+name, *p.Prefill.Field(name), MaxLetter, false)
		}
	}
	switch {
	case p.Offer != nil && p.Outside != nil, (p.Offer != nil || p.Outside != nil) && (p.Handoff != "" || p.Act != ""):
		f.Addf("offer", "cannot go together with anything else: prepare one of them")
	case p.Offer != nil:
		f = append(f, p.Offer.WithDefaults().Check(self)...)
	case p.Outside != nil:
		if f = append(f, p.Outside.Check()...); !domain.IsID(string(p.Case)) {
			f.Addf("case", "is missing")
		}
	case !domain.IsID(string(p.Handoff)):
		f.Addf("handoff", "is missing: an offer, or the handoff that is answered")
	case p.Act == "":
		f.Addf("act", "is missing")
	}
	return f
}
