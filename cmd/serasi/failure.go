package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"serasi/node"
	"serasi/node/client"
)

// Exit codes. Scripts depend on them: only ever add.
const (
	exitGood        = 0
	exitFailed      = 1 // it was refused, or something broke
	exitUsage       = 2 // a flag, an argument or a field needs a correction
	exitUnhealthy   = 3 // the node answers, and is not well
	exitUnreachable = 4 // no node answers
	exitNotAllowed  = 5 // not signed in, or not permitted
	exitNoQuorum    = 6 // the node answers, and the federation does not
)

// A failure is an error as the person at the terminal gets it.
type failure struct {
	code  int
	words string
	list  []string // more lines, one a field
	hint  string   // what to do now
	cause error
}

func (f *failure) Error() string {
	return strings.Join(append([]string{f.words}, f.list...), "\n  ")
}

func (f *failure) Unwrap() error { return f.cause }

// failed is a refusal that needs no hint and has no exit code of its own.
func failed(words string) *failure { return &failure{code: exitFailed, words: words} }

func failedf(format string, args ...any) *failure { return failed(fmt.Sprintf(format, args...)) }

// usage says what is wrong with a flag or argument.
func usage(name, format string, args ...any) error {
	return &failure{code: exitUsage, words: name + ": " + fmt.Sprintf(format, args...)}
}

// inRange refuses the value of a flag that lies outside its bounds.
func inRange[T int | float64](flag string, value, least, most T) error {
	if value < least || value > most {
		return usage(flag, "%v-%v", least, most)
	}
	return nil
}

// finish prints what went wrong and returns the exit code.
func (a *app) finish(err error) int {
	if err == nil {
		return exitGood
	}
	f := a.explain(err)
	if f.hint == "" && client.IsStatus(err, http.StatusForbidden) {
		f.hint = a.whoWasRefused()
	}
	if f.words != "" {
		a.tell("serasi: %s", f.Error())
	}
	if f.hint != "" {
		a.tell("%s", f.hint)
	}
	return f.code
}

// whoWasRefused names the account behind a refusal: the token in the data folder is of whoever signed in last.
func (a *app) whoWasRefused() string {
	if a.caller == nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	me, err := a.caller.Me(ctx)
	if err != nil {
		return ""
	}
	who := plainText(me.Name + " (" + strings.Join(me.Roles, ", ") + ")")
	if a.tokenFile != "" || os.Getenv("SERASI_TOKEN") != "" {
		return fmt.Sprintf(a.t("Token ini milik %s.", "This token is that of %s."), who)
	}
	return fmt.Sprintf(a.t("Yang sedang masuk: %s. Untuk akun lain: %s", "%s is signed in. For another account: %s"), who, a.command("sign-in", "--login", "LOGIN"))
}

// explain returns the failure in err, or makes one for an error without an exit code.
func (a *app) explain(err error) *failure {
	if f, ok := errors.AsType[*failure](err); ok {
		return f
	}
	if !a.began { // cobra refused the command line
		return &failure{
			code:  exitUsage,
			words: a.translateParser(err.Error()),
			hint:  a.t("Lihat: serasi --help", "See: serasi --help"),
		}
	}
	if errors.Is(err, context.Canceled) {
		return failed(a.t("dihentikan", "interrupted"))
	}
	words, fields := node.Explain(a.lang, err)
	if words == "" {
		return &failure{code: exitFailed, words: err.Error(), cause: err}
	}
	f := &failure{code: exitFailed, words: words, cause: err}
	if len(fields) > 0 {
		f.code = exitUsage
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			f.list = append(f.list, a.flagOf(name)+": "+fields[name])
		}
	}
	return f
}

// flagOf writes the name of a field as the flag that fills it, if there is one:
// body.givenBy is --given-by.
func (a *app) flagOf(field string) string {
	last := field[strings.LastIndexByte(field, '.')+1:]
	if i := strings.IndexByte(last, '['); i > 0 {
		last = last[:i]
	}
	var b strings.Builder
	for _, r := range last {
		if r >= 'A' && r <= 'Z' {
			b.WriteByte('-')
			r += 'a' - 'A'
		}
		b.WriteRune(r)
	}
	if a.verb != nil && a.verb.Flags().Lookup(b.String()) != nil {
		return "--" + b.String()
	}
	return field
}

// nameField makes refusals call one field by the name of an argument.
func (a *app) nameField(field, name string) {
	a.fieldName = func(f string) string { return yesNo(f == field, name, a.flagOf(f)) }
}

// callFailure says what became of a call to the node at base.
func (a *app) callFailure(base string, err error) error {
	if p, ok := errors.AsType[*client.Problem](err); ok {
		return a.refusal(p)
	}
	if errors.Is(err, client.ErrUnreadable) {
		return &failure{
			code:  exitFailed,
			words: a.t("jawaban simpul tidak terbaca", "the answer of the node cannot be read"),
			cause: err,
		}
	}
	if u, ok := errors.AsType[*url.Error](err); ok && !errors.Is(err, context.Canceled) {
		words := fmt.Sprintf(a.t("simpul di %s tidak menjawab", "the node at %s does not answer"), base)
		return &failure{code: exitUnreachable, words: words, list: []string{u.Err.Error()}, cause: err}
	}
	return err
}

// unreachable returns the failure in err if it says that no node answers, else nil.
func unreachable(err error) *failure {
	if f, ok := errors.AsType[*failure](err); ok && f.code == exitUnreachable {
		return f
	}
	return nil
}

// exits says which exit code each status of a refusal becomes; all others fail.
var exits = map[int]int{
	http.StatusBadRequest:            exitUsage,
	http.StatusUnprocessableEntity:   exitUsage,
	http.StatusRequestEntityTooLarge: exitUsage,
	http.StatusUnauthorized:          exitNotAllowed,
	http.StatusForbidden:             exitNotAllowed,
	http.StatusServiceUnavailable:    exitNoQuorum,
}

func (a *app) refusal(p *client.Problem) *failure {
	if p.Title == "" {
		words := fmt.Sprintf(a.t("simpul menjawab %d %s", "the node answered %d %s"), p.Status, http.StatusText(p.Status))
		return failed(words)
	}
	f := &failure{code: cmp.Or(exits[p.Status], exitFailed), words: plainText(cmp.Or(p.Detail, p.Title)), cause: p}
	name := a.flagOf
	if a.fieldName != nil {
		name = a.fieldName
	}
	for _, e := range p.Errors {
		f.list = append(f.list, plainText(name(e.Location)+": "+e.Message))
	}
	switch {
	case p.StepUp:
		f.hint = a.t("Masuk lagi untuk mengonfirmasi: serasi sign-in --step-up", "Sign in again to confirm: serasi sign-in --step-up")
	case p.Current != nil:
		f.list = append(f.list, a.t("sudah diubah orang lain; lihat lagi lalu ulangi", "someone else changed it; look again, then repeat"))
	default:
		f.hint = plainText(p.Hint)
	}
	return f
}
