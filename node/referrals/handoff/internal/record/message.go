package record

import (
	"crypto/rand"
	"encoding/hex"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/replication/ledger"
)

// A Separation is kept apart from the text of its step, because only those who may know of the relative read it.
type Separation struct {
	referral.Separation
	Handle string `json:"handle"` // of the relative
	// WasSent is true at its author if the reason went to the other balai, which gets it only for a relative whom it knows.
	WasSent bool `json:"wasSent,omitempty"`
}

// SealedOffer is the payload of an offer. Older nodes read only the summary.
type SealedOffer struct {
	referral.Summary
	Links []FamilyLink `json:"links,omitempty"`
	// Halves stay with the case, and link it to relatives wherever they meet later.
	Halves []caseload.FamilyLink `json:"halves,omitempty"`
}

// A FamilyLink says what the person of another case is to the person of a transfer.
type FamilyLink struct {
	Handle        string              `json:"handle"`
	Handoff       domain.HandoffID    `json:"handoff,omitempty"`
	Relations     []caseload.Relation `json:"relations"` // without the local case id
	ChildAndCarer bool                `json:"childAndCarer,omitempty"`
}

// familyNews is what a step tells the other balai about the person's family.
type familyNews struct {
	Links       *[]FamilyLink `json:"links,omitempty"` // with a departure: they replace those of the offer
	Separations []Separation  `json:"separations,omitempty"`

	Halves *[]caseload.FamilyLink `json:"halves,omitempty"` // like Links
}

// A Message is what travels sealed with a step. The salt keeps anyone from testing guesses
// against its digest, which the ledger holds as the handover record.
type Message struct {
	Salt string            `json:"salt"`
	Act  string            `json:"act"`
	Text string            `json:"text,omitempty"`
	Form map[string]string `json:"form,omitempty"`
	Day  domain.Day        `json:"day,omitempty"` // when the person set out or came

	Family familyNews `json:"family,omitzero"`
}

// Said reports whether there is anything in m that the other side should read.
func (m Message) Said() bool {
	return m.IsRemark() || len(m.Family.Separations) > 0 || m.Family.Halves != nil
}

// IsRemark reports whether m has something for every reader of the handoff.
func (m Message) IsRemark() bool { return m.Text != "" || len(m.Form) > 0 || m.Day != "" }

func NewMessage(act, text string, form map[string]string) Message {
	return Message{Salt: NewSalt(), Act: act, Text: text, Form: form}
}

// Remark makes a message as it stands in the talk of a handoff. What another balai
// wrote is cut to what a person here could have written.
func (m Message) Remark(by domain.BalaiCode, at ledger.Time) referral.Remark {
	r := referral.Remark{Act: m.Act, By: by, At: at.Time(), Text: envelope.Clip(m.Text, referral.MaxSaid)}
	if m.Day.Valid() {
		r.Day = m.Day
	}
	for k, v := range m.Form {
		if len(r.Form) >= maxForm {
			break
		}
		if r.Form == nil {
			r.Form = map[string]string{}
		}
		r.Form[envelope.Clip(k, maxKeyName)] = envelope.Clip(v, MaxField)
	}
	return r
}

// Limits of what the other side wrote, in characters.
const (
	MaxField   = domain.MaxValue
	maxKeyName = 40
	maxForm    = 30
)

func NewSalt() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails
	return hex.EncodeToString(b[:])
}
