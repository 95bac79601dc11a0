package sheet

import (
	"bytes"
	"cmp"
	"path"
	"regexp"
	"strconv"
	"strings"
)

const maxStyles = 1 << 16

type xlsxReader struct {
	bookBuilder
	parts  *zippedParts
	shared []string
	styles []cellStyle

	struckShared map[int]bool
}

type cellStyle struct {
	shown  numberStyle
	struck bool
}

func readXLSX(parts *zippedParts) (Book, error) {
	x := &xlsxReader{parts: parts, struckShared: map[int]bool{}}
	x.book.Format = "xlsx"
	type listed struct{ name, state, id string }
	var sheets []listed
	err := parts.scan("xl/workbook.xml", func(s *tagScanner) bool {
		if s.start("workbookPr") && s.isSet("date1904") {
			x.book.From1904 = true
		}
		if s.start("sheet") {
			sheets = append(sheets, listed{s.attribute("name"), s.attribute("state"), s.attribute("id")})
		}
		return len(sheets) <= maxSheets
	})
	if err != nil {
		return Book{}, err
	}
	paths := map[string]string{"styles": "xl/styles.xml", "sharedStrings": "xl/sharedStrings.xml"} // by id and by type
	if err := parts.scan("xl/_rels/workbook.xml.rels", func(s *tagScanner) bool {
		if s.start("Relationship") {
			target := targetOf(s, "xl")
			paths[s.attribute("Id")], paths[path.Base(s.attribute("Type"))] = target, target
		}
		return len(paths) < maxEntries
	}); err != nil {
		return Book{}, err
	}
	if err := cmp.Or(x.readStyles(paths["styles"]), x.readShared(paths["sharedStrings"])); err != nil {
		return Book{}, err
	}
	for _, one := range sheets {
		if x.beginSheet(one.name, one.state != "" && one.state != "visible"); x.wantsRows() {
			if err := cmp.Or(x.readSheet(paths[one.id]), x.readAttached(paths[one.id])); err != nil {
				return Book{}, err
			}
		}
	}
	return x.book, x.err
}

func (x *xlsxReader) readStyles(part string) error {
	codes, ofCells := map[int]numberStyle{}, false
	struckFonts, font := map[int]bool{}, -1
	return x.parts.scan(part, func(s *tagScanner) bool {
		switch {
		case s.start("font"):
			font++
		case startsStrike(s) && font < maxStyles:
			struckFonts[font] = true
		case s.start("numFmt"):
			codes[s.count("numFmtId", 0)] = styleOfCode(s.attribute("formatCode"))
		case s.start("cellXfs"):
			ofCells = true
		case s.start("xf") && ofCells:
			id := s.count("numFmtId", 0)
			style, own := codes[id]
			if !own {
				style = builtInStyle(id)
			}
			x.styles = append(x.styles, cellStyle{style, struckFonts[s.count("fontId", 0)]})
		}
		return !s.end("cellXfs") && len(x.styles) < maxStyles && len(codes) < maxStyles
	})
}

func startsStrike(s *tagScanner) bool {
	return s.start("strike") && (s.rawAttribute("val") == nil || s.isSet("val"))
}

func (x *xlsxReader) readShared(part string) error {
	var text []byte
	size := 0
	return x.parts.scan(part, func(s *tagScanner) bool {
		if s.start("si") {
			var struck bool
			if text, _, struck = xlsxValue(s, "si", text[:0]); struck {
				x.struckShared[len(x.shared)] = true
			}
			x.shared = append(x.shared, unescapeXLSX(text))
			if size += len(text); size > maxText || len(x.shared) > maxCells {
				x.err = refusal(TooLarge)
			}
		}
		return x.err == nil
	})
}

// xlsxValue reads to the end of a cell or a shared text.
func xlsxValue(s *tagScanner, element string, text []byte) (_ []byte, formula, struck bool) {
	inside := false
	for !s.end(element) && s.next() {
		switch {
		case s.isText():
			if inside {
				text = s.appendText(text)
			}
		case s.start("rPh"): // how the text is pronounced
			s.skip()
		default:
			formula, struck = formula || s.start("f"), struck || startsStrike(s)
			inside = !s.closes && (s.start("v") || s.start("t"))
		}
	}
	return text, formula, struck
}

var xlsxEscape = regexp.MustCompile(`_x[0-9A-Fa-f]{4}_`)

func unescapeXLSX(text []byte) string {
	if !bytes.Contains(text, []byte("_x")) {
		return string(text)
	}
	return xlsxEscape.ReplaceAllStringFunc(string(text), func(escape string) string {
		n, _ := strconv.ParseUint(escape[2:6], 16, 16) // the pattern checked it
		return string(rune(n))
	})
}

func (x *xlsxReader) readSheet(part string) error {
	var text []byte
	row, column, hidden, whole := 0, -1, false, false
	err := x.parts.scan(part, func(s *tagScanner) bool {
		switch {
		case s.start("c"):
			column++
			if at, _ := cellAddress(s.rawAttribute("r")); at >= 0 {
				column = at
			}
			if !s.closes {
				text = x.readCell(s, column, text[:0])
			}
		case s.start("col") && s.isSet("hidden"):
			x.hideColumns(s.count("min", 1)-1, s.count("max", 1))
		case s.start("row"):
			row, column, hidden = s.count("r", row+1), -1, s.isSet("hidden")
		case s.end("row"):
			x.endRow(max(row, 1), 1, hidden)
		case s.start("mergeCell"):
			from, to, _ := bytes.Cut(s.rawAttribute("ref"), []byte(":"))
			left, top := cellAddress(from)
			right, bottom := cellAddress(to)
			x.merge(Merge{top, left, bottom, right})
		case s.start("oddHeader"), s.start("evenHeader"), s.start("firstHeader"):
			x.addTitle(printedText(s))
		case s.start("oddFooter"), s.start("evenFooter"), s.start("firstFooter"):
			x.addOutside(&x.sheet.Notes, printedText(s))
		case s.end("worksheet"), s.end("chartsheet"), s.end("dialogsheet"), s.end("macrosheet"):
			whole = true
		}
		return x.wantsRows()
	})
	if err == nil && !whole && x.wantsRows() {
		return refusal(Broken)
	}
	return err
}

// readCell returns its buffer for the next cell.
func (x *xlsxReader) readCell(s *tagScanner, column int, buffer []byte) []byte {
	var style cellStyle
	if i := s.count("s", 0); i < len(x.styles) {
		style = x.styles[i]
	}
	stored := string(s.rawAttribute("t"))
	text, formula, struck := xlsxValue(s, "c", buffer)
	if len(text) > 0 {
		kind, value := x.typed(stored, style.shown, text)
		x.setCell(column, kind, value)
	} else if formula && stored != "str" {
		x.setCell(column, Damaged, "#N/A")
	}
	if stored == "s" && len(x.struckShared) > 0 {
		i, err := strconv.Atoi(string(bytes.TrimSpace(text)))
		struck = err == nil && x.struckShared[i]
	}
	if struck || style.struck {
		x.strike(column)
	}
	return text
}

func (x *xlsxReader) typed(stored string, shown numberStyle, text []byte) (Kind, string) {
	switch stored {
	case "s":
		i, err := strconv.Atoi(string(bytes.TrimSpace(text)))
		if err != nil || i < 0 || i >= len(x.shared) {
			x.err = refusal(Broken)
			return Text, ""
		}
		return Text, x.shared[i]
	case "str", "inlineStr":
		return Text, unescapeXLSX(text)
	case "e":
		return Damaged, string(text)
	case "b":
		return Text, strings.ToUpper(strconv.FormatBool(string(text) == "1"))
	case "d":
		return isoDay(string(text), "")
	}
	return shown.typed(string(text), x.book.From1904)
}

// cellAddress reads B7 as column 1 and row 7. The column is -1 if there is none.
func cellAddress(name []byte) (column, row int) {
	for _, c := range name[:min(len(name), 12)] {
		switch {
		case c >= '0' && c <= '9':
			row = min(row*10+int(c-'0'), lastRow)
		case c|0x20 >= 'a' && c|0x20 <= 'z':
			column = min(column*26+int(c|0x20-'a')+1, lastColumn)
		}
	}
	return column - 1, row
}
