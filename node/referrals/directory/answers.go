package directory

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (d *Directory) Hooks() feature.Hooks {
	return feature.Hooks{Events: d.eventHandlers(), Tables: d.tableHooks(), Run: d.Run, Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (*Directory) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("free places are counted from the beds, and waits drops the answers to a question for a place"),
		Handover:        feature.Ignore[feature.Handover]("free places are counted from the beds"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("free places are counted from the beds"),
		Joined:          feature.Ignore[feature.Joined]("free places are counted from the beds"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a profile names no account"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("a profile names no working days"),
		Retracted:       feature.Ignore[feature.Retracted]("a question for a place names nobody"),
	}
}
