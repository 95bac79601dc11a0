package access

import (
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
)

// asJudged returns c with the protection that a restore or a repair may have taken from its rows.
func asJudged(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) (*domain.Case, error) {
	c, err := obeyPending(tx, by, act, c)
	isStored := tx != nil && c != nil && c.ID != ""
	if err != nil || !isStored || act == Assist { // care goes on, and package caseload narrows its view
		return c, err
	}
	unchecked, err := restorestate.UncheckedOf(tx, c.ID)
	if err != nil || !unchecked.IsSet() {
		return c, err
	}
	hidden := *c
	hidden.Hidden = true
	return &hidden, nil
}
