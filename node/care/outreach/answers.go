package outreach

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("the line of a trip says who was met on that day"),
		Handover:        feature.Nothing[feature.Handover]("the line of a trip says who was met on that day"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("the line of a trip says who was met on that day"),
		Joined:          feature.Nothing[feature.Joined]("the line of a trip says who was met on that day"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("waits gives a trip to the chiefs when its people have left"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("a trip may be on any day"),
		Retracted:       feature.Nothing[feature.Retracted]("the line of a trip is written before the case, and quotes no entry"),
	}
}
