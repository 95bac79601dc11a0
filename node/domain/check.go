package domain

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"serasi/node/domain/input/inputlimit"
)

// Limits on what one field may hold. They are generous for a person and small
// for a program that means harm.
const (
	MaxText            = 20_000   // runes of a note or of what is needed
	MaxValue           = 500      // runes of any other field
	MaxIdentityDetails = 200      // claims in one call
	MaxCodes           = 30       // codes in one field
	MaxDocument        = 25 << 20 // bytes of one document
)

var shape = map[string]*regexp.Regexp{
	ListPPKS:    regexp.MustCompile(`^[0-9]{2}[a-z]?$`),
	ListCluster: regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9 /_-]{0,39}$`),
	"digest":    regexp.MustCompile(`^[0-9a-f]{64}$`),
	"region":    regexp.MustCompile(`^[0-9]{2}(\.[0-9]{2}(\.[0-9]{2}(\.[0-9]{4})?)?)?$`),
}

// IsID reports whether s has the shape of an ID: 32 lower-case hex digits.
func IsID(s string) bool { return len(s) == 32 && strings.Trim(s, "0123456789abcdef") == "" }

// IsBalai reports whether c has the shape of a balai's code: two to eight
// capital letters or digits.
func IsBalai(c BalaiCode) bool {
	return len(c) >= 2 && len(c) <= 8 && strings.Trim(string(c), "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") == ""
}

// IsRegion reports whether s has the shape of a region's code, such as 33.72.
func IsRegion(s string) bool { return shape["region"].MatchString(s) }

// IsCluster reports whether s has the shape of a cluster's code.
func IsCluster(s string) bool { return shape[ListCluster].MatchString(s) }

// IsPPKS reports whether s has the shape of a category's code, such as 07a.
func IsPPKS(s string) bool { return shape[ListPPKS].MatchString(s) }

// A Checker gathers what is wrong with one input, so that a person hears of all
// faults at once. Every feature checks its records with it.
type Checker []FieldError

// Addf notes a fault in words for the person.
func (f *Checker) Addf(field, format string, args ...any) {
	if len(*f) < inputlimit.MaxFaults {
		*f = append(*f, FieldError{Field: field, Words: fmt.Sprintf(format, args...)})
	}
}

// Within adds the faults of a nested field.
func (f *Checker) Within(field string, inner []FieldError) {
	for _, in := range inner[:min(len(inner), max(inputlimit.MaxFaults-len(*f), 0))] {
		in.Field = field + "." + in.Field
		*f = append(*f, in)
	}
}

// Text checks length and characters of s. Lines and tabs are for long text.
func (f *Checker) Text(field, s string, limit int) {
	if !utf8.ValidString(s) {
		f.Addf(field, "is not valid UTF-8")
		return
	}
	if n := utf8.RuneCountInString(s); n > limit {
		f.Addf(field, "has %d characters; at most %d are possible", n, limit)
	}
	bad := func(r rune) bool {
		return unicode.IsControl(r) && (limit != MaxText || r != '\n' && r != '\t' && r != '\r') || isBidiControl(r)
	}
	if strings.IndexFunc(s, bad) >= 0 {
		f.Addf(field, "has a control character")
	}
}

// isBidiControl reports the marks that turn the reading direction: they make a text
// look like another one on the screen.
func isBidiControl(r rune) bool {
	return r >= 0x202A && r <= 0x202E || r >= 0x2066 && r <= 0x2069
}

// Visible is what a reader sees of s: blanks count once, at its ends not at all, and invisible
// characters never.
func Visible(s string) string {
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool {
		return unicode.IsSpace(r) || !unicode.IsGraphic(r) || r == '\u2800' || r == '\u3164'
	}), " ")
}

// Need checks a text that must not be blank.
func (f *Checker) Need(field, s string, limit int) {
	if Visible(s) == "" {
		f.Addf(field, "is missing")
		return
	}
	f.Text(field, s, limit)
}

// OneOf checks that s is in list.
func (f *Checker) OneOf(field, s string, list ...string) {
	if !slices.Contains(list, s) {
		f.Addf(field, oneOf+"%s", strings.Join(list, ", "))
	}
}

const oneOf = "must be one of: "

// OneOf reports whether e names the codes that may stand in its field.
func (e FieldError) OneOf() bool { return strings.HasPrefix(e.Words, oneOf) }

// ID checks an ID that may be left empty.
func (f *Checker) ID(field, s string) {
	if s != "" {
		f.NeedID(field, s)
	}
}

// NeedID checks an ID that must be given.
func (f *Checker) NeedID(field, s string) {
	if !IsID(s) {
		f.Addf(field, "is not an id")
	}
}

// NeedBalai checks the code of a balai that must be given.
func (f *Checker) NeedBalai(field string, code BalaiCode) {
	if !IsBalai(code) {
		f.Addf(field, "is not the code of a balai")
	}
}

// Codes checks a list of codes: few enough, known, and none twice.
func (f *Checker) Codes(field string, codes []string, ok func(string) bool) {
	if len(codes) > MaxCodes {
		f.Addf(field, "has %d codes; at most %d are possible", len(codes), MaxCodes)
		return
	}
	for i, c := range codes {
		at := IndexedFieldName(field, i)
		switch {
		case !ok(c):
			f.Addf(at, "is not in the list")
		case slices.Contains(codes[:i], c):
			f.Addf(at, "is there twice")
		}
	}
}

// oneCodeOf is OneOf for typed codes.
func oneCodeOf[S ~string](f *Checker, field string, code S, all ...S) {
	if !slices.Contains(all, code) {
		f.OneOf(field, string(code), StringsOf(all...)...)
	}
}

// StringsOf returns typed codes as plain strings.
func StringsOf[S ~string](list ...S) []string {
	out := make([]string, len(list))
	for i, s := range list {
		out[i] = string(s)
	}
	return out
}

// IndexedFieldName names the i-th item of a field, as in "claims.2".
func IndexedFieldName(field string, i int) string { return field + "." + strconv.Itoa(i) }

// JoinCodes lists codes with commas, for a refusal that names the choices.
func JoinCodes[S ~string](all []S) string { return strings.Join(StringsOf(all...), ", ") }

// MaxTerm is the longest time that an answer or an arrival may be given.
const MaxTerm = 90 * 24 * time.Hour

// MaxRows limits each list of a case file that another balai sends.
const MaxRows = 50_000

// Row checks the i-th row of a list that another balai sent.
func (f *Checker) Row(field string, i int, id string, balai BalaiCode, inner []FieldError) {
	at := IndexedFieldName(field, i)
	f.NeedID(at+".id", id)
	f.NeedBalai(at+".balai", balai)
	f.Within(at, inner)
}

// Day checks a day that may be left empty.
func (f *Checker) Day(field string, d Day) {
	if d != "" && !d.Valid() {
		f.Addf(field, "is not a day such as 2026-03-19")
	}
}

// NeedDay checks a day that must be given.
func (f *Checker) NeedDay(field string, d Day) {
	if d == "" {
		f.Addf(field, "is missing")
		return
	}
	f.Day(field, d)
}

// InOrder adds a fault if until is before from.
func (f *Checker) InOrder(field string, from, until Day) {
	if from.Valid() && until.Valid() && until < from {
		f.Addf(field, "is before it begins")
	}
}

// OneOfOrEmpty is OneOf for what may be left empty.
func (f *Checker) OneOfOrEmpty(field, s string, list ...string) {
	if s != "" {
		f.OneOf(field, s, list...)
	}
}

// Reason checks a reason of at least so many visible characters.
func (f *Checker) Reason(field, s string, least int) {
	if n := len([]rune(Visible(s))); n < least {
		f.Addf(field, "needs at least %d characters", least)
		return
	}
	f.Text(field, s, MaxText)
}

// Prose checks a text of several lines that people wrote.
func (f *Checker) Prose(field, text string, limit int, needed bool) {
	if needed && Visible(text) == "" {
		f.Addf(field, "is missing")
	}
	if !utf8.ValidString(text) {
		f.Addf(field, "is not valid UTF-8")
	}
	if n := utf8.RuneCountInString(text); n > limit {
		f.Addf(field, "has %d characters; at most %d are possible", n, limit)
	}
	if strings.IndexFunc(text, func(r rune) bool {
		return unicode.IsControl(r) && r != '\n' && r != '\t' && r != '\r' || isBidiControl(r)
	}) >= 0 {
		f.Addf(field, "has a control character")
	}
}
