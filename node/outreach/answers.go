package outreach

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("the line of a trip says who was met on that day"),
		Handover:        room.Nothing[room.Handover]("the line of a trip says who was met on that day"),
		ClosedCase:      room.Nothing[room.ClosedCase]("the line of a trip says who was met on that day"),
		Joined:          room.Nothing[room.Joined]("the line of a trip says who was met on that day"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("waits gives a trip to the chiefs when its people have left"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("a trip may be on any day"),
		Retracted:       room.Nothing[room.Retracted]("the line of a trip is written before the case, and quotes no entry"),
	}
}
