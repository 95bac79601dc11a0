package tasks_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

// A user has a token for REST, and a browser without script.
type user struct {
	ctx   context.Context
	login string
	balai *nodetest.Balai
	http  *http.Client

	token   string
	renewAt time.Time

	at   *url.URL
	page *html.Node // the element main
}

// user returns the account "login" of SRK, or "login@CODE".
func (w *world) user(name string) *user {
	if w.users[name] == nil {
		login, code, _ := strings.Cut(name, "@")
		u := &user{ctx: w.T.Context(), login: login, balai: w.Of(cmp.Or(code, "SRK")), http: virtual.Client(w.T)}
		u.http.Jar, _ = cookiejar.New(nil) // fails only for options
		w.users[name] = u
	}
	return w.users[name]
}

func (u *user) send(method, path, body string, header http.Header) (*http.Response, string, error) {
	req, err := http.NewRequestWithContext(u.ctx, method, u.balai.URL()+path, strings.NewReader(body))
	if err != nil {
		return nil, "", err
	}
	req.Header = header
	req.Header.Set("Accept-Encoding", "identity") // compressing costs more than drawing
	sender := *u.http
	if strings.HasPrefix(path, client.Prefix) { // REST refuses cookies
		sender.Jar = nil
	}
	resp, err := sender.Do(req)
	if err != nil {
		return nil, "", err
	}
	text, err := io.ReadAll(resp.Body)
	return resp, string(text), errors.Join(err, resp.Body.Close())
}

// call makes a REST call, and returns the version of its answer.
func (u *user) call(method, path, body, version string, into any) (string, error) {
	if time.Now().After(u.renewAt) { // some calls need a recent password
		u.token, u.renewAt = u.balai.SignIn(u.login).Token, time.Now().Add(3*time.Minute)
	}
	header := http.Header{"Authorization": {"Bearer " + u.token}, "Content-Type": {"application/json"}}
	if version != "" {
		header.Set("If-Match", version)
	}
	resp, text, err := u.send(method, client.Prefix+path, body, header)
	if err != nil {
		return "", err
	}
	if resp.StatusCode >= http.StatusBadRequest {
		return "", fmt.Errorf("%s %.500s", resp.Status, text)
	}
	return resp.Header.Get("ETag"), json.Unmarshal([]byte(cmp.Or(text, "null")), into)
}

func (u *user) load(method, path string, fields url.Values) error {
	header := http.Header{"Accept": {"text/html"}, "Content-Type": {"application/x-www-form-urlencoded"}}
	if u.at != nil {
		header.Set("Referer", u.at.String())
	}
	resp, text, err := u.send(method, path, fields.Encode(), header)
	if err != nil || resp.StatusCode == http.StatusNoContent {
		return err
	}
	document, err := html.Parse(strings.NewReader(text))
	if err != nil || dom.Elements(document, "main") == nil {
		return errors.Join(fmt.Errorf("%s is no page", path), err)
	}
	u.at, u.page = resp.Request.URL, dom.Elements(document, "main")[0]
	switch {
	case resp.StatusCode != http.StatusOK:
		return u.explain(errors.New(resp.Status))
	case strings.HasPrefix(u.at.Path, "/masuk"):
		fields := dom.Values(dom.Elements(u.page, "form")[0])
		fields.Set("login", u.login)
		fields.Set("password", nodetest.Password)
		return u.load(http.MethodPost, u.at.Path, fields)
	}
	return nil
}

func (u *user) get(path string) error { return u.load(http.MethodGet, path, nil) }

func (u *user) post(path string, fields url.Values) error {
	if err := u.get("/"); err != nil { // signs in
		return err
	}
	return u.load(http.MethodPost, path, fields)
}

// press follows a link, or sends the form of a button. It types only into fields that the form has.
func (u *user) press(n *html.Node, typed url.Values) error {
	virtual.Sleep(50 * time.Millisecond)
	if n.Data == "a" {
		return u.get(dom.Attr(n, "href"))
	}
	form := dom.Ancestor(n, "form")
	fields := dom.Values(form)
	answerRequired(n, fields)
	for name, values := range typed {
		if err := typeInto(form, fields, name, values); err != nil {
			return u.explain(err)
		}
	}
	if name := dom.Attr(n, "name"); name != "" {
		fields.Add(name, dom.Attr(n, "value"))
	}
	return u.load(http.MethodPost, dom.Attr(form, "action"), fields)
}

// explain adds what the page says and offers.
func (u *user) explain(err error) error {
	var offers []string
	for _, n := range dom.Elements(u.page, "button", "a") {
		if n.Data == "a" && !dom.HasClass(n, "button") {
			continue
		}
		fields := map[string]bool{}
		for _, control := range dom.Controls(dom.Ancestor(n, "form")) {
			fields[dom.Attr(control, "name")] = true
		}
		offers = append(offers, fmt.Sprintf("%.30s: %s %.150s", dom.Text(n), namesOf(n), fmt.Sprint(slices.Sorted(maps.Keys(fields)))))
	}
	says := cmp.Or(dom.Text(dom.WithClass(u.page, "bad")), dom.Text(u.page))
	return fmt.Errorf("%w\nat %s: %.400s\n%s", err, u.at.Path, says, strings.Join(offers[:min(len(offers), 12)], "\n"))
}

// pairsOf reads "a=b c=d+e".
func pairsOf(text string) url.Values {
	values := url.Values{}
	for pair := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(strings.ReplaceAll(pair, "+", " "), "=")
		values.Add(name, value)
	}
	return values
}
