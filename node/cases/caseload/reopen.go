package caseload

import (
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// OtherOpenCases returns the other cases of the person that are in care here, as far as this one may reveal them.
// Whoever reopens a case is asked which goes on. The error is NotFound or Forbidden.
func (cs *Cases) OtherOpenCases(ctx context.Context, by domain.Actor, id domain.CaseID) ([]CaseLink, error) {
	return read(ctx, cs, by, ofCase, id, func(r *domain.GuardedTx, c domain.Case) (links []CaseLink, _ error) {
		p, err := personFileOf(r, c)
		for _, other := range p.Known() {
			if other.ID != c.ID && isResponsible(other) {
				links = append(links, CaseLink{other.ID, other.Number})
			}
		}
		return links, err
	})
}

// reopen cancels the closure, and leaves stage and bed as they are.
func (f *caseTx) reopen() error {
	if err := f.changeClosingStep(func(s *domain.HistoryEntry) { s.Cancelled = true }); err != nil {
		return err
	}
	if err := (versions{f}).drop(ChangeClosure); err != nil {
		return err
	}
	return f.openAgain(domain.HistoryEntry{Cancelled: true})
}

// readmit opens the case for a person who left and came back. The closing step keeps why they left.
func (f *caseTx) readmit() error {
	if err := f.changeClosingStep(func(s *domain.HistoryEntry) { s.Words = f.c.Reason }); err != nil {
		return err
	}
	if err := (versions{f}).drop(ChangeClosure); err != nil {
		return err
	}
	f.at = f.EventTime() // the report knows a return by its named day, also if that is today
	return f.openAgain(domain.HistoryEntry{})
}

func (f *caseTx) openAgain(s domain.HistoryEntry) error {
	f.c.State, f.c.Ended, f.c.Reason = domain.Open, time.Time{}, ""
	s.What = domain.WasReopened
	return f.Step(s)
}

// changeClosingStep changes the last step that closed the case.
func (f *caseTx) changeClosingStep(change func(*domain.HistoryEntry)) error {
	rows, err := f.Timeline().DatedSteps()
	for _, row := range slices.Backward(rows) {
		if row.What == domain.WasClosed {
			change(&row.HistoryEntry)
			return put(f.tx, timeline.StepsTable, f.c.ID, row.ID, row)
		}
	}
	return err
}

// noticeOtherCases is for a case that has just been opened or reopened. It takes a death from the other cases of the
// person. Tasks may follow in cases that the user may not know of, so they are written in answer to an event.
func (f *caseTx) noticeOtherCases(reopened bool) error {
	last, err := f.tx.Last(table.Decisions, string(f.c.ID))
	if err != nil || last == "" && f.own != nil && len(f.own.Cases) == 1 {
		return err // most people have one case, and an import must not read more
	}
	p, err := personFileOf(f.tx, f.c)
	if err != nil {
		return err
	}
	day, err := p.died()
	if err != nil || f.c.Died != "" {
		return err
	}
	if day != "" {
		return f.raiseDeath(day, f.now)
	}
	i := slices.IndexFunc(p.Cases[1:], func(c personCase) bool { return !c.Known || reopened && isResponsible(c.Case) })
	if i < 0 {
		return nil
	}
	return raise(f, feature.Joined{Cases: [2]domain.Case{f.c, p.Cases[1+i].Case}, Reopened: reopened})
}
