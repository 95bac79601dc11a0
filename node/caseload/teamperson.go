package caseload

import (
	"cmp"

	"serasi/node/access"
	"serasi/node/casework"
)

// PersonForTeam is casework.PersonFor for views that show only a few facts. Whoever assists reads no
// earlier episode, and would not even know the name of somebody who has come back. They know the
// person as the lead of this case does.
func PersonForTeam(tx casework.Tx, gate access.Gate, by casework.Actor, c casework.Case) (casework.Person, error) {
	all, err := casework.EpisodesWithSecret(tx, c)
	if err != nil {
		return casework.Person{}, err
	}
	if len(all) == 1 && all[0].Own.ID != "" { // the usual case, in which it does not matter who asks
		return all.PersonOf(c.ID), nil
	}
	if gate.Check(tx, by, casework.ReadCase, &c) == nil || !gate.MayName(tx, by, &c) {
		return casework.PersonFor(tx, gate, by, c)
	}
	lead, err := accountOf(tx, cmp.Or(c.Lead, c.By))
	if err != nil {
		return casework.Person{}, err
	}
	return casework.PersonFor(tx, gateOfLead{gate, lead}, by, c)
}

type gateOfLead struct {
	gate access.Gate
	lead casework.User
}

func (g gateOfLead) Check(tx casework.Tx, by casework.Actor, act casework.Action, c *casework.Case) error {
	if g.lead.ID == "" {
		return casework.Forbidden
	}
	return g.gate.Check(tx, casework.Actor{User: g.lead.ID, Roles: g.lead.Roles, Unit: g.lead.Unit, Grants: by.Grants}, act, c)
}
