package sheet

import (
	"cmp"
	"strings"
)

func readODS(parts *zippedParts) (Book, error) {
	b := &bookBuilder{book: Book{Format: "ods"}}
	if err := parts.scan("META-INF/manifest.xml", func(s *tagScanner) bool {
		if s.start("encryption-data") {
			b.err = refusal(Locked)
		}
		return b.err == nil
	}); err != nil || b.err != nil {
		return Book{}, cmp.Or(err, b.err)
	}
	hiddenStyles, style := map[string]bool{}, ""
	looks := odsLooks{struck: map[string]bool{}}
	row, times, column, hidden, whole := 1, 1, 0, false, false
	err := parts.scan("content.xml", func(s *tagScanner) bool {
		switch {
		case s.start("table-cell"), s.start("covered-table-cell"):
			repeats := s.count("number-columns-repeated", 1)
			down, across := s.count("number-rows-spanned", 1), s.count("number-columns-spanned", 1)
			b.merge(Merge{row, column, row + down - 1, column + across - 1})
			own := s.attribute("style-name")
			kind, text, struck := b.odsCell(s, row, looks.struck)
			for i := 0; text != "" && i < min(repeats, MaxColumns+1); i++ {
				b.setCell(column+i, kind, text)
				if struck || looks.strikes(own, column+i) {
					b.strike(column + i)
				}
			}
			column = min(column+repeats, lastColumn)
		case s.start("shapes"):
			b.addTitle(s.innerText())
		case s.start("table-column"):
			looks.addColumns(s, b)
		case s.start("table-row"):
			looks.ofRow = s.attribute("default-cell-style-name")
			times, column = s.count("number-rows-repeated", 1), 0
			hidden = cmp.Or(s.attribute("visibility"), "visible") != "visible"
		case s.start("table"):
			b.beginSheet(s.attribute("name"), hiddenStyles[s.attribute("style-name")])
			row, looks.ofColumns = 1, nil
		case s.start("style"):
			style = s.attribute("name")
		case s.start("table-properties") && s.attribute("display") == "false" && len(hiddenStyles) < maxSheets:
			hiddenStyles[style] = true
		case s.start("text-properties") && len(looks.struck) < maxStyles:
			looks.struck[style] = cmp.Or(s.attribute("text-line-through-style"), "none") != "none"
		case s.start("null-date"):
			b.book.From1904 = strings.HasPrefix(s.attribute("date-value"), "1904")
		case s.end("document-content"):
			whole = true
		}
		if s.end("table-row") {
			b.endRow(row, times, hidden)
			row = min(row+times, lastRow+1)
		}
		return b.err == nil
	})
	if err = cmp.Or(err, b.err); err == nil && !whole {
		err = refusal(Broken)
	}
	if err == nil {
		err = b.readPageStyles(parts)
	}
	return b.book, err
}

// odsLooks knows which styles strike text through. A cell without a style has that of its row or its column.
type odsLooks struct {
	struck    map[string]bool
	ofRow     string
	ofColumns []string
}

func (l *odsLooks) addColumns(s *tagScanner, b *bookBuilder) {
	first := len(l.ofColumns)
	for range min(s.count("number-columns-repeated", 1), MaxColumns-first) {
		l.ofColumns = append(l.ofColumns, s.attribute("default-cell-style-name"))
	}
	if cmp.Or(s.attribute("visibility"), "visible") != "visible" {
		b.hideColumns(first, len(l.ofColumns))
	}
}

func (l *odsLooks) strikes(own string, column int) bool {
	if own = cmp.Or(own, l.ofRow); own == "" && column < len(l.ofColumns) {
		own = l.ofColumns[column]
	}
	return l.struck[own]
}

// odsCell reads to the end of the cell that has just begun.
func (b *bookBuilder) odsCell(s *tagScanner, row int, struckStyles map[string]bool) (kind Kind, value string, struck bool) {
	element, day, number := string(s.name), s.attribute("date-value"), s.attribute("value")
	isText := s.attribute("value-type") == "string"
	var text []byte
	inside := false
	for !s.end(element) && s.next() {
		switch {
		case s.isText() && inside:
			text = s.appendText(text)
		case s.start("annotation"):
			b.addComment(row, s.innerText())
		case s.start("frame"), s.start("custom-shape"):
			b.addTitle(s.innerText())
		case s.start("s"), s.start("tab"):
			text = appendBounded(text, " ")
		case s.start("line-break"), s.end("p"):
			text, inside = appendBounded(text, "\n"), !s.end("p")
		case s.start("span"):
			struck = struck || struckStyles[s.attribute("style-name")]
		case s.start("p"):
			inside = true
		}
	}
	switch {
	case day != "":
		kind, value = isoDay(day, string(text))
	case number != "" && !isText:
		kind, value = asNumber.typed(number, false)
	default:
		kind, value = Text, strings.TrimSuffix(string(text), "\n")
	}
	return kind, value, struck
}
