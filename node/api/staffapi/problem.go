package staffapi

import (
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/input/inputlimit"
)

// titles are the short names of the kinds. They do not change from one
// occurrence to the next (RFC 9457, 3.1.3).
var titles = map[domain.ErrorKind]string{
	domain.Invalid:     "The input needs a correction",
	domain.Unknown:     "Who is asking is not known",
	domain.Forbidden:   "Not allowed",
	domain.NotFound:    "Not found",
	domain.Conflict:    "In conflict with what is stored",
	domain.Frozen:      "The case is on its way to another balai",
	domain.Waiting:     "It waits in the outbox",
	domain.TooMany:     "Too many requests",
	domain.Unavailable: "Not possible at this moment",
	domain.Unsupported: "Not supported",
	domain.Internal:    "Something went wrong here",
}

// httpKinds name the problems of HTTP itself, by status.
var httpKinds = map[int]string{
	http.StatusBadRequest:            "malformed",
	http.StatusNotFound:              "not-found",
	http.StatusMethodNotAllowed:      "method-not-allowed",
	http.StatusNotAcceptable:         "not-acceptable",
	http.StatusRequestTimeout:        "timeout",
	http.StatusRequestEntityTooLarge: "too-large",
	http.StatusUnsupportedMediaType:  "unsupported-media-type",
	http.StatusUnprocessableEntity:   "invalid",
	http.StatusPreconditionRequired:  "precondition-required",
}

// A Problem is every error this API answers with (RFC 9457).
type Problem struct {
	Type     string         `json:"type" doc:"urn:serasi:problem: and the kind, for programs"`
	Title    string         `json:"title"`
	Status   int            `json:"status"`
	Detail   string         `json:"detail,omitempty" doc:"Words for the person at the screen"`
	Instance string         `json:"instance,omitempty" doc:"Names this request in the node's log"`
	Errors   []ProblemError `json:"errors,omitempty" doc:"The first 100 fields at fault"`
	Current  any            `json:"current,omitempty" doc:"Of a stale edit: what is stored"`
	Yours    any            `json:"yours,omitempty" doc:"Of a stale edit: what you wanted to store"`
	StepUp   bool           `json:"stepUp,omitempty" doc:"To sign in again would lift the refusal"`
	Hint     string         `json:"hint,omitempty" doc:"What is possible instead"`

	headers http.Header
}

// A ProblemError is one field and what is wrong with it.
type ProblemError struct {
	Location string `json:"location" doc:"body, query, path or header, and the field: body.claims[0].value"`
	Message  string `json:"message"`
}

func (p *Problem) Error() string { return p.Detail }

// GetStatus is for huma.
func (p *Problem) GetStatus() int { return p.Status }

// GetHeaders is for huma.
func (p *Problem) GetHeaders() http.Header { return p.headers }

// ContentType is for huma.
func (p *Problem) ContentType(string) string { return problemType }

const problemType = "application/problem+json"

func (p *Problem) with(name, value string) *Problem {
	if p.headers == nil {
		p.headers = http.Header{}
	}
	p.headers.Set(name, value)
	return p
}

// httpProblem makes a problem of HTTP itself.
func httpProblem(status int, detail string, faults ...ProblemError) *Problem {
	kind := httpKinds[status]
	if kind == "" {
		kind = strings.ReplaceAll(strings.ToLower(http.StatusText(status)), " ", "-")
	}
	title := http.StatusText(status)
	if status == http.StatusUnprocessableEntity {
		title = titles[domain.Invalid]
	}
	faults = faults[:min(len(faults), inputlimit.MaxFaults)]
	return &Problem{Type: "urn:serasi:problem:" + kind, Title: title, Status: status, Detail: detail, Errors: faults}
}

func invalid(faults ...ProblemError) *Problem {
	return httpProblem(http.StatusUnprocessableEntity, "some fields need a correction", faults...)
}

// fault is an Invalid problem that names one field.
func fault(location, message string) *Problem { return invalid(ProblemError{location, message}) }

// refuse turns an error into a problem. It notes whether the error was a refusal, because after any other error
// nobody knows what has changed.
func (a *API) refuse(req *request, err error) *Problem {
	p := a.problem(err, req.route.faultLocation())
	req.refused = p.Status != http.StatusInternalServerError
	if !req.refused {
		a.cfg.Log.Error("request failed", "request", req.id, "route", req.route.pattern(), "err", err)
	}
	return p
}

// retryAfter is when a refused caller may try again. The delay after wrong passwords starts there and grows; a
// caller who comes too early is only refused again.
const retryAfter = 5 * time.Second

// problem turns an error into what the caller reads. place is where the fields at fault are: body or query.
func (a *API) problem(err error, place string) *Problem {
	var made *Problem
	if errors.As(err, &made) {
		return made
	}
	kind, words := domain.Explain(err)
	if kind == domain.Internal {
		words = "It has been noted in the log of this node, under the number of this request."
	}
	p := &Problem{
		Type:   "urn:serasi:problem:" + strings.ReplaceAll(string(kind), " ", "-"),
		Title:  titles[kind],
		Status: kind.HTTPStatus(),
		Detail: words,
	}
	for _, f := range domain.FieldErrors(err) {
		p.Errors = append(p.Errors, ProblemError{place + "." + indexed(f.Field), f.Words})
	}
	if both, ok := domain.BothVersions(err); ok {
		p.Current, p.Yours = both.Current, both.Yours
	}
	switch kind {
	case domain.Unknown:
		_ = p.with("WWW-Authenticate", `Bearer realm="serasi", error="invalid_token"`)
	case domain.Forbidden:
		p.StepUp = a.cfg.Access.NeedsStepUp(err)
	case domain.Frozen:
		p.Hint = `add a note, document or consent with "addendum": true; it travels after the file`
	case domain.TooMany, domain.Unavailable:
		_ = p.with("Retry-After", strconv.Itoa(int(retryAfter.Seconds())))
	}
	return p
}

// indexed writes claims.0.value as claims[0].value.
func indexed(field string) string {
	parts := strings.Split(field, ".")
	var b strings.Builder
	for i, part := range parts {
		_, err := strconv.Atoi(part)
		switch {
		case err == nil && i > 0:
			b.WriteString("[" + part + "]")
			continue
		case i > 0:
			b.WriteByte('.')
		}
		b.WriteString(part)
	}
	return b.String()
}

// plainLocation makes the name of a field safe to repeat: a caller may send any name.
func plainLocation(s string) string {
	s = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, s)
	if runes := []rune(s); len(runes) > 120 {
		s = string(runes[:120])
	}
	return s
}
