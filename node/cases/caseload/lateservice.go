package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// checkLateService lets the sender record its own work of a day up to the handover. The record stays at this balai.
func checkLateService(f *caseTx, x care.Service) error {
	steps, err := domain.StepsTable.Rows(f.tx, f.c.ID)
	if err != nil {
		return err
	}
	isHandover := func(s domain.HistoryEntry) bool { return s.What == domain.WentAway && s.Balai == f.cfg.Balai }
	steps = slices.DeleteFunc(steps, func(s domain.HistoryEntry) bool { return !isHandover(s) })
	if len(steps) == 0 { // the person was expected here, and never came
		return f.c.Editable()
	}
	last := f.day(slices.MaxFunc(steps, func(a, b domain.HistoryEntry) int { return a.At.Compare(b.At) }).At)
	switch {
	case x.Day.Valid() && x.Day > last:
		return domain.Conflict.Because("case %s was handed over on %s; only a service up to that day can be recorded", f.c.Number, last)
	case x.Goal != "": // the answer would quote the plan
		return domain.JoinFieldErrors(domain.FieldError{Field: "goal", Words: "must be empty after the handover"})
	}
	return nil
}
