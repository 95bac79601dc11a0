package caseload

import (
	"serasi/node/casework"
	"serasi/node/casework/standing"
)

var errDoublesUnknown = casework.Unavailable.Because("the node is still reading its cases; try again in a moment")

// MayTrace asks whether another balai may learn that the person of a case is here. It adds the likely
// doubles to the question. It is for the node's own work: staff must not hear why the answer is no.
//
// The error is that of standing.MayLeave, or Unavailable while a node that has just started reads its cases.
func (cs *Cases) MayTrace(tx casework.Tx, c casework.Case, to casework.BalaiCode) (standing.Release, error) {
	doubles, complete, err := cs.strongDoubles(tx, c)
	if err != nil {
		return standing.Release{}, err
	}
	if !complete {
		return standing.Release{}, errDoublesUnknown
	}
	return standing.MayLeave(tx, c.ID, standing.Tracer(to, doubles), cs.now())
}
