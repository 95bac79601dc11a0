package request

import "serasi/node/room"

// Answers say what follows here from each fact.
func (s *Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Follows(s.answerDeath),
		Handover:        room.Nothing[room.Handover]("a code shows the case as it is"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a code shows the case as it is"),
		Joined:          room.Nothing[room.Joined]("a request belongs to one case"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("a request waits for roles"),
		ChangedCalendar: room.Follows(s.cancelOnClosedDays),
		Retracted:       room.Nothing[room.Retracted]("a request keeps the asker's own words, and a code shows the case as it is"),
	}
}
