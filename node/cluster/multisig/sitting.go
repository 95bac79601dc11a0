package multisig

import (
	"slices"
	"time"
)

// A Sitting is the time between two changes of the council. A new ledger version and a recovery count as changes.
//
// Every proposal belongs to one sitting. A motion and a release name theirs in the signed bytes. A circular
// names it by its signed date, because earlier releases must be able to verify the same signature.
type Sitting struct {
	ID    string // see Council.Sitting
	K     int
	Began time.Time // zero for the founders' sitting

	BySwitch bool // a new ledger version began it, so its officers are those of the sitting before
}

// Sittings are all of one federation, the oldest first.
type Sittings []Sitting

// Of returns the sitting of a proposal: that of its date, unless it was already seen in an earlier one.
// seenIn is the id of a sitting, or empty.
func (all Sittings) Of(made time.Time, seenIn string) Sitting {
	if i := slices.IndexFunc(all, func(s Sitting) bool { return s.ID == seenIn }); i >= 0 {
		all = all[:i+1]
	}
	for _, s := range slices.Backward(all) {
		if !made.Before(s.Began) {
			return s
		}
	}
	return Sitting{}
}

// BeforeSwitches returns the ids of the sittings from which nothing but new ledger versions led to the sitting id,
// the latest first.
func (all Sittings) BeforeSwitches(id string) (earlier []string) {
	for i := slices.IndexFunc(all, func(s Sitting) bool { return s.ID == id }); i > 0 && all[i].BySwitch; i-- {
		earlier = append(earlier, all[i-1].ID)
	}
	return earlier
}

// Today returns the sitting of c, without its date.
func (c Council) Today() Sitting { return Sitting{ID: c.Sitting, K: c.K} }

// An Outcome is what the signatures on a proposal amount to.
type Outcome int

// The outcomes.
const (
	Open   Outcome = iota // more officers may sign
	Passed                // enough have signed
	Lapsed                // its sitting has ended with too few
)

// A Tally counts the signatures on a proposal.
type Tally struct {
	Outcome Outcome
	Valid   []Approval // by today's officers
	Needed  int
}

// Tally applies the one rule for officers: a signature that has decided nothing ends with its sitting.
// Signatures that were too few stay too few, however far k is lowered afterwards.
func (c Council) Tally(proposedIn Sitting, purpose, body string, approvals []Approval) Tally {
	t := Tally{Valid: c.Valid(purpose, body, approvals), Needed: max(c.K, proposedIn.K, 1)}
	switch {
	case len(t.Valid) >= t.Needed:
		t.Outcome = Passed
	case proposedIn.ID != c.Sitting:
		t.Outcome = Lapsed
	}
	return t
}
