package letter

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks()}
}

// eventHandlers returns the handlers of domain events.
func (svc *Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a signed letter is a record, and the office may still have to write about the dead"),
		Handover:        feature.Ignore[feature.Handover]("signed letters travel with the file"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("letters are also written after the end"),
		Joined:          feature.Ignore[feature.Joined]("a letter belongs to one case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("waits passes a step on to whoever else may take it"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("a letter has no appointment"),
		Retracted:       feature.Follows(svc.answerRetracted),
	}
}
