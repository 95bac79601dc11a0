package access

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// Teams are stored by case. The index here finds them by account. It grants nothing, and may
// name more than is true: whoever reads it asks the authorizer about each case.

// TeamCases returns the cases in whose team an account was put.
func TeamCases(tx domain.Tx, user domain.UserID) (ids []domain.CaseID, err error) {
	err = eachRow(tx, teamsByUserTable, string(user)+" ", func(_ string, id domain.CaseID) { ids = append(ids, id) })
	return ids, err
}

// IndexTeam follows the state of a case, so that the lists of its team do not grow with the years.
func IndexTeam(tx domain.Tx, c domain.Case) error {
	team, err := TeamsTable.Rows(domain.UnguardedTx(tx), c.ID)
	for _, m := range team {
		if err := indexMember(tx, m.User, c.ID, teamIsAtWork(c)); err != nil {
			return err
		}
	}
	return err
}

func indexMember(tx domain.Tx, user domain.UserID, id domain.CaseID, listed bool) error {
	row := string(user) + " " + string(id)
	if listed {
		return teamsByUserTable.Put(tx, domain.NodeOwner, row, id)
	}
	return tx.Delete(table.TeamsByUser, domain.NodeOwner, row)
}

var teamsByUserTable = stored.Table[domain.CaseID]{Name: table.TeamsByUser}

// IndexOldTeams adds the teams that an earlier release wrote. It writes only if there are any.
func (a *Accounts) IndexOldTeams(ctx context.Context) error {
	missing := map[domain.CaseID]domain.Case{}
	err := a.store.View(func(tx domain.Tx) error {
		return stored.AllIDs(tx, table.Teams, func(owner, user string) (bool, error) {
			if listed, err := teamsByUserTable.Get(tx, domain.NodeOwner, user+" "+owner, new(domain.CaseID)); listed || err != nil {
				return true, err
			}
			if c, err := domain.CaseOf(tx, domain.CaseID(owner)); err == nil && teamIsAtWork(c) {
				missing[c.ID] = c
			}
			return true, ctx.Err()
		})
	})
	if err != nil || len(missing) == 0 {
		return err
	}
	return a.store.Update(ctx, func(tx domain.Tx) error {
		for _, c := range missing {
			if err := IndexTeam(tx, c); err != nil {
				return err
			}
		}
		return nil
	})
}

func teamIsAtWork(c domain.Case) bool {
	return c.State != domain.Closed && c.State != domain.HandedOver
}

func readsCases(r domain.Role) bool  { return allow(r, domain.ReadCase).may }
func onlyAssists(r domain.Role) bool { return allow(r, Assist).may && !readsCases(r) }
