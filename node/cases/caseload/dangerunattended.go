package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// Unattended returns the standing signs that nobody has followed up, newest first. They are not for showing, because
// they include those of confidential sections.
//
// A sign is followed up once its incident has a recorded follow-up, a safety plan was made after it, or somebody for
// whom isResponsible is true has confirmed reading it. Writing a sign is no follow-up. The signs of the person's other
// open or confidential cases are left to those cases, where their follow-up is recorded.
func (d DangerFile) Unattended(isResponsible func(domain.UserID) bool) (signs []danger.Sign) {
	if isOver(d.Case) || !d.Case.InCare() {
		return nil
	}
	everyCase := func(domain.Case) bool { return true }
	everySection := func(domain.Case, domain.ConfidentialityGroup) bool { return true }
	for _, s := range d.signs(everyCase, everySection) {
		isLeftToItsCase := s.Episode && (s.apart || !hasEnded(s.in))
		if !isLeftToItsCase && !d.isFollowedUp(s.Sign, isResponsible) {
			signs = append(signs, s.Sign)
		}
	}
	return signs
}

func (d DangerFile) isFollowedUp(s danger.Sign, isResponsible func(domain.UserID) bool) bool {
	_, isHandled := handlingOf(d.episodes[0].entries, s.Incident)
	isRead := slices.ContainsFunc(d.readings, func(r danger.Reading) bool {
		return r.User != "" && isResponsible(r.User) && !r.Signs[s.ID].IsZero()
	})
	return isHandled || isRead || d.plannedFor(s)
}
