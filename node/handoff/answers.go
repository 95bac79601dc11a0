package handoff

import "serasi/node/room"

// Answers say what follows here from each fact.
func (svc *Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("it follows how a person stands by itself: see FollowStanding"),
		Handover:        room.Nothing[room.Handover]("it is this room that hands a case over"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a case on offer cannot be closed, and a referral outlives its case"),
		Joined:          room.Nothing[room.Joined]("it follows how a person stands by itself: see FollowStanding"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("a handoff waits for roles, and for the chiefs in place of a worker who has left"),
		Retracted:       room.Follows(svc.answerRetracted),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("the term of an offer stands in the ledger"),
	}
}
