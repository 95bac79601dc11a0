package importexport

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

// Limits on what is uploaded.
const (
	MaxFile = 25 << 20 // bytes
	MaxRows = sheet.MaxRows

	maxTables = 300           // with headings of their own
	maxCells  = 100 * MaxRows // every row takes memory for all columns, also for its empty ones
)

// A parsedTable is a file as it was read. All its sheets share one list of columns.
type parsedTable struct {
	format   FileFormat
	sheets   []ImportSheet
	headings []string
	targets  []Target
	tables   int
	hidden   []int
	asked    []ImportQuestion // about columns; not yet worded
	keys     []string         // by which the columns of further sheets find theirs
	rows     []ImportRow
	archive  []byte // the file of its one row, if that is a case
}

// decode reads a file and finds the tables in it. The error is Invalid with words for a person.
func decode(content []byte, g headingGuesser) (parsedTable, error) {
	book, err := readBook(content)
	if err != nil {
		return parsedTable{}, sheet.Explain(err)
	}
	t := parsedTable{format: FileFormat{Type: book.Format, Separator: book.Separator, From1904: book.From1904}}
	book.Sheets = g.partSideBySide(book.Sheets)
	found, best := make([]headingRows, len(book.Sheets)), 0
	for i, s := range book.Sheets {
		if found[i] = g.findHeadings(s.Rows); found[i].end < len(s.Rows) || s.Cut != nil {
			best = max(best, found[i].score)
		}
	}
	shareOutsideText(&book, found, best)
	known := slices.ContainsFunc(found, func(h headingRows) bool { return h.score > 0 })
	for i, s := range book.Sheets {
		h := found[i]
		if !known {
			h = firstRowOfWords(s.Rows)
		}
		info := ImportSheet{Name: oneLine(s.Name), Rows: len(s.Rows) - h.end}
		likely := h.score >= min(best, 2) && (len(book.Sheets) == 1 || g.kind != OfPeople || !h.ofStaff())
		switch {
		case s.Hidden:
			info.Left = SheetHidden
		case s.Cut != nil && (likely || len(book.Sheets) == 1):
			return t, sheet.Explain(s.Cut)
		case s.Cut != nil, h.end == 0, info.Rows == 0:
			info.Left = SheetNoTable
		case !likely:
			info.Left = SheetNotChosen
		}
		info.Year = yearAbove(s, h)
		if t.sheets = append(t.sheets, info); info.CanBeChosen() {
			t.addSheet(i, s, h, g)
		}
		if t.tables > maxTables {
			return t, fileFault("holds too many different tables; split it")
		}
		if len(t.rows) > 3*MaxRows { // rows that are set aside take memory, too
			return t, sheet.Explain(&sheet.Refusal{Cause: sheet.TooLong})
		}
		if len(t.headings) > sheet.MaxColumns {
			return t, sheet.Explain(&sheet.Refusal{Cause: sheet.TooWide})
		}
		if len(t.rows)*len(t.headings) > 3*maxCells {
			return t, sheet.Explain(&sheet.Refusal{Cause: sheet.TooLarge})
		}
	}
	switch n := t.dataRows(); {
	case n == 0 && known:
		return t, fileFault("has no rows below its headings")
	case n == 0:
		return t, fileFault("has no row of headings on a visible sheet; put one above the rows, as in the template")
	case n > MaxRows:
		return t, sheet.Explain(&sheet.Refusal{Cause: sheet.TooLong})
	}
	for i, r := range t.rows {
		t.rows[i].Cells = append(r.Cells, make([]string, max(0, len(t.headings)-len(r.Cells)))...)
	}
	return t, nil
}

func (t *parsedTable) dataRows() (n int) {
	for _, r := range t.rows {
		if r.State != RowAside {
			n++
		}
	}
	return n
}

// A block is the rows of one sheet that stand under the same headings, wherever these are repeated.
type block struct {
	headings []string
	width    int // of the headings in the file
	rows     []sheet.Row
}

// blocksOf sorts the rows of a sheet. Headings that come again further down may be those of another table.
func (g headingGuesser) blocksOf(s sheet.Sheet, h headingRows) (blocks []*block, aside []ImportRow) {
	var now *block
	for i, r := range s.Rows {
		for c, text := range r.Cells {
			r.Cells[c] = domain.StripInvisible(text)
		}
		why := ""
		if i < h.first {
			why = AsideTitle
		} else if i >= h.end && mayBeHeadings(r.Cells, h.words) && !g.explainsName(h.words, r.Cells) {
			if next := g.headingsAt(s.Rows, i, false); next.score > 1 || slices.Equal(next.words, h.words) {
				h, why, now = next, AsideHeadings, nil
			}
		}
		if why != "" {
			aside = append(aside, ImportRow{Line: r.No, Hidden: r.Hidden, State: RowAside, Aside: why, Cells: r.Cells})
		}
		if i < h.end || filled(r.Cells) == 0 || len(blocks) > maxTables {
			continue
		}
		if now == nil {
			now, _ = domain.First(blocks, func(b *block) bool { return slices.Equal(b.headings[:b.width], h.words) })
		}
		if now == nil {
			now = &block{headings: slices.Clone(h.words), width: len(h.words)}
			blocks = append(blocks, now)
		}
		now.rows = append(now.rows, r)
		now.headings = append(now.headings, make([]string, max(0, len(r.Cells)-len(now.headings)))...)
	}
	return blocks, aside
}

// addSheet adds the rows of a sheet, each with its cells in the columns of the import.
func (t *parsedTable) addSheet(index int, s sheet.Sheet, h headingRows, g headingGuesser) {
	before := 0
	if len(t.rows) > 0 {
		before = t.rows[len(t.rows)-1].No
	}
	t.sheets[index].After = before
	above := foldWords(s.Name + " " + titleText(s, h))
	blocks, rows := g.blocksOf(s, h)
	var comments map[int][]string
	if g.kind == OfPeople {
		comments = commentsThatMatter(s)
	}
	repeated := 0 // bytes
	if t.tables += len(blocks); t.tables > maxTables {
		return
	}
	for _, b := range blocks {
		if len(t.headings) > sheet.MaxColumns {
			return
		}
		overlong := map[int]bool{}
		for _, r := range b.rows {
			if t.format.Type == "csv" && len(r.Cells) > b.width {
				overlong[r.No] = true
			}
		}
		b.takeComments(comments)
		g.joinRows(b)
		fillMergedCells(b, s.Merges, g, &repeated)
		g.partColumns(b)
		places := t.placeColumns(b, g.newJudge(b.headings, b.rows, s.HiddenColumns, above))
		rows = slices.Grow(rows, len(b.rows))
		for _, from := range b.rows {
			row := ImportRow{Line: from.No, Hidden: from.Hidden, Overlong: overlong[from.No]}
			row.placeCells(from, places, len(t.headings))
			rows = append(rows, row)
		}
	}
	if g.kind == OfPeople {
		rows = append(rows, outsideRows(s, comments)...)
	}
	slices.SortStableFunc(rows, func(a, b ImportRow) int { return a.Line - b.Line })
	for i := range rows {
		rows[i].No, rows[i].Sheet = before+rows[i].Line, index
	}
	if len(t.rows) > 0 {
		rows = append(t.rows, rows...)
	}
	t.rows = rows
}

func titleText(s sheet.Sheet, h headingRows) string {
	titles := slices.Clone(s.Titles)
	for _, r := range s.Rows[:h.first] {
		titles = append(titles, r.Cells...)
	}
	return strings.Join(titles, " ")
}

var yearPattern = regexp.MustCompile(`(?i)(?:^|[^\d/.-])((?:19|20)\d\d)(?:$|\D)`)

// yearIn returns the latest year that a text names, or 0. Earlier ones are those of laws.
func yearIn(text string) (year int) {
	for _, m := range yearPattern.FindAllStringSubmatch(text, 20) {
		year = max(year, domain.BirthYear(m[1]))
	}
	return year
}

func yearAbove(s sheet.Sheet, h headingRows) int { return yearIn(s.Name + "  " + titleText(s, h)) }

// placeColumns returns where each column of a block stands among those of the import, and adds the new ones.
// Columns of several tables are one if they are sure to mean the same. It is -1 left of a table that stands beside another.
func (t *parsedTable) placeColumns(b *block, j columnJudge) (places []int) {
	targets, questions := j.judge()
	seen, blank := map[string]int{}, len(t.keys) > 0
	for i, target := range targets {
		if blank = blank && b.headings[i] == "" && !slices.ContainsFunc(b.rows, func(r sheet.Row) bool { return cellAt(r.Cells, i) != "" }); blank {
			places = append(places, -1)
			continue
		}
		key := string(target)
		asked := slices.ContainsFunc(questions, func(q ImportQuestion) bool { return q.sets(i) })
		if target.repeats() || asked || target == "sex" && legend.MatchString(b.headings[i]) {
			key += fmt.Sprint(" ", foldKey(b.headings[i]), " ", asked)
		}
		if had := slices.Index(t.targets, target); !target.repeats() && had >= 0 && t.keys[had] != key+" 1" {
			key = strings.TrimSuffix(t.keys[had], " 1") // a field has one column; its question holds for both tables
		}
		seen[key]++
		key = fmt.Sprint(key, " ", seen[key])
		if !slices.Contains(t.keys, key) {
			t.keys, t.headings, t.targets = append(t.keys, key), append(t.headings, b.headings[i]), append(t.targets, target)
		}
		if places = append(places, slices.Index(t.keys, key)); j.columns[i].hidden && !slices.Contains(t.hidden, places[i]) {
			t.hidden = append(t.hidden, places[i])
		}
	}
	for _, q := range questions {
		q.Columns = slices.Clone(q.Columns)
		for n, i := range q.Columns {
			q.Columns[n] = places[i]
		}
		for _, c := range q.Choices {
			for n, set := range c.Sets {
				c.Sets[n].Column = places[set.Column]
			}
		}
		if !slices.ContainsFunc(t.asked, func(o ImportQuestion) bool { return o.About == q.About && slices.Equal(o.Columns, q.Columns) }) {
			t.asked = append(t.asked, q)
		}
	}
	return places
}

func (r *ImportRow) placeCells(from sheet.Row, places []int, width int) {
	for _, c := range from.Struck {
		if c < len(places) && places[c] >= 0 && cellAt(from.Cells, c) != "" {
			r.Struck = append(r.Struck, places[c])
		}
	}
	if places[0] == 0 && slices.IsSorted(places) && places[len(places)-1] == len(places)-1 {
		r.Cells, r.Kinds = from.Cells, string(from.Kinds)
		return
	}
	kinds := []byte(strings.Repeat("?", width))
	r.Cells, r.Places = make([]string, width), places
	for c, text := range from.Cells {
		if places[c] >= 0 {
			r.Cells[places[c]], kinds[places[c]] = text, byte(from.Kinds.At(c))
		}
	}
	r.Kinds = string(kinds)
}

// describe records in u what the file holds, and what is to be asked about it.
func (t parsedTable) describe(u *Upload, taught taughtWords, today time.Time) {
	u.Headings, u.Targets, u.Format, u.Sheets, u.Rows = t.headings, t.targets, t.format, t.sheets, t.dataRows()
	u.HiddenColumns = t.hidden
	for _, q := range t.asked {
		u.Questions = append(u.Questions, u.worded(q))
	}
	u.findWorkerColumn(t.rows)
	if u.judgeRows(t.rows, today); taught.recallLayout(u) {
		u.judgeRows(t.rows, today)
		taught.recallLayout(u) // for the questions that only those answers raise
	}
	if u.OfPeople() && u.Format.Type != formatArchive && u.askAboutContradictions(t.rows, today) {
		u.judgeRows(t.rows, today)
	}
}

// judgeRows works out all that follows from the targets of u and from its rows together.
func (u *Upload) judgeRows(rows []ImportRow, today time.Time) {
	setAside(*u, rows)
	u.judgeColumns(rows)
	switch {
	case u.Format.Type == formatArchive:
	case u.OfPeople():
		u.judgeSexes(rows)
		u.judgeSigns(rows)
		u.judgeNumbers(rows)
		u.askAboutPeople(rows, today)
	case u.Kind == OfProgrammes:
		u.judgeResults(rows)
	}
	u.chooseExamples(rows)
}

func fileFault(words string) error {
	return domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: words})
}
