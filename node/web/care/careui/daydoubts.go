package careui

import (
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/ui"
)

func (v *pageRequest) askIfSureOfDay(f *ui.Form) error {
	return caseparts.AskIfSureOfDay(v.PageRequest, f, v.Cases.DayDoubts)
}

// askIfSureOfEnd is for the last day of a stay or a case.
func (v *pageRequest) askIfSureOfEnd(f *ui.Form) error {
	return caseparts.AskIfSureOfDay(v.PageRequest, f, v.Cases.Care().EndDoubts)
}
