package tasklist

import (
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// DangerUnattended tells the head and whoever is on duty that nobody has followed up a danger which they may not see.
// It names no case, group or kind of danger. Words are the colleagues to phone.
const DangerUnattended = "danger unattended"

// followUpWithin is how long a danger may wait for those who see it, before the others are asked to phone them.
const followUpWithin = 15 * time.Minute

// withDangers returns a copy of list in which each marked case has become the tasks that it gives by.
func (x *Index) withDangers(tx domain.Tx, by domain.Actor, list []candidate) ([]candidate, error) {
	unattended, err := x.ofUnattended(tx, by, list)
	if err != nil {
		return nil, err
	}
	return append(x.withMarks(tx, by, list), unattended...), nil
}

// ofUnattended returns the tasks for the dangers in list that are hidden from by, and that nobody has followed up in time.
// There is one task for each colleague to phone, so that the tasks do not count the confidential cases.
func (x *Index) ofUnattended(tx domain.Tx, by domain.Actor, list []candidate) (tasks []candidate, err error) {
	isWatched := func(f candidate) bool { return f.watch != nil && !f.inCase }
	if !slices.ContainsFunc(list, isWatched) {
		return nil, nil
	}
	duty, err := access.DutyOf(tx)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(by.Roles, domain.Head) && !slices.Contains(duty.Users, by.User) {
		return nil, nil
	}
	x.mu.Lock()
	staff := x.staff // it is replaced, and never changed
	x.mu.Unlock()
	for _, f := range list {
		if !isWatched(f) {
			continue
		}
		sign, since := x.newestUnattended(tx, by, f.watch.file, staff)
		if since.IsZero() {
			continue
		}
		names, err := x.whomToPhone(tx, by, f.watch.file, sign, staff)
		if err != nil {
			return nil, err
		}
		tasks = withUnattended(tasks, unattendedTask(by, sign, since, names))
	}
	return tasks, nil
}

// newestUnattended returns the newest sign that is hidden from by and has waited too long, and since when that is so.
// The time is zero if there is no such sign.
func (x *Index) newestUnattended(
	tx domain.Tx, by domain.Actor, file caseload.DangerFile, staff todo.Staff,
) (newest danger.Sign, since time.Time) {
	isResponsible := func(user domain.UserID) bool {
		return user == file.Case.Lead || isChief(domain.Actor{Roles: staff[user].Roles})
	}
	unattended := file.Unattended(isResponsible)
	if len(unattended) == 0 {
		return newest, since
	}
	seen, now := file.For(tx, x.authorizer(), by), x.cfg.Clock()
	for _, s := range unattended {
		overdue := overdueFrom(s, file.Case)
		isOverdue := !overdue.After(now)
		if isOverdue && !seen.Has(s.ID) && overdue.After(since) {
			newest, since = s, overdue
		}
	}
	return newest, since
}

// overdueFrom starts the wait when this balai got the person, because a sign may be older than that.
func overdueFrom(s danger.Sign, c domain.Case) time.Time {
	known := slices.MaxFunc([]time.Time{s.Since, c.Opened, c.Arrived}, time.Time.Compare)
	if s.Form == registerimport.ImportedRegister { // the balai knew of it before, and many come at once
		return known.Add(todo.Within)
	}
	return known.Add(followUpWithin)
}

// whomToPhone names the lead. If the lead has left or may not see the sign, it names the supervisors and heads who
// do. If there are none, it names the heads, who can give the grant.
func (x *Index) whomToPhone(tx domain.Tx, by domain.Actor, file caseload.DangerFile, s danger.Sign, staff todo.Staff) ([]string, error) {
	var seeing, heads []string
	for id, a := range staff {
		who := domain.Actor{User: id, Roles: a.Roles, Unit: a.Unit, OneUnit: by.OneUnit}
		isResponsible := id == file.Case.Lead || isChief(who)
		if id == by.User || a.Disabled || !isResponsible {
			continue
		}
		var err error
		if who.Grants, err = access.GroupsGranted(tx, id, x.cfg.Clock()); err != nil {
			return nil, err
		}
		sees := file.For(tx, x.authorizer(), who).Has(s.ID)
		switch {
		case sees && id == file.Case.Lead:
			return []string{a.Name}, nil
		case sees:
			seeing = append(seeing, a.Name)
		case slices.Contains(a.Roles, domain.Head):
			heads = append(heads, a.Name)
		}
	}
	if len(seeing) == 0 {
		seeing = heads
	}
	slices.Sort(seeing)
	return seeing, nil
}

func unattendedTask(by domain.Actor, s danger.Sign, since time.Time, names []string) candidate {
	task := todo.TaskItem{Kind: DangerUnattended, Words: strings.Join(names, ", "), Path: "/piket", Since: since, Urgency: domain.Within24h}
	if slices.Contains(by.Roles, domain.Head) {
		task.Path = "/izin"
	}
	f := candidate{Task: todo.Task{TaskItem: task, For: todo.Assignees{May: domain.ReadStatus}}}
	f.at = hashKey(DangerUnattended, s.ID)[:16] // for UrgentMarks: each sign sends one alert
	return f
}

// withUnattended keeps the newer of two tasks that name the same colleagues, so that a new danger is not taken for acknowledged.
func withUnattended(tasks []candidate, task candidate) []candidate {
	i := slices.IndexFunc(tasks, func(other candidate) bool { return other.Words == task.Words })
	if i < 0 {
		return append(tasks, task)
	}
	if task.Since.After(tasks[i].Since) {
		tasks[i] = task
	}
	return tasks
}
