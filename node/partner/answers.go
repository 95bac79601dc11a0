package partner

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Register) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("a letter on paper cannot be fetched back, so waits asks somebody to tell the partner"),
		Handover:        room.Nothing[room.Handover]("a letter stays with the balai that wrote it"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a partner may still answer"),
		Joined:          room.Nothing[room.Joined]("a letter belongs to one case"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("waits gives a letter to the chiefs when its writer has left"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("the term stands in the letter"),
		Retracted:       room.Nothing[room.Retracted]("package wishes asks somebody to write to a partner that got the entry"),
	}
}
