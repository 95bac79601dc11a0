package caseload

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// taskAccess says how a colleague gets at the tasks of a case.
type taskAccess int

const (
	noTaskAccess taskAccess = iota
	readsTasks              // reads the case, but cannot mark a task as done
	ownTasksOnly            // assists, and finds the tasks that were written for them on their own page of the person
	worksOnTasks
)

func (a taskAccess) takesTasks() bool { return a == ownTasksOnly || a == worksOnTasks }

func (cs *Cases) taskAccessOf(tx domain.Tx, u domain.User, c domain.Case) (taskAccess, error) {
	if u.ID == "" || u.Disabled {
		return noTaskAccess, nil
	}
	grants, err := access.GroupsGranted(tx, u.ID, cs.now())
	if err != nil {
		return noTaskAccess, err
	}
	colleague := domain.Actor{User: u.ID, Roles: u.Roles, Unit: u.Unit, Grants: grants}
	may := func(act domain.Action) bool { return cs.authorizer.Check(tx, colleague, act, &c) == nil }
	reads := may(domain.ReadCase)
	switch {
	case reads && may(domain.AddToCase):
		return worksOnTasks, nil
	case c.State != domain.Closed && may(access.Assist):
		return ownTasksOnly, nil
	case reads:
		return readsTasks, nil
	}
	return noTaskAccess, nil
}

// assigneeFieldErrors refuses a colleague whom a new task of the case would not reach. Without a colleague it is the lead's.
func (f *caseTx) assigneeFieldErrors(id domain.UserID) ([]domain.FieldError, error) {
	u, faults, err := domain.MayWork(f.tx, "for", id, false)
	if err != nil {
		return nil, err
	}
	needsNoCheck := id == "" || id == f.c.Lead || id == f.by
	if len(faults) > 0 || needsNoCheck {
		return faults, nil
	}
	has, err := f.taskAccessOf(f.tx, u, f.c)
	if err != nil {
		return nil, err
	}
	if has == noTaskAccess {
		return []domain.FieldError{{Field: "for", Words: "may not open this case: choose somebody of its team"}}, nil
	}
	return nil, nil
}

// passToLead gives the lead each task that would not reach its colleague. Nothing is stored, so a task returns to
// a colleague who gets access again.
func (cs *Cases) passToLead(tx domain.Tx, c domain.Case, dues []care.Due) error {
	for i, d := range dues {
		if d.For == c.Lead {
			continue
		}
		var u domain.User // stays empty for the account of another balai
		if d.For != "" {  // the task index would take an empty id for a read of all accounts
			if _, err := domain.UsersTable.Get(tx, domain.NodeOwner, d.For, &u); err != nil {
				return err
			}
		}
		has, err := cs.taskAccessOf(tx, u, c)
		if err != nil {
			return err
		}
		switch {
		case has == noTaskAccess:
			dues[i].For, dues[i].PassedFrom = c.Lead, u.ID
		case has == ownTasksOnly && !isOwnTask(domain.Actor{User: u.ID}, d):
			dues[i].For = c.Lead
		}
	}
	return nil
}

// Assignees returns the colleagues who may be given a task in each of some cases. A case that by may not read is left out.
func (cs *Cases) Assignees(ctx context.Context, by domain.Actor, cases ...domain.CaseID) (ids []domain.UserID, err error) {
	err = cs.cfg.Read(ctx, by, domain.Find, ofTasks, func(r *domain.GuardedTx) error {
		users, err := domain.UsersTable.Rows(r, domain.NodeOwner)
		if err != nil {
			return err
		}
		for _, id := range cases {
			if users, err = cs.assigneesAmong(r, users, id); err != nil {
				return err
			}
		}
		for _, u := range users {
			colleague := domain.Actor{User: u.ID, Roles: u.Roles}
			worksWithCases := access.Authorizer{}.Ever(colleague, domain.AddToCase) || access.Authorizer{}.Ever(colleague, access.Assist)
			if worksWithCases && !u.Disabled {
				ids = append(ids, u.ID)
			}
		}
		return nil
	})
	return stored.ZeroOnError(ids, err)
}

func (cs *Cases) assigneesAmong(r *domain.GuardedTx, users []domain.User, id domain.CaseID) (fit []domain.User, err error) {
	c, reads, err := r.Listed(domain.ReadCase, id)
	if err != nil {
		return nil, err
	}
	if !reads {
		return users, nil
	}
	for _, u := range users {
		has, err := cs.taskAccessOf(r, u, c)
		if err != nil {
			return nil, err
		}
		if has.takesTasks() {
			fit = append(fit, u)
		}
	}
	return fit, nil
}
