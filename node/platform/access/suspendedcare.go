package access

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
)

// A restored node has grants, duty and teams that may have ended since. Once a backup peer has answered, its revocations
// say which, and the others count as usual. Until then confidential files stay closed, but residents need their medicine
// that night too. So the lead and the team keep the view of their profession, under the grants that are stored, and whoever
// would read the file gets the narrow view of care: the medicine chart, allergies, dangers and the bed.

// lastBatchesWithin is how long after a revert was noticed the node may still have added to its copy at the backup peers.
const lastBatchesWithin = time.Hour

// A PeerAnswer describes a backup peer whose revocations this node has stored.
type PeerAnswer struct {
	CopyMade      time.Time // of the newest batch that the peer has
	HasUnreadable bool      // some of its revocations are sealed with another key
}

// counts reports whether a peer knows the time that the node has lost. One that got its copy from the restored node does
// not. A restore with --undo-erasures makes the revocations unreadable, so that nobody knows which access has ended.
func (p PeerAnswer) counts(s Suspension) bool {
	if s.Cause == AfterRevert {
		return !p.CopyMade.After(s.Since.Add(lastBatchesWithin))
	}
	return !p.CopyMade.After(s.Since) && !(s.Cause == AfterBackup && p.HasUnreadable)
}

// EndsWait reports whether NotePeerAnswered would change anything.
func (p PeerAnswer) EndsWait(tx domain.Tx) (bool, error) {
	s, on, err := suspensionOf(tx)
	return on && !s.PeerAnswered && p.counts(s.Suspension), err
}

// NotePeerAnswered lets grants, duty, teams and emergency access count again during a suspension. Call it after the
// peer's revocations were marked with MarkHeard.
func NotePeerAnswered(tx domain.Tx, p PeerAnswer) error {
	endsWait, err := p.EndsWait(tx)
	if !endsWait {
		return err
	}
	s, _, err := suspensionOf(tx)
	if err != nil {
		return err
	}
	s.PeerAnswered = true
	return s.put(tx)
}

// awaitsPeer reports whether access is suspended, and no backup peer has answered.
func awaitsPeer(tx domain.Tx) (bool, error) {
	s, on, err := suspensionOf(tx)
	return on && !s.PeerAnswered, err
}

// checkNewHelper refuses a new place in a team during a suspension, except one with the view of a profession once a backup
// peer has answered.
func checkNewHelper(tx domain.Tx, isNarrow bool) error {
	s, on, err := suspensionOf(tx)
	if on && !(isNarrow && s.PeerAnswered) {
		return domain.Forbidden.Because(suspendedAct)
	}
	return err
}

// withSuspendedGrants gives by the stored grants, if the use case only stops something or gives care.
func (a Authorizer) withSuspendedGrants(tx domain.Tx, by domain.Actor) (_ domain.Actor, err error) {
	usesGrants := by.TakesBack || by.ForCare
	if usesGrants && by.Suspended && tx != nil {
		by.Grants, err = GroupsGranted(tx, by.User, a.now())
	}
	return by, err
}

// fullRightOf has the acts that show no file, each with the act that it replaces while the file is closed.
var fullRightOf = map[domain.Action]domain.Action{Assist: domain.ReadCase, domain.Entrust: domain.Assign}

// replacesClosedFile reports whether by may do act because only the suspension keeps them from its full right.
func (a Authorizer) replacesClosedFile(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) (bool, error) {
	full, hasFull := fullRightOf[act]
	if !hasFull || tx == nil || c == nil || !teamIsAtWork(*c) {
		return false, nil
	}
	awaits, err := awaitsPeer(tx)
	if !awaits {
		return false, err
	}
	by.Token, by.ForCare = "", false
	if a.Check(tx, by, full, c) == nil {
		return false, nil
	}
	by.ForCare = true
	return a.Check(tx, by, full, c) == nil, nil
}

// HasCareView reports whether by gets the narrow view of care in place of the file of c, until a backup peer has answered.
func (a Authorizer) HasCareView(tx domain.Tx, by domain.Actor, c domain.Case) bool {
	replaces, err := a.replacesClosedFile(tx, by, Assist, &c)
	return err == nil && replaces
}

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
