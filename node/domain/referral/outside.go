package referral

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// States of an outside referral. They are stored.
const (
	OutsideSent     = "sent"
	OutsideAnswered = "answered" // the partner has answered; nobody here has read it
	OutsideClosed   = "closed"   // the answer was read: the loop is closed
	OutsideRecalled = "recalled"
)

// Replies are what a partner may answer.
var Replies = []string{"diterima", "diterima bersyarat", "daftar tunggu", "ditolak", "sudah dilayani", "tidak datang"}

// A NewOutside refers somebody to a partner that runs no node, by letter.
type NewOutside struct {
	Partner  domain.BalaiCode `json:"partner"`
	Reason   string           `json:"reason"`
	Wanted   string           `json:"wanted"`
	Given    string           `json:"given,omitempty"`
	Health   string           `json:"health,omitempty"`
	Journey  string           `json:"journey,omitempty"`
	Bidang   Bidang           `json:"bidang,omitempty" doc:"Field of the ministry: rehabilitasi (if left out), jaminan, pemberdayaan or kemiskinan"`
	Contact  string           `json:"contact,omitempty"`
	Basis    domain.Basis     `json:"basis,omitempty"` // empty: consent to share with the partner
	BasisWhy string           `json:"basisWhy,omitempty"`
	AnswerBy domain.Day       `json:"answerBy,omitempty"` // empty: in 14 days
}

// Check returns what is wrong with o.
func (o NewOutside) Check() []domain.Fault {
	var f domain.Checker
	if !domain.IsBalai(o.Partner) {
		f.Addf("partner", "is not the code of a partner")
	}
	f.Prose("reason", o.Reason, MaxLetter, true)
	f.Prose("wanted", o.Wanted, MaxLetter, true)
	f.Prose("given", o.Given, MaxLetter, false)
	f.Prose("health", o.Health, MaxLetter, false)
	f.Prose("journey", o.Journey, MaxLetter, false)
	o.Bidang.Check(&f)
	f.Prose("contact", o.Contact, MaxLetter, false)
	f.Prose("basisWhy", o.BasisWhy, MaxLetter, o.Basis != "" && o.Basis != domain.ByConsent)
	if o.Basis != "" && !slices.Contains(bases, o.Basis) {
		f.Addf("basis", "must be consent, legal duty, vital interest or public task")
	}
	f.Day("answerBy", o.AnswerBy)
	return f
}

// An Outside is a referral to a partner that runs no node. It is this balai's
// own record: the ledger does not know it.
type Outside struct {
	ID       domain.HandoffID `json:"id"`
	Case     domain.CaseID    `json:"case"`
	Number   string           `json:"number"` // of the case
	Partner  domain.BalaiCode `json:"partner"`
	Name     string           `json:"name"` // of the partner, as it was called then
	State    string           `json:"state"`
	Letter   NewOutside       `json:"letter"`
	Code     string           `json:"code"` // the reply code, as printed in the letter
	Initials string           `json:"initials"`
	By       domain.UserID    `json:"by"`
	At       time.Time        `json:"at"`
	Due      domain.Day       `json:"due"`
	Overdue  bool             `json:"overdue,omitempty"`
	Reply    *Reply           `json:"reply,omitempty"`
	Why      string           `json:"why,omitempty"` // why it was recalled
	Warnings []string         `json:"warnings,omitempty"`
	Version  uint64           `json:"version"`

	SignedLater bool `json:"signedLater,omitempty" doc:"The letter was not signed with the referral: it goes through the office first"`
}

// An OutsideMoment is what the timeline of a case shows of a referral to a
// partner: that it was sent, or that it was answered.
type OutsideMoment struct {
	ID      domain.HandoffID `json:"id"`
	Name    string           `json:"name"` // of the partner, as it was called then
	Partner domain.BalaiCode `json:"partner"`
	State   string           `json:"state"`            // as it stands now
	Answer  string           `json:"answer,omitempty"` // one of Replies: then this is the moment of the answer
	By      domain.UserID    `json:"by,omitempty"`     // empty: the partner itself answered
}

// A Reply is what a partner answered: entered by our own people from a paper or
// a call, or by the partner with the code of the letter.
type Reply struct {
	Answer string        `json:"answer"`         // one of Replies
	Text   string        `json:"text,omitempty"` // conditions, advice, a date
	Signed string        `json:"signed"`         // who answered, and for which office
	At     time.Time     `json:"at"`
	By     domain.UserID `json:"by,omitempty"` // who entered it here; empty: the partner itself
}

// Check returns what is wrong with r as it was entered.
func (r Reply) Check() []domain.Fault {
	var f domain.Checker
	f.OneOf("answer", r.Answer, Replies...)
	f.Prose("text", r.Text, MaxLetter, false)
	f.Need("signed", r.Signed, domain.MaxValue)
	return f
}

// An OutsideNote is all that the public page shows of a letter: nothing of the
// person it is about.
type OutsideNote struct {
	From     domain.BalaiCode `json:"from"`
	To       string           `json:"to"` // the partner
	At       time.Time        `json:"at"`
	Due      domain.Day       `json:"due"`
	Answered bool             `json:"answered"`
}

// An OutsideQuery asks for a page of referrals to partners.
type OutsideQuery struct {
	State   string           // open, overdue, a state, or empty for all
	Case    domain.CaseID    // empty: of any
	Partner domain.BalaiCode // empty: to any
	Cursor  string           // Next of the page before
	Limit   int              // 1 to 100; 0: 50
}
