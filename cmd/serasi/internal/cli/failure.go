package cli

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain"
)

// Finish prints the JSON result and what went wrong, and returns the exit code.
func (a *App) Finish(err error) int {
	if err != nil {
		f := a.TellError(err)
		a.printJSONError(f)
		return f.Code
	}
	if err := a.EndJSON(); err != nil {
		return a.TellError(err).Code
	}
	return exit.OK
}

// TellError prints an error for people.
func (a *App) TellError(err error) *exit.Error {
	f := a.Explain(err)
	if f.Hint == "" && client.IsStatus(err, http.StatusForbidden) {
		f.Hint = a.whoWasRefused()
	}
	if a.wasTold(f.Message) {
		f.Message = a.T("tidak ada mayoritas", "there is no majority")
	}
	if f.Message != "" {
		a.Tell("serasi: %s", f.Error())
	}
	if f.Hint != "" {
		a.Tell("%s", f.Hint)
	}
	return f
}

// whoWasRefused names the account behind a refusal: the token in the data folder is of whoever signed in last.
func (a *App) whoWasRefused() string {
	if a.caller == nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	me, err := a.caller.Me(ctx)
	if err != nil {
		return ""
	}
	who := format.Plain(me.Name + " (" + strings.Join(me.Roles, ", ") + ")")
	if a.TokenFile != "" || os.Getenv("SERASI_TOKEN") != "" {
		return fmt.Sprintf(a.T("Token ini milik %s.", "This token is that of %s."), who)
	}
	return fmt.Sprintf(a.T("Yang sedang masuk: %s. Untuk akun lain: %s", "%s is signed in. For another account: %s"), who, a.CommandLine("sign-in", "--login", "LOGIN"))
}

// Explain returns the failure in err, or makes one for an error without an exit code.
func (a *App) Explain(err error) *exit.Error {
	if f, ok := errors.AsType[*exit.Error](err); ok {
		return f
	}
	if !a.began { // cobra refused the command line
		return &exit.Error{
			Code:    exit.Usage,
			Message: a.translateParser(err.Error()),
			Hint:    a.T("Lihat: serasi --help", "See: serasi --help"),
		}
	}
	if errors.Is(err, context.Canceled) {
		return exit.New(a.T("dihentikan", "interrupted"))
	}
	words, fields := ErrorWords(a.Language(), err)
	if words == "" {
		return &exit.Error{Code: exit.Failed, Message: err.Error(), Cause: err}
	}
	f := &exit.Error{Code: exit.Failed, Message: words, Cause: err}
	if len(fields) > 0 {
		f.Code = exit.Usage
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			f.Details = append(f.Details, a.FlagOf(name)+": "+fields[name])
		}
	}
	return f
}

// FlagOf writes the name of a field as the flag that fills it, if there is one:
// body.givenBy is --given-by.
func (a *App) FlagOf(field string) string {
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
	if a.Cmd != nil && a.Cmd.Flags().Lookup(b.String()) != nil {
		return "--" + b.String()
	}
	return field
}

// NameField makes refusals call one field by the name of an argument.
func (a *App) NameField(field, name string) {
	a.FieldName = func(f string) string { return format.Either(f == field, name, a.FlagOf(f)) }
}

// callFailure says what became of a call to the node at base.
func (a *App) callFailure(base string, err error) error {
	if p, ok := errors.AsType[*client.Problem](err); ok {
		return a.refusal(p)
	}
	if errors.Is(err, client.ErrUnreadable) {
		return &exit.Error{
			Code:    exit.Failed,
			Message: a.T("jawaban server tidak terbaca", "the answer of the node cannot be read"),
			Cause:   err,
		}
	}
	if unknown, ok := errors.AsType[x509.UnknownAuthorityError](err); ok {
		return &exit.Error{
			Code:    exit.Unreachable,
			Message: fmt.Sprintf(a.T("sertifikat server di %s tidak dipercaya", "the certificate of the node at %s is not trusted"), base),
			Details: []string{unknown.Error()},
			Hint: a.T("Di server itu: serasi certificate show --pem > ca.crt. Lalu di sini: --ca-file ca.crt",
				"On that server: serasi certificate show --pem > ca.crt. Then here: --ca-file ca.crt"),
			Cause: err,
		}
	}
	if u, ok := errors.AsType[*url.Error](err); ok && !errors.Is(err, context.Canceled) {
		words := fmt.Sprintf(a.T("server di %s tidak menjawab", "the node at %s does not answer"), base)
		return &exit.Error{Code: exit.Unreachable, Message: words, Details: []string{u.Err.Error()}, Cause: err}
	}
	return err
}

// exits says which exit code each status of a refusal becomes; all others fail.
var exits = map[int]int{
	http.StatusBadRequest:            exit.Usage,
	http.StatusUnprocessableEntity:   exit.Usage,
	http.StatusRequestEntityTooLarge: exit.Usage,
	http.StatusUnauthorized:          exit.NotAllowed,
	http.StatusForbidden:             exit.NotAllowed,
	http.StatusServiceUnavailable:    exit.NoQuorum,
}

func (a *App) refusal(p *client.Problem) *exit.Error {
	if p.Title == "" {
		words := fmt.Sprintf(a.T("server menjawab %d %s", "the node answered %d %s"), p.Status, http.StatusText(p.Status))
		return exit.New(words)
	}
	f := &exit.Error{Code: cmp.Or(exits[p.Status], exit.Failed), Message: format.Plain(cmp.Or(p.Detail, p.Title)), Cause: p}
	name := a.FlagOf
	if a.FieldName != nil {
		name = a.FieldName
	}
	for _, e := range p.Errors {
		f.Details = append(f.Details, format.Plain(name(e.Location)+": "+e.Message))
	}
	switch {
	case p.StepUp:
		f.Hint = a.T("Masuk lagi untuk mengonfirmasi: serasi sign-in --step-up", "Sign in again to confirm: serasi sign-in --step-up")
	case p.Current != nil:
		f.Details = append(f.Details, a.T("sudah diubah orang lain; lihat lagi lalu ulangi", "someone else changed it; look again, then repeat"))
	default:
		f.Hint = format.Plain(p.Hint)
	}
	return f
}

// ErrorWords returns what a person may read of an error, with the
// fields at fault, if it has such words.
func ErrorWords(l domain.Language, err error) (words string, fields map[string]string) {
	kind, words := domain.Say(l, err)
	if kind == domain.Internal {
		return "", nil
	}
	fields = map[string]string{}
	for _, f := range domain.SayFieldErrors(l, err) {
		fields[f.Field] = f.Words
	}
	return words, fields
}
