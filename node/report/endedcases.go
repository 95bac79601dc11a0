package report

import (
	"slices"
	"sync"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/follow"
	"serasi/node/casework/table"
)

// endedCases names cases that the first count need not read. A case that is missing here is read,
// so the figures never depend on how complete it is.
type endedCases struct {
	mu    sync.Mutex                      // guards the two below
	since follow.Moment                   // no case was noted before it
	last  map[casework.CaseID]monthNumber // the last month that may count a case; nil: notes are not wanted
}

// CaseListener returns a function for whoever reads all cases at a start anyway. The first count then
// skips the cases that ended long ago. The function may be called concurrently, with cases from views
// that began after CaseListener returned.
func (svc *Service) CaseListener() (func(casework.Case), error) {
	ended, horizon := &svc.memory.ended, svc.usualHorizon()
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		ended.mu.Lock()
		defer ended.mu.Unlock()
		ended.since, ended.last = follow.MomentOf(tx), map[casework.CaseID]monthNumber{}
		ended.since.Written(tx, table.Cases, func(_, _ string) {}) // the store remembers writes once it was asked
		return nil
	})
	return func(c casework.Case) {
		if !hasEnded(c) {
			return
		}
		lastVisit := numberOfMonth(c.Ended.In(svc.cfg.Zone)) + monthNumber(slices.Max(care.AftercareMonths))
		if last := max(lastVisit, numberOfMonth(c.Changed.In(svc.cfg.Zone))); last < horizon {
			ended.note(c.ID, last)
		}
	}, err
}

func hasEnded(c casework.Case) bool {
	return (c.State == casework.Closed || c.State == casework.HandedOver) && !c.Ended.IsZero()
}

func (e *endedCases) note(id casework.CaseID, last monthNumber) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.last != nil {
		e.last[id] = last
	}
}

// take returns the notes that still hold in tx, and accepts no more.
func (e *endedCases) take(tx casework.Tx) map[casework.CaseID]monthNumber {
	e.mu.Lock()
	last, since := e.last, e.since
	e.last = nil
	e.mu.Unlock()
	if last == nil || !since.Written(tx, table.Cases, func(owner, _ string) { delete(last, casework.CaseID(owner)) }) {
		return nil
	}
	return last
}
