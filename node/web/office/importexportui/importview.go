package importexportui

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// importKind is what the reader is about to upload.
func (v *pageRequest) importKind() string {
	if kind := v.Query("jenis"); slices.Contains(importexport.ImportKinds, kind) {
		return kind
	}
	return importexport.OfPeople
}

func (v *pageRequest) importKindChips() []ui.NavItem {
	return sliceutil.Map(importexport.ImportKinds, func(kind string) ui.NavItem {
		return ui.NavItem{Href: "/impor?jenis=" + kind, Label: v.T("import.kind." + kind), Current: kind == v.importKind()}
	})
}

// An importCount is one figure of an import, and the list of rows behind it.
type importCount struct {
	state, kind string
	n           int
}

// knownRows counts the rows whose person is surely registered. An import by release 0.7 lacks Known.
func knownRows(u importexport.Upload) int { return max(u.Known, u.News+u.Unchanged) }

// undecidedRows counts the rows that may be registered already, and that the run has not imported anyway.
func undecidedRows(u importexport.Upload) int {
	doubles := u.Doubles
	if u.Also {
		doubles = u.Good + u.Doubles - u.Opened - u.Undone
		if u.OnlyReady {
			doubles -= u.Marked
		}
	}
	return max(0, doubles-knownRows(u))
}

func importCounts(u importexport.Upload) []importCount {
	ready, marked := u.Good-u.Marked, u.Marked
	if u.State != importexport.ImportChecked {
		ready = 0
	}
	if u.State == importexport.ImportUndone && !u.OnlyReady {
		marked = 0
	}
	return slices.DeleteFunc([]importCount{
		{importexport.RowOpened, ui.Good, u.Opened - u.Kept},
		{importexport.RowUndone, ui.Plain, u.Undone},
		{importexport.RowKept, ui.Wait, u.Kept},
		{importexport.RowsReady, ui.Good, ready},
		{importexport.RowsMarked, ui.Wait, marked},
		{importexport.RowsUndecided, ui.Wait, undecidedRows(u)},
		{importexport.RowsKnown, ui.Plain, knownRows(u)},
		{importexport.RowsNews, ui.Wait, u.News},
		{importexport.RowBad, ui.Bad, u.Bad},
		{importexport.RowAside, ui.Plain, u.Aside},
	}, func(c importCount) bool { return c.n <= 0 })
}

// importRowChips lead to all rows, and to those of each state.
func importRowChips(ctx context.Context, u importexport.Upload) []ui.NavItem {
	chips := []ui.NavItem{{Href: rowsPath(u, ""), Label: i18n.T(ctx, "import.rows.all")}}
	for _, c := range importCounts(u) {
		chips = append(chips, ui.NavItem{Href: rowsPath(u, c.state), Label: i18n.T(ctx, "import.row."+c.state), Count: c.n})
	}
	return chips
}

func (v *pageRequest) chosenRowChips(u importexport.Upload) []ui.NavItem {
	chips := importRowChips(v.Ctx, u)
	for i := range chips {
		chips[i].Current = chips[i].Href == rowsPath(u, v.Query("keadaan"))
	}
	return chips
}

// importProgress is how many rows the work under way has been through, and of how many at most.
func importProgress(u importexport.Upload) (done, all int) {
	switch u.State {
	case importexport.ImportRunning:
		return u.Opened, u.Good + u.Doubles
	case importexport.ImportUndoing:
		return min(u.Undone, u.Opened), u.Opened
	}
	return min(u.Done, u.Rows), u.Rows
}

// importLine shows what was understood of a row, or what became of it.
func importLine(ctx context.Context, u importexport.Upload, r importexport.ImportRow) (title string, p ui.LineProps) {
	title, p.Note, p.Href = rowName(r), i18n.T(ctx, "import.row.no", "row", u.RowName(r.No)), rowCasePath(r)
	if r.Understood != nil {
		p.What = r.Understood.In(i18n.Lang(ctx))
	}
	if title == "" {
		title, p.Note = p.Note, ""
	}
	return title, p
}

// rowCasePath is the address of the case that a row became or goes to, or "".
func rowCasePath(r importexport.ImportRow) string {
	if id := cmp.Or(r.Case, r.For); id != "" && r.State != importexport.RowUndone {
		return "/kasus/" + string(id)
	}
	return ""
}

// twinsToLink returns the cases that a row may be of, unless its name already links to the one that it is of.
func twinsToLink(r importexport.ImportRow) []domain.CaseID {
	isPlaced := r.For != "" && r.Case == ""
	if isPlaced && rowName(r) != "" {
		return nil
	}
	return r.Twins
}

func clip(cell string) string { return format.Excerpt(cell, 30) }

// rowText is a row as it stands in the file.
func rowText(r importexport.ImportRow) string {
	return i18n.Dotted(sliceutil.Map(r.Cells, clip)...)
}

// columnsWithout returns the columns that have a field of their own, or those that have none.
func columnsWithout(u importexport.Upload, without bool) (columns []int) {
	for i, t := range u.Targets {
		if (t == importexport.Ignored || t == "note") == without {
			columns = append(columns, i)
		}
	}
	return columns
}

// importFacts name what was taken of a file and what was left out.
func importFacts(ctx context.Context, u importexport.Upload) (facts []ui.Fact) {
	for _, s := range u.Sheets {
		if len(u.Sheets) > 1 {
			facts = append(facts, ui.Fact{
				Label: i18n.T(ctx, "import.sheet", "name", s.Name),
				Value: i18n.T(ctx, "import.sheet."+cmp.Or(s.Left, "taken")),
			})
		}
	}
	by := map[string][]string{}
	for i, t := range u.Targets {
		fate := cmp.Or(map[importexport.Target]string{"note": "noted", importexport.Ignored: "left"}[t], "read")
		by[fate] = append(by[fate], cmp.Or(u.Headings[i], columnLabel(u, i)))
	}
	for _, i := range u.HiddenColumns {
		by["hidden"] = append(by["hidden"], columnLabel(u, i))
	}
	for _, fate := range []string{"read", "noted", "left", "hidden"} {
		if by[fate] != nil {
			facts = append(facts, ui.Fact{Label: i18n.T(ctx, "import.columns."+fate), Value: strings.Join(by[fate], ", ")})
		}
	}
	return facts
}

func sheetOptions(ctx context.Context, u importexport.Upload) (out []ui.Option) {
	for i, s := range u.Sheets {
		if s.CanBeChosen() {
			out = append(out, ui.Option{Value: strconv.Itoa(i), Label: s.Name, Hint: i18n.N(ctx, "import.count", s.Rows)})
		}
	}
	return out
}

func answerField(question int) string { return "answers." + strconv.Itoa(question) }

func answerOptions(ctx context.Context, q importexport.ImportQuestion) []ui.Option {
	return sliceutil.Map(q.Choices, func(c importexport.AnswerChoice) ui.Option {
		return ui.Option{Value: c.Code, Label: c.In(i18n.Lang(ctx)), Hint: examplesHint(ctx, c.Examples)}
	})
}

func examplesHint(ctx context.Context, cells []string) string {
	if len(cells) == 0 {
		return ""
	}
	return i18n.T(ctx, "import.cells", "cells", i18n.Dotted(sliceutil.Map(cells, func(cell string) string { return format.Excerpt(cell, 60) })...))
}

func meaningOptions(ctx context.Context, list string) []ui.Option {
	out := []ui.Option{{Label: i18n.T(ctx, "import.word.unknown")}}
	for _, c := range importexport.Choices(list) {
		out = append(out, ui.Option{Value: c.Code, Label: c.Name.In(i18n.Lang(ctx))})
	}
	return out
}

// hasOpenQuestions reports whether an answer on the page of columns would remove marks.
func hasOpenQuestions(u importexport.Upload) bool {
	return u.OpenQuestions() > 0 || len(u.Unsure) > 0 && u.DayOrder == "" ||
		slices.ContainsFunc(u.Words, func(w importexport.WordMeaning) bool { return w.Code == "" })
}

func importForm(u importexport.Upload, step string) *ui.Form {
	f := web.FormTo(importPath(u.ID, step))
	f.SetVersion(u.Version)
	return f
}

// rowsPath is the address of the rows in a state.
func rowsPath(u importexport.Upload, state string) string {
	return importPath(u.ID, "baris") + "?" + url.Values{"keadaan": {state}}.Encode()
}

// importState is how far an import is, and how it is shown.
func importState(ctx context.Context, u importexport.Upload) (kind, text string) {
	kind = ui.Plain
	switch {
	case u.Working():
		kind = ui.Wait
	case u.State == importexport.ImportDone:
		kind = ui.Good
	}
	return kind, i18n.T(ctx, "import.state."+u.State)
}

func targetOptions(ctx context.Context, kind string) []ui.Option {
	out := []ui.Option{{Label: i18n.T(ctx, "import.ignore")}}
	for _, c := range importexport.Columns(kind) {
		out = append(out, ui.Option{Value: string(c.Target), Label: c.Name(i18n.Lang(ctx))})
	}
	return out
}

// columnLabel names a column of the table: "C: Tgl lahir".
func columnLabel(u importexport.Upload, i int) string {
	letter := importexport.ColumnLetter(i)
	if u.Headings[i] == "" {
		return letter
	}
	return letter + ": " + u.Headings[i]
}

// samples are the first values of a column, so that it can be told.
func samples(rows []importexport.ImportRow, i int) string {
	var cells []string
	for _, r := range rows {
		if i < len(r.Cells) {
			cells = append(cells, clip(r.Cells[i]))
		}
	}
	return i18n.Dotted(cells...)
}

// importBases are the legal bases of an import, the likeliest first.
var importBases = []domain.Basis{
	domain.ByPublicTask, domain.ByLegalDuty, domain.ByConsent, domain.ByVitalInterest, domain.ByContract, domain.ByLegitimate,
}

// rowsInState is the length of a list of rows; "" lists all.
func rowsInState(u importexport.Upload, state string) int {
	if state == importexport.RowDouble {
		return undecidedRows(u) + knownRows(u)
	}
	for _, c := range importCounts(u) {
		if c.state == state {
			return c.n
		}
	}
	return u.Rows
}
