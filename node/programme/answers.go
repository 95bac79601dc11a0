package programme

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("who may be named is asked at each signature and each printing"),
		Handover:        room.Nothing[room.Handover]("who may be named is asked at each signature and each printing"),
		ClosedCase:      room.Nothing[room.ClosedCase]("offices often answer after the person has gone home"),
		Joined:          room.Nothing[room.Joined]("who may be named is asked at each signature and each printing"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("waits gives a proposal to the chiefs when its worker has left"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("the term stands in the letter"),
	}
}
