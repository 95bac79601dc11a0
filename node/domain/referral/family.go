package referral

import (
	"fmt"
	"time"

	"serasi/node/domain"
)

// MaxHousehold is how many further members of a family one case can bring.
const MaxHousehold = 30

// An AccompanyingMember belongs to a family that is registered as one case, and moves with it.
type AccompanyingMember struct {
	Sex     string `json:"sex,omitempty"`
	AgeBand string `json:"ageBand,omitempty"`
}

// People returns the person of s and the members of their household, each with sex and age band only.
func (s Summary) People() []Summary {
	people := []Summary{{Sex: s.Sex, AgeBand: s.AgeBand}}
	for _, m := range s.Household {
		people = append(people, Summary{Sex: m.Sex, AgeBand: m.AgeBand})
	}
	return people
}

// householdLine begins Summary.Journey on the way, for an older node that drops Household.
func (s Summary) householdLine() string {
	if len(s.Household) == 0 {
		return ""
	}
	return fmt.Sprintf("Satu keluarga: %d orang.\n", len(s.People()))
}

// BedsNeeded is how many beds h asks for.
func (h Handoff) BedsNeeded() int {
	switch {
	case h.Kind != Transfer || !h.Residential || h.Died:
		return 0
	case h.Summary == nil:
		return 1
	}
	return len(h.Summary.People())
}

// A Prospect says whether somebody goes to the destination of a transfer.
type Prospect string

// The prospects.
const (
	Undecided  Prospect = "undecided"  // their offer has no answer yet
	Waitlisted Prospect = "waitlisted" // they wait for a place
	Expected   Prospect = "expected"   // accepted, but not departed
	Travelling Prospect = "travelling"
	There      Prospect = "there"
	Staying    Prospect = "staying" // not offered to that balai, or the offer has failed
)

// A FamilyMember is a relative of the person of a transfer who has a case or an offer of their own.
// Only a user who may read both learns of them.
type FamilyMember struct {
	Handoff  domain.HandoffID `json:"handoff,omitempty" doc:"Their transfer between the same two balai"`
	Case     domain.CaseID    `json:"case,omitempty"`
	Number   string           `json:"number,omitempty" doc:"Of their case; the sender's while it is not here"`
	Initials string           `json:"initials"`
	AgeBand  string           `json:"ageBand,omitempty"`
	Kinds    []string         `json:"kinds" doc:"What they are to this person, such as child or guardian"`
	Prospect Prospect         `json:"prospect" enum:"undecided,waitlisted,expected,travelling,there,staying"`

	AgeEstimate AgeEstimate `json:"ageEstimate,omitempty" doc:"If the estimated age spans two bands, so that ageBand is empty: child or uncertain"`

	ChildAndCarer bool         `json:"childAndCarer,omitempty" doc:"One of the two is a child whom the other cares for"`
	Separations   []Separation `json:"separations,omitempty"`
}

// A DistantCarer cares for a child, and is served by another balai. That balai has confirmed that the child's file may say so.
type DistantCarer struct {
	Kinds      []string         `json:"kinds" doc:"What they are to the child, such as parent or guardian"`
	Balai      domain.BalaiCode `json:"balai,omitempty" doc:"Absent after a move, until the new balai has confirmed"`
	Confirmed  time.Time        `json:"confirmed"`
	Separation Separation       `json:"separation,omitzero" doc:"Why they were parted, without names"`
}

// A Separation is the stated reason for a step that parts a child from their carer.
type Separation struct {
	Act    string           `json:"act"`
	By     domain.BalaiCode `json:"by"`
	Reason string           `json:"reason"`
}

// SeparatedBy reports whether an act on the transfer would part a child from their carer.
// Of two answers that differ, the second one parts them.
func (m FamilyMember) SeparatedBy(act string) bool {
	moved := m.Prospect == Travelling || m.Prospect == There
	accepted := moved || m.Prospect == Expected
	if !m.ChildAndCarer {
		return false
	}
	switch act {
	case "accept":
		return m.Prospect == Staying || m.Prospect == Waitlisted
	case "wait", "decline", "redirect":
		return accepted
	case "depart":
		return !moved
	}
	return false
}
