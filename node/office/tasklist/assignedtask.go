package tasklist

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/namehistory"
	"serasi/node/platform/access"
)

// An AssignedTask is one thing that waits for somebody.
type AssignedTask struct {
	TaskItem
	For   Assignees
	From  time.Time // it waits from then on; zero: already
	Until time.Time // and no longer than that; zero: until it is done

	Notice   *access.Notice   // if the task is to read it
	Prepares domain.HandoffID // whose next step waits for a signature

	visitOf domain.CaseID // whose person is at the counter; never shown, see foldVisits
}

func (t AssignedTask) isShownAt(now time.Time) bool {
	return !t.From.After(now) && (t.Until.IsZero() || t.Until.After(now))
}

// Assignees says who is waited for.
type Assignees struct {
	Users []domain.UserID // each of them,
	Roles []domain.Role   // and whoever has one of these roles; a supervisor only if the case is of their unit
	Not   domain.UserID   // but never this one: it takes somebody else
	May   domain.Action   // whoever may not do this is not asked; "": no permission is needed
	Still bool            // but whoever may not is still told that it waits, and not whom it is about
}

// Deputy stands among the roles of an AssignedTask for whoever signs letters of a kind in
// place of the head today, and OnDuty for whoever is on duty now.
const (
	Deputy domain.Role = "deputy"
	OnDuty domain.Role = "on duty"
)

var (
	chiefs  = []domain.Role{domain.Supervisor, domain.Head}
	workers = []domain.Role{domain.Worker, domain.Supervisor, domain.Head}
	guards  = []domain.Role{domain.Supervisor, domain.Head, domain.DPO}
)

// Staff are the accounts of the balai.
type Staff map[domain.UserID]account

// An account is what tells whether somebody can be waited for.
type account struct {
	Name     string
	Roles    []domain.Role
	Unit     string
	Disabled bool
	SignsIn  bool      // has a password
	Left     time.Time // when the account was closed, or got other roles; zero: never, or nobody noted it

	FormerNames namehistory.FormerNames
}

// NameAt names the author of an entry that was written at a time.
func (a account) NameAt(written time.Time) string { return a.FormerNames.At(written, a.Name) }

// Works reports whether a user can look after a case.
func (s Staff) Works(id domain.UserID) bool {
	a, known := s[id]
	return known && !a.Disabled && slices.ContainsFunc(a.Roles, func(r domain.Role) bool { return r == domain.Worker || r == domain.Supervisor })
}

// active returns the users among ids who are still there. If there is none, nobody but
// the chiefs can be waited for.
func (s Staff) active(ids ...domain.UserID) (here []domain.UserID) {
	for _, id := range ids {
		if a, known := s[id]; known && !a.Disabled && !slices.Contains(here, id) {
			here = append(here, id)
		}
	}
	return here
}

// firstActiveOrChiefs picks the first of these users who is still there, else the supervisors and the head: what
// somebody left undone does not leave with them.
func (s Staff) firstActiveOrChiefs(may domain.Action, ids ...domain.UserID) Assignees {
	if here := s.active(ids...); len(here) > 0 {
		return Assignees{Users: here[:1], May: may}
	}
	return Assignees{Roles: chiefs, May: may}
}

// escalate lets e wait for one role first and from a day on for all who may: whoever is
// first may be away. Where nobody has that role it waits for all at once.
func (s Staff) escalate(e TaskItem, may domain.Action, first domain.Role, all []domain.Role, from time.Time) []AssignedTask {
	for _, a := range s {
		if !a.Disabled && a.SignsIn && slices.Contains(a.Roles, first) {
			return []AssignedTask{
				{TaskItem: e, For: Assignees{Roles: []domain.Role{first}, May: may}, Until: from},
				{TaskItem: e, For: Assignees{Roles: all, May: may}, From: from},
			}
		}
	}
	return []AssignedTask{{TaskItem: e, For: Assignees{Roles: all, May: may}}}
}

const (
	week = 7 * 24 * time.Hour
	// within is how long something may wait that needs somebody soon.
	within = 24 * time.Hour
	// atOnce is how long somebody who needs help within a day may wait for a worker.
	atOnce = time.Hour
)

// pressing is the urgency of a case as long as nobody has looked into it, and else "".
func pressing(c domain.Case) domain.Urgency {
	if c.Stage > domain.Access {
		return ""
	}
	return urgent(c.Urgency)
}

// urgent returns u, or "" if u is not urgent.
func urgent(u domain.Urgency) domain.Urgency {
	if u == domain.NotUrgent {
		return ""
	}
	return u
}
