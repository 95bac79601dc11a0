package reportui

import (
	"slices"
	"time"

	"serasi/node/office/report"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// byLength chooses between the text for a month and that for a quarter or a year.
func byLength(p report.Period, ofMonth, ofLonger string) string {
	if p.Length() == report.OneMonth {
		return ofMonth
	}
	return ofLonger
}

// periodLinks lead to the years and quarters in which the listed months lie.
func (v *pageRequest) periodLinks(months []report.MonthLine) (links []ui.NavItem) {
	var periods []report.Period
	for _, length := range []int{report.OneYear, report.OneQuarter} {
		for _, m := range months {
			from, _ := m.Month.Bounds(time.UTC)
			periods = append(periods, report.PeriodOf(from, length))
		}
	}
	for _, p := range slices.Compact(periods) {
		links = append(links, ui.NavItem{Href: reportPath(p, ""), Label: reportparts.MonthName(v.Ctx, p)})
	}
	return links
}
