package referral

import "serasi/node/domain"

// CaseText holds the fields of a referral that the program prefills from the case.
type CaseText struct {
	Reason string `json:"reason,omitempty"`
	Wanted string `json:"wanted,omitempty"`
	Given  string `json:"given,omitempty"`
	Health string `json:"health,omitempty"`
}

// CaseTextFields are the JSON names of the fields of a CaseText.
var CaseTextFields = []string{"reason", "wanted", "given", "health"}

// Field returns the field with one of the names in CaseTextFields.
func (t *CaseText) Field(name string) *string {
	return map[string]*string{"reason": &t.Reason, "wanted": &t.Wanted, "given": &t.Given, "health": &t.Health}[name]
}

// Text returns those fields of an offer or a letter to a partner. It is empty for an answer.
func (d NewDraft) Text() CaseText {
	if o := d.Offer; o != nil {
		return CaseText{o.Reason, o.Wanted, o.Given, o.Health}
	}
	if o := d.Outside; o != nil {
		return CaseText{o.Reason, o.Wanted, o.Given, o.Health}
	}
	return CaseText{}
}

// WithText returns a copy of d that says t.
func (d NewDraft) WithText(t CaseText) NewDraft {
	if d.Offer != nil {
		o := *d.Offer
		o.Reason, o.Wanted, o.Given, o.Health = t.Reason, t.Wanted, t.Given, t.Health
		d.Offer = &o
	}
	if d.Outside != nil {
		o := *d.Outside
		o.Reason, o.Wanted, o.Given, o.Health = t.Reason, t.Wanted, t.Given, t.Health
		d.Outside = &o
	}
	return d
}

// A DraftSource is what the cases said when a prepared referral last followed them. It is stored, and never shown.
type DraftSource struct {
	Text   CaseText                      `json:"text,omitzero"`
	People string                        `json:"people,omitempty"` // digest of the names, ages and risks
	Groups []domain.ConfidentialityGroup `json:"groups,omitempty"`

	Healths map[domain.CaseID]string `json:"healths,omitempty"` // of each person who has an entry in NewOffer.Healths

	Completed     []string `json:"completed,omitempty"`     // health fields to which the program added what their writer had left out
	Emptied       []string `json:"emptied,omitempty"`       // fields that are empty because the case no longer says anything
	FillsEmpty    bool     `json:"fillsEmpty,omitempty"`    // a field that is empty because the case said nothing follows it too
	Saved         uint64   `json:"saved,omitempty"`         // the last version that a person wrote
	LackedConsent bool     `json:"lackedConsent,omitempty"` // its writer left the consent to the head
}

// An Obstacle is a reason why a referral would be refused if it were signed now.
type Obstacle struct {
	Case  domain.CaseID `json:"case,omitempty" doc:"Absent if it is about the whole referral"`
	Field string        `json:"field,omitempty" doc:"The field to change, if that removes the obstacle"`
	Words string        `json:"words" doc:"The cause and the remedy. It names nobody"`
}
