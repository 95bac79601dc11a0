package importexportui

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const (
	previewRows = 8 // of each state; links lead to the rest
	// searchedForRisk is how many marked rows are read to put those of people in danger first.
	searchedForRisk = 1000
)

// A preview is the rows on the page of an import.
type preview struct {
	doubtful    []importexport.ImportRow // only before the import runs
	allDoubtful int
	news        []importexport.ImportRow // of known people, only before the import runs
	others      []importexport.ImportRow
}

func (v *pageRequest) readPreview(u importexport.Upload) (preview, error) {
	if u.State != importexport.ImportChecked {
		page, err := v.Imports.Rows(v.Ctx, v.By, u.ID, "", "", previewRows)
		return preview{others: page.Items}, err
	}
	rows := map[string][]importexport.ImportRow{}
	for _, c := range importCounts(u) {
		limit := previewRows
		switch c.state {
		case importexport.RowAside, importexport.RowsUndecided, importexport.RowsKnown:
			continue
		case importexport.RowsMarked, importexport.RowsNews:
			limit = searchedForRisk
		}
		page, err := v.Imports.Rows(v.Ctx, v.By, u.ID, c.state, "", limit)
		if err != nil {
			return preview{}, err
		}
		rows[c.state] = page.Items
	}
	marked := sliceutil.Take(riskFirst(rows[importexport.RowsMarked]), previewRows)
	news := sliceutil.Take(riskFirst(rows[importexport.RowsNews]), previewRows)
	unclear, err := v.Imports.Rows(v.Ctx, v.By, u.ID, importexport.RowsUnclear, "", searchedForRisk)
	if err != nil {
		return preview{}, err
	}
	held := sliceutil.Take(riskFirst(unclear.Items), previewRows)
	allHeld := max(len(unclear.Items), undecidedRows(u)) // the list also has the rows of people who were handed over
	return preview{
		doubtful:    riskFirst(slices.Concat(held, rows[importexport.RowBad], marked)),
		allDoubtful: allHeld + u.Bad + u.Marked,
		news:        news,
		others:      rows[importexport.RowsReady],
	}, nil
}

// renumberedHint is for a register whose numbers may all have changed, so that they conflict with those of its cases.
func renumberedHint(ctx context.Context, u importexport.Upload) string {
	column := slices.Index(u.Targets, "number")
	hasNumbers := u.OfPeople() && column >= 0 && !slices.Contains(u.RowNumbers, column)
	isMostlyUnclear := undecidedRows(u) > max(1, u.Rows/2)
	if !hasNumbers || !isMostlyUnclear {
		return ""
	}
	return i18n.T(ctx, "preview.renumbered", "column", columnLabel(u, column))
}

func riskFirst(rows []importexport.ImportRow) []importexport.ImportRow {
	others := sliceutil.Filter(rows, func(r importexport.ImportRow) bool { return !r.TellsOfRisk() })
	return append(sliceutil.Filter(rows, importexport.ImportRow.TellsOfRisk), others...)
}

// whatWillHappen is the dry run in one sentence.
func whatWillHappen(ctx context.Context, u importexport.Upload) string {
	held := u.Bad + undecidedRows(u)
	numbers := []any{"marked", i18n.Of(ctx).Int(u.Marked), "held", i18n.Of(ctx).Int(held)}
	switch {
	case u.Marked > 0 && held > 0:
		return i18n.N(ctx, "preview.marked.held", u.Good, numbers...)
	case u.Marked > 0:
		return i18n.N(ctx, "preview.marked", u.Good, numbers...)
	case held > 0:
		return i18n.N(ctx, "preview.held", u.Good, numbers...)
	}
	return i18n.N(ctx, "import.checked", u.Good)
}

// doubtedCells quotes the cells that the findings of r are about. A row that is nobody is quoted whole.
func doubtedCells(r importexport.ImportRow) string {
	if r.Understood == nil {
		return rowText(r)
	}
	var cells []string
	for i, cell := range r.Cells {
		isAbout := func(f importexport.CellFault) bool { return f.Column == i }
		if slices.ContainsFunc(r.Faults, isAbout) || slices.ContainsFunc(r.Doubts, isAbout) {
			cells = append(cells, format.Excerpt(cell, 200))
		}
	}
	return i18n.Dotted(cells...)
}

// twinLabel tells the links to several possible cases of one row apart. i counts from 0.
func twinLabel(ctx context.Context, i, all int) string {
	if all == 1 {
		return i18n.T(ctx, "import.twin")
	}
	return i18n.T(ctx, "import.twin.nth", "n", i+1, "all", all)
}

// hasFindings reports whether a table of these rows needs the columns for doubts.
func hasFindings(u importexport.Upload, rows []importexport.ImportRow) bool {
	return slices.ContainsFunc(rows, func(r importexport.ImportRow) bool { return len(u.Findings(r, domain.English)) > 0 })
}

// rowName is whom or what a row is about. Of an imported row only the number of its case is left.
func rowName(r importexport.ImportRow) string {
	if r.Understood != nil {
		return r.Understood.Name
	}
	return r.Number
}

func rowsHeadings(ctx context.Context, u importexport.Upload, withFindings bool) []string {
	headings := []string{i18n.T(ctx, "import.rows"), i18n.T(ctx, "find.name")}
	if withFindings {
		headings = append(headings, i18n.T(ctx, "preview.written"), i18n.T(ctx, "preview.findings"), outcomeHeading(ctx, u))
	}
	return headings
}

func outcomeHeading(ctx context.Context, u importexport.Upload) string {
	if u.State == importexport.ImportChecked {
		return i18n.T(ctx, "preview.outcome")
	}
	return i18n.T(ctx, "import.state")
}

// rowOutcome says what the import will do with a row, or has done.
func rowOutcome(ctx context.Context, u importexport.Upload, r importexport.ImportRow) (kind, text string) {
	toRun := u.State == importexport.ImportChecked
	switch {
	case r.State == importexport.RowBad:
		return ui.Bad, i18n.T(ctx, "preview.outcome.bad")
	case len(r.News) > 0:
		return ui.Wait, i18n.T(ctx, "import.row.news")
	case r.State == importexport.RowDouble && r.Known != "":
		return ui.Plain, i18n.T(ctx, "import.row.known")
	case r.State == importexport.RowDouble && toRun:
		return ui.Wait, i18n.T(ctx, "preview.outcome.double")
	case r.State == importexport.RowDouble:
		return ui.Plain, i18n.T(ctx, "import.row.undecided")
	case r.State == importexport.RowGood && toRun:
		return ui.Plain, i18n.T(ctx, "preview.outcome.good")
	case r.State == importexport.RowGood, r.State == "":
		return ui.Plain, i18n.T(ctx, "preview.outcome.left")
	}
	return ui.Plain, i18n.T(ctx, "import.row."+r.State)
}
