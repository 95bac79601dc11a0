package letter

import "serasi/node/room"

// Answers say what follows here from each fact.
func (svc *Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("a signed letter is a record, and the office may still have to write about the dead"),
		Handover:        room.Nothing[room.Handover]("signed letters travel with the file"),
		ClosedCase:      room.Nothing[room.ClosedCase]("letters are also written after the end"),
		Joined:          room.Nothing[room.Joined]("a letter belongs to one case"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("waits passes a step on to whoever else may take it"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("a letter has no appointment"),
		Retracted:       room.Follows(svc.answerRetracted),
	}
}
