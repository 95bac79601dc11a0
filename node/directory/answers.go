package directory

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Directory) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("free places are counted from the beds, and waits drops the answers to a question for a place"),
		Handover:        room.Nothing[room.Handover]("free places are counted from the beds"),
		ClosedCase:      room.Nothing[room.ClosedCase]("free places are counted from the beds"),
		Joined:          room.Nothing[room.Joined]("free places are counted from the beds"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("a profile names no account"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("a profile names no working days"),
		Retracted:       room.Nothing[room.Retracted]("a question for a place names nobody"),
	}
}
