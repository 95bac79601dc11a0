package sheet

import "strings"

func readCSV(text string) (Book, error) {
	text = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n").Replace(text)
	first, rest, _ := strings.Cut(text, "\n")
	separator, told := strings.CutPrefix(strings.ToLower(strings.Trim(first, `" `)), "sep=")
	if told && separator != "" && separator[0] < 0x80 {
		separator, text = separator[:1], rest
	} else {
		separator = guessSeparator(text)
	}
	b := &bookBuilder{book: Book{Format: "csv", Separator: separator}}
	b.beginSheet("", false)
	c := csvScanner{rest: text, separator: separator}
	for row := 1; c.rest != "" && b.wantsRows(); row++ {
		if c.readRow(b.setCell) > lastColumn {
			b.rowCut = TooWide
		}
		b.endRow(row, 1, false)
	}
	return b.book, b.err
}

// guessSeparator takes the character that gives most of the first rows the same number of cells.
func guessSeparator(text string) string {
	best, bestScore := ";", 0
	for i, separator := range []string{";", "\t", ",", "|", "^", "~", ":"} {
		if i > 3 && bestScore > 0 { // the rare ones also stand in ordinary text
			break
		}
		c := csvScanner{rest: text[:min(len(text), 64<<10)], separator: separator}
		rows, split := map[int]int{}, 0
		for n := 0; n < 200 && c.rest != ""; n++ {
			if width := c.readRow(func(int, Kind, string) {}); width > 1 {
				rows[width]++
				split++
			}
		}
		for width, n := range rows {
			if score := (3*split+n)*MaxColumns + min(width, MaxColumns)*MaxColumns/2; score > bestScore {
				best, bestScore = separator, score
			}
		}
	}
	return best
}

// A csvScanner differs from encoding/csv in one thing: a quotation mark that does not enclose a whole cell is an
// ordinary character, and never swallows the rows after it.
type csvScanner struct {
	rest      string
	separator string
	width     int // of the last row that had several cells
}

func (c *csvScanner) readRow(set func(column int, kind Kind, text string)) (width int) {
	ends := c.separator + "\n"
	for more := true; more && width <= lastColumn; width++ {
		kind := Untyped
		text, n := c.quoted()
		if n > 0 && c.swallowsRows(text, width, c.rest[n:]) {
			n, kind = 0, Damaged
		}
		if n == 0 {
			if n = strings.IndexAny(c.rest, ends); n < 0 {
				n = len(c.rest)
			}
			text = c.rest[:n]
		}
		set(width, kind, text)
		more = n < len(c.rest) && c.rest[n] != '\n'
		c.rest = c.rest[min(n+1, len(c.rest)):]
	}
	if width > 1 {
		c.width = width
	}
	return width
}

// quoted returns the next cell and its length in the file, or 0 if quotation marks do not enclose it.
func (c *csvScanner) quoted() (text string, length int) {
	padding := strings.Trim(" ", c.separator)
	inner, ok := strings.CutPrefix(strings.TrimLeft(c.rest, padding), `"`)
	for at := 0; ok; at += 2 {
		i := strings.IndexByte(inner[at:], '"')
		if i < 0 {
			break
		}
		if at += i; strings.HasPrefix(inner[at:], `""`) {
			continue
		}
		after := strings.TrimLeft(inner[at+1:], padding)
		if after != "" && after[0] != '\n' && after[0] != c.separator[0] {
			break
		}
		return strings.ReplaceAll(inner[:at], `""`, `"`), len(c.rest) - len(after)
	}
	return "", 0
}

// swallowsRows reports whether a quoted cell of several lines is rather two stray marks, such as ditto marks:
// its first and its last line are complete rows as they stand.
func (c *csvScanner) swallowsRows(text string, column int, after string) bool {
	first, _, several := strings.Cut(text, "\n")
	if !several || c.width < 2 || column+strings.Count(first, c.separator)+1 != c.width {
		return false
	}
	after, _, _ = strings.Cut(after, "\n")
	return strings.Count(text[strings.LastIndexByte(text, '\n'):]+after, c.separator)+1 == c.width
}
