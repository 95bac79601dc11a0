package importexport

import (
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

// saysNone matches the ways to say that somebody has no such number.
var saysNone = regexp.MustCompile(`(?i)^(belum|blm|tidak|tdk|tak|tanpa|hilang|non|(dalam |sedang |masih )?(proses|diurus))\b\D*$`)

// digitsOf reads a number that a spreadsheet may have taken for a quantity. It returns "" if there is none to keep.
func (r *rowReader) digitsOf(s string) string {
	if hasLetter(s) && saysNone.MatchString(s) {
		r.keepAsNote()
		return ""
	}
	digits, added := sheet.WholeNumber(s)
	switch {
	case added > 0:
		r.doubt("was turned into a rounded number by a spreadsheet and is lost; take it from the card again")
		r.note(r.heading()+" rusak oleh lembar kerja", s)
		return ""
	case strings.Trim(s, "0") == "":
		return ""
	case len(digits) >= 9:
		return digits
	}
	return s
}

func withoutGrouping(s string) string {
	if domain.IsDigits(s) {
		return s
	}
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(" .,-'’‘\n", r) {
			return -1
		}
		return r
	}, s)
}

// sureDigits drops what a spreadsheet has lost of sixteen digits. Excel keeps fifteen, and no program holds
// an odd number above 2^53, where the NIK of Papua lie.
func (r *rowReader) sureDigits(digits string) string {
	if len(digits) != 16 || !domain.IsDigits(digits) {
		return digits
	}
	kind, cell := r.row.kindAt(r.column), strings.TrimSpace(r.row.Cells[r.column])
	wasNumber := kind == sheet.Number || strings.ContainsAny(cell, "eE") || strings.HasSuffix(cell, ".0")
	switch {
	case wasNumber && (digits[15] == '0' || digits > "9007199254740992" && digits[15]%2 == 0):
		r.doubt("was stored as a number and may have lost its last digit; the first fifteen digits are kept")
		return digits[:15]
	case r.Rounded && r.target() == "nik":
		r.doubt("ends in 0 like all of its column: a spreadsheet has rounded it; the first fifteen digits are kept")
		return digits[:15]
	case kind == sheet.Untyped && digits[15] == '0' && cell[0] != '\'' && cell[0] != '=':
		r.doubt("ends in 0, as numbers do that a spreadsheet has rounded; compare it with the card")
	}
	return digits
}

func (r *rowReader) readNIK(s string) {
	s = withoutGrouping(r.digitsOf(s))
	n, err := domain.ParseNIK(s)
	if err == nil && n == "" {
		return
	}
	if err != nil {
		_, words := domain.Explain(err)
		if !domain.IsDigits(s) || len(s) > 16 {
			r.noteAndMark("%s", words)
			return
		}
		r.doubt("%s", words)
	}
	r.nik = n
	r.claim(domain.DetailNIK, r.sureDigits(s), domain.Stated)
}

func (r *rowReader) readCardNumber(t Target, s string) {
	s = withoutGrouping(r.digitsOf(s))
	switch {
	case s == "":
		return
	case !domain.IsDigits(s):
	case t == "kk" && len(s) < 16:
		r.doubt("has fewer than 16 digits")
	case t == "kk":
		s = r.sureDigits(s)
	case len(s) >= 9 && len(s) < 13:
		s = strings.Repeat("0", 13-len(s)) + s
		r.doubt("had lost the zeros at its beginning; they were put back")
	}
	r.claim(domain.DetailKind(t), s, domain.Stated)
}

var (
	phonePattern   = regexp.MustCompile(`\+?\d[\d .()-]{3,}\d`)
	phoneNeighbour = regexp.MustCompile(`(\d{9})[ -]+(0|\+62)`)
)

// readPhones takes each number of a cell; whose it is stays as a note.
func (r *rowReader) readPhones(s string) {
	if s = r.digitsOf(s); s == "" {
		return
	}
	numbers := []string{s}
	if len(s) < 5 || !domain.IsDigits(s) {
		numbers = phonePattern.FindAllString(phoneNeighbour.ReplaceAllString(s, "$1/$2"), 5)
	}
	if len(numbers) == 0 {
		r.noteAndMark("is not a phone number")
	} else if hasLetter(s) || len(numbers) > 1 {
		r.keepAsNote()
	}
	for _, n := range slices.Backward(numbers) { // the claim made last is the one shown
		n = withoutGrouping(strings.ReplaceAll(strings.ReplaceAll(n, "(", ""), ")", ""))
		r.claim(domain.DetailPhone, restorePhone(n), domain.Stated)
	}
}

// restorePhone puts back the 0 or + that a spreadsheet takes from a number.
func restorePhone(s string) string {
	switch {
	case !domain.IsDigits(s) || s[0] == '0':
		return s
	case strings.HasPrefix(s, "62") && len(s) > 10:
		return "+" + s
	case len(s) >= 9 || len(s) == 8 && s[0] == '8':
		return "0" + s
	}
	return s
}
