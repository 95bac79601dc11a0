package reportui

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/office/report"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// unknownFigure says why a figure is not there.
func unknownFigure(ctx context.Context, r report.Report, f report.Figure) string {
	switch {
	case r.Before:
		return i18n.T(ctx, "report.before.figure")
	case f.ByHand:
		return i18n.T(ctx, "report.notentered")
	case r.Outside:
		return i18n.T(ctx, byLength(r.Month, "report.few", "report.period.hidden"))
	}
	return i18n.T(ctx, "report.nothing")
}

// whole reports whether a figure is a count, so that a zero has no list behind it.
func whole(ctx context.Context, code string) bool {
	u := indicator(ctx, code).Unit
	return u != "%" && u != "jam"
}

// knownMonths are the months of a chart, oldest first.
func knownMonths(newestFirst []report.MonthLine) []report.MonthLine {
	known := sliceutil.Filter(sliceutil.Take(newestFirst, report.TrendMonths), func(m report.MonthLine) bool { return !m.Before })
	return sliceutil.Reversed(known)
}

func completeOptions(ctx context.Context) []ui.Option {
	return []ui.Option{{Label: i18n.T(ctx, "report.whole.no")}, {Value: report.Complete, Label: i18n.T(ctx, "report.whole.yes")}}
}

func orNone(ctx context.Context, s string) string {
	return cmp.Or(s, i18n.T(ctx, "report.notentered"))
}

func outsideOf(r report.Report) string {
	if r.Outside {
		return "&untuk=luar"
	}
	return ""
}

func outsideQuery(r report.Report) string {
	return strings.Replace(outsideOf(r), "&", "?", 1)
}

func entryLabel(ctx context.Context, p report.Period, i report.Indicator) string {
	u := unit(ctx, i.Code)
	if i.Unit == "%" {
		u = "%"
	}
	if u == "" {
		return i.NameIn(p, i18n.Lang(ctx))
	}
	return i.NameIn(p, i18n.Lang(ctx)) + " (" + u + ")"
}

func (v *pageRequest) monthForm(m report.Month) *ui.Form {
	f := ui.NewForm(nil)
	f.Set("bulan", string(m))
	return f
}

// monthOptions are this month and the twelve before it.
func monthOptions(ctx context.Context, now time.Time) (out []ui.Option) {
	this := report.MonthOf(now)
	for i := range 13 {
		m := this.Add(-i)
		out = append(out, ui.Option{Value: string(m), Label: reportparts.MonthName(ctx, m)})
	}
	return out
}

// groupBars are the groups at the end of the month, but for those that an
// outsider may not see.
func groupBars(ctx context.Context, r report.Report, by string) (out []ui.Bar) {
	for _, f := range r.Breakdown(by) {
		if !f.Hidden {
			out = append(out, ui.Bar{Label: groupName(ctx, by, f.Group), Value: f.Closing})
		}
	}
	return out
}

// addsUp reports whether all four columns of a month are there to be added up: from what
// leaves the balai small ones are left out.
func addsUp(r report.Report) bool {
	return !slices.ContainsFunc([]string{"open", "in", "out", "close"}, func(code string) bool { return !r.Figure(code).Known })
}

// flowColumns are the headings of a table of opening, in, out and closing.
func (v *pageRequest) flowColumns(first string) []string {
	return []string{first, v.T("report.column.opening"), v.T("report.column.in"), v.T("report.column.out"), v.T("report.column.closing")}
}
