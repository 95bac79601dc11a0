package referral

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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

// A NewPartnerReferral refers somebody to a partner that runs no node, by letter.
type NewPartnerReferral struct {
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

// Check returns what is wrong with r.
func (r NewPartnerReferral) Check() []domain.FieldError {
	var f domain.Checker
	if !domain.IsBalai(r.Partner) {
		f.Addf("partner", "is not the code of a partner")
	}
	f.Prose("reason", r.Reason, MaxLetter, true)
	f.Prose("wanted", r.Wanted, MaxLetter, true)
	f.Prose("given", r.Given, MaxLetter, false)
	f.Prose("health", r.Health, MaxLetter, false)
	f.Prose("journey", r.Journey, MaxLetter, false)
	r.Bidang.Check(&f)
	f.Prose("contact", r.Contact, MaxLetter, false)
	f.Prose("basisWhy", r.BasisWhy, MaxLetter, r.Basis != "" && r.Basis != domain.ByConsent)
	if r.Basis != "" && !slices.Contains(bases, r.Basis) {
		f.Addf("basis", "must be consent, legal duty, vital interest or public task")
	}
	f.Day("answerBy", r.AnswerBy)
	return f
}

// A PartnerReferral is a referral to a partner that runs no node. It is this balai's
// own record: the ledger does not know it.
type PartnerReferral struct {
	ID       domain.HandoffID   `json:"id"`
	Case     domain.CaseID      `json:"case"`
	Number   string             `json:"number"` // of the case
	Partner  domain.BalaiCode   `json:"partner"`
	Name     string             `json:"name"` // of the partner, as it was called then
	State    string             `json:"state"`
	Letter   NewPartnerReferral `json:"letter"`
	Code     string             `json:"code"` // the reply code, as printed in the letter
	Initials string             `json:"initials"`
	By       domain.UserID      `json:"by"`
	At       time.Time          `json:"at"`
	Due      domain.Day         `json:"due"`
	Overdue  bool               `json:"overdue,omitempty"`
	Reply    *Reply             `json:"reply,omitempty"`
	Why      string             `json:"why,omitempty"` // why it was recalled
	Warnings []string           `json:"warnings,omitempty"`
	Version  uint64             `json:"version"`

	SignedLater bool `json:"signedLater,omitempty" doc:"The letter was not signed with the referral: it goes through the office first"`
}

var OutsidesTable = stored.Table[PartnerReferral]{Name: table.Outsides}

// A PartnerReferralMoment is what the timeline of a case shows of a referral to a
// partner: that it was sent, or that it was answered.
type PartnerReferralMoment struct {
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
func (r Reply) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("answer", r.Answer, Replies...)
	f.Prose("text", r.Text, MaxLetter, false)
	f.Need("signed", r.Signed, domain.MaxValue)
	return f
}

// A PartnerReferralNote is all that the public page shows of a letter: nothing of the
// person it is about.
type PartnerReferralNote struct {
	From     domain.BalaiCode `json:"from"`
	To       string           `json:"to"` // the partner
	At       time.Time        `json:"at"`
	Due      domain.Day       `json:"due"`
	Answered bool             `json:"answered"`
}

// A PartnerReferralQuery asks for a page of referrals to partners.
type PartnerReferralQuery struct {
	State   string           // open, overdue, a state, or empty for all
	Case    domain.CaseID    // empty: of any
	Partner domain.BalaiCode // empty: to any
	Cursor  string           // Next of the page before
	Limit   int              // 1 to 100; 0: 50
}
