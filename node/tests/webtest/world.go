package webtest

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

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
	"serasi/node/platform/idempotency"
	"serasi/node/web"
	"serasi/node/web/care/outreachui"
	"serasi/node/web/cases/familytracingui"
)

var Noon = time.Date(2026, 11, 22, 5, 0, 0, 0, time.UTC)

// World is the pages over the real features, and a browser.
type World struct {
	*Services
	Sessions *FakeSessions
	Server   *httptest.Server
	Client   *http.Client
}

func New(t *testing.T, change ...func(*Config)) *World {
	t.Helper()
	w := &World{
		Services: NewServices(t),
		Sessions: &FakeSessions{who: Ani, Sessions: map[string]*Session{}},
	}
	cfg := Config{
		Config: web.Config{
			Sessions: w.Sessions,
			News:     news{},
			Cases:    w.Cases,
			Sections: []web.Section{
				outreachui.Pages(outreachui.Deps{Outreach: w.NewOutreach()}),
				familytracingui.Pages(familytracingui.Deps{Tracing: w.newTracing()}),
			},
			People:      w.Accounts,
			Allowed:     func(by domain.Actor, act domain.Action) bool { return act == domain.Find && by.User != "" },
			NeedsStepUp: func(err error) bool { return errors.As(err, new(stepUpError)) },
			Once:        idempotency.New(&domaintest.Store{}, w.Clock, nil),
			Balai:       "SRK",
			Names:       w.Directory.Names(),
			Zone:        WIB,
			Clock:       w.Clock,

			OtherMembers: w.Directory.OtherMembers,
		},
		Tasks:     w.TaskIndex,
		Imports:   w.NewImports(),
		Workshop:  w.newWorkshop(),
		Logins:    w.Accounts.Sessions(),
		Privacy:   w.Privacy,
		Handoffs:  &FakeHandoffs{},
		Console:   NewConsole(),
		Proposals: w.newProposals(),
		Forms:     w.Cases.Forms(),
		Care:      w.Cases.Care(),
		Letters:   w.Letters,
		Reports:   w.Reports,
		Registers: w.Registers,
		Lists:     w.Lists,
		Requests:  w.newRequests(),
		Directory: w.Directory,
		Partners:  w.Partners,
		District:  w.newDistrict(),
	}
	cfg.Counter = w.newCounter(cfg.Requests)
	for _, f := range change {
		f(&cfg)
	}
	site, err := cfg.Site()
	if err != nil {
		t.Fatal(err)
	}
	w.Server = httptest.NewServer(site.Handler())
	t.Cleanup(w.Server.Close)
	t.Cleanup(site.Stop)
	w.NewBrowser()
	return w
}

// NewStrict is a world whose pages offer what the permission table allows, and the given actor is signed in.
func NewStrict(t *testing.T, who domain.Actor, change ...func(*Config)) *World {
	t.Helper()
	w := New(t, append(change, func(c *Config) { c.Allowed = access.Authorizer{}.Ever })...)
	w.SignIn()
	w.Become(who)
	return w
}

// Become gives the open session to somebody else, who has just proved who they are.
func (w *World) Become(who domain.Actor) {
	w.Sessions.mu.Lock()
	defer w.Sessions.mu.Unlock()
	w.Sessions.who = who
	for _, s := range w.Sessions.Sessions {
		s.proven = true
	}
}

// See fails the test for each text that a page lacks.
func (w *World) See(a Answer, texts ...string) {
	w.T.Helper()
	for _, text := range texts {
		if !a.Has(text) {
			w.T.Errorf("%s (%d) lacks %q:\n%s", a.Request.URL.Path, a.StatusCode, text, Between(a.HTML, "<main", "</main>"))
		}
	}
}

// Next follows the link to the next page of a list.
func (w *World) Next(a Answer) Answer {
	w.T.Helper()
	link := regexp.MustCompile(`href="([^"]*dari=[^"]*)"`).FindStringSubmatch(a.HTML)
	if link == nil {
		w.T.Fatalf("%s has no next page", a.Request.URL)
	}
	return w.Get(html.UnescapeString(link[1]))
}

// NewBrowser forgets all cookies.
func (w *World) NewBrowser() {
	jar, err := cookiejar.New(nil)
	if err != nil {
		w.T.Fatal(err)
	}
	w.Client = &http.Client{Jar: jar}
}

// Answer is a page as it came.
type Answer struct {
	*http.Response
	HTML string
}

var formNumber = regexp.MustCompile(`name="_nomor" value="[^"]*"`)

// Has reports whether the page contains s. A short text such as "ARV" does not count inside the random
// number of a form or of the request, where it occurs by chance.
func (a Answer) Has(s string) bool {
	const short = 5
	if len(s) > short {
		return strings.Contains(a.HTML, s)
	}
	page := formNumber.ReplaceAllString(a.HTML, "")
	if a.Response != nil {
		page = strings.ReplaceAll(page, a.Header.Get("X-Request-Id"), "")
	}
	return strings.Contains(page, s)
}

func (w *World) Do(req *http.Request) Answer {
	w.T.Helper()
	resp, err := w.Client.Do(req)
	if err != nil {
		w.T.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		w.T.Fatal(err)
	}
	return Answer{resp, string(b)}
}

func (w *World) Get(path string) Answer {
	w.T.Helper()
	req, err := http.NewRequestWithContext(w.T.Context(), http.MethodGet, w.Server.URL+path, nil)
	if err != nil {
		w.T.Fatal(err)
	}
	return w.Do(req)
}

func (w *World) Request(path string, fields url.Values) *http.Request {
	w.T.Helper()
	req, err := http.NewRequestWithContext(w.T.Context(), http.MethodPost, w.Server.URL+path, strings.NewReader(fields.Encode()))
	if err != nil {
		w.T.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Referer", w.Server.URL+path)
	return req
}

func (w *World) Post(path string, pairs ...string) Answer {
	w.T.Helper()
	fields := url.Values{}
	for i := 0; i+1 < len(pairs); i += 2 {
		fields.Add(pairs[i], pairs[i+1])
	}
	return w.Do(w.Request(path, fields))
}

func (w *World) SignIn() {
	w.T.Helper()
	if a := w.Post("/masuk", "login", "ani", "password", "benar"); a.Request.URL.Path != "/" || a.StatusCode != http.StatusOK {
		w.T.Fatalf("signing in led to %s, %d", a.Request.URL.Path, a.StatusCode)
	}
}

// Prove answers the page that asked last for the password.
func (w *World) Prove(password string) Answer {
	w.T.Helper()
	number := ""
	for _, d := range w.Drafts() {
		if n, ok := strings.CutPrefix(d.Form, "_maksud"); ok {
			number = n
		}
	}
	return w.Post("/masuk/ulang", "untuk", number, "password", password)
}

// Drafts are those of whoever signs in, without their fields.
func (w *World) Drafts() []caseload.Draft {
	all, err := w.Cases.Drafts().List(w.T.Context(), w.Sessions.who)
	w.OK(err)
	return all
}

func (w *World) Draft(form string, id domain.CaseID) caseload.Draft {
	d, err := w.Cases.Drafts().Get(w.T.Context(), w.Sessions.who, form, id)
	w.OK(err)
	return d
}

// English sets the language of the browser.
func (w *World) English() {
	w.T.Helper()
	w.Post("/tampilan", "lang", "en")
}

type stepUpError struct{ error }

// ErrStepUp is a refusal that makes the pages ask for the password again.
var ErrStepUp error = stepUpError{domain.Forbidden.Because("sign in again to confirm this")}

// FakeSessions lets ani in.
type FakeSessions struct {
	mu       sync.Mutex // guards who and sessions
	who      domain.Actor
	Sessions map[string]*Session
	First    error
	Look     domain.Display // of ani's account
}

type Session struct {
	Kept   map[string]string
	locked bool
	proven bool
}

func (d *FakeSessions) SignIn(_ context.Context, in access.SignIn) (string, access.Session, error) {
	if in.Login != "ani" || in.Password != "benar" {
		return "", access.Session{}, domain.Unknown.Because("the login, the password or the code is wrong")
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	cookie := rand.Text()
	d.Sessions[cookie] = &Session{Kept: map[string]string{}}
	return cookie, access.Session{User: d.who.User, Name: d.who.Name}, nil
}

func (d *FakeSessions) Session(_ context.Context, cookie string) (domain.Actor, access.Session, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.Sessions[cookie]
	switch {
	case s == nil:
		return domain.Actor{}, access.Session{}, domain.Unknown.Because("your session has ended; sign in again")
	case s.locked:
		return domain.Actor{}, access.Session{User: d.who.User, Name: d.who.Name, Locked: true}, nil
	}
	by := d.who
	by.StepUp = s.proven
	return by, access.Session{User: d.who.User, Name: d.who.Name, Display: d.Look}, nil
}

func (d *FakeSessions) KeepDisplay(_ context.Context, _ domain.Actor, look domain.Display) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.Look = look
	return nil
}

func (d *FakeSessions) with(cookie string, f func(*Session)) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.Sessions[cookie]
	if s == nil {
		return domain.Unknown.Because("your session has ended; sign in again")
	}
	f(s)
	return nil
}

func (d *FakeSessions) StepUp(_ context.Context, cookie string, in access.SignIn) error {
	if in.Password != "benar" {
		return domain.Unknown.Because("the login, the password or the code is wrong")
	}
	return d.with(cookie, func(s *Session) { s.locked, s.proven = false, true })
}

func (d *FakeSessions) SignOut(_ context.Context, cookie string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.Sessions, cookie)
	return nil
}

func (d *FakeSessions) Lock(_ context.Context, cookie string) error {
	return d.with(cookie, func(s *Session) { s.locked, s.proven = true, false })
}

func (d *FakeSessions) ClaimFirst(context.Context, string, string, string) error { return d.First }

func (d *FakeSessions) BehindLink(context.Context, string, string) (access.LinkedAccount, error) {
	return access.LinkedAccount{}, domain.Forbidden.Because("this link is wrong, too old, or was used; ask for a new one")
}

func (d *FakeSessions) ClaimLink(context.Context, access.LinkClaim) (string, access.Admitted, error) {
	return "", access.Admitted{}, domain.Forbidden.Because("this link is wrong, too old, or was used; ask for a new one")
}

func (d *FakeSessions) Put(_ context.Context, cookie, key, value string) error {
	return d.with(cookie, func(s *Session) { s.Kept[key] = value })
}

func (d *FakeSessions) Get(_ context.Context, cookie, key string) (value string, err error) {
	err = d.with(cookie, func(s *Session) { value = s.Kept[key] })
	return value, err
}

func (d *FakeSessions) Pop(_ context.Context, cookie, key string) (value string, err error) {
	err = d.with(cookie, func(s *Session) {
		value = s.Kept[key]
		delete(s.Kept, key)
	})
	return value, err
}

// news has one handoff waiting, and then nothing more.
type news struct{}

func (news) Now(context.Context, domain.Actor) (web.Update, error) {
	return web.Update{Mark: 2, Inbox: 1}, nil
}

func (news) Watch(ctx context.Context, _ domain.Actor, after uint64) (web.Update, error) {
	if after == 2 {
		<-ctx.Done()
		return web.Update{}, ctx.Err()
	}
	return web.Update{Mark: 2, Inbox: 1}, nil
}

// PutInBatch is Put, because these sessions make no commits.
func (d *FakeSessions) PutInBatch(ctx context.Context, cookie, key, value string) error {
	return d.Put(ctx, cookie, key, value)
}
