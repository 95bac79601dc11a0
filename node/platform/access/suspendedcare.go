package access

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
)

// A suspension closes confidential cases, but residents need their medicine that night too. So the lead and the team
// keep the narrow view of their profession, under the grants that are stored. The file stays closed.

// keepsCare reports whether by may assist with a confidential case although access is suspended.
func (a Authorizer) keepsCare(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) (bool, error) {
	isConfidentialCare := act == Assist && c != nil && c.NeedsGrant() && teamIsAtWork(*c)
	if tx == nil || !isConfidentialCare {
		return false, nil
	}
	s, on, err := suspensionOf(tx)
	if err != nil {
		return false, err
	}
	if !on {
		return false, nil
	}
	if c.Lead == by.User {
		return true, nil
	}
	member, isMember, err := a.MemberOf(tx, by, c.ID)
	if err != nil {
		return false, err
	}
	if !isMember {
		return false, nil
	}
	needed := *c
	former, wasHiddenAgain := s.HiddenAgain[c.ID]
	if as := member.ProfessionFor(by); wasHiddenAgain && (as == staffing.Nurse || as == staffing.Carer) {
		needed.Confidentiality = former // the grants for its new group are lost, and nobody can give one now
	}
	granted, err := GroupsGranted(tx, by.User, a.now())
	return err == nil && needed.OpensTo(granted), err
}

// KeepsGroupForCare reports whether access is suspended, and by would otherwise see what c has of a secrecy group.
// It is only for the medicines and allergies that somebody needs to give a dose.
func (a Authorizer) KeepsGroupForCare(tx domain.Tx, by domain.Actor, c domain.Case, group domain.ConfidentialityGroup) bool {
	if !by.Suspended {
		return false
	}
	granted, err := GroupsGranted(tx, by.User, a.now())
	return err == nil && (c.Lead == by.User || slices.Contains(granted, group))
}

// noteHiddenAgain remembers the groups of a case that is about to be put into all of them.
func noteHiddenAgain(tx domain.Tx, c domain.Case) error {
	s, on, err := suspensionOf(tx)
	if err != nil {
		return err
	}
	if !on {
		return nil
	}
	if s.HiddenAgain == nil {
		s.HiddenAgain = map[domain.CaseID][]domain.ConfidentialityGroup{}
	}
	s.HiddenAgain[c.ID] = c.Groups()
	return s.put(tx)
}
