package ui

import (
	"strconv"
	"strings"
)

// MostConditions is the highest number that the style of OnlyIf knows.
const MostConditions = 8

// Showing returns o as an answer that calls for the OnlyIf with number n, too.
func (o Option) Showing(n int) Option {
	o.shows = strings.TrimSpace(o.shows + " " + strconv.Itoa(n))
	return o
}

func spaced(numbers []int) string {
	all := make([]string, len(numbers))
	for i, n := range numbers {
		all[i] = strconv.Itoa(n)
	}
	return strings.Join(all, " ")
}
