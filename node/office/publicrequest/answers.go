package publicrequest

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Shares: s.shares(), Run: s.Run, Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Follows(s.answerDeath),
		Handover:        feature.Ignore[feature.Handover]("a code shows the case as it is"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a code shows the case as it is"),
		Joined:          feature.Ignore[feature.Joined]("a request belongs to one case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a request waits for roles"),
		ChangedCalendar: feature.Follows(s.cancelOnClosedDays),
		Retracted:       feature.Ignore[feature.Retracted]("a request keeps the asker's own words, and a code shows the case as it is"),
	}
}
