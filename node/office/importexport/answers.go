package importexport

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks(), Run: svc.Run}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("an import asks the use cases for each row"),
		Handover:        feature.Nothing[feature.Handover]("an archive is made from the case as it is"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("an archive is made from the case as it is"),
		Joined:          feature.Nothing[feature.Joined]("an uploaded row belongs to one case"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("an import asks the access check for each row"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("an import has no deadline"),
		Retracted:       feature.Nothing[feature.Retracted]("an uploaded table stays as it came, and an archive is made anew"),
	}
}
