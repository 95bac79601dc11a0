package access

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
)

// NursesOf returns the nurses who have a case in their care, and whose accounts are in use. Guests of its team are left out.
func NursesOf(tx domain.Tx, id domain.CaseID, staff todo.Staff) (nurses []domain.UserID, _ error) {
	team, err := TeamOf(tx, id)
	for _, m := range team {
		if m.HelpsAs(staffing.Nurse, staff) && !m.Guest {
			nurses = append(nurses, m.User)
		}
	}
	return nurses, err
}

// HelpsAs reports whether m is in the team in a profession, and still has an account with that role.
func (m TeamMember) HelpsAs(role domain.Role, staff todo.Staff) bool {
	a := staff[m.User]
	return m.As == string(role) && !a.Disabled && slices.Contains(a.Roles, role)
}
