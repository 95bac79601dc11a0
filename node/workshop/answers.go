package workshop

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("Tidy withdraws the orders that nobody waits for"),
		Handover:        room.Nothing[room.Handover]("Tidy withdraws the orders that nobody waits for"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a place is free with its case, and people go home while their wheelchair is made"),
		Joined:          room.Nothing[room.Joined]("a place belongs to one case"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("waits gives a device to whoever else makes them"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("a fitting may be on any day that both have agreed on"),
	}
}
