package caseload

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Cases) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("the case that is closed frees its bed"),
		Handover:        room.Nothing[room.Handover]("the case frees its bed as it is saved"),
		ClosedCase:      room.Nothing[room.ClosedCase]("the case frees its bed as it is saved"),
		Joined:          room.Nothing[room.Joined]("nothing is moved, so that it can be taken back"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("waits asks the chiefs for a new worker"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("what is due is worked out from the calendar as it is"),
	}
}
