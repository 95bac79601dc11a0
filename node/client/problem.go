package client

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
)

// A Problem is a refusal by the node (RFC 9457). If something else answered, such as a
// proxy, only Status and Body are set.
type Problem struct {
	Type     string          `json:"type"` // urn:serasi:problem: and the kind
	Title    string          `json:"title"`
	Status   int             `json:"status"`
	Detail   string          `json:"detail,omitempty"`   // for the person at the screen
	Instance string          `json:"instance,omitempty"` // names the request in the node's log
	Errors   []FieldError    `json:"errors,omitempty"`
	Current  json.RawMessage `json:"current,omitempty"` // after a stale edit: what is stored
	Yours    json.RawMessage `json:"yours,omitempty"`   // after a stale edit: what the caller sent
	StepUp   bool            `json:"stepUp,omitempty"`  // signing in again would lift the refusal
	Hint     string          `json:"hint,omitempty"`    // what is possible instead

	Body []byte `json:"-"` // the answer as it came
}

// A FieldError says what is wrong with one field, such as body.claims[0].value.
type FieldError struct {
	Location string `json:"location"`
	Message  string `json:"message"`
}

// Error leaves out Current, Yours and Body, which may hold personal data.
func (p *Problem) Error() string {
	text := fmt.Sprintf("%d %s", p.Status, cmp.Or(p.Type, http.StatusText(p.Status)))
	if p.Detail != "" {
		text += ": " + p.Detail
	}
	for _, e := range p.Errors {
		text += "; " + e.Location + ": " + e.Message
	}
	return text
}

// IsStatus reports whether err is a Problem with this HTTP status.
func IsStatus(err error, status int) bool {
	p, ok := errors.AsType[*Problem](err)
	return ok && p.Status == status
}

func readProblem(resp *http.Response) *Problem {
	defer func() { _ = resp.Body.Close() }()
	var p Problem
	body, err := io.ReadAll(io.LimitReader(resp.Body, 1<<20))
	if err != nil || json.Unmarshal(body, &p) != nil {
		p = Problem{}
	}
	p.Status, p.Body = resp.StatusCode, body
	return &p
}
