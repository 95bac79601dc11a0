package importexport

import (
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

// maxSideBySide bounds the copies of a sheet. Further tables stay in the last, whose names are then asked about.
const maxSideBySide = 6

// tableStarts returns where each of several tables begins that stand side by side, or nothing for one table.
// Headings that come again are another table only if they bring their own numbers, stand apart, or repeat all of
// the first: else they may be those of a guardian.
func (g headingGuesser) tableStarts(headings, above []string) (starts []int) {
	var names []int
	for i, h := range headings {
		if t, _ := g.guess(h); t == "name" {
			names = append(names, i)
		}
	}
	if len(names) < 2 {
		return nil
	}
	key := func(i int) string { return foldKey(cellAt(headings, i)) }
	first := slices.IndexFunc(headings, func(h string) bool { return h != "" })
	lead, starts := names[0]-first, []int{0}
	for n, at := range names[1:] {
		start := at - lead
		if start <= names[n] || key(start) != key(first) && !countingHeadings[key(start)] {
			continue
		}
		repeats := len(headings)-start >= start-first
		for i := first; i < start && len(starts) == 1; i++ {
			repeats = repeats && key(i) == key(start+i-first)
		}
		labels := foldWords(strings.Join(above, " "))
		unlabelled := filled(above) < 2 || !namesSomebodyElse(labels) && (sexOf(cellAt(above, start)) != "" || isGroupLabel(cellAt(above, start)))
		if countingHeadings[key(start)] || key(at) == key(names[0]) && unlabelled && (repeats || key(start-1) == "") {
			starts = append(starts, start)
		}
	}
	if len(starts) == 1 {
		return nil
	}
	return starts[:min(len(starts), maxSideBySide)]
}

// rowAbove returns the cells of the row that touches row i from above.
func rowAbove(rows []sheet.Row, i int) []string {
	if i == 0 || rows[i-1].No+1 != rows[i].No {
		return nil
	}
	return rows[i-1].Cells
}

// partSideBySide makes a sheet of each table that stands to the right of another. These follow all real sheets,
// whose numbers stay. Their cells keep their columns, so that findings name them as the file does.
func (g headingGuesser) partSideBySide(sheets []sheet.Sheet) []sheet.Sheet {
	for n := range len(sheets) {
		s := sheets[n]
		h := g.findHeadings(s.Rows)
		if h.end == 0 || s.Cut != nil {
			continue
		}
		starts := g.tableStarts(h.words, rowAbove(s.Rows, h.first))
		for k, from := range starts {
			end := append(starts, sheet.MaxColumns)[k+1]
			if part := columnsOf(s, from, end, h.first); k == 0 {
				sheets[n] = part
			} else {
				part.Name = strings.TrimSpace(s.Name + " " + ColumnLetter(from) + "–" + ColumnLetter(min(end, len(h.words))-1))
				sheets = append(sheets, part)
			}
		}
	}
	return sheets
}

// columnsOf cuts a table out of a sheet. A title that stands alone above the headings is that of all tables.
func columnsOf(s sheet.Sheet, from, end, titles int) sheet.Sheet {
	part := s
	part.Rows = nil
	for i, r := range s.Rows {
		if i >= titles || filled(r.Cells) > 1 {
			r.Cells = slices.Clone(r.Cells[:min(end, len(r.Cells))])
			clear(r.Cells[:min(from, len(r.Cells))])
			for len(r.Cells) > 0 && r.Cells[len(r.Cells)-1] == "" {
				r.Cells = r.Cells[:len(r.Cells)-1]
			}
		}
		if len(r.Cells) > 0 {
			part.Rows = append(part.Rows, r)
		}
	}
	return part
}

// twoFields parts a heading such as "Nama / NIK". A heading that is known as it stands is not parted.
func (g headingGuesser) twoFields(heading string) (first, second string, ok bool) {
	if g.kind != OfPeople || g.sense(heading).whole() {
		return "", "", false
	}
	for _, at := range betweenFields.FindAllStringIndex(heading, 4) {
		first, second = strings.TrimSpace(heading[:at[0]]), strings.Trim(heading[at[1]:], " )")
		if a, b := g.sense(first), g.sense(second); a.whole() && b.whole() && a.target != b.target && b.target != "note" {
			return first, second, true
		}
	}
	return "", "", false
}

var (
	betweenFields = regexp.MustCompile(`(?i)[/,&(]| dan | - `)
	trailingCode  = regexp.MustCompile(`^(.*?)[ ,:(-]+(?i:nik[ .:]*)?(\d[\d .-]*\d|\d)\)?$`)
)

// partCell parts a cell that holds two fields. Where it cannot be told which is which, the first gets all.
func partCell(cell string, a, b Target) (first, second string) {
	cell = strings.TrimSpace(cell)
	var ways [][2]string
	for _, between := range []string{"\n", " / ", "/", "(", ",", " - "} {
		for _, at := range []int{strings.Index(cell, between), strings.LastIndex(cell, between)} {
			if at >= 0 {
				ways = append(ways, [2]string{cell[:at], strings.TrimSuffix(cell[at+len(between):], ")")})
			}
		}
	}
	if m := trailingCode.FindStringSubmatch(cell); m != nil {
		ways = append(ways, [2]string{m[1], m[2]})
	}
	fits := func(t Target, s string) bool {
		s = clean(s)
		return s == "" || saysNone.MatchString(s) || cellFits(t, s)
	}
	for _, w := range ways {
		if fits(a, w[0]) && fits(b, w[1]) {
			return strings.TrimSpace(w[0]), strings.TrimSpace(w[1])
		}
	}
	if !fits(a, cell) && fits(b, cell) {
		return "", cell
	}
	return cell, ""
}

// partColumns gives the second field of a column a column of its own, behind all others.
func (g headingGuesser) partColumns(b *block) {
	for i := range len(b.headings) {
		first, second, ok := g.twoFields(b.headings[i])
		if !ok || len(b.headings) >= sheet.MaxColumns {
			continue
		}
		at, left, right := len(b.headings), g.sense(first).target, g.sense(second).target
		b.headings[i] = first
		b.headings = append(b.headings, second)
		for n := range b.rows {
			r := &b.rows[n]
			if cell := cellAt(r.Cells, i); cell != "" {
				r.Cells = append(r.Cells, make([]string, at+1-len(r.Cells))...)
				if r.Cells[i], r.Cells[at] = partCell(cell, left, right); r.Kinds.At(i) != sheet.Untyped {
					r.Kinds = withKind(r.Kinds, at, r.Kinds.At(i))
				}
			}
		}
	}
}

func withKind(kinds sheet.Kinds, at int, k sheet.Kind) sheet.Kinds {
	all := []byte(string(kinds) + strings.Repeat("?", max(0, at+1-len(kinds))))
	all[at] = byte(k)
	return sheet.Kinds(all)
}

func isCount(cell string) bool {
	cell = strings.TrimSuffix(sheet.PlainCount(strings.TrimSpace(cell)), ".")
	return len(cell) < 7 && domain.IsDigits(cell)
}

// A rowJoiner finds the rows that only go on with the person above them.
type rowJoiner struct {
	counter, name int
	targets       []Target
	paired        []bool // the column holds two fields
}

func (g headingGuesser) joinRows(b *block) {
	j := rowJoiner{name: -1}
	j.counter = slices.IndexFunc(b.headings, func(h string) bool { return countingHeadings[foldKey(h)] })
	for i, h := range b.headings {
		t, _ := g.guess(h)
		_, _, paired := g.twoFields(h)
		if j.targets, j.paired = append(j.targets, t), append(j.paired, paired); t == "name" && j.name < 0 {
			j.name = i
		}
	}
	if g.kind != OfPeople || j.name < 0 {
		return
	}
	kept, last := b.rows[:0], 0
	for _, r := range b.rows {
		if n := len(kept) - 1; n >= 0 && r.No == last+1 && j.goesOn(kept[n], r) {
			joinRow(&kept[n], r)
		} else {
			kept = append(kept, r)
		}
		last = r.No
	}
	b.rows = kept
}

func (j rowJoiner) goesOn(above, r sheet.Row) bool {
	name, nameAbove := strings.TrimSpace(cellAt(r.Cells, j.name)), cellAt(above.Cells, j.name)
	numbered := isCount(cellAt(above.Cells, j.counter))
	isNumber := isLongNumber(name, 14) && !hasLetter(strings.TrimPrefix(strings.ReplaceAll(name, "E+", ""), "NIK"))
	switch {
	case cellAt(r.Cells, j.counter) != "" || !hasLetter(nameAbove) || above.Hidden != r.Hidden:
		return false
	case name == "" && !numbered, name != "" && strings.Contains(nameAbove, "\n"):
		return false
	case name != "" && !isNumber && (!numbered || !j.paired[j.name]):
		return false
	case isTotal(r.Cells) || slices.ContainsFunc(r.Cells, signaturePattern.MatchString) || slices.ContainsFunc(r.Cells, remarkPattern.MatchString):
		return false
	}
	if _, isGroup := groupOf(r.Cells); isGroup && filled(r.Cells) == 1 && !slices.Contains(j.targets, "address") {
		return false
	}
	for i, t := range j.targets { // two sexes or two birthdays are two people
		upper, lower := clean(cellAt(above.Cells, i)), clean(cellAt(r.Cells, i))
		if upper != "" && lower != "" && !j.paired[i] && (t.hasTellingCells() && t != "phone") && cellFits(t, upper) {
			return false
		}
	}
	return true
}

func joinRow(to *sheet.Row, r sheet.Row) {
	to.Cells = append(to.Cells, make([]string, max(0, len(r.Cells)-len(to.Cells)))...)
	for i, cell := range r.Cells {
		if cell != "" && cell != to.Cells[i] {
			to.Cells[i], to.Kinds = strings.TrimPrefix(to.Cells[i]+"\n"+cell, "\n"), withKind(to.Kinds, i, r.Kinds.At(i))
		}
	}
	to.Struck = slices.Concat(to.Struck, r.Struck)
}
