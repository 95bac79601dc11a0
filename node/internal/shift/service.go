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

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/internal/restorestate"
	"serasi/node/room"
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
	base     room.Base
	cases    *caseload.Cases
	dispute  func(casework.Tx, casework.HandoffID) error
	oldNotes oldNotes
}

// New returns the service. dispute tells the other end of a transfer that its person is still here.
func New(base room.Base, cases *caseload.Cases, dispute func(casework.Tx, casework.HandoffID) error) *Service {
	return &Service{base: base, cases: cases, dispute: dispute}
}

// Answers returns the handlers of domain events.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("a death frees the bed, from which the lists are read"),
		Handover:        room.Nothing[room.Handover]("a handover frees the bed, from which the lists are read"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a closure frees the bed, from which the lists are read"),
		Joined:          room.Nothing[room.Joined]("joining leaves one bed, from which the lists are read"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("a closed account cannot open its house"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("a house has shifts on every day"),
		Retracted:       room.Follows(dropRetractedPortrait),
	}
}

// A request is the transaction of one use case.
type request struct {
	*Service
	tx *casework.Reader
	by casework.Actor

	careSetAside func() (restorestate.CareSetAside, error) // reads once for all residents
}

func (s *Service) read(ctx context.Context, by casework.Actor, what string, f func(request) error) error {
	return s.base.ForReading().ReadVia(ctx, by, access.Assist, what, s.ifAssists(by, f))
}

func (s *Service) write(ctx context.Context, by casework.Actor, what string, f func(request) error) error {
	return s.base.WriteVia(ctx, by, access.Assist, what, s.ifAssists(by, f))
}

// ifAssists refuses a role that could not help even with a case of its own.
func (s *Service) ifAssists(by casework.Actor, f func(request) error) func(*casework.Reader) error {
	return func(tx *casework.Reader) error {
		if err := tx.May(access.Assist, &casework.Case{Lead: by.User}); err != nil {
			return err
		}
		careSetAside := sync.OnceValues(func() (restorestate.CareSetAside, error) { return restorestate.ReadCareSetAside(tx) })
		return f(request{s, tx, by, careSetAside})
	}
}

// open returns nil for a case that is not the user's to work with.
func (r request) open(id casework.CaseID) (*caseload.AssistedCase, error) {
	if !casework.IsID(string(id)) {
		return nil, nil
	}
	return r.cases.Assistance().Open(r.tx, r.by, id)
}

// audit gives a case its own line in the audit trail.
func (r request) audit(id casework.CaseID) error {
	_, err := r.tx.Case(access.Assist, id)
	return err
}

// recentDay returns today for "".
func (s *Service) recentDay(day casework.Day) (casework.Day, error) {
	today := s.base.Today()
	if day == "" {
		return today, nil
	}
	if !day.Valid() || day > today || day < today.Plus(-PaperDays) {
		return "", casework.Faulty(casework.Fault{Field: "day", Words: "must be today or one of the seven days before"})
	}
	return day, nil
}

// checkList refuses a list that is too long, or that has an entry twice.
func checkList[T any, K comparable](field string, list []T, key func(T) K) error {
	var faults casework.Checker
	if len(list) > maxPeople {
		faults.Addf(field, "has %d entries; at most %d are possible", len(list), maxPeople)
		return casework.Faulty(faults...)
	}
	for i, entry := range list {
		if slices.ContainsFunc(list[:i], func(other T) bool { return key(other) == key(entry) }) {
			faults.Addf(casework.Indexed(field, i), "is there twice")
		}
	}
	return casework.Faulty(faults...)
}

// notListed is the same for a person who has moved, is confidential, or never existed.
func notListed(field string) error {
	return casework.Faulty(casework.Fault{Field: field, Words: "this person is not on your list any more; nothing was saved"})
}

// within says which entry of a list the faults of err belong to.
func within(field string, err error) error {
	if len(casework.Faults(err)) == 0 {
		return err
	}
	var faults casework.Checker
	faults.Within(field, casework.Faults(err))
	return casework.Faulty(faults...)
}
