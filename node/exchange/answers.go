package exchange

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("an import asks the use cases for each row"),
		Handover:        room.Nothing[room.Handover]("an archive is made from the case as it is"),
		ClosedCase:      room.Nothing[room.ClosedCase]("an archive is made from the case as it is"),
		Joined:          room.Nothing[room.Joined]("an uploaded row belongs to one case"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("an import asks the access check for each row"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("an import has no deadline"),
		Retracted:       room.Nothing[room.Retracted]("an uploaded table stays as it came, and an archive is made anew"),
	}
}
