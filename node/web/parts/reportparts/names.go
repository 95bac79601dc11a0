// Package reportparts has what several areas of pages take from package report. It stands apart, so that a change to
// the reports does not recompile every page.
package reportparts

import (
	"cmp"
	"context"
	"strconv"
	"strings"
	"time"

	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/sliceutil"
)

// MonthName writes a month as people do: November 2026.
func MonthName(ctx context.Context, m report.Month) string {
	from, _ := m.Bounds(time.UTC)
	year := strconv.Itoa(from.Year())
	switch m.Length() {
	case report.OneYear:
		return i18n.T(ctx, "report.year", "year", year)
	case report.OneQuarter:
		return i18n.T(ctx, "report.quarter", "n", m.Quarter(), "year", year)
	}
	return i18n.Of(ctx).Month(from.Month()) + " " + year
}

func MonthInPath(v *web.PageRequest) report.Month { return report.Month(v.Part("bulan")) }

// GroupNames names what a case belongs to: clusters or categories.
func GroupNames(v *web.PageRequest, by string, codes ...string) string {
	name := func(code string) string { return cmp.Or(report.GroupName(v.Lang, by, code), code) }
	return strings.Join(sliceutil.Map(codes, name), ", ")
}
