package access

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/domain/staffing"
)

// A StaffAssignment puts a colleague into the team of everybody who has a bed in a house or attends a course.
// It gives the view of a profession and never the file, because a house holds the cases of several units.
type StaffAssignment struct {
	ID    string        `json:"id"`
	Place care.ID       `json:"place" doc:"The house or the course"`
	User  domain.UserID `json:"user"`
	As    domain.Role   `json:"as"`
	Since time.Time     `json:"since"`
	Until time.Time     `json:"until,omitzero" doc:"The end for a stand-in"`
	By    domain.UserID `json:"by"`

	GivesDoses bool `json:"givesDoses,omitempty" doc:"The head lets this carer see and give the listed doses"`
}

var AssignmentsTable = stored.Table[StaffAssignment]{Name: table.Assignments}

func (s StaffAssignment) row() string { return string(s.Place) + string(s.User) + s.ID }

func (s StaffAssignment) remove(tx domain.Tx) error {
	return tx.Delete(table.Assignments, domain.NodeOwner, s.row())
}

func (s StaffAssignment) isOver(now time.Time) bool { return !s.Until.IsZero() && !now.Before(s.Until) }

// An Assignee is a colleague with one of their professions.
type Assignee struct {
	User domain.UserID `json:"user"`
	As   domain.Role   `json:"as" doc:"A role of the account: perawat, pengasuh, psikolog or terapis; for a course also instruktur or pendamping"`

	GivesDoses bool `json:"givesDoses,omitempty" doc:"Lets a carer of a house see and give the listed doses; only the head may set it"`
}

// NewAssignments adds staff to a house or a course. It replaces the assignments that they have there.
type NewAssignments struct {
	Staff []Assignee `json:"staff"`
	Until time.Time  `json:"until,omitzero" doc:"The end for stand-ins; left out: until the assignment is ended"`
}

// WorkplaceStaff is a house or a course with its staff.
type WorkplaceStaff struct {
	Workplace
	Staff []StaffAssignment `json:"staff"`
}

const (
	ofAssignments = "assignments" // a word of the audit trail
	maxAssignees  = 200
)

// assignmentsWith returns the rows with a prefix, except those whose end was heard from a backup peer.
func assignmentsWith(tx domain.Tx, prefix string) ([]StaffAssignment, error) {
	all, err := AssignmentsTable.WithPrefix(tx, domain.NodeOwner, prefix)
	return slices.DeleteFunc(all, func(s StaffAssignment) bool { return revocation.IsEnding(tx, table.Assignments, s.row()) }), err
}

// StaffAt returns who is assigned to a house or a course. Everybody who works here may know. The error is NotFound or Forbidden.
func (a *Accounts) StaffAt(_ context.Context, by domain.Actor, place care.ID) (out WorkplaceStaff, err error) {
	err = a.view(by, a.right(domain.ReadStatus), func(tx domain.Tx) error {
		out, err = staffAt(tx, place, a.clock())
		return err
	})
	return stored.ZeroOnError(out, err)
}

func staffAt(tx domain.Tx, id care.ID, now time.Time) (WorkplaceStaff, error) {
	place, err := WorkplaceOf(tx, id)
	if err != nil {
		return WorkplaceStaff{}, err
	}
	out := WorkplaceStaff{Workplace: place, Staff: []StaffAssignment{}}
	all, err := assignmentsWith(tx, string(id))
	for _, s := range all {
		if !s.isOver(now) {
			out.Staff = append(out.Staff, s)
		}
	}
	return out, err
}

// AssignStaff assigns colleagues to a house or a course, all or none. The error is Invalid with the fields, NotFound or Forbidden.
func (a *Accounts) AssignStaff(ctx context.Context, by domain.Actor, id care.ID, in NewAssignments) (out WorkplaceStaff, err error) {
	now := a.clock().UTC()
	err = a.guard.Write(ctx, by, domain.SetDuty, ofAssignments, func(r *domain.GuardedTx) error {
		place, err := WorkplaceOf(r, id)
		if err != nil {
			return err
		}
		if err := in.check(r, by, place, now); err != nil {
			return err
		}
		for _, one := range in.Staff {
			s := StaffAssignment{ID: newID(), Place: id, User: one.User, As: one.As, Since: now, Until: in.Until.UTC(), By: by.User}
			s.GivesDoses = one.GivesDoses
			line := r.Line
			line.Why = "account " + string(s.User) + " joins " + string(id)
			if s.GivesDoses {
				line.Why += ", and gives doses"
			}
			if err := s.save(r); err != nil {
				return err
			}
			if err := a.trail.Record(r, line); err != nil {
				return err
			}
		}
		out, err = staffAt(r, id, now)
		return err
	})
	return stored.ZeroOnError(out, err)
}

func (in NewAssignments) check(tx domain.Tx, by domain.Actor, place Workplace, now time.Time) error {
	var faults domain.Checker
	if !in.Until.IsZero() && !in.Until.After(now) {
		faults.Addf("until", "lies in the past")
	}
	if len(in.Staff) == 0 || len(in.Staff) > maxAssignees {
		faults.Addf("staff", "choose 1 to %d colleagues", maxAssignees)
		return domain.JoinFieldErrors(faults...)
	}
	accounts, err := StaffOf(tx)
	for i, one := range in.Staff {
		u, _ := domain.First(accounts, func(u StaffMember) bool { return u.ID == one.User })
		switch {
		case u.Disabled || !slices.Contains(u.Roles, one.As) || !slices.Contains(place.Professions(), one.As):
			faults.Addf("staff", "holds somebody whose account lacks a profession for this place")
		case slices.ContainsFunc(in.Staff[:i], func(other Assignee) bool { return other.User == one.User }):
			faults.Addf("staff", "holds somebody twice; choose one profession for each")
		case one.GivesDoses && (one.As != staffing.Carer || place.Kind != AtHouse || !slices.Contains(by.Roles, domain.Head)):
			faults.Addf("staff", "only the kepala balai can let somebody give doses, and only a carer of a house")
		case one.User == by.User && !slices.Contains(by.Roles, domain.Head): // a supervisor would reach other units
			faults.Addf("staff", "holds yourself; ask the kepala balai to assign you")
		}
	}
	return cmp.Or(err, domain.JoinFieldErrors(faults...))
}

// save removes the colleague's earlier assignment, so that a restore cannot undo an earlier end date. Expired rows go too.
func (s StaffAssignment) save(tx domain.Tx) error {
	earlier, err := assignmentsWith(tx, string(s.Place))
	if err != nil {
		return err
	}
	for _, old := range earlier {
		if old.User == s.User || old.isOver(s.Since) {
			if err := old.remove(tx); err != nil {
				return err
			}
		}
	}
	return AssignmentsTable.Put(tx, domain.NodeOwner, s.row(), s)
}

// EndAssignment takes a colleague off a house or a course, also during the review after a restore. A second call changes nothing.
func (a *Accounts) EndAssignment(ctx context.Context, by domain.Actor, place care.ID, user domain.UserID) error {
	by.TakesBack = true
	return a.guard.Write(ctx, by, domain.SetDuty, ofAssignments, func(r *domain.GuardedTx) error {
		if _, err := WorkplaceOf(r, place); err != nil {
			return err
		}
		all, err := assignmentsWith(r, string(place))
		s, found := domain.First(all, func(s StaffAssignment) bool { return s.User == user })
		if !found {
			return err
		}
		r.Line.Why = "account " + string(user) + " leaves " + string(place)
		return s.remove(r)
	})
}

// readAssignmentEnd counts a missing row as ended. Its id is never used again.
func readAssignmentEnd(tx domain.Tx, e revocation.Effect) (says string, known bool, _ error) {
	if found, err := stored.Has(tx, e.Table, e.Owner, e.ID); found || err != nil {
		return "", false, err
	}
	return revocation.Ended, true, nil
}

func (l *entranceList) addAssignments(tx domain.Tx) error {
	return AssignmentsTable.Each(tx, domain.NodeOwner, "", func(_ string, s StaffAssignment) error {
		place, err := WorkplaceOf(tx, s.Place)
		if !s.isOver(l.now) {
			l.add("assignment", s.User, s.ID, place.Name, s.Since, s.remove)
		}
		return err
	})
}
