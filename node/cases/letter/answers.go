package letter

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks()}
}

// eventHandlers returns the handlers of domain events.
func (svc *Service) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("a signed letter is a record, and the office may still have to write about the dead"),
		Handover:        feature.Nothing[feature.Handover]("signed letters travel with the file"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("letters are also written after the end"),
		Joined:          feature.Nothing[feature.Joined]("a letter belongs to one case"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("waits passes a step on to whoever else may take it"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("a letter has no appointment"),
		Retracted:       feature.Follows(svc.answerRetracted),
	}
}
