package familytracing

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Shares: s.shares(), OnWrite: s.Wrote, Run: s.Run, Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events. Secrecy and a restriction are no facts: Tidy follows those.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death: feature.Follows(s.afterDeath),
		Handover: feature.Follows(func(tx domain.Tx, h feature.Handover) error {
			return s.endOfCase(tx, h.Case.ID, func(TrackingRecord) bool { return true })
		}),
		ClosedCase: feature.Follows(func(tx domain.Tx, c feature.ClosedCase) error { // a reunion is often written down after it
			return s.endOfCase(tx, c.Case.ID, func(m TrackingRecord) bool { return !m.IsContact() })
		}),
		Joined:          feature.Ignore[feature.Joined]("each case keeps its own, and Tidy asks how the joined person stands"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("waits gives a matter to the chiefs when its lead has left"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("its terms count all days"),
		Retracted:       feature.Ignore[feature.Retracted]("what it offers for matching is read again when a claim goes"),
	}
}

// afterDeath ends the search for the living. Colleagues who are in contact can still tell the family, and a new
// question or notice may look for the next of kin.
func (s *Service) afterDeath(tx domain.Tx, d feature.Death) error {
	return s.endOfCase(tx, d.Case.ID, func(m TrackingRecord) bool {
		return d.Case.Died != "" && !m.IsContact() && !m.Since.After(d.Noted)
	})
}
