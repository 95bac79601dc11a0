package outreach

import "serasi/node/platform/feature"

// Answers say what follows here from each fact.
func (*Service) Answers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("the line of a trip says who was met on that day"),
		Handover:        feature.Nothing[feature.Handover]("the line of a trip says who was met on that day"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("the line of a trip says who was met on that day"),
		Joined:          feature.Nothing[feature.Joined]("the line of a trip says who was met on that day"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("waits gives a trip to the chiefs when its people have left"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("a trip may be on any day"),
		Retracted:       feature.Nothing[feature.Retracted]("the line of a trip is written before the case, and quotes no entry"),
	}
}
