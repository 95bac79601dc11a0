package casecare

import (
	"serasi/node/casework"
	"serasi/node/web/ui"
)

// askIfSureOfDay returns a fault at the field "sure" for an unlikely day, until that is ticked.
// All other faults are left to the use case.
func (v *visit) askIfSureOfDay(f *ui.Form) error {
	day := casework.Day(f.Date("day"))
	if !day.Valid() || day == v.Today() || f.Value("sure") != "" {
		return nil
	}
	doubts, err := v.cases.DayDoubts(v.Ctx, v.By, v.CaseID(), day)
	if len(doubts) == 0 {
		return err
	}
	return casework.Faulty(casework.Fault{Field: "sure", Words: doubts[0].Words})
}
