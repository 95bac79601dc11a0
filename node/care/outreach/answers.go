package outreach

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("the line of a trip says who was met on that day"),
		Handover:        feature.Ignore[feature.Handover]("the line of a trip says who was met on that day"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("the line of a trip says who was met on that day"),
		Joined:          feature.Ignore[feature.Joined]("the line of a trip says who was met on that day"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("waits gives a trip to the chiefs when its people have left"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("a trip may be on any day"),
		Retracted:       feature.Ignore[feature.Retracted]("the line of a trip is written before the case, and quotes no entry"),
	}
}
