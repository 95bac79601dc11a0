package caseload

import (
	"context"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
)

// DayDoubts tells whoever is about to record something in a case why its day is unlikely. No use case refuses such a
// day: it may be true. The error is Invalid, NotFound or Forbidden.
func (cs *Cases) DayDoubts(ctx context.Context, by casework.Actor, id casework.CaseID, day casework.Day) ([]casework.Warning, error) {
	var doubts []casework.Warning
	err := cs.cfg.ForReading().ReadVia(ctx, by, casework.ReadCase, ofDay, func(r *casework.Reader) error {
		c, _, err := openForDanger(r, by, id, casework.ReadCase, access.Assist)
		if err != nil {
			return err
		}
		var faults casework.Checker
		faults.Day("day", day)
		doubts = care.DayDoubts(c, day, cs.cfg.Now())
		return casework.Faulty(faults...)
	})
	return stored.UnlessFailed(doubts, err)
}
