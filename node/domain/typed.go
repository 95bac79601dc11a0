package domain

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// StripInvisible returns s as somebody would have typed it, for every API through which
// text comes in. Messengers and word processors put marks around what is copied that
// nobody sees: they are dropped, and a soft break of lines becomes a line if s has
// lines, else a blank. What a script needs within its words stays.
func StripInvisible(s string) string {
	if strings.IndexFunc(s, isInvisible) < 0 || !utf8.ValidString(s) {
		return s
	}
	soft := ' '
	if strings.Contains(s, "\n") {
		soft = '\n'
	}
	var b strings.Builder
	var last rune // that has a shape of its own
	for _, r := range s {
		switch {
		case isSoftBreak(r):
			b.WriteRune(soft)
		case isJoiner(r) && joins(last), !isInvisible(r):
			b.WriteRune(r)
		}
		if !isInvisible(r) && !unicode.Is(unicode.Inherited, r) {
			last = r
		}
	}
	return b.String()
}

// isInvisible reports whether r may have to go: a mark for direction or joining, a blank
// without width, a place to hyphenate, or a soft break.
func isInvisible(r rune) bool {
	return r == 0xAD || r == 0x61C || r >= 0x200B && r <= 0x200F || r >= 0x2060 && r <= 0x2064 || r == 0xFEFF || isBidiControl(r) || isSoftBreak(r)
}

// isSoftBreak reports a break of lines that is no new line. Word writes the first.
func isSoftBreak(r rune) bool {
	return r == '\v' || r == '\f' || r == 0x85 || r == 0x2028 || r == 0x2029
}

func isJoiner(r rune) bool { return r == 0x200C || r == 0x200D }

// joins reports whether a joiner behind r means something: in Arabic, Javanese and
// other scripts whose letters change with their neighbours, and between pictures.
func joins(r rune) bool {
	return unicode.In(r, unicode.So, unicode.Sk) || !unicode.In(r, unicode.Common, unicode.Latin, unicode.Greek, unicode.Cyrillic)
}

// SpreadsheetSafe returns s so that a spreadsheet takes it for text, whichever of comma,
// semicolon and tab its reader has for the separator: what would begin a formula
// has an apostrophe before it, which people type for this by hand. A number that is
// long or begins with 0 keeps its digits.
func SpreadsheetSafe(s string) string {
	number := strings.Trim(s, "0123456789") == ""
	if s == "-" || s == "" {
		return s
	}
	if strings.ContainsRune("-\t\r\n", rune(s[0])) || number && (len(s) > 11 || s[0] == '0' && len(s) > 1) {
		return "'" + s
	}
	var b strings.Builder
	for begins := true; s != ""; s = s[1:] {
		if begins && isFormula(s) {
			b.WriteByte('\'')
		}
		begins = strings.ContainsRune(",;|\t\r\n", rune(s[0]))
		b.WriteByte(s[0])
	}
	return b.String()
}

// isFormula reports whether a cell that holds s would be run.
func isFormula(s string) bool {
	s = strings.TrimLeft(s, ` "`)
	return s != "" && (strings.ContainsRune("=+@", rune(s[0])) || s[0] == '-' && len(s) > 1 && s[1] != ' ')
}
