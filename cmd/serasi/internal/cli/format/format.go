// Package format turns times, numbers and untrusted strings into text for the terminal.
package format

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

// Plain takes control characters out of what others wrote.
func Plain(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n' || r == '\t':
			return ' '
		case r < ' ' || r >= 0x7f && r < 0xa0 || r >= 0x202a && r <= 0x202e || r >= 0x2066 && r <= 0x2069:
			return -1
		}
		return r
	}, s)
}

// Either returns yes if b is true, and otherwise no.
func Either(b bool, yes, no string) string {
	if b {
		return yes
	}
	return no
}

// Number formats an integer.
func Number[T int | int64 | uint64](n T) string { return fmt.Sprint(n) }

// IfPositive formats a count, and leaves zero empty.
func IfPositive[T int | uint64](n T) string { return Either(n > 0, Number(n), "") }

// Prefix shortens an id or a hash.
func Prefix(s string, n int) string { return s[:min(n, len(s))] }

// List joins codes with commas.
func List[T ~string](codes []T) string {
	all := make([]string, len(codes))
	for i, c := range codes {
		all[i] = string(c)
	}
	return strings.Join(all, ", ")
}

// WIB is Western Indonesian Time.
var WIB = time.FixedZone("WIB", 7*3600)

// DayOrToday takes today in Indonesia's westernmost zone, so that it lies in no balai's future.
func DayOrToday(day string) string { return cmp.Or(day, time.Now().In(WIB).Format(time.DateOnly)) }
