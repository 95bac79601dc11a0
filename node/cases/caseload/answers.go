package caseload

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// Hooks implements feature.Feature.
func (cs *Cases) Hooks() feature.Hooks {
	return feature.Hooks{Events: cs.eventHandlers(), Tables: cs.tableHooks()}
}

// eventHandlers returns the handlers of domain events.
func (cs *Cases) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Follows(cs.answerDeath),
		Handover:        feature.Follows(cs.answerHandover),
		ClosedCase:      feature.Follows(cs.answerClosedCase),
		Joined:          feature.Follows(cs.answerJoined),
		Presence:        feature.Follows(cs.answerPresence),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("waits gives their tasks to the lead, and asks the chiefs for a new lead"),
		Retracted:       feature.Follows(cs.answerRetracted),
		ChangedCalendar: feature.Follows(cs.tellOfClosedDays),
	}
}

func (cs *Cases) answerHandover(tx domain.Tx, h feature.Handover) error {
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
func (cs *Cases) answerClosedCase(tx domain.Tx, closed feature.ClosedCase) error {
	f := cs.caseIn(tx, closed.Case, "")
	if err := f.dropAsksWhichGoesOn(); err != nil {
		return err
	}
	return f.endReview()
}
