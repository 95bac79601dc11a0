package access

import (
	"context"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// Teams are stored by case. The index here finds them by account. It grants nothing, and may
// name more than is true: whoever reads it asks the gate about each case.

// TeamCases returns the cases in whose team an account was put.
func TeamCases(tx casework.Tx, user casework.UserID) (ids []casework.CaseID, err error) {
	err = eachRow(tx, table.TeamsByUser, string(user)+" ", func(_ string, id casework.CaseID) { ids = append(ids, id) })
	return ids, err
}

// IndexTeam follows the state of a case, so that the lists of its team do not grow with the years.
func IndexTeam(tx casework.Tx, c casework.Case) error {
	team, err := stored.Rows[TeamMember](casework.AsNode(tx), table.Teams, c.ID)
	for _, m := range team {
		if err := indexMember(tx, m.User, c.ID, teamIsAtWork(c)); err != nil {
			return err
		}
	}
	return err
}

func indexMember(tx casework.Tx, user casework.UserID, id casework.CaseID, listed bool) error {
	row := string(user) + " " + string(id)
	if listed {
		return tx.Put(table.TeamsByUser, casework.NodeOwner, row, id)
	}
	return tx.Delete(table.TeamsByUser, casework.NodeOwner, row)
}

// IndexOldTeams adds the teams that an earlier release wrote. It writes only if there are any.
func (a *Accounts) IndexOldTeams(ctx context.Context) error {
	missing := map[casework.CaseID]casework.Case{}
	err := a.store.View(func(tx casework.Tx) error {
		return tx.All(table.Teams, func(owner, user string, _ func(any) error) (bool, error) {
			if listed, err := tx.Get(table.TeamsByUser, casework.NodeOwner, user+" "+owner, new(casework.CaseID)); listed || err != nil {
				return true, err
			}
			if c, err := casework.CaseOf(tx, casework.CaseID(owner)); err == nil && teamIsAtWork(c) {
				missing[c.ID] = c
			}
			return true, ctx.Err()
		})
	})
	if err != nil || len(missing) == 0 {
		return err
	}
	return a.store.Update(ctx, func(tx casework.Tx) error {
		for _, c := range missing {
			if err := IndexTeam(tx, c); err != nil {
				return err
			}
		}
		return nil
	})
}

func teamIsAtWork(c casework.Case) bool {
	return c.State != casework.Closed && c.State != casework.HandedOver
}

func readsCases(r casework.Role) bool  { return allow(r, casework.ReadCase).may }
func onlyAssists(r casework.Role) bool { return allow(r, Assist).may && !readsCases(r) }

// ProfessionIn is Gate.ProfessionIn by the system's clock.
//
// Deprecated: use Gate.ProfessionIn.
func ProfessionIn(tx casework.Tx, by casework.Actor, id casework.CaseID) (casework.Role, error) {
	return Gate{}.ProfessionIn(tx, by, id)
}
