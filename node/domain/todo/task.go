// Package todo has the types with which a feature says what waits for whom: the task, its kind, its assignees, and the
// sources that derive tasks from stored rows. A feature returns a [Provider] among its hooks, and package tasklist
// makes each user's list from those.
package todo

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/namehistory"
)

// A Task is one thing that waits for somebody.
type Task struct {
	TaskItem
	For   Assignees
	From  time.Time // it waits from then on; zero: already
	Until time.Time // and no longer than that; zero: until it is done

	Notice   *Notice          // if the task is to read it
	Prepares domain.HandoffID // whose next step waits for a signature

	// Repeats leaves this urgent task out if the list already names that case as at least as urgent. It is never shown.
	Repeats domain.CaseID
}

// IsShownAt reports whether t waits at a time.
func (t Task) IsShownAt(now time.Time) bool {
	return !t.From.After(now) && (t.Until.IsZero() || t.Until.After(now))
}

// A Notice is what the task list needs of the access.Notice that a task asks to read.
type Notice struct {
	ID, Kind, About string
	To              domain.UserID
	Case            domain.CaseID
}

// Assignees says who is waited for.
type Assignees struct {
	Users []domain.UserID // each of them,
	Roles []domain.Role   // and whoever has one of these roles; a supervisor only if the case is of their unit
	Not   domain.UserID   // but never this one: it takes somebody else
	May   domain.Action   // whoever may not do this is not asked; "": no permission is needed
	Still bool            // but whoever may not is still told that it waits, and not whom it is about
}

// Deputy stands among the roles of a Task for whoever signs letters of a kind in
// place of the head today, and OnDuty for whoever is on duty now.
const (
	Deputy domain.Role = "deputy"
	OnDuty domain.Role = "on duty"
)

// These sets of roles are often asked together.
var (
	Chiefs  = []domain.Role{domain.Supervisor, domain.Head}
	Workers = []domain.Role{domain.Worker, domain.Supervisor, domain.Head}
	Guards  = []domain.Role{domain.Supervisor, domain.Head, domain.DPO}
	// Seconds may be the second person of an IT admin.
	Seconds = []domain.Role{domain.Head, domain.AdminIT, domain.DPO}
)

// Staff are the accounts of the balai.
type Staff map[domain.UserID]Account

// An Account is what tells whether somebody can be waited for.
type Account struct {
	Name     string
	Roles    []domain.Role
	Unit     string
	Disabled bool
	SignsIn  bool      // has a password
	Left     time.Time // when the account was closed, or got other roles; zero: never, or nobody noted it

	FormerNames namehistory.FormerNames
}

// NameAt names the author of an entry that was written at a time.
func (a Account) NameAt(written time.Time) string { return a.FormerNames.At(written, a.Name) }

// Works reports whether a user can look after a case.
func (s Staff) Works(id domain.UserID) bool {
	a, known := s[id]
	return known && !a.Disabled && (slices.Contains(a.Roles, domain.Worker) || slices.Contains(a.Roles, domain.Supervisor))
}

// HasRole reports whether somebody who can sign in has a role.
func (s Staff) HasRole(role domain.Role) bool {
	for _, a := range s {
		if !a.Disabled && a.SignsIn && slices.Contains(a.Roles, role) {
			return true
		}
	}
	return false
}

// Active returns the users among ids who are still there. If there is none, nobody but
// the chiefs can be waited for.
func (s Staff) Active(ids ...domain.UserID) (here []domain.UserID) {
	for _, id := range ids {
		if a, known := s[id]; known && !a.Disabled && !slices.Contains(here, id) {
			here = append(here, id)
		}
	}
	return here
}

// FirstActiveOrChiefs picks the first of these users who is still there, else the supervisors and the head: what
// somebody left undone does not leave with them.
func (s Staff) FirstActiveOrChiefs(may domain.Action, ids ...domain.UserID) Assignees {
	if here := s.Active(ids...); len(here) > 0 {
		return Assignees{Users: here[:1], May: may}
	}
	return Assignees{Roles: Chiefs, May: may}
}

// Escalate lets e wait for one role first and from a day on for all who may: whoever is
// first may be away. Where nobody has that role it waits for all at once.
func (s Staff) Escalate(e TaskItem, may domain.Action, first domain.Role, all []domain.Role, from time.Time) []Task {
	if s.HasRole(first) {
		return []Task{
			{TaskItem: e, For: Assignees{Roles: []domain.Role{first}, May: may}, Until: from},
			{TaskItem: e, For: Assignees{Roles: all, May: may}, From: from},
		}
	}
	return []Task{{TaskItem: e, For: Assignees{Roles: all, May: may}}}
}

// The usual terms of tasks.
const (
	// DaysAhead is how many days ahead a task stands on the page of the day.
	DaysAhead = 3

	Week = 7 * 24 * time.Hour
	// Within is how long something may wait that needs somebody soon.
	Within = 24 * time.Hour
	// AtOnce is how long somebody who needs help within a day may wait for a worker.
	AtOnce = time.Hour
)

// Pressing is the urgency of a case as long as nobody has looked into it, and else "".
func Pressing(c domain.Case) domain.Urgency {
	if c.Stage > domain.Access {
		return ""
	}
	return Urgent(c.Urgency)
}

// Urgent returns u, or "" if u is not urgent.
func Urgent(u domain.Urgency) domain.Urgency {
	if u == domain.NotUrgent {
		return ""
	}
	return u
}
