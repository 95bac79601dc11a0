package caseload

import (
	"serasi/node/cases/caseload/internal/stagework"
	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
)

// followWork takes the case forward as far as its work goes. Every write to a case passes here.
//
// The version of the case stays: whoever read the case before saving the work has missed nothing
// that somebody else decided, and may go on with what they know.
func (f *caseTx) followWork() error {
	if f.was.State != domain.Open || f.c.Stage >= domain.Monitoring || f.editable(f.c) != nil {
		return nil
	}
	w, err := f.StageWork().Ahead()
	if err != nil || w == nil {
		return err
	}
	ends, _, err := f.StageWork().StagesAhead(w)
	if err != nil || len(ends) == 0 {
		return err
	}
	if short, err := f.onShortPath(w); err != nil || short {
		return err
	}
	times, err := f.Timeline().TimesOfMoves(ends, f.was.Changed)
	if err != nil {
		return err
	}
	for _, at := range times {
		f.c.Stage++
		s := domain.HistoryEntry{ID: f.cfg.NewID(), Case: f.c.ID, At: at, By: f.by, Balai: f.cfg.Balai, What: domain.WasMoved, Stage: f.c.Stage}
		if f.day(at) == f.day(f.now) {
			s.Clock = f.clockIsWrong()
		} else {
			s.Written = f.now
		}
		if err := put(f.tx, timeline.StepsTable, f.c.ID, s.ID, stepRow{HistoryEntry: s, ByWork: true}); err != nil {
			return err
		}
	}
	return nil
}

// onShortPath reports whether the balai only informs and refers, and has not begun to serve the
// person either. Such a case does not walk the stages.
func (f *caseTx) onShortPath(w stagework.Work) (bool, error) {
	if f.c.Stage != domain.Access || w.Has(domain.Assessed) || w.Has(domain.Planned) {
		return false, nil
	}
	ofBalai, err := modeOfBalai(f.tx)
	mode := ModeOfCase(f.c, ofBalai)
	return mode == domain.SRP || mode == domain.SEP, err
}
