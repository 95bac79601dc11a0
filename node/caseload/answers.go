package caseload

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/room"
)

// Answers say what follows here from each fact.
func (cs *Cases) Answers() room.Answers {
	return room.Answers{
		Death:           room.Follows(cs.answerDeath),
		Handover:        room.Follows(cs.answerHandover),
		ClosedCase:      room.Follows(cs.answerClosedCase),
		Joined:          room.Follows(cs.answerJoined),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("waits gives their tasks to the lead, and asks the chiefs for a new lead"),
		Retracted:       room.Follows(cs.answerRetracted),
		ChangedCalendar: room.Follows(cs.tellOfClosedDays),
	}
}

func (cs *Cases) answerHandover(tx casework.Tx, h room.Handover) error {
	f := cs.caseIn(tx, h.Case, "")
	if err := f.dropAsksWhichGoesOn(); err != nil {
		return err
	}
	if err := f.dependants().AskAfterHandover(); err != nil {
		return err
	}
	if err := f.askToPassOn(f.c, askToPassOnThere); err != nil {
		return err
	}
	if err := (versions{f}).drop(); err != nil {
		return err
	}
	return f.endReview()
}

// answerClosedCase has no bed to free: vacate has done that.
func (cs *Cases) answerClosedCase(tx casework.Tx, closed room.ClosedCase) error {
	f := cs.caseIn(tx, closed.Case, "")
	return errors.Join(f.dropAsksWhichGoesOn(), f.endReview())
}
