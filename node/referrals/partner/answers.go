package partner

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (r *Register) Hooks() feature.Hooks {
	return feature.Hooks{Events: r.eventHandlers(), Tables: r.tableHooks(), Shares: r.shares()}
}

// eventHandlers returns the handlers of domain events.
func (*Register) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("a letter on paper cannot be fetched back, so waits asks somebody to tell the partner"),
		Handover:        feature.Nothing[feature.Handover]("a letter stays with the balai that wrote it"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("a partner may still answer"),
		Joined:          feature.Nothing[feature.Joined]("a letter belongs to one case"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("waits gives a letter to the chiefs when its writer has left"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("the term stands in the letter"),
		Retracted:       feature.Nothing[feature.Retracted]("package datarights asks somebody to write to a partner that got the entry"),
	}
}
