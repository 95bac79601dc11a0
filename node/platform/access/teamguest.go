package access

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// ProfessionOf returns the first of some roles that only assists, or "".
func ProfessionOf(roles []domain.Role) domain.Role {
	role, _ := domain.First(roles, onlyAssists)
	return role
}

// JoinAsGuest gives a colleague who is asked for something the narrow view of her profession, unless
// she is in the team. It returns as what she helps. The caller has asked the authorizer, and ends it with
// LeaveAsGuest. The error is Invalid with the field "to", or Forbidden while a suspension waits for a backup peer.
func JoinAsGuest(tx domain.Tx, id domain.CaseID, u domain.User, by domain.UserID, now time.Time) (domain.Role, error) {
	m, found, err := teamMemberOf(tx, u.ID, id)
	if err != nil {
		return "", err
	}
	as := ProfessionOf(u.Roles)
	if as == "" || u.Disabled || slices.Contains(u.Roles, domain.AdminIT) {
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "is not a colleague of another profession who works here"})
	}
	if found && m.Holds(now) {
		if as = domain.Role(m.As); !slices.Contains(u.Roles, as) || !onlyAssists(as) {
			return "", domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "is in the team as something else; ask the supervisor"})
		}
		return as, nil
	}
	if err := checkNewHelper(tx, true); err != nil {
		return "", err
	}
	if err := keepPastMember(tx, u.ID, id, now); err != nil {
		return "", err
	}
	if err := indexMember(tx, u.ID, id, true); err != nil {
		return "", err
	}
	return as, TeamsTable.Put(tx, id, u.ID, TeamMember{User: u.ID, As: string(as), Since: now, By: by, Narrow: true, Guest: true})
}

// LeaveAsGuest takes somebody out of a team who is in it only by JoinAsGuest.
func LeaveAsGuest(tx domain.Tx, id domain.CaseID, user domain.UserID, now time.Time) error {
	m, _, err := teamMemberOf(tx, user, id)
	if err != nil || !m.Guest {
		return err
	}
	return leaveTeam(tx, user, id, now)
}

// keepPastMember notes for how long somebody was in a team, before that row is removed or written anew.
// The report of a month that is over must not change because of it.
func keepPastMember(tx domain.Tx, user domain.UserID, id domain.CaseID, now time.Time) error {
	m, found, err := teamMemberOf(tx, user, id)
	if !found {
		return err
	}
	if m.Until.IsZero() || m.Until.After(now) {
		m.Until = now.UTC()
	}
	return PastTeamsTable.Put(tx, id, string(user)+" "+m.Since.Format(time.RFC3339), m)
}
