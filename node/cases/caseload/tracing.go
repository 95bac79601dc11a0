package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

var errDoublesUnknown = domain.Unavailable.Because("the node is still reading its cases; try again in a moment")

// MayTrace asks whether another balai may learn that the person of a case is here. It adds the likely
// doubles to the question. It is for the node's own work: staff must not hear why the answer is no.
//
// The error is that of disclosure.AuthorizeDisclosure, or Unavailable while a node that has just started reads its cases.
func (cs *Cases) MayTrace(tx domain.Tx, c domain.Case, to domain.BalaiCode) (disclosure.DisclosurePermit, error) {
	doubles, complete, err := cs.strongDoubles(tx, c)
	if err != nil {
		return disclosure.DisclosurePermit{}, err
	}
	if !complete {
		return disclosure.DisclosurePermit{}, errDoublesUnknown
	}
	return disclosure.AuthorizeDisclosure(tx, c.ID, disclosure.Tracer(to, doubles), cs.now())
}
