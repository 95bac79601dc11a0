package importexport

import (
	"strings"
	"time"
	"unicode"

	"serasi/node/domain"
)

var (
	yesWords = wordsOf("ya y yes ada sudah punya memiliki true benar v x ü lengkap dapat")
	noWords  = wordsOf(`tidak t n no bukan belum non false salah 0 negatif neg nr nonreaktif tidakreaktif tidakpernah tidakpunya
		belumpunya tidaktahu tidakdiketahui belumpernah belumtes`)
	livingOrDead = wordsOf("hidup masihhidup meninggal meninggaldunia wafat alm almh")
)

// saysYes reports whether a cell is a tick, or a word that stands for one.
func saysYes(cell string) bool {
	return len(cell) < 12 && (yesWords[foldKey(cell)] || strings.ContainsAny(cell, "√✓✔☑") || cell == "+")
}

func saysNo(cell string) bool { return len(cell) < 20 && noWords[foldKey(cell)] }

func countDigits(s string) (n int) {
	for _, c := range []byte(s) {
		if c >= '0' && c <= '9' {
			n++
		}
	}
	return n
}

// isLongNumber also holds for what a spreadsheet has rounded, and for a number with digits masked.
func isLongNumber(s string, digits int) bool {
	return strings.Contains(s, "E+") || countDigits(s)+strings.Count(s, "*") >= digits
}

func isNIK(s string) bool {
	n, _ := domain.ParseNIK(s) // a wrong one is none
	return n != ""
}

// dayLength is 10 for a day in either order, 7 for a month, 4 for a year, and 0 for what is no date.
func dayLength(s string) int {
	_, s = splitPlace(s)
	s, _ = cutRoughly(s)
	if a, b, ok := twoNumbers(s); ok && a <= 12 && b <= 31 {
		return len(time.DateOnly)
	}
	value, _, _ := ParseDay(s, time.Time{})
	return len(value)
}

// cellFits reports whether a clean cell looks like a value of a field. It is generous: it tells columns apart,
// and the reader of the row marks single cells.
func cellFits(t Target, s string) bool {
	switch t {
	case "nik", "kk":
		return isLongNumber(s, 14)
	case "bpjs":
		return isLongNumber(s, 9)
	case "phone":
		return isLongNumber(s, 6) && (len(s) != 16 || !isNIK(s)) && (len(s) > 10 || dayLength(s) < 10)
	case "born":
		return dayLength(s) > 0 || strings.Contains(s, "..")
	case "opened", "ended", "from", "until":
		return dayLength(s) == len(time.DateOnly)
	case "age", "ageMonths", "ageDays":
		_, _, ok := parseAge(s)
		return ok || len(s) == 3 && domain.IsDigits(s)
	case "sex":
		return sexOf(s) != "" || s == "1" || s == "2"
	case "name", "middle", "surname", "alias", "mother":
		key := foldKey(s)
		return hasLetter(s) && !yesWords[key] && !noWords[key] && !livingOrDead[key] && !strings.Contains(s, "@")
	case "address", "domicile", "birthplace":
		return hasLetter(s) && !saysYes(s) && !strings.Contains(s, "@") && (t != "birthplace" || !strings.ContainsFunc(s, unicode.IsDigit))
	case "ppks", "ragam", "cluster", "reason", "programme", "result":
		codes, _ := matchWords(string(t), s)
		return len(codes) > 0 && hasLetter(s)
	case "decile":
		return decilePattern.MatchString(s)
	}
	return true
}

// sexOf returns L, P or nothing for a word as it is mostly meant.
func sexOf(word string) string {
	if len(word) > 20 {
		return ""
	}
	return strings.Join(builtInWords()["sex"][foldKey(word)], "")
}
