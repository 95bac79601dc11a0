package access

import (
	"serasi/node/casework"
	"serasi/node/internal/restorestate"
)

// asJudged returns c with the protection that a restore or a repair may have taken from its rows.
func asJudged(tx casework.Tx, by casework.Actor, act casework.Action, c *casework.Case) (*casework.Case, error) {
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
