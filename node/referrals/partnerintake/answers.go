package partnerintake

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (r *Register) Hooks() feature.Hooks {
	return feature.Hooks{Events: r.eventHandlers(), Tables: r.tableHooks()}
}

// eventHandlers returns the handlers of domain events.
func (r *Register) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("a partner hears through ProgressFor, which reads the case as it is"),
		Handover:        feature.Nothing[feature.Handover]("a partner hears through ProgressFor, which reads the case as it is"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("a partner hears through ProgressFor, which reads the case as it is"),
		Joined:          feature.Nothing[feature.Joined]("a referral belongs to one case"),
		ClosedAccount:   feature.Follows(r.followClosedAccount),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("a partner books nothing"),
		Retracted:       feature.Nothing[feature.Retracted]("a referral keeps the partner's own words"),
	}
}
