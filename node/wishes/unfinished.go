package wishes

import (
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
)

// waitsForStaff leaves out answers that other balai owe, for which the courier waits. A case may move
// while a letter is still to be written.
func (r row) waitsForStaff() (bool, []casework.CaseID) {
	if r.State == Waiting {
		return true, []casework.CaseID{r.Case}
	}
	return slices.ContainsFunc(r.Lines, func(l WishLine) bool { return l.State == ToWrite }), nil
}

func isUnanswered(r access.SubjectRequest) (bool, []casework.CaseID) {
	return r.Done.IsZero(), []casework.CaseID{r.Case}
}

func isUndecided(e access.Erasure) (bool, []casework.CaseID) {
	return e.Done.IsZero() && e.Dropped.IsZero(), e.Cases
}
