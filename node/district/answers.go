package district

import rooms "serasi/node/room"

// Answers say what follows here from each fact.
func (r *Register) Answers() rooms.Answers {
	return rooms.Answers{
		Death:           rooms.Nothing[rooms.Death]("a partner hears through ProgressFor, which reads the case as it is"),
		Handover:        rooms.Nothing[rooms.Handover]("a partner hears through ProgressFor, which reads the case as it is"),
		ClosedCase:      rooms.Nothing[rooms.ClosedCase]("a partner hears through ProgressFor, which reads the case as it is"),
		Joined:          rooms.Nothing[rooms.Joined]("a referral belongs to one case"),
		ClosedAccount:   rooms.Follows(r.followClosedAccount),
		ChangedCalendar: rooms.Nothing[rooms.ChangedCalendar]("a partner books nothing"),
		Retracted:       rooms.Nothing[rooms.Retracted]("a referral keeps the partner's own words"),
	}
}
