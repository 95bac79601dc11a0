package frontdesk

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("a number is for somebody who stands at the counter today"),
		Handover:        feature.Nothing[feature.Handover]("a number is for somebody who stands at the counter today"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("a number is for somebody who stands at the counter today"),
		Joined:          feature.Nothing[feature.Joined]("a number is for somebody who stands at the counter today"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("a number waits for whoever is at a desk"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("numbers are given on the day itself"),
		Retracted:       feature.Nothing[feature.Retracted]("a number quotes no entry"),
	}
}
