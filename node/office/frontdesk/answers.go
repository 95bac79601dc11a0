package frontdesk

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks(), Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a number is for somebody who stands at the counter today"),
		Handover:        feature.Ignore[feature.Handover]("a number is for somebody who stands at the counter today"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a number is for somebody who stands at the counter today"),
		Joined:          feature.Ignore[feature.Joined]("a number is for somebody who stands at the counter today"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a number waits for whoever is at a desk"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("numbers are given on the day itself"),
		Retracted:       feature.Ignore[feature.Retracted]("a number quotes no entry"),
	}
}
