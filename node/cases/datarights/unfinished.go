package datarights

import (
	"slices"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
)

// waitsForStaff leaves out answers that other balai owe, for which the courier waits. A case may move
// while a letter is still to be written.
func (r row) waitsForStaff() (bool, []domain.CaseID) {
	if r.State == Waiting {
		return true, []domain.CaseID{r.Case}
	}
	return slices.ContainsFunc(r.Lines, func(l RecipientStatus) bool { return l.State == ToWrite }), nil
}

func isUnanswered(r privacy.SubjectRequest) (bool, []domain.CaseID) {
	return r.Done.IsZero(), []domain.CaseID{r.Case}
}

func isUndecided(e privacy.Erasure) (bool, []domain.CaseID) {
	return e.Done.IsZero() && e.Dropped.IsZero(), e.Cases
}
