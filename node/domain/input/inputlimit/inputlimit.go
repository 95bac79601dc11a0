// Package inputlimit holds the limits that pages, calls and use cases all apply to input.
package inputlimit

import "fmt"

// MaxFaults is how many faults one refusal names.
const MaxFaults = 100

// The years of a day that somebody enters. Earlier releases stored any year, so a stored day is valid without them.
const (
	FirstYear = 1900
	LastYear  = 2099
)

// NoEnd is how other programs write an end that is not known.
const NoEnd = "9999-12-31"

// IsPlausibleYear reports whether a day of that year may be entered.
func IsPlausibleYear(year int) bool { return FirstYear <= year && year <= LastYear }

// YearsFault is the English sentence that refuses any other year.
func YearsFault() string { return fmt.Sprintf("must lie in the years %d to %d", FirstYear, LastYear) }
