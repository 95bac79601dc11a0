package search

import (
	"fmt"
	"hash/fnv"
	"regexp"
	"strings"
)

// The numbers of imported registers have a tag of their own, so that no NIK or case number is taken for one.
const (
	formerLetters = "#"
	formerTag     = 1
)

var lettersOrDigits = regexp.MustCompile(`\pL+|\d+`)

// readFormerNumber reads a number of any shape, such as 018/PM/2025. Letter case, separators and leading zeros do not
// count. The index holds only digits, so it gets a hash, and such a number is found only as a whole.
func readFormerNumber(text string) (numeral, bool) {
	if !strings.ContainsAny(text, "0123456789") {
		return numeral{}, false
	}
	parts := lettersOrDigits.FindAllString(strings.ToUpper(text), -1)
	for i, part := range parts {
		parts[i] = strings.TrimLeft(part, "0")
	}
	hash := fnv.New64a()
	hash.Write([]byte(strings.Join(parts, " ")))
	return numeral{letters: formerLetters, digits: fmt.Sprintf("%0*d", maxDigits, hash.Sum64()%1e18)}, true
}
