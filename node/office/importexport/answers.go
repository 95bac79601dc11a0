package importexport

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks(), Run: svc.Run, Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("an import asks the use cases for each row"),
		Handover:        feature.Ignore[feature.Handover]("an archive is made from the case as it is"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("an archive is made from the case as it is"),
		Joined:          feature.Ignore[feature.Joined]("an uploaded row belongs to one case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("an import asks the access check for each row"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("an import has no deadline"),
		Retracted:       feature.Ignore[feature.Retracted]("an uploaded table stays as it came, and an archive is made anew"),
	}
}
