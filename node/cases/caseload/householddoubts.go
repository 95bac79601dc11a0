package caseload

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A MemberDoubt is what speaks against one member of a household beside those written before.
type MemberDoubt struct {
	Member care.ID `json:"member"`
	Doubt  string  `json:"doubt" enum:"twice,second head"`
}

// HouseholdDoubts returns the members who seem to be there twice, or to be a second head. They were taken
// as they were written, and somebody who is there twice counts once.
func (cs *Cases) HouseholdDoubts(ctx context.Context, by domain.Actor, id domain.CaseID) (doubts []MemberDoubt, err error) {
	list, err := cs.memberSheet().List(ctx, by, id)
	var before []care.HouseholdMember
	for _, r := range slices.Backward(list) {
		if doubt := r.Data.DoubtAmong(before); doubt != "" {
			doubts = append(doubts, MemberDoubt{r.ID, doubt})
		}
		before = append(before, r.Data)
	}
	return doubts, err
}
