package domain

import (
	"cmp"
	"slices"
	"strings"
)

// Nearest returns the few words of a long list that somebody may have meant by typed:
// those that differ least, and none that has little to do with it.
func Nearest(typed string, all []string) []string {
	const few = 3
	type word struct {
		text string
		off  int
	}
	var near []word
	typed = strings.ToLower(strings.TrimSpace(typed))
	for _, text := range all {
		low := strings.ToLower(text)
		off := editDistance(typed, low)
		if len(typed) > 2 && strings.Contains(low, typed) {
			off = min(off, 1)
		}
		if off <= max(1, len(typed)/3) {
			near = append(near, word{text, off})
		}
	}
	slices.SortStableFunc(near, func(a, b word) int { return cmp.Compare(a.off, b.off) })
	var out []string
	for _, w := range near[:min(few, len(near))] {
		out = append(out, w.text)
	}
	return out
}

// editDistance is how many letters must be added, taken or changed to make b of a.
func editDistance(a, b string) int {
	x, y := []rune(a), []rune(b)
	row := make([]int, len(y)+1)
	for j := range row {
		row[j] = j
	}
	for i := range x {
		before := row[0]
		row[0] = i + 1
		for j := range y {
			cost := before
			if x[i] != y[j] {
				cost = 1 + min(before, row[j], row[j+1])
			}
			before, row[j+1] = row[j+1], cost
		}
	}
	return row[len(y)]
}
