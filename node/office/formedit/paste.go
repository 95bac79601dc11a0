package formedit

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
)

const pointsPattern = `-?\d+(?:[.,]\d+)?`

// Word copies a list as "1.<tab>text", and Excel a table as lines of cells with tabs between them.
var (
	wrappedCell = regexp.MustCompile(`(?m)(?:^|\t)"(?:[^"\t\n]|"")*\n(?:[^"\t]|"")*"`)
	numbering   = regexp.MustCompile(`^(?:\(?(\d{1,3})[.)][ \t]|(\d{1,3})(?:\.\d+)*\.?\t) *`)
	lettering   = regexp.MustCompile(`^\(?([a-zA-Z]|[IVX]{2,4})(?:[.)][ \t]|\t) *`)
	shortCells  = regexp.MustCompile(`^\pL+\t+(?:[^\t]|[-\d.,]+)?(?:\t|$)`) // "L<tab>P" and "A<tab>15" are no lettered list
	bullet      = regexp.MustCompile(`^(?:o\t|[-*–][ \t]|[•·▪◦○●□☐\x{F000}-\x{F0FF}]\t?) *`)
	tickBox     = regexp.MustCompile(`[○□☐☑☒✓✔√\x{F000}-\x{F0FF}]|\[ ?\]|\( \)`)
	heading     = regexp.MustCompile(`(?i)^(?:(?:no\.?|nomor)\t+[^\t]+|pertanyaan|pernyataan|questions?|pilihan|jawaban|choices?)(?:\t|$)`)
	pointsLast  = regexp.MustCompile(`^(.*[^<>\s])\s*(?:=\s*(` + pointsPattern + `)|\((` + pointsPattern + `)\))$`)
	pointsFirst = regexp.MustCompile(`^(?:(` + pointsPattern + `)\s*=|(\d+)\s*:\s|\((\d+)\))\s*(.+)$`)

	// Where one cell has several choices.
	beforePoints = regexp.MustCompile(`[,;:]?\s+(\d+\s*=\s*\pL)`)
	afterPoints  = regexp.MustCompile(`(=\s*\d+|\(\d+\))(?:\s*[,;/]\s*|\s+)(\pL[^=(\t]*[=(]\s*\d)`)
	yesOrNo      = regexp.MustCompile(`(?i)(?:^|\s)\(?(ya|yes|tidak|no)\s*/\s*(ya|yes|tidak|no)\)?$`)

	whitespace = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", " ", "\u00a0", " ", "\ufeff", "", "\u200b", "")
)

// A marker is what a list puts before a line.
type marker int

const (
	unmarked marker = iota
	numbered
	lettered
	bulleted
)

// A row is a pasted line that is not empty.
type row struct {
	line    int // from 1
	text    string
	indent  int // empty cells before it
	marker  marker
	number  int
	letter  string
	cells   []string // after the marker, without empty ones and boxes to tick
	inTable bool     // it had several cells after the marker, also empty ones
	isHead  bool     // it begins as the heading of a table does
}

func pastedRows(text string) (rows []row) {
	text = wrappedCell.ReplaceAllStringFunc(whitespace.Replace(text), strings.NewReplacer(`""`, `"`, `"`, "", "\n", " ").Replace)
	for i, line := range strings.Split(text, "\n") {
		if r := readRow(line); len(r.cells) > 0 {
			r.line = i + 1
			rows = append(rows, r)
		}
	}
	return rows
}

func readRow(line string) row {
	rest := strings.TrimLeft(line, " \t")
	r := row{text: singleSpaced(line), indent: strings.Count(line[:len(line)-len(rest)], "\t"), isHead: heading.MatchString(rest)}
	if m := numbering.FindStringSubmatch(rest); m != nil {
		r.marker, rest = numbered, rest[len(m[0]):]
		r.number, _ = strconv.Atoi(m[1] + m[2]) // at most three digits
	} else if m := bullet.FindString(rest); m != "" {
		r.marker, rest = bulleted, rest[len(m):]
	} else if m := lettering.FindStringSubmatch(rest); m != nil && !shortCells.MatchString(rest) {
		r.marker, r.letter, rest = lettered, m[1], rest[len(m[0]):]
	}
	r.inTable = strings.Contains(strings.TrimLeft(rest, "\t"), "\t")
	for cell := range strings.SplitSeq(tickBox.ReplaceAllString(rest, "\t"), "\t") {
		if cell = singleSpaced(cell); strings.Trim(cell, "._… ") != "" {
			r.cells = append(r.cells, cell)
		}
	}
	return r
}

// withChoicesApart gives each choice its own cell, where several share one with each other or with their question.
func (r row) withChoicesApart() row {
	var cells []string
	for _, cell := range r.cells {
		cell = yesOrNo.ReplaceAllString(beforePoints.ReplaceAllString(cell, "\t$1"), "\t$1\t$2")
		for range 2 { // neighbouring matches overlap
			cell = afterPoints.ReplaceAllString(cell, "$1\t$2")
		}
		for part := range strings.SplitSeq(cell, "\t") {
			if part = singleSpaced(part); part != "" {
				cells = append(cells, part)
			}
		}
	}
	r.cells = cells
	return r
}

func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// A Choice is one pasted answer.
type Choice struct {
	Text   string
	Points *float64
}

func hasPoints(c Choice) bool { return c.Points != nil }

// headingWithin is how many lines, such as a title, may stand above the heading of a table of choices.
const headingWithin = 4

// ParseChoices reads one choice from each line or cell: "Sering", "Sering = 2", "Sering (2)", "2 = Sering", or points in the next cell.
// The numbers of a list that begins with 0 are points too.
func ParseChoices(text string) (list []Choice) {
	rows := pastedRows(text)
	rows = rows[1+slices.IndexFunc(rows[:min(len(rows), headingWithin)], func(r row) bool { return r.isHead }):]
	for _, r := range rows {
		list = append(list, r.choices(rows[0].marker == numbered && rows[0].number == 0)...)
	}
	return list
}

// choices reads a whole row as choices.
func (r row) choices(numberIsPoints bool) []Choice {
	if all := r.allCells(); len(all) > 2 && areNumbers(all) {
		return choicePerCell(all)
	}
	list := choicesInCells(r.cells)
	if numberIsPoints && r.marker == numbered && !hasPoints(list[0]) {
		list[0].Points = new(float64(r.number))
	}
	return list
}

// choicesInCells takes numbers for points where they alternate with words.
func choicesInCells(cells []string) (list []Choice) {
	for pair := range slices.Chunk(cells, 2) {
		if len(pair) < 2 || isNumber(pair[0]) == isNumber(pair[1]) {
			return choicePerCell(cells)
		}
		text, number := pair[0], pair[1]
		if isNumber(text) {
			text, number = number, text
		}
		list = append(list, Choice{text, pointsOf(number)})
	}
	return list
}

func choicePerCell(cells []string) (list []Choice) {
	for _, cell := range cells {
		text, number := lettering.ReplaceAllString(bullet.ReplaceAllString(cell, ""), ""), ""
		if m := pointsLast.FindStringSubmatch(text); m != nil {
			text, number = m[1], m[2]+m[3]
		} else if m := pointsFirst.FindStringSubmatch(text); m != nil {
			text, number = m[4], m[1]+m[2]+m[3]
		}
		if text == "" {
			text = cell
		}
		list = append(list, Choice{text, pointsOf(number)})
	}
	return list
}

// maxNumber keeps every sum finite.
const maxNumber = 1e12

// pointsOf returns nil if text is no number.
func pointsOf(text string) *float64 {
	n, err := strconv.ParseFloat(strings.ReplaceAll(strings.TrimSpace(text), ",", "."), 64)
	if err == nil && math.Abs(n) <= maxNumber {
		return &n
	}
	return nil
}

func isNumber(text string) bool { return pointsOf(text) != nil }

// Number reads what was typed into a field. It returns nil for an empty one.
func Number(faults *domain.Checker, field, text string) *float64 {
	n := pointsOf(text)
	if n == nil && strings.TrimSpace(text) != "" {
		faults.Addf(field, "must be a number, such as 2 or 2,5")
	}
	return n
}
