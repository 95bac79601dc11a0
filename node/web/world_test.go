package web_test

import (
	"context"
	"crypto/rand"
	"errors"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/exchange"
	"serasi/node/once"
	"serasi/node/waits"
	"serasi/node/web"
	"serasi/node/web/notices"
	"serasi/node/web/trips"
)

var noon = time.Date(2026, 11, 22, 5, 0, 0, 0, time.UTC)

// world is the pages over the real rooms, and a browser.
type world struct {
	*rooms
	door *door
	srv  *httptest.Server
	http *http.Client
}

func newWorld(t *testing.T, change ...func(*web.Config)) *world {
	t.Helper()
	w := &world{
		rooms: newRooms(t),
		door:  &door{who: ani, sessions: map[string]*session{}},
	}
	cfg := web.Config{
		Sessions:    w.door,
		Logins:      w.people.Sessions(),
		Handoffs:    &tray{},
		Console:     newConsole(),
		Imports:     new(exchange.Service), // the tests of whole nodes open its pages
		Proposals:   w.newProposals(),
		News:        news{},
		Cases:       w.load,
		Forms:       w.load.Forms(),
		Care:        w.load.Care(),
		Sections:    []web.Section{trips.Pages(w.newOutreach()), notices.Pages(w.newTracing())},
		Workshop:    w.newWorkshop(),
		Waits:       w.waits,
		People:      w.people,
		Letters:     w.letters,
		Reports:     w.reports,
		Requests:    w.newRequests(),
		Directory:   w.directory,
		Partners:    w.partners,
		District:    w.newDistrict(),
		Allowed:     func(by casework.Actor, act casework.Action) bool { return act == casework.Find && by.User != "" },
		NeedsStepUp: func(err error) bool { return errors.As(err, new(prove)) },
		Once:        once.New(&caseworktest.Store{}, w.clock, nil),
		Balai:       "SRK",
		Name:        "Sentra Terpadu Soeharso",
		Zone:        wib,
		Clock:       w.clock,
	}
	cfg.Counter = w.newCounter(cfg.Requests)
	for _, f := range change {
		f(&cfg)
	}
	site, err := web.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	w.srv = httptest.NewServer(site.Handler())
	t.Cleanup(w.srv.Close)
	t.Cleanup(site.Stop)
	w.newBrowser()
	return w
}

// newStrictWorld is a world in which the permission table decides, and the given actor is
// signed in.
func newStrictWorld(t *testing.T, who casework.Actor, change ...func(*web.Config)) *world {
	t.Helper()
	w := newWorld(t, append(change, func(c *web.Config) { c.Allowed = access.Gate{}.Ever })...)
	w.gate.real = true
	w.signIn()
	w.become(who)
	return w
}

// become gives the open session to somebody else, who has just proved who they are.
func (w *world) become(who casework.Actor) {
	w.door.mu.Lock()
	defer w.door.mu.Unlock()
	w.door.who = who
	for _, s := range w.door.sessions {
		s.proven = true
	}
}

// see fails the test for each text that a page lacks.
func (w *world) see(a answer, texts ...string) {
	w.t.Helper()
	for _, text := range texts {
		if !a.has(text) {
			w.t.Errorf("%s (%d) lacks %q:\n%s", a.Request.URL.Path, a.StatusCode, text, between(a.body, "<main", "</main>"))
		}
	}
}

// next follows the link to the next page of a list.
func (w *world) next(a answer) answer {
	w.t.Helper()
	link := regexp.MustCompile(`href="([^"]*dari=[^"]*)"`).FindStringSubmatch(a.body)
	if link == nil {
		w.t.Fatalf("%s has no next page", a.Request.URL)
	}
	return w.get(html.UnescapeString(link[1]))
}

// newBrowser forgets all cookies.
func (w *world) newBrowser() {
	jar, err := cookiejar.New(nil)
	if err != nil {
		w.t.Fatal(err)
	}
	w.http = &http.Client{Jar: jar}
}

// answer is a page as it came.
type answer struct {
	*http.Response
	body string
}

func (a answer) has(s string) bool { return strings.Contains(a.body, s) }

func (w *world) do(req *http.Request) answer {
	w.t.Helper()
	resp, err := w.http.Do(req)
	if err != nil {
		w.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		w.t.Fatal(err)
	}
	return answer{resp, string(b)}
}

func (w *world) get(path string) answer {
	w.t.Helper()
	req, err := http.NewRequestWithContext(w.t.Context(), http.MethodGet, w.srv.URL+path, nil)
	if err != nil {
		w.t.Fatal(err)
	}
	return w.do(req)
}

func (w *world) request(path string, fields url.Values) *http.Request {
	w.t.Helper()
	req, err := http.NewRequestWithContext(w.t.Context(), http.MethodPost, w.srv.URL+path, strings.NewReader(fields.Encode()))
	if err != nil {
		w.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Referer", w.srv.URL+path)
	return req
}

func (w *world) post(path string, pairs ...string) answer {
	w.t.Helper()
	fields := url.Values{}
	for i := 0; i+1 < len(pairs); i += 2 {
		fields.Add(pairs[i], pairs[i+1])
	}
	return w.do(w.request(path, fields))
}

func (w *world) signIn() {
	w.t.Helper()
	if a := w.post("/masuk", "login", "ani", "password", "benar"); a.Request.URL.Path != "/" || a.StatusCode != http.StatusOK {
		w.t.Fatalf("signing in led to %s, %d", a.Request.URL.Path, a.StatusCode)
	}
}

// prove answers the page that asked last for the password.
func (w *world) prove(password string) answer {
	w.t.Helper()
	number := ""
	for _, d := range w.drafts() {
		if n, ok := strings.CutPrefix(d.Form, "_maksud"); ok {
			number = n
		}
	}
	return w.post("/masuk/ulang", "untuk", number, "password", password)
}

// drafts are those of whoever signs in, without their fields.
func (w *world) drafts() []caseload.Draft {
	all, err := w.load.Drafts(w.t.Context(), w.door.who)
	w.ok(err)
	return all
}

func (w *world) draft(form string, id casework.CaseID) caseload.Draft {
	d, err := w.load.Draft(w.t.Context(), w.door.who, form, id)
	w.ok(err)
	return d
}

// english sets the language of the browser.
func (w *world) english() {
	w.t.Helper()
	w.post("/tampilan", "lang", "en")
}

type prove struct{ error }

// door lets ani in.
type door struct {
	mu       sync.Mutex // guards who and sessions
	who      casework.Actor
	sessions map[string]*session
	first    error
	look     casework.Display // of ani's account
}

type session struct {
	kept   map[string]string
	locked bool
	proven bool
}

func (d *door) SignIn(_ context.Context, in access.SignIn) (string, access.Session, error) {
	if in.Login != "ani" || in.Password != "benar" {
		return "", access.Session{}, casework.Unknown.Because("the login, the password or the code is wrong")
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	cookie := rand.Text()
	d.sessions[cookie] = &session{kept: map[string]string{}}
	return cookie, access.Session{User: d.who.User, Name: d.who.Name}, nil
}

func (d *door) Session(_ context.Context, cookie string) (casework.Actor, access.Session, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.sessions[cookie]
	switch {
	case s == nil:
		return casework.Actor{}, access.Session{}, casework.Unknown.Because("your session has ended; sign in again")
	case s.locked:
		return casework.Actor{}, access.Session{User: d.who.User, Name: d.who.Name, Locked: true}, nil
	}
	by := d.who
	by.StepUp = s.proven
	return by, access.Session{User: d.who.User, Name: d.who.Name, Display: d.look}, nil
}

func (d *door) KeepDisplay(_ context.Context, _ casework.Actor, look casework.Display) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.look = look
	return nil
}

func (d *door) with(cookie string, f func(*session)) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.sessions[cookie]
	if s == nil {
		return casework.Unknown.Because("your session has ended; sign in again")
	}
	f(s)
	return nil
}

func (d *door) StepUp(_ context.Context, cookie string, in access.SignIn) error {
	if in.Password != "benar" {
		return casework.Unknown.Because("the login, the password or the code is wrong")
	}
	return d.with(cookie, func(s *session) { s.locked, s.proven = false, true })
}

func (d *door) SignOut(_ context.Context, cookie string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.sessions, cookie)
	return nil
}

func (d *door) Lock(_ context.Context, cookie string) error {
	return d.with(cookie, func(s *session) { s.locked, s.proven = true, false })
}

func (d *door) ClaimFirst(context.Context, string, string, string) error { return d.first }

func (d *door) BehindLink(context.Context, string, string) (access.LinkedAccount, error) {
	return access.LinkedAccount{}, casework.Forbidden.Because("this link is wrong, too old, or was used; ask for a new one")
}

func (d *door) ClaimLink(context.Context, access.LinkClaim) (string, access.Admitted, error) {
	return "", access.Admitted{}, casework.Forbidden.Because("this link is wrong, too old, or was used; ask for a new one")
}

func (d *door) Put(_ context.Context, cookie, key, value string) error {
	return d.with(cookie, func(s *session) { s.kept[key] = value })
}

func (d *door) Pop(_ context.Context, cookie, key string) (value string, err error) {
	err = d.with(cookie, func(s *session) {
		value = s.kept[key]
		delete(s.kept, key)
	})
	return value, err
}

// news has one handoff waiting, and then nothing more.
type news struct{}

func (news) Now(context.Context, casework.Actor) (waits.News, error) {
	return waits.News{Mark: 2, Inbox: 1}, nil
}

func (news) Watch(ctx context.Context, _ casework.Actor, after uint64) (waits.News, error) {
	if after == 2 {
		<-ctx.Done()
		return waits.News{}, ctx.Err()
	}
	return waits.News{Mark: 2, Inbox: 1}, nil
}
