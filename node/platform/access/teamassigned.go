package access

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// A team has the members who were added to the case, and the staff of the person's house and courses. The latter are
// never stored with the case, so no way of ending a stay or an enrolment can leave access behind.

func (s StaffAssignment) memberAt(place Workplace) TeamMember {
	m := TeamMember{User: s.User, As: string(s.As), Since: s.Since, Until: s.Until, By: s.By, Narrow: true, Through: place}
	m.GivesDoses = s.GivesDoses
	if end := place.accessEnds; !end.IsZero() && (m.Until.IsZero() || end.Before(m.Until)) {
		m.Until = end
	}
	return m
}

// assignedMembers returns the staff of a person's house and courses, or only one account of them. See coursesOfCase for day.
func assignedMembers(tx domain.Tx, id domain.CaseID, only domain.UserID, day domain.Day) (members []TeamMember, _ error) {
	if last, err := tx.Last(table.Assignments, domain.NodeOwner); last == "" || id == "" {
		return nil, err
	}
	house, err1 := houseOfCase(tx, id)
	places, err2 := coursesOfCase(tx, id, day)
	if err := cmp.Or(err1, err2); err != nil {
		return nil, err
	}
	if house != "" {
		places = append([]care.ID{house}, places...)
	}
	for _, at := range places {
		place := Workplace{ID: at, Kind: AtHouse}
		if at != house || only == "" { // an access check needs no name, and would decode hundreds of beds for it
			place, err1 = WorkplaceOf(tx, at)
		}
		staff, err2 := assignmentsWith(tx, string(at)+string(only))
		if err := cmp.Or(err1, err2); err != nil {
			return nil, err
		}
		for _, s := range staff {
			members = append(members, s.memberAt(place))
		}
	}
	return members, nil
}

// TeamOf returns all places in the team of a case, also those that have run out. An account may have several:
// MemberAmong says which counts.
func TeamOf(tx domain.Tx, id domain.CaseID) ([]TeamMember, error) {
	added, err1 := TeamsTable.Rows(tx, id)
	assigned, err2 := assignedMembers(tx, id, "", "")
	return append(added, assigned...), cmp.Or(err1, err2)
}

// MemberAmong returns the first place of an account that holds. Being asked for a section takes nothing from an assignment.
func MemberAmong(team []TeamMember, user domain.UserID, at time.Time) (member TeamMember, found bool) {
	for _, m := range team {
		if m.User == user && m.Holds(at) && (!found || member.Guest && member.As == m.As) {
			member, found = m, true
		}
	}
	member.GivesDoses = slices.ContainsFunc(team, func(m TeamMember) bool { return m.User == user && m.Holds(at) && m.GivesDoses })
	return member, found
}

// ShownTeam is TeamOf without the assignments that give nothing at that time.
func ShownTeam(tx domain.Tx, id domain.CaseID, at time.Time) ([]TeamMember, error) {
	team, err := TeamOf(tx, id)
	return slices.DeleteFunc(slices.Clone(team), func(m TeamMember) bool {
		counts, _ := MemberAmong(team, m.User, at)
		return m.Through.ID != "" && counts.Through.ID != m.Through.ID
	}), err
}

// MemberOf returns the place that by has now in the team of a case. Every access decision about a team goes through it.
func (a Authorizer) MemberOf(tx domain.Tx, by domain.Actor, id domain.CaseID) (_ TeamMember, found bool, _ error) {
	tx = domain.UnguardedTx(tx)
	var places []TeamMember
	added, isAdded, err := teamMemberOf(tx, by.User, id)
	if isAdded {
		var pending revocation.PendingList
		pending, err = revocation.PendingFor(tx, id)
		if place, stays := added.afterPending(pending, id); stays {
			places = append(places, place)
		}
	}
	if err == nil && ProfessionOf(by.Roles) != "" {
		var assigned []TeamMember
		assigned, err = assignedMembers(tx, id, by.User, by.AttendanceDay)
		lacksRole := func(m TeamMember) bool { return !slices.Contains(by.Roles, domain.Role(m.As)) }
		places = append(places, slices.DeleteFunc(assigned, lacksRole)...)
	}
	if err != nil {
		return TeamMember{}, false, err
	}
	member, found := MemberAmong(places, by.User, a.now())
	return member, found, nil
}

// ProfessionIn returns as what by helps with a case, or "". The team and the account must agree:
// an admin IT alone changes roles, and must not turn a carer's view into a nurse's.
func (a Authorizer) ProfessionIn(tx domain.Tx, by domain.Actor, id domain.CaseID) (domain.Role, error) {
	m, _, err := a.MemberOf(tx, by, id)
	return m.ProfessionFor(by), err
}

// ProfessionFor returns the profession of m, or "" if the account lacks that role.
func (m TeamMember) ProfessionFor(by domain.Actor) domain.Role {
	if as := domain.Role(m.As); slices.Contains(by.Roles, as) {
		return as
	}
	return ""
}
