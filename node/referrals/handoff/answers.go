package handoff

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks(), Shares: svc.shares(), Run: svc.Run}
}

// eventHandlers returns the handlers of domain events.
func (svc *Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("it follows how a person stands by itself: see FollowStanding"),
		Handover:        feature.Ignore[feature.Handover]("it is this package that hands a case over"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a case on offer cannot be closed, and a referral outlives its case"),
		Joined:          feature.Ignore[feature.Joined]("it follows how a person stands by itself: see FollowStanding"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a handoff waits for roles, and for the chiefs in place of a worker who has left"),
		Retracted:       feature.Follows(svc.answerRetracted),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("the term of an offer stands in the ledger"),
	}
}
