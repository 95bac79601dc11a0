package formedit

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
)

// Word copies a list as "1.<tab>text", and Excel a table as lines of cells with tabs between them.
var (
	wrappedCell = regexp.MustCompile(`(?m)(?:^|\t)"(?:[^"\t\n]|"")*\n(?:[^"\t]|"")*"`)
	numbering   = regexp.MustCompile(`^(?:\(?\d{1,3}[.)][ \t]|\d{1,3}(?:\.\d+)*\.?\t)\s*`)
	bullet      = regexp.MustCompile(`^(?:\(?[a-zA-Z][.)][ \t]|o\t|[-*–][ \t]|[•·▪◦○●□☐\x{F000}-\x{F0FF}])\s*`)
	heading     = regexp.MustCompile(`(?i)^(?:(?:no\.?|nomor)\t+[^\t]+|pertanyaan|pernyataan|questions?|pilihan|jawaban|choices?)(?:\t|$)`)
	pointsLast  = regexp.MustCompile(`^(.*[^<>\s])\s*(?:[=\t]\s*(-?\d+(?:[.,]\d+)?)|\((-?\d+(?:[.,]\d+)?)\))$`)
	pointsFirst = regexp.MustCompile(`^(-?\d+(?:[.,]\d+)?)\s*=\s*(.+)$`)

	whitespace = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", " ", "\u00a0", " ", "\ufeff", "", "\u200b", "")
)

// headingWithin is how many lines, such as a title, may stand above the heading of a table.
const headingWithin = 4

// pastedLines returns the lines that are not empty, below the heading if there is one.
func pastedLines(text string) (lines []string) {
	text = wrappedCell.ReplaceAllStringFunc(whitespace.Replace(text), strings.NewReplacer(`""`, `"`, `"`, "", "\n", " ").Replace)
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines[1+slices.IndexFunc(lines[:min(len(lines), headingWithin)], heading.MatchString):]
}

func withoutMarker(line string) string {
	if numbering.MatchString(line) {
		return numbering.ReplaceAllString(line, "")
	}
	return bullet.ReplaceAllString(line, "")
}

func cells(line string) (list []string) {
	for cell := range strings.SplitSeq(line, "\t") {
		if cell = singleSpaced(cell); cell != "" {
			list = append(list, cell)
		}
	}
	return list
}

func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// A Question is one pasted question, with the choices that stood beside or below it.
type Question struct {
	Text    string
	Choices []Choice
}

// A Choice is one pasted answer.
type Choice struct {
	Text   string
	Points *float64
}

// ParseQuestions reads one question from each line. Further cells of the line are its choices,
// and so are lettered or bulleted lines below a question that is neither.
func ParseQuestions(text string) (list []Question) {
	takesChoices := false
	for _, line := range pastedLines(text) {
		row := cells(withoutMarker(line))
		switch {
		case len(row) == 0:
		case takesChoices && bullet.MatchString(line):
			last := &list[len(list)-1]
			last.Choices = append(last.Choices, choicesInLine(line)...)
		default:
			takesChoices = !bullet.MatchString(line)
			list = append(list, Question{row[0], choicesInCells(row[1:])})
		}
	}
	return list
}

// ParseChoices reads one choice from each line or cell: "Sering", "Sering = 2", "Sering (2)", "2 = Sering", or points in the next cell.
func ParseChoices(text string) (list []Choice) {
	for _, line := range pastedLines(text) {
		list = append(list, choicesInLine(line)...)
	}
	return list
}

func choicesInLine(line string) []Choice {
	row := cells(withoutMarker(line))
	if len(row) == 2 {
		if points, isNumber := parseNumber(row[1]); isNumber {
			return []Choice{{row[0], &points}}
		}
	}
	return choicesInCells(row)
}

func choicesInCells(row []string) (list []Choice) {
	for _, cell := range row {
		text, number := bullet.ReplaceAllString(cell, ""), ""
		if m := pointsLast.FindStringSubmatch(text); m != nil {
			text, number = m[1], m[2]+m[3]
		} else if m := pointsFirst.FindStringSubmatch(text); m != nil {
			text, number = m[2], m[1]
		}
		choice := Choice{Text: text}
		if points, isNumber := parseNumber(number); isNumber {
			choice.Points = &points
		}
		if text != "" { // a box to tick, without words
			list = append(list, choice)
		}
	}
	return list
}

// maxNumber keeps every sum finite.
const maxNumber = 1e12

func parseNumber(text string) (float64, bool) {
	n, err := strconv.ParseFloat(strings.ReplaceAll(strings.TrimSpace(text), ",", "."), 64)
	return n, err == nil && math.Abs(n) <= maxNumber
}

// Number reads what was typed into a field. It returns nil for an empty one.
func Number(faults *casework.Checker, field, text string) *float64 {
	n, isNumber := parseNumber(text)
	if isNumber {
		return &n
	}
	if strings.TrimSpace(text) != "" {
		faults.Addf(field, "must be a number, such as 2 or 2,5")
	}
	return nil
}
