package spelling

import (
	"cmp"
	"strings"
)

// CompareLabels orders the names of places and things as people expect: "Wisma 2" comes before "Wisma 10".
// Runs of digits are compared as numbers, and the text between them without regard to case.
func CompareLabels(a, b string) int {
	restA, restB := strings.ToLower(a), strings.ToLower(b)
	for restA != "" && restB != "" {
		var runA, runB string
		runA, restA = cutRun(restA)
		runB, restB = cutRun(restB)
		if order := compareRuns(runA, runB); order != 0 {
			return order
		}
	}
	return cmp.Or(cmp.Compare(restA, restB), cmp.Compare(a, b))
}

// cutRun cuts off the digits with which s begins, or else its first byte.
func cutRun(s string) (run, rest string) {
	length := max(1, len(s)-len(strings.TrimLeft(s, digits)))
	return s[:length], s[length:]
}

func compareRuns(a, b string) int {
	if !isDigits(a) || !isDigits(b) {
		return cmp.Compare(a, b)
	}
	a, b = strings.TrimLeft(a, "0"), strings.TrimLeft(b, "0")
	return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
}

const digits = "0123456789"

func isDigits(s string) bool { return strings.Trim(s, digits) == "" }
