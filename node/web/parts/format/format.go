// Package format writes numbers, names and lists as text, without knowing the visitor.
package format

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

// ShortTown is directory.ShortTown.
func ShortTown(location string) string { return directory.ShortTown(location) }

// CountNote is a count behind a heading. Nothing is not counted.
func CountNote(n int) string {
	if n == 0 {
		return ""
	}
	return Number(n)
}

// Entries are the entries of a text with one a line.
func Entries(s string) []string {
	return append([]string{}, Lines(s)...)
}

// Number writes n in decimal.
func Number(n int) string { return strconv.Itoa(n) }

// Excerpt shortens a text to about so many letters.
func Excerpt(text string, letters int) string {
	all := []rune(domain.Visible(text))
	if len(all) <= letters {
		return string(all)
	}
	return string(all[:letters]) + "…"
}

// Capitalize makes the first letter upper case.
func Capitalize(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:size]) + text[size:]
}

// DialNumber is a telephone number as a link has it.
func DialNumber(phone string) string {
	return strings.Map(func(r rune) rune {
		if r == '+' || '0' <= r && r <= '9' {
			return r
		}
		return -1
	}, phone)
}

// Lines are the trimmed lines of s that are not empty.
func Lines(s string) (out []string) {
	for line := range strings.Lines(s) {
		if line = strings.TrimSpace(line); line != "" {
			out = append(out, line)
		}
	}
	return out
}

// JoinNonEmpty lists the parts that are not empty.
func JoinNonEmpty(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ", ")
}

var (
	phonePunctuation = strings.NewReplacer(" ", "", "-", "", "(", "", ")", "", ".", "")
	onePhoneNumber   = regexp.MustCompile(`^\+?\d{3,15}$`)
)

// DialAddress is the link to a typed telephone number, or "" if the text is anything but one number.
func DialAddress(phone string) string {
	if number := phonePunctuation.Replace(phone); onePhoneNumber.MatchString(number) {
		return "tel:" + number
	}
	return ""
}
