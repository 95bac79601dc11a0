package partnerintake

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *StaffService) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks(), Tasks: Tasks(svc.cfg.Cases)}
}

// eventHandlers returns the handlers of domain events.
func (svc *StaffService) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a partner hears through ProgressFor, which reads the case as it is"),
		Handover:        feature.Ignore[feature.Handover]("a partner hears through ProgressFor, which reads the case as it is"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a partner hears through ProgressFor, which reads the case as it is"),
		Joined:          feature.Ignore[feature.Joined]("a referral belongs to one case"),
		ClosedAccount:   feature.Follows(svc.followClosedAccount),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("a partner books nothing"),
		Retracted:       feature.Ignore[feature.Retracted]("a referral keeps the partner's own words"),
	}
}
