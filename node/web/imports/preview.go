package imports

import (
	"context"
	"slices"

	"serasi/node/casework"
	"serasi/node/exchange"
	"serasi/node/web/internal/format"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const (
	previewRows = 8 // of each state; links lead to the rest
	// searchedForRisk is how many marked rows are read to put those of people in danger first.
	searchedForRisk = 1000
)

// A preview is the rows on the page of an import.
type preview struct {
	doubtful    []exchange.ImportRow // only before the import runs
	allDoubtful int
	news        []exchange.ImportRow // of known people, only before the import runs
	others      []exchange.ImportRow
}

func (v *visit) readPreview(u exchange.Upload) (preview, error) {
	if u.State != exchange.ImportChecked {
		page, err := v.exchange.Rows(v.Ctx, v.By, u.ID, "", "", previewRows)
		return preview{others: page.Items}, err
	}
	rows := map[string][]exchange.ImportRow{}
	for _, c := range importCounts(u) {
		limit := previewRows
		switch c.state {
		case exchange.RowAside, exchange.RowsUndecided, exchange.RowsKnown:
			continue
		case exchange.RowsMarked, exchange.RowsNews:
			limit = searchedForRisk
		}
		page, err := v.exchange.Rows(v.Ctx, v.By, u.ID, c.state, "", limit)
		if err != nil {
			return preview{}, err
		}
		rows[c.state] = page.Items
	}
	marked := sliceutil.Take(riskFirst(rows[exchange.RowsMarked]), previewRows)
	news := sliceutil.Take(riskFirst(rows[exchange.RowsNews]), previewRows)
	unclear, err := v.exchange.Rows(v.Ctx, v.By, u.ID, exchange.RowsUnclear, "", searchedForRisk)
	if err != nil {
		return preview{}, err
	}
	held := sliceutil.Take(riskFirst(unclear.Items), previewRows)
	allHeld := max(len(unclear.Items), undecidedRows(u)) // the list also has the rows of people who were handed over
	return preview{
		doubtful:    riskFirst(slices.Concat(held, rows[exchange.RowBad], marked)),
		allDoubtful: allHeld + u.Bad + u.Marked,
		news:        news,
		others:      rows[exchange.RowsReady],
	}, nil
}

// renumberedHint is for a register whose numbers may all have changed, so that they conflict with those of its cases.
func renumberedHint(ctx context.Context, u exchange.Upload) string {
	column := slices.Index(u.Targets, "number")
	hasNumbers := u.OfPeople() && column >= 0 && !slices.Contains(u.RowNumbers, column)
	isMostlyUnclear := undecidedRows(u) > max(1, u.Rows/2)
	if !hasNumbers || !isMostlyUnclear {
		return ""
	}
	return words.T(ctx, "preview.renumbered", "column", columnLabel(u, column))
}

func riskFirst(rows []exchange.ImportRow) []exchange.ImportRow {
	others := sliceutil.Filter(rows, func(r exchange.ImportRow) bool { return !r.TellsOfRisk() })
	return append(sliceutil.Filter(rows, exchange.ImportRow.TellsOfRisk), others...)
}

// whatWillHappen is the dry run in one sentence.
func whatWillHappen(ctx context.Context, u exchange.Upload) string {
	held := u.Bad + undecidedRows(u)
	numbers := []any{"marked", words.Of(ctx).Int(u.Marked), "held", words.Of(ctx).Int(held)}
	switch {
	case u.Marked > 0 && held > 0:
		return words.N(ctx, "preview.marked.held", u.Good, numbers...)
	case u.Marked > 0:
		return words.N(ctx, "preview.marked", u.Good, numbers...)
	case held > 0:
		return words.N(ctx, "preview.held", u.Good, numbers...)
	}
	return words.N(ctx, "import.checked", u.Good)
}

// doubtedCells quotes the cells that the findings of r are about. A row that is nobody is quoted whole.
func doubtedCells(r exchange.ImportRow) string {
	if r.Understood == nil {
		return rowText(r)
	}
	var cells []string
	for i, cell := range r.Cells {
		isAbout := func(f exchange.CellFault) bool { return f.Column == i }
		if slices.ContainsFunc(r.Faults, isAbout) || slices.ContainsFunc(r.Doubts, isAbout) {
			cells = append(cells, format.Excerpt(cell, 200))
		}
	}
	return words.Dotted(cells...)
}

// hasFindings reports whether a table of these rows needs the columns for doubts.
func hasFindings(u exchange.Upload, rows []exchange.ImportRow) bool {
	return slices.ContainsFunc(rows, func(r exchange.ImportRow) bool { return len(u.Findings(r, casework.English)) > 0 })
}

// rowName is whom or what a row is about. Of an imported row only the number of its case is left.
func rowName(r exchange.ImportRow) string {
	if r.Understood != nil {
		return r.Understood.Name
	}
	return r.Number
}

func rowsHeadings(ctx context.Context, u exchange.Upload, withFindings bool) []string {
	headings := []string{words.T(ctx, "import.rows"), words.T(ctx, "find.name")}
	if withFindings {
		headings = append(headings, words.T(ctx, "preview.written"), words.T(ctx, "preview.findings"), outcomeHeading(ctx, u))
	}
	return headings
}

func outcomeHeading(ctx context.Context, u exchange.Upload) string {
	if u.State == exchange.ImportChecked {
		return words.T(ctx, "preview.outcome")
	}
	return words.T(ctx, "import.state")
}

// rowOutcome says what the import will do with a row, or has done.
func rowOutcome(ctx context.Context, u exchange.Upload, r exchange.ImportRow) (kind, text string) {
	toRun := u.State == exchange.ImportChecked
	switch {
	case r.State == exchange.RowBad:
		return ui.Bad, words.T(ctx, "preview.outcome.bad")
	case len(r.News) > 0:
		return ui.Wait, words.T(ctx, "import.row.news")
	case r.State == exchange.RowDouble && r.Known != "":
		return ui.Plain, words.T(ctx, "import.row.known")
	case r.State == exchange.RowDouble && toRun:
		return ui.Wait, words.T(ctx, "preview.outcome.double")
	case r.State == exchange.RowDouble:
		return ui.Plain, words.T(ctx, "import.row.undecided")
	case r.State == exchange.RowGood && toRun:
		return ui.Plain, words.T(ctx, "preview.outcome.good")
	case r.State == exchange.RowGood, r.State == "":
		return ui.Plain, words.T(ctx, "preview.outcome.left")
	}
	return ui.Plain, words.T(ctx, "import.row."+r.State)
}
