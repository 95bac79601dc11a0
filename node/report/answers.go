package report

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("a month is counted again when a case changes"),
		Handover:        room.Nothing[room.Handover]("a month is counted again when a case changes"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a month is counted again when a case changes"),
		Joined:          room.Nothing[room.Joined]("a month is counted again when a decision changes"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("a signed report keeps its signer"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("deadlines are counted from the stored calendar"),
		Retracted:       room.Nothing[room.Retracted]("a month is counted again when a row goes; a signed one is corrected"),
	}
}
