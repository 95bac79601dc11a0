package caseload

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// DayDoubts tells whoever is about to record something in a case why its day is unlikely. No use case refuses such a
// day: it may be true. The error is Invalid, NotFound or Forbidden.
func (cs *Cases) DayDoubts(ctx context.Context, by domain.Actor, id domain.CaseID, day domain.Day) ([]domain.Warning, error) {
	var doubts []domain.Warning
	err := cs.cfg.ForReading().ReadVia(ctx, by, domain.ReadCase, ofDay, func(r *domain.GuardedTx) error {
		c, _, err := openForDanger(r, by, id, domain.ReadCase, access.Assist)
		if err != nil {
			return err
		}
		var faults domain.Checker
		faults.Day("day", day)
		doubts = care.DayDoubts(c, day, cs.cfg.Now())
		return domain.JoinFieldErrors(faults...)
	})
	return stored.ZeroOnError(doubts, err)
}

// EndDoubts is DayDoubts for the day of a death, a closure or the end of a stay. It also doubts a day before
// something that is recorded in the case. The errors are those of DayDoubts.
func (k *Care) EndDoubts(ctx context.Context, by domain.Actor, id domain.CaseID, day domain.Day) ([]domain.Warning, error) {
	var doubts []domain.Warning
	err := k.cs.cfg.ForReading().ReadCase(ctx, by, domain.ReadCase, ofDay, id, func(r *domain.GuardedTx, c domain.Case) error {
		var faults domain.Checker
		faults.Day("day", day)
		if len(faults) > 0 {
			return domain.JoinFieldErrors(faults...)
		}
		recorded, err := care.Read(r, id, table.Stays, table.Services, table.Visits)
		c.Died = "" // a case is closed after the death, and the day of a death may be corrected to a later one
		doubts = care.DayDoubts(c, day, k.cs.cfg.Now())
		if day.Valid() && day < lastRecordedDay(recorded) {
			doubts = []domain.Warning{{Field: "day", Code: "before record", Words: "a stay or a service is recorded after that date"}}
		}
		return err
	})
	return stored.ZeroOnError(doubts, err)
}

// lastRecordedDay is the last day on which somebody saw the person, by the records.
func lastRecordedDay(recorded care.Care) (last domain.Day) {
	for _, r := range recorded.Stays {
		last = max(last, r.Data.From)
		if r.Data.Left != care.LeftByDeath {
			last = max(last, r.Data.Until)
		}
		for _, away := range r.Data.Away {
			last = max(last, away.From)
		}
	}
	for _, r := range recorded.Services {
		last = max(last, r.Data.Day)
	}
	for _, r := range recorded.Visits {
		if r.Data.Died == "" {
			last = max(last, r.Data.Day)
		}
	}
	return last
}
