package caseload

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// A Passenger is what a driver is told of a person. Unless it is Released, that is the number alone.
type Passenger struct {
	Number      string
	Released    bool
	Name, Alert string
}

// Passenger returns what may stand on the sheet for a driver now. The error is NotFound or Forbidden.
func (cs *Cases) Passenger(ctx context.Context, by domain.Actor, id domain.CaseID) (Passenger, error) {
	return read(ctx, cs, by, ofCase, id, func(r *domain.GuardedTx, c domain.Case) (Passenger, error) {
		if _, err := disclosure.AuthorizeDisclosure(r, id, disclosure.Driver(), cs.now()); disclosure.ObstacleIn(err) != 0 {
			return Passenger{Number: c.Number}, nil
		} else if err != nil {
			return Passenger{}, err
		}
		p, err := domain.PersonFor(r, cs.authorizer, by, c)
		if err != nil {
			return Passenger{}, err
		}
		alert, err := warningOf(r, c)
		return Passenger{Number: c.Number, Released: true, Name: p.Name(), Alert: alert}, err
	})
}
