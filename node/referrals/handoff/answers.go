package handoff

import "serasi/node/platform/feature"

// Answers say what follows here from each fact.
func (svc *Service) Answers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("it follows how a person stands by itself: see FollowStanding"),
		Handover:        feature.Nothing[feature.Handover]("it is this room that hands a case over"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("a case on offer cannot be closed, and a referral outlives its case"),
		Joined:          feature.Nothing[feature.Joined]("it follows how a person stands by itself: see FollowStanding"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("a handoff waits for roles, and for the chiefs in place of a worker who has left"),
		Retracted:       feature.Follows(svc.answerRetracted),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("the term of an offer stands in the ledger"),
	}
}
