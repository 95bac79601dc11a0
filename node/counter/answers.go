package counter

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("a number is for somebody who stands at the counter today"),
		Handover:        room.Nothing[room.Handover]("a number is for somebody who stands at the counter today"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a number is for somebody who stands at the counter today"),
		Joined:          room.Nothing[room.Joined]("a number is for somebody who stands at the counter today"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("a number waits for whoever is at a desk"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("numbers are given on the day itself"),
		Retracted:       room.Nothing[room.Retracted]("a number quotes no entry"),
	}
}
