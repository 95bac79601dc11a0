package caseload

import (
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
)

// partnerReferralEntries returns the entries of o for the timeline of its case.
func partnerReferralEntries(o referral.PartnerReferral) []TimelineEntry {
	sent := referral.PartnerReferralMoment{ID: o.ID, Name: o.Name, Partner: o.Partner, State: o.State, By: o.By}
	list := []TimelineEntry{{At: o.At, Outside: &sent}}
	if o.Reply != nil {
		came := sent
		came.Answer, came.By = o.Reply.Answer, o.Reply.By
		list = append(list, TimelineEntry{At: o.Reply.At, Outside: &came})
	}
	return list
}

// A TimelineEntry is one entry of a case's timeline; one of the pointers is set.
type TimelineEntry struct {
	At       time.Time            `json:"at"`
	Step     *domain.HistoryEntry `json:"step,omitempty"`
	Note     *domain.Note         `json:"note,omitempty"`
	Document *domain.Document     `json:"document,omitempty"`
	Consent  *domain.Consent      `json:"consent,omitempty"`
	Handoff  *referral.Handoff    `json:"handoff,omitempty" doc:"One between two other balai has an empty box, and no page here"`

	Move *TransferMove `json:"move,omitempty"`

	Sheet *forms.InstanceCard `json:"sheet,omitempty"`

	Care *care.Moment `json:"care,omitempty"`

	Letter  *letter.Card                    `json:"letter,omitempty"`  // signed here, or come with the case
	Outside *referral.PartnerReferralMoment `json:"outside,omitempty"` // a referral to a partner that runs no node

	changed  []string
	offer    *domain.HistoryEntry
	isRepeat bool
}

// IsRepeat reports whether e is a step that another entry tells of too: an offer, or the other end's record of a handover.
// Only a list of the steps alone shows it.
func (e TimelineEntry) IsRepeat() bool { return e.isRepeat }

// Offer returns the step by which a Handoff was offered. It is nil if the file lacks that step.
func (e TimelineEntry) Offer() *domain.HistoryEntry { return e.offer }

// Changed names what the edit of a Step was about, as the file calls it: "Kebutuhan", "Penanggung jawab".
// It is empty if that is not known.
func (e TimelineEntry) Changed() []string { return e.changed }

// TimelineKinds are what a timeline may be narrowed to.
var TimelineKinds = []string{"step", "note", "document", "consent", "handoff", "form", "care", "letter", "partner", "move"}

// Kind returns which of TimelineKinds e is.
func (e TimelineEntry) Kind() string {
	for i, there := range []bool{
		e.Step != nil, e.Note != nil, e.Document != nil, e.Consent != nil, e.Handoff != nil, e.Sheet != nil, e.Care != nil, e.Letter != nil,
		e.Outside != nil, e.Move != nil,
	} {
		if there {
			return TimelineKinds[i]
		}
	}
	return ""
}
