package caseload

import (
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
)

// outsideMoments returns the entries of o for the timeline of its case.
func outsideMoments(o referral.Outside) []Moment {
	sent := referral.OutsideMoment{ID: o.ID, Name: o.Name, Partner: o.Partner, State: o.State, By: o.By}
	list := []Moment{{At: o.At, Outside: &sent}}
	if o.Reply != nil {
		came := sent
		came.Answer, came.By = o.Reply.Answer, o.Reply.By
		list = append(list, Moment{At: o.Reply.At, Outside: &came})
	}
	return list
}

// A Moment is one entry of a case's timeline; one of the pointers is set.
type Moment struct {
	At       time.Time         `json:"at"`
	Step     *domain.Step      `json:"step,omitempty"`
	Note     *domain.Note      `json:"note,omitempty"`
	Document *domain.Document  `json:"document,omitempty"`
	Consent  *domain.Consent   `json:"consent,omitempty"`
	Handoff  *referral.Handoff `json:"handoff,omitempty"`

	Sheet *forms.SheetCard `json:"sheet,omitempty"`

	Care *care.Moment `json:"care,omitempty"`

	Letter  *letter.Card            `json:"letter,omitempty"`  // signed here, or come with the case
	Outside *referral.OutsideMoment `json:"outside,omitempty"` // a referral to a partner that runs no node

	changed []string
}

// Changed names what the edit of a Step was about, as the file calls it: "Kebutuhan", "Penanggung jawab".
// It is empty if that is not known.
func (m Moment) Changed() []string { return m.changed }

// MomentKinds are what a timeline may be narrowed to.
var MomentKinds = []string{"step", "note", "document", "consent", "handoff", "form", "care", "letter", "partner"}

// Kind returns which of MomentKinds m is.
func (m Moment) Kind() string {
	for i, there := range []bool{
		m.Step != nil, m.Note != nil, m.Document != nil, m.Consent != nil, m.Handoff != nil, m.Sheet != nil, m.Care != nil, m.Letter != nil,
		m.Outside != nil,
	} {
		if there {
			return MomentKinds[i]
		}
	}
	return ""
}
