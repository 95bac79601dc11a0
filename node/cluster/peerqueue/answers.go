package peerqueue

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (c *Courier) Hooks() feature.Hooks {
	return feature.Hooks{Events: c.eventHandlers(), Tables: c.tableHooks(), Run: c.Run}
}

// eventHandlers returns the handlers of domain events.
func (*Courier) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("it asks standing before each try"),
		Handover:        feature.Ignore[feature.Handover]("the sender of a message decides whether it still goes"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("the sender of a message decides whether it still goes"),
		Joined:          feature.Ignore[feature.Joined]("it asks standing before each try, which reads joined records"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("messages are the balai's"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("it sends on any day"),
		Retracted:       feature.Ignore[feature.Retracted]("it cannot read a message; package datarights tells the receiver"),
	}
}
