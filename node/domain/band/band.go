// Package band gives a count of people as a range, so that no single person can be told from it.
package band

import "strconv"

// Width is how many counts share a band: 0 to 4, 5 to 9, and so on.
const Width = 5

// A Range holds a count between two numbers. Both are included.
type Range struct {
	Low  int `json:"low"`
	High int `json:"high" doc:"Equal to low if the count is exact"`
}

// Exact is a count that is not hidden.
func Exact(n int) Range { return Range{n, n} }

// Of returns the band of a count.
func Of(n int) Range { return Covering(n, n) }

// Covering returns the fewest whole bands that hold all counts from low to high.
func Covering(low, high int) Range {
	low = max(low, 0)
	return Range{low - low%Width, high - high%Width + Width - 1}
}

// Plus returns the range of the sum of two counts.
func (r Range) Plus(other Range) Range { return Range{r.Low + other.Low, r.High + other.High} }

// Has reports whether n can be the count.
func (r Range) Has(n int) bool { return r.Low <= n && n <= r.High }

// String writes "7", or "5..9" as a filter of the case list does.
func (r Range) String() string {
	if r.Low == r.High {
		return strconv.Itoa(r.Low)
	}
	return strconv.Itoa(r.Low) + ".." + strconv.Itoa(r.High)
}
