package partner

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (r *Register) Hooks() feature.Hooks {
	return feature.Hooks{Events: r.eventHandlers(), Tables: r.tableHooks(), Shares: r.shares()}
}

// eventHandlers returns the handlers of domain events.
func (*Register) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a letter on paper cannot be fetched back, so waits asks somebody to tell the partner"),
		Handover:        feature.Ignore[feature.Handover]("a letter stays with the balai that wrote it"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a partner may still answer"),
		Joined:          feature.Ignore[feature.Joined]("a letter belongs to one case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("waits gives a letter to the chiefs when its writer has left"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("the term stands in the letter"),
		Retracted:       feature.Ignore[feature.Retracted]("package datarights asks somebody to write to a partner that got the entry"),
	}
}
