package handoff

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks(), Shares: svc.shares(), Run: svc.Run}
}

// eventHandlers returns the handlers of domain events.
func (svc *Service) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("it follows how a person stands by itself: see FollowStanding"),
		Handover:        feature.Nothing[feature.Handover]("it is this package that hands a case over"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("a case on offer cannot be closed, and a referral outlives its case"),
		Joined:          feature.Nothing[feature.Joined]("it follows how a person stands by itself: see FollowStanding"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("a handoff waits for roles, and for the chiefs in place of a worker who has left"),
		Retracted:       feature.Follows(svc.answerRetracted),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("the term of an offer stands in the ledger"),
	}
}
