// Package caselist filters, sorts, counts and exports the cases of a balai, and keeps saved lists.
//
// attributes.go has the table of what can be asked about a case, and questions.go adds the questions of the forms.
// An index in memory holds a bitmap of cases for each value, and the stays and services of each case.
// access.go works out which cases the user may read at which level. No value is used outside these cases.
package caselist

import (
	"context"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/platform/feature"
)

// Config is what a Service needs. Its services are required.
type Config struct {
	feature.Base
	Cases *caseload.Cases
	Tasks *tasklist.Index

	Invented bool // exports say that their data is invented
}

// Service holds the use cases. Its methods may be called concurrently.
type Service struct {
	cfg   Config
	cache cache
}

// New returns the use cases.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a case is read again when it changes"),
		Handover:        feature.Ignore[feature.Handover]("a case is read again when it changes"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a case is read again when it changes"),
		Joined:          feature.Ignore[feature.Joined]("the list has a line for each case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a saved list holds no case"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("due dates come from the task index"),
		Retracted:       feature.Ignore[feature.Retracted]("a case is read again when one of its rows goes"),
	}
}

// ask runs f on the cases that match q, while the index is locked. what goes to the audit trail.
func (s *Service) ask(ctx context.Context, by domain.Actor, q Query, lang domain.Language, what string, f func(selection) error) error {
	if err := s.cfg.Authorize(ctx, by, domain.Find, what, nil); err != nil {
		return err
	}
	if err := s.cache.awaitLoader(ctx); err != nil {
		return err
	}
	tasks, err := s.cfg.Tasks.ListingFor(ctx, by)
	if err != nil {
		return err
	}
	return s.cfg.Read(ctx, by, domain.Find, what, func(r *domain.GuardedTx) error {
		s.cache.mu.Lock()
		defer s.cache.mu.Unlock()
		x, err := s.currentIndex(ctx, r)
		if err != nil {
			return err
		}
		req := &request{index: x, reader: r, by: by, tasks: tasks, now: s.cfg.Now(), catalogue: &catalogue{tx: r, lang: lang}}
		req.today = dayOf(req.now)
		req.date = req.today.date()
		if req.visible, err = s.visibleCases(r, by, x); err != nil {
			return err
		}
		matches, err := req.filter(q.Conditions)
		if err != nil {
			return err
		}
		return f(matches)
	})
}
