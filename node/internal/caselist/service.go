// Package caselist filters, sorts, counts and exports the cases of a balai, and keeps saved lists.
//
// attributes.go has the table of what can be asked about a case, and questions.go adds the questions of the forms.
// An index in memory holds a bitmap of cases for each value, and the stays and services of each case.
// access.go works out which cases the user may read at which level. No value is used outside these cases.
package caselist

import (
	"context"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/room"
	"serasi/node/waits"
)

// Config is what a Service needs. Its services are required.
type Config struct {
	room.Base
	Cases *caseload.Cases
	Tasks *waits.Index

	Invented bool // exports say that their data is invented
}

// Service holds the use cases. Its methods may be called concurrently.
type Service struct {
	cfg   Config
	cache cache
}

// New returns the use cases.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Answers returns the handlers of domain events.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("a case is read again when it changes"),
		Handover:        room.Nothing[room.Handover]("a case is read again when it changes"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a case is read again when it changes"),
		Joined:          room.Nothing[room.Joined]("the list has a line for each case"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("a saved list holds no case"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("due dates come from the task index"),
		Retracted:       room.Nothing[room.Retracted]("a case is read again when one of its rows goes"),
	}
}

// ask runs f on the cases that match q, while the index is locked. what goes to the audit trail.
func (s *Service) ask(ctx context.Context, by casework.Actor, q Query, lang casework.Language, what string, f func(selection) error) error {
	if err := s.cfg.Ask(ctx, by, casework.Find, what, nil); err != nil {
		return err
	}
	if err := s.cache.awaitLoader(ctx); err != nil {
		return err
	}
	tasks, err := s.cfg.Tasks.ListingFor(ctx, by)
	if err != nil {
		return err
	}
	return s.cfg.Read(ctx, by, casework.Find, what, func(r *casework.Reader) error {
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
