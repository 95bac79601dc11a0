// Package registers keeps what a balai records about itself and not about a case: its staff with their certificates,
// complaints with their answers, and the ratings that visitors give. The monthly report counts all three.
package registers

import (
	"time"

	"serasi/node/platform/feature"
)

// Service holds the use cases on staff and complaints. All methods may be called concurrently.
type Service struct{ cfg feature.Base }

// New returns the use cases.
func New(base feature.Base) *Service { return &Service{cfg: base} }

func (svc *Service) now() time.Time { return svc.cfg.Clock().UTC().Round(0) }

// Hooks implements feature.Feature.
func (svc *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: svc.eventHandlers(), Tables: svc.tableHooks(), Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a complaint belongs to no case, and is still answered"),
		Handover:        feature.Ignore[feature.Handover]("a complaint stays with the balai that it is about"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a complaint belongs to no case, and is still answered"),
		Joined:          feature.Ignore[feature.Joined]("no row names a case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("the head enters the last day of whoever leaves"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("no row stores a deadline"),
		Retracted:       feature.Ignore[feature.Retracted]("no row quotes an entry of a case"),
	}
}
