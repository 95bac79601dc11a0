package referral

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The states of what somebody prepared for the head of the balai. The words are stored.
const (
	PreparedDraft    = "draft"    // DRAF: still being written
	PreparedWaiting  = "waiting"  // MENUNGGU_PERSETUJUAN_KEPALA
	PreparedReturned = "returned" // sent back with words
	PreparedSent     = "sent"     // signed by the head, and in the outbox
	PreparedDropped  = "dropped"
)

// A NewDraft is an offer, a letter to a partner, or an answer to a handoff, as
// somebody prepares it for the head to decide.
type NewDraft struct {
	Offer *NewOffer `json:"offer,omitempty"`

	Outside *NewPartnerReferral `json:"outside,omitempty"` // a letter to a partner that runs no node
	Case    domain.CaseID       `json:"case,omitempty"`    // that it is about

	Handoff domain.HandoffID `json:"handoff,omitempty"` // of an answer
	Act     string           `json:"act,omitempty"`     // of an answer: accept, decline, ...
	Said    StepInput        `json:"said,omitzero"`

	Note string `json:"note,omitempty"` // for the head
	Ask  bool   `json:"ask,omitempty"`  // it is ready: ask the head

	// Complete refuses what lacks a consent, instead of leaving that to the head, who never met the person.
	Complete bool `json:"-"`
	// ChangesFirstTry has a repeated offer change the open draft of the same offer. A program may keep several such drafts.
	ChangesFirstTry bool `json:"-"`
	// Prefill is what the case said when the text was written. If it is nil, that is taken to be now.
	Prefill *CaseText `json:"-"`
}

// About returns the cases that d would send somewhere; none for an answer.
func (d NewDraft) About() []domain.CaseID {
	switch {
	case d.Offer != nil:
		return d.Offer.Cases
	case d.Outside != nil:
		return []domain.CaseID{d.Case}
	}
	return nil
}

// A Draft is an offer or an answer that waits for the head, or what became
// of it. Nothing of it has left the balai before it was signed.
type Draft struct {
	ID      string             `json:"id"`
	Version uint64             `json:"version"`
	State   string             `json:"state"`
	What    NewDraft           `json:"what"`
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

	Obstacles []Obstacle   `json:"-"`                  // against signing it now
	Blocked   bool         `json:"blocked,omitempty"`  // an obstacle has arisen while it waited for the head
	Updated   time.Time    `json:"updated,omitzero"`   // when it last changed with its case
	Outdated  []string     `json:"outdated,omitempty"` // fields that its writer must compare with the case
	Source    *DraftSource `json:"source,omitempty"`   // nil for an answer, and in a row of an earlier release
}

var PreparedTable = stored.Table[Draft]{Name: table.Prepared}

// An Aside is what two people of one balai said about what was prepared. The
// other balai never sees it.
type Aside struct {
	By   domain.UserID `json:"by"`
	Name string        `json:"name,omitempty"`
	At   time.Time     `json:"at"`
	Text string        `json:"text"`
}

// Check returns what is wrong with a.
func (a Aside) Check() []domain.FieldError {
	var f domain.Checker
	f.Prose("text", a.Text, MaxLetter, true)
	return f
}

// Open reports whether d still waits for somebody.
func (d Draft) Open() bool {
	return slices.Contains([]string{PreparedDraft, PreparedWaiting, PreparedReturned}, d.State)
}

// Check returns what is wrong with d as prepared at the balai self; what it says
// of a handoff is judged with that handoff at hand.
func (d NewDraft) Check(self domain.BalaiCode) []domain.FieldError {
	var f domain.Checker
	f.Prose("note", d.Note, MaxLetter, false)
	if d.Prefill != nil {
		for _, name := range CaseTextFields {
			f.Prose("prefill."+name, *d.Prefill.Field(name), MaxLetter, false)
		}
	}
	switch {
	case d.Offer != nil && d.Outside != nil, (d.Offer != nil || d.Outside != nil) && (d.Handoff != "" || d.Act != ""):
		f.Addf("offer", "cannot go together with anything else: prepare one of them")
	case d.Offer != nil:
		f = append(f, d.Offer.WithDefaults().Check(self)...)
	case d.Outside != nil:
		if f = append(f, d.Outside.Check()...); !domain.IsID(string(d.Case)) {
			f.Addf("case", "is missing")
		}
	case !domain.IsID(string(d.Handoff)):
		f.Addf("handoff", "is missing: an offer, or the handoff that is answered")
	case d.Act == "":
		f.Addf("act", "is missing")
	}
	return f
}
