package report

import (
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("a month is counted again when a case changes"),
		Handover:        feature.Nothing[feature.Handover]("a month is counted again when a case changes"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("a month is counted again when a case changes"),
		Joined:          feature.Nothing[feature.Joined]("a month is counted again when a decision changes"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("a signed report keeps its signer"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("deadlines are counted from the stored calendar"),
		Retracted:       feature.Nothing[feature.Retracted]("a month is counted again when a row goes; a signed one is corrected"),
	}
}

// tableHooks look after an erased person's figures.
func (svc *Service) tableHooks() []feature.Keeper {
	return []feature.Keeper{{Table: table.ErasedCounts, Erase: svc.keepCountsOf, Mend: svc.anonymiseEarlierErasures}}
}
