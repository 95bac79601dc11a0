package directory

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (d *Directory) Hooks() feature.Hooks {
	return feature.Hooks{Events: d.eventHandlers(), Tables: d.tableHooks(), Run: d.Run}
}

// eventHandlers returns the handlers of domain events.
func (*Directory) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("free places are counted from the beds, and waits drops the answers to a question for a place"),
		Handover:        feature.Nothing[feature.Handover]("free places are counted from the beds"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("free places are counted from the beds"),
		Joined:          feature.Nothing[feature.Joined]("free places are counted from the beds"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("a profile names no account"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("a profile names no working days"),
		Retracted:       feature.Nothing[feature.Retracted]("a question for a place names nobody"),
	}
}
