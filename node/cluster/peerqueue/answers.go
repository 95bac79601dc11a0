package peerqueue

import "serasi/node/platform/feature"

// Hooks implements feature.Feature.
func (c *Courier) Hooks() feature.Hooks {
	return feature.Hooks{Events: c.eventHandlers(), Tables: c.tableHooks(), Run: c.Run}
}

// eventHandlers returns the handlers of domain events.
func (*Courier) eventHandlers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("it asks standing before each try"),
		Handover:        feature.Nothing[feature.Handover]("the sender of a message decides whether it still goes"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("the sender of a message decides whether it still goes"),
		Joined:          feature.Nothing[feature.Joined]("it asks standing before each try, which reads joined records"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("messages are the balai's"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("it sends on any day"),
		Retracted:       feature.Nothing[feature.Retracted]("it cannot read a message; package datarights tells the receiver"),
	}
}
