package importexport

import (
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

// headingsWithin is how many rows that hold something may stand above the headings.
const headingsWithin = 200

// headingRows are the headings of a table, in rows[first:end]. The zero value says that there are none.
type headingRows struct {
	first, end int
	words      []string
	score      int
}

func (h headingRows) ofStaff() bool {
	return slices.ContainsFunc(h.words, func(w string) bool { return foldKey(w) == "nip" || foldKey(w) == "jabatan" })
}

// findHeadings takes the first row that names several fields, else the widest that names one.
func (g headingGuesser) findHeadings(rows []sheet.Row) (best headingRows) {
	for i := range min(len(rows), headingsWithin) {
		h := g.headingsAt(rows, i, true)
		if h.score > 1 {
			return h
		}
		if h.score == 1 && filled(h.words) > filled(best.words) {
			best = h
		}
	}
	return best
}

// headingsAt reads row i as headings, with the row below it if that divides them. With groupsAbove, row i may
// hold nothing but groups such as "Wali", and the names of all columns stand below.
func (g headingGuesser) headingsAt(rows []sheet.Row, i int, groupsAbove bool) headingRows {
	h := headingRows{first: i, end: i + 1}
	for _, c := range rows[i].Cells {
		h.words = append(h.words, oneLine(c))
	}
	if slices.ContainsFunc(h.words, looksLikeData) && g.score(h.words) < 3 {
		return headingRows{}
	}
	h.score = g.score(h.words)
	if i+1 == len(rows) || rows[i+1].No != rows[i].No+1 {
		return h
	}
	below := rows[i+1].Cells
	if g.explainsName(h.words, below) { // a template's instructions
		return h
	}
	if stacked, ok := g.stackHeadings(h.words, below); ok {
		return headingRows{first: i, end: i + 2, words: stacked, score: g.score(stacked)}
	}
	joined, divides := joinHeadings(h.words, below)
	if !divides || h.score == 0 && g.tableStarts(below, h.words) != nil || filled(below) < 2 || slices.ContainsFunc(below, looksLikeData) {
		return h
	}
	for c, top := range h.words {
		t, _ := g.guess(top)
		if under := cellAt(below, c); t.identifies() && under != "" {
			if _, known := g.guess(joined[c]); !known && g.sense(under).target == Ignored { // a name, so the first row of data
				return h
			}
		}
	}
	// A title must not pass for a group: it would hide the columns below it.
	isGroups := groupsAbove && (g.score(joined) >= g.score(below) || slices.ContainsFunc(h.words, namesOtherPeople) ||
		filled(h.words) > 1 && !slices.ContainsFunc(h.words, isSentence))
	if g.score(joined) > 0 && (h.score > 0 || isGroups && (filled(h.words) > 1 || h.words[0] == "")) {
		return headingRows{first: i, end: i + 2, words: joined, score: g.score(joined)}
	}
	return h
}

func namesOtherPeople(heading string) bool {
	words := foldWords(heading)
	return len(words) <= 4 && (namesSomebodyElse(words) || slices.Contains(words, "anak"))
}

func isSentence(s string) bool {
	return strings.Count(s, " ") > 3 || strings.ContainsAny(s, ":0123456789")
}

// stackHeadings reads the headings of a table that has two rows for a person: "Nama" above "NIK".
func (g headingGuesser) stackHeadings(upper, lower []string) (stacked []string, ok bool) {
	if g.kind != OfPeople || len(lower) > len(upper) || slices.ContainsFunc(lower, looksLikeData) {
		return nil, false
	}
	stacked = slices.Clone(upper)
	for c, under := range lower {
		if under = oneLine(under); under == "" {
			continue
		}
		a, b := g.sense(upper[c]), g.sense(under)
		if stacked[c] += " / " + under; upper[c] == "" || a.target.identifies() && (!b.whole() || a.target == b.target) {
			return nil, false
		}
		ok = ok || a.whole() && a.target == "name"
	}
	return stacked, ok
}

// joinHeadings puts each upper heading before those that it spans. CSV forgets merged cells, so the empty cells
// to its right tell the span.
func joinHeadings(upper, lower []string) (joined []string, divides bool) {
	group := ""
	for c := range max(len(upper), len(lower)) {
		top, under := cellAt(upper, c), oneLine(cellAt(lower, c))
		divides = divides || under != "" && group != "" && (top == "" || top == group)
		if top != "" || under == "" {
			group = top
		}
		if under == top {
			under = ""
		}
		joined = append(joined, strings.TrimSpace(group+" "+under))
		if under == "" {
			group = ""
		}
	}
	return joined, divides
}

// firstRowOfWords stands in where no heading is known, so that somebody can say what the columns are.
func firstRowOfWords(rows []sheet.Row) (h headingRows) {
	i := slices.IndexFunc(rows, func(r sheet.Row) bool { return filled(r.Cells) > 1 })
	if i < 0 || slices.ContainsFunc(rows[i].Cells, looksLikeData) {
		return h
	}
	for _, c := range rows[i].Cells {
		h.words = append(h.words, oneLine(c))
	}
	h.first, h.end = i, i+1
	return h
}

// looksLikeData reports whether a cell is a long number or a date, which a heading hardly ever is.
func looksLikeData(cell string) bool {
	return len(cell) > 5 && !hasLetter(cell) && strings.ContainsFunc(cell, unicode.IsDigit)
}

// mayBeHeadings is a quick look that spares nearly all rows the full one.
func mayBeHeadings(cells, earlier []string) bool {
	for i, c := range cells {
		if len(c) >= 3 && (strings.EqualFold(c[:3], "nam") || strings.EqualFold(c, "nik") || c == cellAt(earlier, i)) {
			return true
		}
	}
	return false
}

// fillMergedCells repeats a cell in the rows that it spans: one address for a family, one house for its beds.
// What belongs to one person alone is not repeated.
func fillMergedCells(b *block, merges []sheet.Merge, g headingGuesser, repeated *int) {
	rows := b.rows
	var targets []Target
	for _, h := range b.headings {
		t, _ := g.guess(h)
		targets = append(targets, t)
	}
	for _, m := range merges {
		i, found := slices.BinarySearchFunc(rows, m.Top, func(r sheet.Row, no int) int { return r.No - no })
		if !found || m.Left >= len(targets) || g.kind == OfPeople && targets[m.Left].identifies() {
			continue
		}
		text := cellAt(rows[i].Cells, m.Left)
		for i++; text != "" && i < len(rows) && rows[i].No <= m.Bottom && cellAt(rows[i].Cells, m.Left) == ""; i++ {
			rows[i].Cells = append(rows[i].Cells, make([]string, max(0, m.Left+1-len(rows[i].Cells)))...)
			if *repeated += len(text); *repeated > 8<<20 {
				text = "#REF!" // marks the row
			}
			rows[i].Cells[m.Left] = text
		}
	}
}

func cellAt(cells []string, i int) string {
	if i < 0 || i >= len(cells) {
		return ""
	}
	return cells[i]
}

func filled(cells []string) (n int) {
	for _, c := range cells {
		if strings.TrimSpace(c) != "" {
			n++
		}
	}
	return n
}

func hasLetter(s string) bool { return strings.ContainsFunc(s, unicode.IsLetter) }

func singleSpaced(s string) string {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' || s[i] == ' ' && (i == 0 || i == len(s)-1 || s[i-1] == ' ') {
			return strings.Join(strings.Fields(s), " ")
		}
	}
	return s
}

// oneLine makes a heading or the name of a sheet fit to be shown.
func oneLine(s string) string {
	runes := []rune(singleSpaced(printable(domain.StripInvisible(s))))
	return string(runes[:min(len(runes), 200)])
}

// printable replaces the control characters that no record may hold.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' || r > 0x600 && unicode.Is(unicode.Bidi_Control, r) {
			return ' '
		}
		return r
	}, s)
}
