package imports

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/exchange"
	"serasi/node/web"
	"serasi/node/web/internal/format"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// importKind is what the reader is about to upload.
func (v *visit) importKind() string {
	if kind := v.Query("jenis"); slices.Contains(exchange.ImportKinds, kind) {
		return kind
	}
	return exchange.OfPeople
}

func (v *visit) importKindChips() []ui.NavItem {
	return sliceutil.Map(exchange.ImportKinds, func(kind string) ui.NavItem {
		return ui.NavItem{Href: "/impor?jenis=" + kind, Label: v.T("import.kind." + kind), Current: kind == v.importKind()}
	})
}

// An importCount is one figure of an import, and the list of rows behind it.
type importCount struct {
	state, kind string
	n           int
}

// knownRows counts the rows whose person is surely registered. An import by release 0.7 lacks Known.
func knownRows(u exchange.Upload) int { return max(u.Known, u.News+u.Unchanged) }

// undecidedRows counts the rows that may be registered already, and that the run has not imported anyway.
func undecidedRows(u exchange.Upload) int {
	doubles := u.Doubles
	if u.Also {
		doubles = u.Good + u.Doubles - u.Opened - u.Undone
		if u.OnlyReady {
			doubles -= u.Marked
		}
	}
	return max(0, doubles-knownRows(u))
}

func importCounts(u exchange.Upload) []importCount {
	ready, marked := u.Good-u.Marked, u.Marked
	if u.State != exchange.ImportChecked {
		ready = 0
	}
	if u.State == exchange.ImportUndone && !u.OnlyReady {
		marked = 0
	}
	return slices.DeleteFunc([]importCount{
		{exchange.RowOpened, ui.Good, u.Opened - u.Kept},
		{exchange.RowUndone, ui.Plain, u.Undone},
		{exchange.RowKept, ui.Wait, u.Kept},
		{exchange.RowsReady, ui.Good, ready},
		{exchange.RowsMarked, ui.Wait, marked},
		{exchange.RowsUndecided, ui.Wait, undecidedRows(u)},
		{exchange.RowsKnown, ui.Plain, knownRows(u)},
		{exchange.RowsNews, ui.Wait, u.News},
		{exchange.RowBad, ui.Bad, u.Bad},
		{exchange.RowAside, ui.Plain, u.Aside},
	}, func(c importCount) bool { return c.n <= 0 })
}

// importRowChips lead to all rows, and to those of each state.
func importRowChips(ctx context.Context, u exchange.Upload) []ui.NavItem {
	chips := []ui.NavItem{{Href: rowsPath(u, ""), Label: words.T(ctx, "import.rows.all")}}
	for _, c := range importCounts(u) {
		chips = append(chips, ui.NavItem{Href: rowsPath(u, c.state), Label: words.T(ctx, "import.row."+c.state), Count: c.n})
	}
	return chips
}

func (v *visit) chosenRowChips(u exchange.Upload) []ui.NavItem {
	chips := importRowChips(v.Ctx, u)
	for i := range chips {
		chips[i].Current = chips[i].Href == rowsPath(u, v.Query("keadaan"))
	}
	return chips
}

// importProgress is how many rows the work under way has been through, and of how many at most.
func importProgress(u exchange.Upload) (done, all int) {
	switch u.State {
	case exchange.ImportRunning:
		return u.Opened, u.Good + u.Doubles
	case exchange.ImportUndoing:
		return min(u.Undone, u.Opened), u.Opened
	}
	return min(u.Done, u.Rows), u.Rows
}

// importLine shows what was understood of a row, or what became of it.
func importLine(ctx context.Context, u exchange.Upload, r exchange.ImportRow) (title string, p ui.LineProps) {
	title, p.Note, p.Href = rowName(r), words.T(ctx, "import.row.no", "row", u.RowName(r.No)), rowCasePath(r)
	if r.Understood != nil {
		p.What = r.Understood.In(words.Lang(ctx))
	}
	if title == "" {
		title, p.Note = p.Note, ""
	}
	return title, p
}

// rowCasePath is the address of the case that a row became or goes to, or "".
func rowCasePath(r exchange.ImportRow) string {
	if id := cmp.Or(r.Case, r.For); id != "" && r.State != exchange.RowUndone {
		return "/kasus/" + string(id)
	}
	return ""
}

// twinsToLink returns the cases that a row may be of, unless its name already links to the one that it is of.
func twinsToLink(r exchange.ImportRow) []casework.CaseID {
	isPlaced := r.For != "" && r.Case == ""
	if isPlaced && rowName(r) != "" {
		return nil
	}
	return r.Twins
}

func clip(cell string) string { return format.Excerpt(cell, 30) }

// rowText is a row as it stands in the file.
func rowText(r exchange.ImportRow) string {
	return words.Dotted(sliceutil.Map(r.Cells, clip)...)
}

// columnsWithout returns the columns that have a field of their own, or those that have none.
func columnsWithout(u exchange.Upload, without bool) (columns []int) {
	for i, t := range u.Targets {
		if (t == exchange.Ignored || t == "note") == without {
			columns = append(columns, i)
		}
	}
	return columns
}

// importFacts name what was taken of a file and what was left out.
func importFacts(ctx context.Context, u exchange.Upload) (facts []ui.Fact) {
	for _, s := range u.Sheets {
		if len(u.Sheets) > 1 {
			facts = append(facts, ui.Fact{
				Label: words.T(ctx, "import.sheet", "name", s.Name),
				Value: words.T(ctx, "import.sheet."+cmp.Or(s.Left, "taken")),
			})
		}
	}
	by := map[string][]string{}
	for i, t := range u.Targets {
		fate := cmp.Or(map[exchange.Target]string{"note": "noted", exchange.Ignored: "left"}[t], "read")
		by[fate] = append(by[fate], cmp.Or(u.Headings[i], columnLabel(u, i)))
	}
	for _, i := range u.HiddenColumns {
		by["hidden"] = append(by["hidden"], columnLabel(u, i))
	}
	for _, fate := range []string{"read", "noted", "left", "hidden"} {
		if by[fate] != nil {
			facts = append(facts, ui.Fact{Label: words.T(ctx, "import.columns."+fate), Value: strings.Join(by[fate], ", ")})
		}
	}
	return facts
}

func sheetOptions(ctx context.Context, u exchange.Upload) (out []ui.Option) {
	for i, s := range u.Sheets {
		if s.CanBeChosen() {
			out = append(out, ui.Option{Value: strconv.Itoa(i), Label: s.Name, Hint: words.N(ctx, "import.count", s.Rows)})
		}
	}
	return out
}

func answerField(question int) string { return "answers." + strconv.Itoa(question) }

func answerOptions(ctx context.Context, q exchange.ImportQuestion) []ui.Option {
	return sliceutil.Map(q.Choices, func(c exchange.AnswerChoice) ui.Option {
		return ui.Option{Value: c.Code, Label: c.In(words.Lang(ctx)), Hint: examplesHint(ctx, c.Examples)}
	})
}

func examplesHint(ctx context.Context, cells []string) string {
	if len(cells) == 0 {
		return ""
	}
	return words.T(ctx, "import.cells", "cells", words.Dotted(sliceutil.Map(cells, func(cell string) string { return format.Excerpt(cell, 60) })...))
}

func meaningOptions(ctx context.Context, list string) []ui.Option {
	out := []ui.Option{{Label: words.T(ctx, "import.word.unknown")}}
	for _, c := range exchange.Choices(list) {
		out = append(out, ui.Option{Value: c.Code, Label: c.Name.In(words.Lang(ctx))})
	}
	return out
}

// hasOpenQuestions reports whether an answer on the page of columns would remove marks.
func hasOpenQuestions(u exchange.Upload) bool {
	return u.OpenQuestions() > 0 || len(u.Unsure) > 0 && u.DayOrder == "" ||
		slices.ContainsFunc(u.Words, func(w exchange.WordMeaning) bool { return w.Code == "" })
}

func importForm(u exchange.Upload, step string) *ui.Form {
	f := web.FormTo(importPath(u.ID, step))
	f.SetVersion(u.Version)
	return f
}

// rowsPath is the address of the rows in a state.
func rowsPath(u exchange.Upload, state string) string {
	return importPath(u.ID, "baris") + "?" + url.Values{"keadaan": {state}}.Encode()
}

// importState is how far an import is, and how it is shown.
func importState(ctx context.Context, u exchange.Upload) (kind, text string) {
	kind = ui.Plain
	switch {
	case u.Working():
		kind = ui.Wait
	case u.State == exchange.ImportDone:
		kind = ui.Good
	}
	return kind, words.T(ctx, "import.state."+u.State)
}

func targetOptions(ctx context.Context, kind string) []ui.Option {
	out := []ui.Option{{Label: words.T(ctx, "import.ignore")}}
	for _, c := range exchange.Columns(kind) {
		out = append(out, ui.Option{Value: string(c.Target), Label: c.Name(words.Lang(ctx))})
	}
	return out
}

// columnLabel names a column of the table: "C: Tgl lahir".
func columnLabel(u exchange.Upload, i int) string {
	letter := exchange.ColumnLetter(i)
	if u.Headings[i] == "" {
		return letter
	}
	return letter + ": " + u.Headings[i]
}

// samples are the first values of a column, so that it can be told.
func samples(rows []exchange.ImportRow, i int) string {
	var cells []string
	for _, r := range rows {
		if i < len(r.Cells) {
			cells = append(cells, clip(r.Cells[i]))
		}
	}
	return words.Dotted(cells...)
}

// importBases are the legal bases of an import, the likeliest first.
var importBases = []casework.Basis{
	casework.ByPublicTask, casework.ByLegalDuty, casework.ByConsent, casework.ByVitalInterest, casework.ByContract, casework.ByLegitimate,
}

// rowsInState is the length of a list of rows; "" lists all.
func rowsInState(u exchange.Upload, state string) int {
	if state == exchange.RowDouble {
		return undecidedRows(u) + knownRows(u)
	}
	for _, c := range importCounts(u) {
		if c.state == state {
			return c.n
		}
	}
	return u.Rows
}
