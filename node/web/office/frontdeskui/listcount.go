package frontdeskui

import (
	"math"
	"slices"
	"strings"

	"serasi/node/office/caselist"
	"serasi/node/office/report"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// A countView is the page Rekap.
type countView struct {
	caselist.CaseCount
	address        listAddress
	axes, measures []ui.Option
}

func (v *listVisit) countPage(a listAddress) error {
	if len(a.By) == 0 {
		a.By = []string{"sex"}
	}
	all, err := v.Lists.Attributes(v.Ctx, v.By, v.Lang)
	if err != nil {
		return err
	}
	view := countView{address: a, measures: []ui.Option{{Value: caselist.People, Label: v.T("caselist.people")}}}
	for _, one := range all {
		inUse := slices.Contains(a.By, one.Name) || a.Measure == one.Name || a.ValuesOf(one.Name) != nil
		if one.Form != "" && !inUse && !strings.HasPrefix(one.Name, caselist.ChangePrefix) {
			continue // the hundreds of questions are on the filter page
		}
		option := ui.Option{Value: one.Name, Label: distinctLabel(one, all)}
		view.axes = append(view.axes, option)
		if !caselist.IsSum(one.Name) {
			option.Label = v.T("caselist.average", "what", option.Label)
		}
		if one.Kind == caselist.Number {
			view.measures = append(view.measures, option)
		}
	}
	view.CaseCount, err = v.Lists.Count(v.Ctx, v.By, a.query(), v.Lang)
	for i, rows := range [][]caselist.CountRow{view.Rows, view.Columns}[:min(len(a.By), len(axisFields))] {
		if axis, _ := attributeNamed(all, a.By[i]); axis.Kind == caselist.Date {
			v.nameMonths(rows)
		}
	}
	if err == nil && v.Query("bentuk") == "xlsx" {
		return v.sendWorkbook(v.countSheet(view))
	}
	return v.Present(err, ui.PageProps{Title: v.T("caselist.count")}, countBody(v, view))
}

// distinctLabel names the form of a question or a score that several forms have.
func distinctLabel(one caselist.CaseAttribute, all []caselist.CaseAttribute) string {
	hasNamesake := slices.ContainsFunc(all, func(other caselist.CaseAttribute) bool {
		return other.Label == one.Label && other.Form != one.Form
	})
	if hasNamesake {
		return i18n.Dotted(one.Label, one.Form)
	}
	return one.Label
}

// countSheet has the table of the page, below all that the page says about it.
func (v *listVisit) countSheet(view countView) report.Worksheet {
	title := i18n.Dotted(v.T("caselist.count"), optionLabel(view.measures, view.address.measure()))
	sheet := report.Worksheet{
		Title: v.T("caselist.count"), Columns: v.countHeadings(view),
		Above: []string{title, i18n.Dotted(v.SiteName, string(v.Today()))},
	}
	for _, filter := range view.Scope.Filters {
		sheet.Above = append(sheet.Above, filter.Label)
	}
	sheet.Above = append(sheet.Above, v.countCaveats(view)...)
	for _, row := range append(slices.Clip(view.Rows), v.totalRow(view)) {
		line := report.TextCells(row.Group.Label)
		for _, figure := range append(slices.Clip(row.Cells), row.Total) {
			line = append(line, report.Cell{Number: figure.Value, IsNum: figure.People > 0})
		}
		sheet.Rows = append(sheet.Rows, line)
	}
	return sheet
}

// countCaveats say which cases the figures lack.
func (v *listVisit) countCaveats(view countView) []string {
	a, caveats := view.address, []string{v.closedCasesNote(view.address)}
	if view.Scope.Partial {
		caveats = append(caveats, v.T("caselist.partial"))
	}
	if view.Scope.Unjudged > 0 {
		caveats = append(caveats, v.N("caselist.unjudged", view.Scope.Unjudged))
	}
	if view.Scope.Drafts > 0 {
		caveats = append(caveats, v.N("caselist.drafts", view.Scope.Drafts))
	}
	if caselist.IsSum(a.Measure) && a.LeavesOutAid() {
		caveats = append(caveats, v.T("caselist.aid.some"))
	}
	return caveats
}

func (v *listVisit) totalRow(view countView) caselist.CountRow {
	total := caselist.CountRow{Group: caselist.AttributeValue{Label: v.T("caselist.total")}, Total: view.Total}
	for _, column := range view.Columns {
		total.Cells = append(total.Cells, column.Total)
	}
	return total
}

func (v *listVisit) nameMonths(rows []caselist.CountRow) {
	for i, row := range rows {
		if month := report.Month(row.Group.Value); len(month.Check()) == 0 {
			rows[i].Group.Label = reportparts.MonthName(v.Ctx, month)
		}
	}
}

// total is a dash for the average of nobody.
func (v *listVisit) total(f caselist.CountFigure) string {
	if f.People == 0 {
		return "–"
	}
	return v.number(f.Value)
}

func (v *listVisit) closedCasesNote(a listAddress) string {
	q := a.query()
	switch {
	case q.ValuesOf(caselist.Worklist) != nil:
		return v.T("caselist.closed.no")
	case q.ValuesOf(caselist.Status) != nil:
		return v.T("caselist.closed.chosen")
	}
	return v.T("caselist.closed.yes")
}

// layoutForm has the fields that choose rows, columns and measure.
func (v *listVisit) layoutForm(a listAddress) *ui.Form {
	f := v.formOf(a)
	for i, name := range a.By {
		f.Set(axisFields[i], name)
	}
	return f
}

func optionLabel(options []ui.Option, value string) string {
	for _, o := range options {
		if o.Value == value {
			return o.Label
		}
	}
	return ""
}

func (v *listVisit) countHeadings(view countView) []string {
	headings := []string{optionLabel(view.axes, view.address.By[0])}
	for _, column := range view.Columns {
		headings = append(headings, column.Group.Label)
	}
	return append(headings, v.T("caselist.total"))
}

func (v *listVisit) countLines(view countView) (lines []ui.CountLine) {
	a, q := view.address, view.address.query()
	line := func(row caselist.CountRow, q caselist.Query) ui.CountLine {
		l := ui.CountLine{Label: row.Group.Label}
		for i, cell := range row.Cells {
			l.Figures = append(l.Figures, v.figure(a, q.With(a.By[1], view.Columns[i].Group.Value), cell))
		}
		l.Figures = append(l.Figures, v.figure(a, q, row.Total))
		return l
	}
	longest := math.SmallestNonzeroFloat64
	for _, row := range view.Rows {
		longest = max(longest, row.Total.Value)
	}
	for _, row := range view.Rows {
		l := line(row, q.With(a.By[0], row.Group.Value))
		l.Share = row.Total.Value / longest
		lines = append(lines, l)
	}
	return append(lines, line(v.totalRow(view), q))
}

// figure leads to the people on whom a number rests, with a column for what each of them adds.
func (v *listVisit) figure(a listAddress, q caselist.Query, f caselist.CountFigure) ui.NavItem {
	if f.People == 0 {
		return ui.NavItem{Label: "–"}
	}
	if a.measure() != caselist.People {
		q.Columns = append(slices.Clip(q.Columns), a.Measure)
	}
	return ui.NavItem{Href: a.showing(q.Measured()).uncounted().on(listPath), Label: v.number(f.Value)}
}

func (v *listVisit) number(n float64) string {
	if n == math.Trunc(n) {
		return i18n.Of(v.Ctx).Number(n, 0)
	}
	return i18n.Of(v.Ctx).Number(n, 1)
}

func (v *listVisit) sendWorkbook(sheet report.Worksheet) error {
	if v.PageRequest.ShowsInventedData() {
		sheet.Footer = report.InventedFooter
	}
	return v.SendMade(v.Imports.TakeAwaySheet(v.Ctx, v.By, "rekap", "xlsx", sheet))
}
