package courier

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Courier) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("it asks standing before each try"),
		Handover:        room.Nothing[room.Handover]("the sender of a message decides whether it still goes"),
		ClosedCase:      room.Nothing[room.ClosedCase]("the sender of a message decides whether it still goes"),
		Joined:          room.Nothing[room.Joined]("it asks standing before each try, which reads joined records"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("messages are the balai's"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("it sends on any day"),
		Retracted:       room.Nothing[room.Retracted]("it cannot read a message; package wishes tells the receiver"),
	}
}
