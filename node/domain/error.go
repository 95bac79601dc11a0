package domain

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain/input/inputlimit"
)

// ErrorKind says what can be done about an error. It is an error itself, so that
// errors.Is(err, Conflict) asks for it, however deep it is wrapped.
type ErrorKind string

// The kinds. Each becomes one HTTP status, one gRPC code and one exit code.
const (
	Invalid     ErrorKind = "invalid"     // mend the input; FieldErrors names the fields
	Unknown     ErrorKind = "unknown"     // the caller is not known: sign in again
	Forbidden   ErrorKind = "forbidden"   // ask someone who may
	NotFound    ErrorKind = "not found"   // or not yours to see
	Conflict    ErrorKind = "conflict"    // load it again, then decide
	Frozen      ErrorKind = "frozen"      // on offer to another balai: only addenda
	Waiting     ErrorKind = "waiting"     // do nothing: it is in the outbox and goes by itself
	TooMany     ErrorKind = "too many"    // slow down and try again
	Unavailable ErrorKind = "unavailable" // this node cannot do it now: try again later
	Unsupported ErrorKind = "unsupported" // this node will not do it in this mode
	Internal    ErrorKind = "internal"    // a fault of ours: what it is goes to the log only
)

func (k ErrorKind) Error() string { return string(k) }

// HTTPStatus is the status that REST and the pages answer k with, or 0 if k is no kind.
// Waiting is not a success: an earlier act is still on its way, and this one was not done.
func (k ErrorKind) HTTPStatus() int { return httpStatuses[k] }

var httpStatuses = map[ErrorKind]int{
	Unknown: 401, Forbidden: 403, NotFound: 404, Conflict: 409, Waiting: 409, Invalid: 422, Frozen: 423, TooMany: 429,
	Internal: 500, Unsupported: 501, Unavailable: 503,
}

// Because makes an error of kind k with words for the person at the screen.
// The words never name a client and never repeat what was typed into a field.
func (k ErrorKind) Because(format string, args ...any) error {
	return &reason{kind: k, words: fmt.Sprintf(format, args...)}
}

type reason struct {
	kind        ErrorKind
	words       string
	fieldErrors []FieldError
	detail      any
}

func (r *reason) Error() string {
	if len(r.fieldErrors) == 0 {
		return r.words
	}
	parts := make([]string, 0, len(r.fieldErrors))
	for _, f := range r.fieldErrors {
		parts = append(parts, f.Field+": "+f.Words)
	}
	return r.words + ": " + strings.Join(parts, "; ")
}

func (r *reason) Unwrap() error { return r.kind }

// reasonOf finds the reason inside err. An error without one is Internal.
func reasonOf(err error) *reason {
	if r, ok := errors.AsType[*reason](err); ok {
		return r
	}
	return &reason{kind: Internal}
}

// A FieldError is one field of an input and what is wrong with it. Field is the
// JSON name, dotted for nested fields ("claims.0.value").
type FieldError struct {
	Field string `json:"field"`
	Words string `json:"words"`
}

// JoinFieldErrors returns nil if there are no faults, else one Invalid error that holds
// them all, so that bad input costs one correction and not five.
func JoinFieldErrors(faults ...FieldError) error {
	if len(faults) == 0 {
		return nil
	}
	return &reason{kind: Invalid, words: "some fields need a correction", fieldErrors: faults[:min(len(faults), inputlimit.MaxFaults)]}
}

// Stale is a Conflict that carries both versions of what was edited: current is
// the stored one, yours what the caller wanted to store.
func Stale(current, yours any) error {
	return &reason{kind: Conflict, words: "someone else changed this meanwhile", detail: Versions{current, yours}}
}

// Versions are the two texts of a stale edit.
type Versions struct {
	Current any `json:"current"`
	Yours   any `json:"yours"`
}

// Explain returns the kind of an error and what a person may read of it. All
// that was not made here is Internal, and there is nothing to read.
func Explain(err error) (ErrorKind, string) {
	r := reasonOf(err)
	return r.kind, r.words
}

// FieldErrors returns the faulty fields that err names.
func FieldErrors(err error) []FieldError { return reasonOf(err).fieldErrors }

// Detailed returns an error of kind k that names faulty fields and carries a
// detail for the page that shows it; see DetailOf.
func (k ErrorKind) Detailed(words string, list []FieldError, detail any) error {
	return &reason{kind: k, words: words, fieldErrors: list, detail: detail}
}

// DetailOf returns what err carries beside its words.
func DetailOf(err error) any { return reasonOf(err).detail }

// BothVersions returns the two texts of a stale edit.
func BothVersions(err error) (Versions, bool) {
	v, ok := DetailOf(err).(Versions)
	return v, ok
}

// Lacking returns an error that names the missing or wrong parts of a feature's Config, or nil if
// there are none.
func Lacking(feature string, parts map[string]bool) error {
	var names []string
	for name, lacking := range parts {
		if lacking {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	return errors.New(feature + ": missing or wrong in the settings: " + strings.Join(names, ", "))
}
