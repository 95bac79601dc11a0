package caseload

import (
	"cmp"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// PersonForTeam is domain.PersonFor for views that show only a few facts. Whoever assists reads no
// earlier episode, and would not even know the name of somebody who has come back. They know the
// person as the lead of this case does.
func PersonForTeam(tx domain.Tx, authorizer access.Authorizer, by domain.Actor, c domain.Case) (domain.Person, error) {
	all, err := domain.EpisodesIncludingConfidential(tx, c)
	if err != nil {
		return domain.Person{}, err
	}
	if len(all) == 1 && all[0].Own.ID != "" { // the usual case, in which it does not matter who asks
		return all.PersonOf(c.ID), nil
	}
	if authorizer.Check(tx, by, domain.ReadCase, &c) == nil || !authorizer.MayName(tx, by, &c) {
		return domain.PersonFor(tx, authorizer, by, c)
	}
	lead, err := accountOf(tx, cmp.Or(c.Lead, c.By))
	if err != nil {
		return domain.Person{}, err
	}
	return domain.PersonFor(tx, authorizerOfLead{authorizer, lead}, by, c)
}

type authorizerOfLead struct {
	authorizer access.Authorizer
	lead       domain.User
}

func (g authorizerOfLead) Check(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	if g.lead.ID == "" {
		return domain.Forbidden
	}
	return g.authorizer.Check(tx, domain.Actor{User: g.lead.ID, Roles: g.lead.Roles, Unit: g.lead.Unit, Grants: by.Grants}, act, c)
}
