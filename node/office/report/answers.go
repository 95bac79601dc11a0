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
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a month is counted again when a case changes"),
		Handover:        feature.Ignore[feature.Handover]("a month is counted again when a case changes"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a month is counted again when a case changes"),
		Joined:          feature.Ignore[feature.Joined]("a month is counted again when a decision changes"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a signed report keeps its signer"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("deadlines are counted from the stored calendar"),
		Retracted:       feature.Ignore[feature.Retracted]("a month is counted again when a row goes; a signed one is corrected"),
	}
}

// tableHooks look after an erased person's figures.
func (svc *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{Table: table.ErasedCounts, Erase: svc.keepCountsOf}}
}
