package sheet

import (
	"bytes"
	"cmp"
	"html"
	"path"
	"regexp"
	"strings"
)

// A Comment is attached to a cell.
type Comment struct {
	Row  int
	Text string
}

// maxOutside bounds the texts of a file that stand in no cell.
const maxOutside = 100_000

// outsideText tidies a text that stands in no cell, and counts it towards the limits.
func (b *bookBuilder) outsideText(raw []byte) string {
	text := normalised(string(bytes.TrimSpace(raw)))
	if text != "" {
		b.nOutside++
		b.nBytes += len(text)
	}
	if b.nOutside > maxOutside || b.nBytes > maxText {
		b.err = refusal(TooLarge)
	}
	return text
}

func (b *bookBuilder) addOutside(to *[]string, raw []byte) {
	if text := b.outsideText(raw); text != "" {
		*to = append(*to, text)
	}
}

func (b *bookBuilder) addTitle(raw []byte) {
	if b.wantsRows() {
		b.addOutside(&b.sheet.Titles, raw)
	}
}

func (b *bookBuilder) addComment(row int, raw []byte) {
	if text := b.outsideText(raw); text != "" && b.wantsRows() {
		b.sheet.Comments = append(b.sheet.Comments, Comment{row, text})
	}
}

// appendLongText is appendText for text that need not fit a cell. It stops growing once the file is certain to be refused.
func (s *tagScanner) appendLongText(to []byte) []byte {
	if len(to) > maxText {
		return to
	}
	return append(to, html.UnescapeString(string(s.rest))...)
}

// innerText reads to the end of the element that has just begun.
func (s *tagScanner) innerText() (text []byte) {
	name := bytes.Clone(s.name)
	for (!s.closes || !bytes.EqualFold(s.name, name)) && s.next() {
		switch {
		case s.isText():
			text = s.appendLongText(text)
		case s.start("creator"), s.start("date"), s.start("binary-data"): // of an ODS comment or picture
			s.skip()
		case s.end("p"), s.start("br"), s.start("line-break"), s.start("s"), s.start("tab"):
			text = append(text, ' ')
		}
	}
	return text
}

// printCodes set the place, font and colour of a page header: &C&"Arial,Bold"&14.
var printCodes = regexp.MustCompile(`&(?:"[^"]*"|K[0-9A-Fa-f+-]{6}|\d+|[A-Za-z])`)

func printedText(s *tagScanner) []byte { return printCodes.ReplaceAll(s.innerText(), []byte(" ")) }

// readAttached reads the text boxes and comments of a sheet, which lie in parts of their own.
func (x *xlsxReader) readAttached(sheetPart string) error {
	folder, name := path.Split(sheetPart)
	parts := map[string]string{} // by type
	err := x.parts.scan(folder+"_rels/"+name+".rels", func(s *tagScanner) bool {
		if s.start("Relationship") {
			parts[path.Base(s.attribute("Type"))] = targetOf(s, folder)
		}
		return len(parts) < maxEntries
	})
	if err != nil {
		return err
	}
	read := func(s *tagScanner) bool {
		switch {
		case s.start("txBody"):
			x.addTitle(s.innerText())
		case s.start("comment"):
			_, row := cellAddress(s.rawAttribute("ref"))
			x.addComment(row, s.innerText())
		}
		return x.wantsRows()
	}
	if err := x.parts.scan(parts["drawing"], read); err != nil {
		return err
	}
	return x.parts.scan(parts["comments"], read)
}

// targetOf returns the part that a relationship of a part in folder names.
func targetOf(s *tagScanner, folder string) string {
	target, absolute := strings.CutPrefix(s.attribute("Target"), "/")
	if absolute {
		return target
	}
	return path.Join(folder, target)
}

// readPageStyles reads the page headers and footers of an ODS file.
func (b *bookBuilder) readPageStyles(parts *zippedParts) error {
	err := parts.scan("styles.xml", func(s *tagScanner) bool {
		if s.start("master-page") {
			b.addOutside(&b.book.Notes, s.innerText())
		}
		return b.err == nil
	})
	return cmp.Or(err, b.err)
}
