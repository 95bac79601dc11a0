package alert

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"serasi/node/domain"
)

// A Format says how a gateway wants a message, and how it shows that it took one.
type Format struct {
	Fields  string // name=value&name=value; a value may hold {to}, {digits}, {text}, {language}, {id} and {token}
	Body    string // json or form
	Header  string // Name: value, which holds {token}; sent only if there is a token
	Success string // field=value in a JSON answer, or a text that the answer contains; empty: the status
}

// readyFormats are the values of the setting call-format.
var readyFormats = map[string]Format{
	"serasi": {Fields: "id={id}&to={to}&language={language}&text={text}", Body: "json", Header: "Authorization: Bearer {token}"},
	"fonnte": {Fields: "target={digits}&message={text}&countryCode=62", Body: "form", Header: "Authorization: {token}", Success: "status=true"},
}

// format is the ready format, with what the operator has set over it.
func (s Settings) format() Format {
	ready := readyFormats[cmp.Or(s.Ready, "serasi")]
	return Format{cmp.Or(s.Fields, ready.Fields), cmp.Or(s.Body, ready.Body), cmp.Or(s.Header, ready.Header), cmp.Or(s.Success, ready.Success)}
}

var (
	fieldsForm  = regexp.MustCompile(`^[\w.-]+=([^&{}]|\{(to|digits|text|language|id|token)\})*(&[\w.-]+=([^&{}]|\{(to|digits|text|language|id|token)\})*)*$`)
	headerForm  = regexp.MustCompile(`^[\w-]+: [ -z]*\{token\}[ -z]*$`)
	successForm = regexp.MustCompile(`^([\w.-]+)=(.+)$`)
)

func (s Settings) formatFaults() (c domain.Checker) {
	if _, known := readyFormats[s.Ready]; !known && s.Ready != "" {
		c.Addf("call-format", "must be serasi or fonnte")
		return c
	}
	f := s.format()
	has := func(part string) bool { return strings.Contains(f.Fields, part) }
	if !fieldsForm.MatchString(f.Fields) || !has("{text}") || !has("{to}") && !has("{digits}") {
		c.Addf("call-fields", "must name the number and the text, such as phone={digits}&message={text}")
	}
	if f.Body != "json" && f.Body != "form" {
		c.Addf("call-body", "must be json or form")
	}
	if !headerForm.MatchString(f.Header) {
		c.Addf("call-header", "must be one header with the place of the token, such as X-Api-Key: {token}")
	}
	if s.Gateway != "" && s.TokenFile == "" && (s.Ready == "fonnte" || s.Header != "" || has("{token}")) {
		c.Addf("call-token-file", "is missing")
	}
	return c
}

// body returns m as the gateway wants it.
func (f Format) body(m message, token string) (kind string, body []byte, err error) {
	fill := strings.NewReplacer("{to}", m.To, "{digits}", strings.TrimPrefix(m.To, "+"), "{text}", m.Text,
		"{language}", string(m.Language), "{id}", m.ID, "{token}", token)
	fields, form := map[string]string{}, url.Values{}
	for field := range strings.SplitSeq(f.Fields, "&") {
		name, value, _ := strings.Cut(field, "=")
		fields[name] = fill.Replace(value)
		form.Set(name, fields[name])
	}
	if f.Body == "form" {
		return "application/x-www-form-urlencoded", []byte(form.Encode()), nil
	}
	body, err = json.Marshal(fields)
	return "application/json", body, err
}

// took reports whether an answer with a good status shows that the message was taken. Many gateways
// refuse with status 200, so an answer that plainly says no never counts, even if no sign is set.
func (f Format) took(answer []byte) bool {
	var parsed any
	_ = json.Unmarshal(answer, &parsed) // anything else has no fields
	if sign := successForm.FindStringSubmatch(f.Success); sign != nil && parsed != nil {
		return fieldOf(parsed, sign[1]) == sign[2]
	}
	for _, name := range []string{"status", "success", "ok"} {
		if said := fieldOf(parsed, name); said == "false" || said == "error" || said == "failed" {
			return false
		}
	}
	return bytes.Contains(answer, []byte(f.Success))
}

// fieldOf returns the value at a path of names with dots between them, as text.
func fieldOf(value any, path string) string {
	for name := range strings.SplitSeq(path, ".") {
		object, _ := value.(map[string]any)
		value = object[name]
	}
	return fmt.Sprint(value)
}

const maxAnswer = 64 << 10 // bytes

var errNotTaken = errors.New("the gateway answered, and did not take the message: look at its token, its credit and its sender")

// sendCall posts m to the gateway. It follows no redirect, so the token and the number go only
// where the operator said.
func (c Config) sendCall(ctx context.Context, m message) error {
	token, err := ReadSecret(c.TokenFile)
	if err != nil {
		return errNoSecret
	}
	roots, err := c.Roots()
	if err != nil {
		return errNoRoots
	}
	format := c.format()
	kind, body, err := format.body(m, token)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.Gateway, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", kind)
	if name, value, _ := strings.Cut(format.Header, ": "); token != "" {
		req.Header.Set(name, strings.ReplaceAll(value, "{token}", token))
	}
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DialContext: c.Dial, DisableKeepAlives: true}
	resp, err := transport.RoundTrip(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	answer, err := io.ReadAll(io.LimitReader(resp.Body, maxAnswer))
	switch {
	case resp.StatusCode == http.StatusUnauthorized:
		return signInRefusal(resp.StatusCode)
	case resp.StatusCode/100 != 2:
		return refusal(resp.StatusCode)
	case err == nil && !format.took(answer):
		return errNotTaken
	}
	return err
}
