package datarights

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// waitsForStaff leaves out answers that other balai owe, for which the courier waits. A case may move
// while a letter is still to be written.
func (r row) waitsForStaff() (bool, []domain.CaseID) {
	if r.State == Waiting {
		return true, []domain.CaseID{r.Case}
	}
	return slices.ContainsFunc(r.Lines, func(l WishLine) bool { return l.State == ToWrite }), nil
}

func isUnanswered(r access.SubjectRequest) (bool, []domain.CaseID) {
	return r.Done.IsZero(), []domain.CaseID{r.Case}
}

func isUndecided(e access.Erasure) (bool, []domain.CaseID) {
	return e.Done.IsZero() && e.Dropped.IsZero(), e.Cases
}
