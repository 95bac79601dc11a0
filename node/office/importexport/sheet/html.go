package sheet

import (
	"strconv"
	"strings"
)

// An htmlReader takes each table of a page for a sheet. End tags may be missing, as browsers allow.
type htmlReader struct {
	bookBuilder
	row, column int
	span        int // columns of the open cell; 0 if none is open
	text        []byte
	outside     []byte // text in no cell, since the last table began or ended
	struckCell  bool
	struckRow   bool
	coveredTo   [MaxColumns]int // the last row that a cell from above reaches
}

func readHTML(page string) (Book, error) {
	h := &htmlReader{}
	h.book.Format = "html"
	s, open := newTagScanner(strings.NewReader(page)), 0
	for h.err == nil && s.next() {
		switch tag := strings.ToLower(string(s.name)); {
		case s.isText():
			h.readText(s)
		case s.opens && tag == "comment":
			h.addComment(h.row, s.innerText())
		case s.opens && (tag == "script" || tag == "style"):
			s.skip()
		case tag == "table" && s.opens:
			// A table inside a cell of data is text of that cell; one inside a frame of the page is a sheet.
			if open > 0 && h.span > 0 && h.column > 0 && len(h.sheet.Rows) > 0 && len(h.sheet.Rows[0].Cells) > 1 {
				h.readInnerTable(s)
				break
			}
			h.closeRow()
			h.beginSheet(strconv.Itoa(len(h.book.Sheets)+1), false)
			h.takeTitle()
			h.row, h.coveredTo = 1, [MaxColumns]int{}
			open++
		case tag == "table":
			h.closeRow()
			h.takeTitle() // its caption
			open--
		case tag == "tr":
			h.closeRow()
			h.struckRow = s.opens && strikesThrough(s)
		case tag == "td" || tag == "th":
			if h.closeCell(); s.opens {
				h.openCell(s.count("rowspan", 1), s.count("colspan", 1))
				h.struckCell = strikesThrough(s)
			}
		case s.opens && (tag == "s" || tag == "strike" || tag == "del" || strikesThrough(s)):
			h.struckCell = true
		}
		h.separateWords(s)
	}
	h.addOutside(&h.book.Notes, h.outside)
	switch {
	case h.err != nil:
		return Book{}, h.err
	case s.tokens.Err() != nil, open > 0: // a download that broke off
		return Book{}, refusal(Broken)
	case len(h.book.Sheets) == 0:
		return Book{}, refusal(NoTable)
	}
	return h.book, nil
}

func (h *htmlReader) readText(s *tagScanner) {
	if h.span > 0 {
		h.text = s.appendText(h.text)
	} else {
		h.outside = s.appendLongText(h.outside)
	}
}

func (h *htmlReader) takeTitle() {
	if h.sheet != nil {
		h.addTitle(h.outside)
		h.outside = h.outside[:0]
	}
}

// separateWords keeps "<h1>DATA</h1><h2>ODHA</h2>" from reading as one word.
func (h *htmlReader) separateWords(s *tagScanner) {
	switch strings.ToLower(string(s.name)) {
	case "", "a", "b", "i", "u", "s", "em", "strong", "span", "font", "sub", "sup":
	case "br", "p", "div", "li", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "center":
		h.text = appendBounded(h.text, " ")
		fallthrough
	default:
		if len(h.outside) > 0 {
			h.outside = append(h.outside, ' ')
		}
	}
}

func strikesThrough(s *tagScanner) bool {
	return strings.Contains(s.attribute("style"), "line-through")
}

func (h *htmlReader) readInnerTable(s *tagScanner) {
	for s.next() && (!s.closes || !strings.EqualFold(string(s.name), "table")) {
		if s.isText() {
			h.text = s.appendText(appendBounded(h.text, " "))
		}
	}
}

func (h *htmlReader) openCell(down, across int) {
	for h.column < MaxColumns && h.coveredTo[h.column] >= h.row {
		h.column++
	}
	for i := h.column; i < min(h.column+across, MaxColumns); i++ {
		h.coveredTo[i] = h.row + down - 1
	}
	h.merge(Merge{h.row, h.column, h.row + down - 1, h.column + across - 1})
	h.span = across
}

func (h *htmlReader) closeCell() {
	if h.span > 0 {
		h.setCell(h.column, Untyped, strings.Join(strings.Fields(string(h.text)), " "))
		if h.struckCell || h.struckRow {
			h.strike(h.column)
		}
	}
	h.column, h.span, h.text = min(h.column+h.span, lastColumn), 0, h.text[:0]
}

func (h *htmlReader) closeRow() {
	if h.closeCell(); h.column > 0 {
		h.endRow(h.row, 1, false)
		h.row, h.column = h.row+1, 0
	}
}
