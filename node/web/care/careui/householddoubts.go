package careui

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/ui"
)

// askIfSureOfMember returns a fault at the field "sure" for a second head, or somebody who is there
// already, until that is ticked. All other faults are left to the use case.
func (v *pageRequest) askIfSureOfMember(k careparts.Sheet, row care.ID, f *ui.Form) error {
	if k.Part != care.PartMembers || f.Value("sure") != "" {
		return nil
	}
	m, unread := careparts.Read[care.HouseholdMember](f, k.Inputs)
	list, refused := v.Care.Kept().Members.List(v.Ctx, v.By, v.CaseID())
	if unread != nil || refused != nil || len(m.Check()) > 0 {
		return nil
	}
	var others []care.HouseholdMember
	for _, r := range list {
		if r.ID != row {
			others = append(others, r.Data)
		}
	}
	switch m.DoubtAmong(others) {
	case care.DoubtTwice:
		return domain.JoinFieldErrors(domain.FieldError{Field: "sure", Words: "must be ticked, because the household has somebody of this name and year already"})
	case care.DoubtSecondHead:
		return domain.JoinFieldErrors(domain.FieldError{Field: "sure", Words: "must be ticked, because the household has a head already"})
	}
	return nil
}
