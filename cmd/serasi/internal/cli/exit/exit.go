// Package exit defines the program's exit codes and the error type that carries one.
package exit

import (
	"errors"
	"fmt"
	"os"
	"strings"
)

// Exit codes. Scripts depend on them: only ever add.
const (
	OK          = 0
	Failed      = 1 // it was refused, or something broke
	Usage       = 2 // a flag, an argument or a field needs a correction
	Unhealthy   = 3 // the node answers, and is not well
	Unreachable = 4 // no node answers
	NotAllowed  = 5 // not signed in, or not permitted
	NoQuorum    = 6 // the node answers, and the federation does not
)

// An Error is a failure as the person at the terminal gets it.
type Error struct {
	Code    int
	Message string
	Details []string // more lines, one a field
	Hint    string   // what to do now
	Cause   error
}

func (f *Error) Error() string {
	return strings.Join(append([]string{f.Message}, f.Details...), "\n  ")
}

func (f *Error) Unwrap() error { return f.Cause }

// New returns a refusal that needs no hint and has no exit code of its own.
func New(words string) *Error { return &Error{Code: Failed, Message: words} }

// Errorf is New with a format.
func Errorf(format string, args ...any) *Error { return New(fmt.Sprintf(format, args...)) }

// Usagef says what is wrong with a flag or argument.
func Usagef(name, format string, args ...any) error {
	return &Error{Code: Usage, Message: name + ": " + fmt.Sprintf(format, args...)}
}

// CheckRange refuses the value of a flag that lies outside its bounds.
func CheckRange[T int | float64](flag string, value, least, most T) error {
	if value < least || value > most {
		return Usagef(flag, "%v-%v", least, most)
	}
	return nil
}

// AsUnreachable returns the failure in err if it says that no node answers, else nil.
func AsUnreachable(err error) *Error {
	if f, ok := errors.AsType[*Error](err); ok && f.Code == Unreachable {
		return f
	}
	return nil
}

// Reason is what a failed file operation says, without its verb.
func Reason(err error) string {
	if path, ok := errors.AsType[*os.PathError](err); ok {
		return path.Path + ": " + path.Err.Error()
	}
	return err.Error()
}
