package tasklist

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// Told returns who knows that a case has come: its worker, or, if it has none, all whose page says
// so, whoever is on duty first. The list leaves out by, who must have opened the case or be allowed
// to read it.
func (x *Index) Told(ctx context.Context, by domain.Actor, id domain.CaseID) (list []domain.Colleague, err error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	x.mu.Lock()
	k, staff := x.things.cases[id], x.staff
	if k == nil {
		x.mu.Unlock()
		return nil, nil
	}
	on, tasks := k.on(), k.allTasks()
	x.mu.Unlock()
	i := slices.IndexFunc(tasks, func(w todo.Task) bool { return lacksWorker(w.Kind) })
	err = x.look(ctx, by, func(tx *domain.GuardedTx) error {
		if on.by == "" || on.by != by.User {
			if _, err := tx.Case(domain.ReadCase, id); errors.Is(err, domain.NotFound) {
				return nil // as for a case that the index does not know
			} else if err != nil {
				return err
			}
		}
		duty, err := access.DutyOf(tx)
		if err != nil {
			return err
		}
		grants, err := grantsAt(tx, x.cfg.Clock())
		if err != nil {
			return err
		}
		for user, a := range staff {
			if user == by.User || a.Disabled || !a.SignsIn || i < 0 && user != on.lead {
				continue
			}
			if i >= 0 {
				who := domain.Actor{User: user, Roles: a.Roles, Unit: a.Unit, Grants: grants[user]}
				seen, err := x.shown(tx, who, []candidate{{Task: tasks[i], on: on}})
				if err != nil {
					return err
				}
				if len(seen) == 0 {
					continue
				}
			}
			var u domain.User
			if _, err := domain.UsersTable.Get(tx, domain.NodeOwner, user, &u); err != nil {
				return fmt.Errorf("read an account: %w", err)
			}
			list = append(list, domain.Colleague{ID: user, Name: u.Name, Roles: u.Roles, Unit: u.Unit})
		}
		slices.SortFunc(list, func(a, b domain.Colleague) int {
			onDuty := func(c domain.Colleague) int {
				if slices.Contains(duty.Users, c.ID) {
					return 0
				}
				return 1
			}
			return cmp.Or(onDuty(a)-onDuty(b), strings.Compare(a.Name, b.Name), strings.Compare(string(a.ID), string(b.ID)))
		})
		return nil
	})
	return list, err
}

// grantsAt are the secrecy groups that each account may see at a time.
func grantsAt(tx domain.Tx, at time.Time) (map[domain.UserID][]domain.ConfidentialityGroup, error) {
	all := map[domain.UserID][]domain.ConfidentialityGroup{}
	grants, err := access.GrantsTable.Rows(tx, domain.NodeOwner)
	for _, g := range grants {
		if g.Holds(at) {
			all[g.User] = append(all[g.User], g.Group)
		}
	}
	return all, err
}
