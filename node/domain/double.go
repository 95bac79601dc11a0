package domain

import (
	"time"

	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A Verdict is what a person said about two cases that may be of one person. No
// program ever says it.
type Verdict string

// The verdicts. SameOne joins two persons, and Undecided takes that back: nothing is moved or
// overwritten, so undoing loses nothing.
const (
	Undecided Verdict = "undecided"
	SameOne   Verdict = "same"      // gabungkan
	Different Verdict = "different" // bukan orang yang sama: never asked again
)

// A PairDecision is one verdict about two persons, and those before it. It is
// stored under each of the two cases that it was said of.
type PairDecision struct {
	Cases   [2]CaseID   `json:"cases"`   // that it was said of
	Persons [2]PersonID `json:"persons"` // of these cases, in order of id
	Verdict Verdict     `json:"verdict"`
	Why     string      `json:"why,omitempty"`
	By      UserID      `json:"by"`
	At      time.Time   `json:"at"`
	Past    []Judgement `json:"past,omitempty"` // oldest first
}

var DecisionsTable = stored.Table[PairDecision]{Name: table.Decisions}

// A Judgement is what somebody says about two cases.
type Judgement struct {
	Verdict Verdict   `json:"verdict" enum:"undecided,same,different"`
	Why     string    `json:"why,omitempty"`
	By      UserID    `json:"by,omitempty"` // set by the node
	At      time.Time `json:"at,omitzero"`  // set by the node
}

// Check returns what is wrong with j.
func (j Judgement) Check() []FieldError {
	var f Checker
	f.OneOf("verdict", string(j.Verdict), string(Undecided), string(SameOne), string(Different))
	f.Text("why", j.Why, MaxText)
	return f
}

// Other returns the one of the two that is not me, and their case.
func (d PairDecision) Other(me PersonID) (CaseID, PersonID) {
	if d.Persons[0] == me {
		return d.Cases[1], d.Persons[1]
	}
	return d.Cases[0], d.Persons[0]
}

// Judged returns d after j; what was said before is kept.
func (d PairDecision) Judged(j Judgement) PairDecision {
	if d.Verdict != "" {
		d.Past = append(d.Past, Judgement{d.Verdict, d.Why, d.By, d.At})
	}
	d.Verdict, d.Why, d.By, d.At = j.Verdict, j.Why, j.By, j.At
	return d
}
