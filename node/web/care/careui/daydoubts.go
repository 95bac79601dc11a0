package careui

import (
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/ui"
)

func (v *visit) askIfSureOfDay(f *ui.Form) error {
	return caseparts.AskIfSureOfDay(v.Visit, f, v.Cases.DayDoubts)
}

// askIfSureOfEnd is for the last day of a stay or a case.
func (v *visit) askIfSureOfEnd(f *ui.Form) error {
	return caseparts.AskIfSureOfDay(v.Visit, f, v.Cases.Care().EndDoubts)
}
