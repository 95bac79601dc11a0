// Package shift holds the use cases that staff do for a whole dormitory or course: the roll call, the medicine round,
// daily notes and attendance.
//
// It adds no right. Each case passes the access check by itself, and caseload.AssistedCase applies the rules of one case.
// A person whom the user may not see leaves no trace in a list or a count.
package shift

import (
	"context"
	"slices"
	"sync"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Words of the audit trail. They are stored: add, never rename.
const (
	ofShift      = "house shift"
	ofRollCall   = "stay"
	ofMedicines  = "medicines"
	ofNotes      = "notes"
	ofAttendance = "attendance"
	ofPortrait   = "portrait"
	ofStillHere  = "handoff note"
)

// PaperDays is for how many days back a list on paper can be entered.
const PaperDays = 7

// maxPeople is the size of the largest house.
const maxPeople = 500

// A Service does the daily work of houses and courses. All methods may be called concurrently.
type Service struct {
	base     feature.Base
	cases    *caseload.Cases
	dispute  func(domain.Tx, domain.HandoffID) error
	oldNotes oldNotes
}

// New returns the service. dispute tells the other end of a transfer that its person is still here.
func New(base feature.Base, cases *caseload.Cases, dispute func(domain.Tx, domain.HandoffID) error) *Service {
	return &Service{base: base, cases: cases, dispute: dispute}
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a death frees the bed, from which the lists are read"),
		Handover:        feature.Ignore[feature.Handover]("a handover frees the bed, from which the lists are read"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a closure frees the bed, from which the lists are read"),
		Joined:          feature.Ignore[feature.Joined]("joining leaves one bed, from which the lists are read"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a closed account cannot open its house"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("a house has shifts on every day"),
		Retracted:       feature.Follows(dropRetractedPortrait),
	}
}

// A request is the transaction of one use case.
type request struct {
	*Service
	tx *domain.GuardedTx
	by domain.Actor

	careSetAside func() (restorestate.CareSetAside, error) // reads once for all residents
}

func (s *Service) read(ctx context.Context, by domain.Actor, what string, f func(request) error) error {
	return s.base.ForReading().ReadVia(ctx, by, access.Assist, what, s.ifAssists(by, f))
}

func (s *Service) write(ctx context.Context, by domain.Actor, what string, f func(request) error) error {
	return s.base.WriteVia(ctx, by, access.Assist, what, s.ifAssists(by, f))
}

// ifAssists refuses a role that could not help even with a case of its own.
func (s *Service) ifAssists(by domain.Actor, f func(request) error) func(*domain.GuardedTx) error {
	return func(tx *domain.GuardedTx) error {
		if err := tx.May(access.Assist, &domain.Case{Lead: by.User}); err != nil {
			return err
		}
		careSetAside := sync.OnceValues(func() (restorestate.CareSetAside, error) { return restorestate.ReadCareSetAside(tx) })
		return f(request{s, tx, by, careSetAside})
	}
}

// open returns nil for a case that is not the user's to work with.
func (r request) open(id domain.CaseID) (*caseload.AssistedCase, error) {
	if !domain.IsID(string(id)) {
		return nil, nil
	}
	return r.cases.Assistance().Open(r.tx, r.by, id)
}

// audit gives a case its own line in the audit trail.
func (r request) audit(id domain.CaseID) error {
	_, err := r.tx.Case(access.Assist, id)
	return err
}

// recentDay returns today for "".
func (s *Service) recentDay(day domain.Day) (domain.Day, error) {
	today := s.base.Today()
	if day == "" {
		return today, nil
	}
	if !day.Valid() || day > today || day < today.Plus(-PaperDays) {
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "day", Words: "must be today or one of the seven days before"})
	}
	return day, nil
}

// checkList refuses a list that is too long, or that has an entry twice.
func checkList[T any, K comparable](field string, list []T, key func(T) K) error {
	var faults domain.Checker
	if len(list) > maxPeople {
		faults.Addf(field, "has %d entries; at most %d are possible", len(list), maxPeople)
		return domain.JoinFieldErrors(faults...)
	}
	for i, entry := range list {
		if slices.ContainsFunc(list[:i], func(other T) bool { return key(other) == key(entry) }) {
			faults.Addf(domain.IndexedFieldName(field, i), "is there twice")
		}
	}
	return domain.JoinFieldErrors(faults...)
}

// notListed is the same for a person who has moved, is confidential, or never existed.
func notListed(field string) error {
	return domain.JoinFieldErrors(domain.FieldError{Field: field, Words: "this person is not on your list any more; nothing was saved"})
}

// within says which entry of a list the faults of err belong to.
func within(field string, err error) error {
	if len(domain.FieldErrors(err)) == 0 {
		return err
	}
	var faults domain.Checker
	faults.Within(field, domain.FieldErrors(err))
	return domain.JoinFieldErrors(faults...)
}
