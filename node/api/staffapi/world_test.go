package staffapi_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/platform/access"
	"serasi/node/platform/idempotency"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/server/admin"
	"serasi/node/tests/tasktest"
)

var start = time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)

const base = "/api/v1"

// clock is set by hand.
type clock struct {
	mu sync.Mutex // guards both
	at time.Time
	up time.Duration // what really passed
}

func (c *clock) now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.at
}

func (c *clock) pass(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.at, c.up = c.at.Add(d), c.up+d
}

// set moves the hands, and no time passes.
func (c *clock) set(by time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.at = c.at.Add(by)
}

func (c *clock) passed() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.up
}

// world is a node as the API sees it, with one account of each role that tests
// need and a token for each.
type world struct {
	t        testing.TB
	api      *staffapi.API
	store    *domaintest.Store
	clock    *clock
	disk     *disk
	cases    *caseload.Cases
	handoffs *fakeHandoffs
	node     *fakeNode
	admin    *admin.Service // the real permission checks, over node
	accounts accountsPort
	logs     *lockedBuffer
	conf     staffapi.Config

	directory *directory.Directory
	partners  *partner.Register
	letters   *letter.Service
	requests  *publicrequest.Service

	tracingCourier *peerqueue.Courier

	users  map[string]staffapi.User
	tokens map[string]string // by login
}

type lockedBuffer struct {
	mu sync.Mutex // guards b
	b  bytes.Buffer
}

func (l *lockedBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *lockedBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

const password = "kuda laut makan pisang"

var people = map[string]struct {
	role   domain.Role
	scopes []access.Scope
}{
	"budi":  {domain.Worker, []access.Scope{"read", "write", "handoff"}},
	"head":  {domain.Head, []access.Scope{"read", "write", "handoff", "stepup"}},
	"desk":  {domain.FrontDesk, []access.Scope{"read", "write"}},
	"audit": {domain.Auditor, []access.Scope{"read"}},
}

func newWorld(t testing.TB) *world {
	t.Helper()
	w := &world{
		t: t, store: &domaintest.Store{}, clock: &clock{at: start}, node: &fakeNode{ready: true},
		users: map[string]staffapi.User{}, tokens: map[string]string{}, logs: &lockedBuffer{},
	}
	accounts, err := access.New(access.Config{Store: w.store, Clock: w.clock.now, Cost: access.Cost{Time: 1, Memory: 64, Threads: 1}})
	if err != nil {
		t.Fatal(err)
	}
	w.accounts = accountsPort{Accounts: accounts, store: w.store, trail: access.AuditTrail{Clock: w.clock.now}}
	w.disk = &disk{Store: w.store}
	w.cases = w.newCases()
	w.handoffs = &fakeHandoffs{disk: w.disk, cases: w.cases, said: map[string]referral.StepInput{}}
	w.admin = admin.New(admin.Config{
		Allow: w.accounts.Allow, Monitor: w.node, Federation: w.node, Trail: w.node, LogTail: w.node.Tail, WriteBackup: w.node.Backup,
		ClusterHealth: w.node, Backups: w.node, Membership: fakeOwn{w.node},
	})
	w.conf = staffapi.Config{
		Access: w.accounts, Node: w.admin,
		Metrics: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "serasi_up 1\n") }),
		MaxBody: 64 << 10, Version: "1.0", Log: slog.New(slog.NewTextHandler(w.logs, nil)), Clock: w.clock.now,
	}
	w.addCaseworkCalls()
	for _, added := range addedFeatures {
		w.conf.Features = append(w.conf.Features, added.calls(w))
	}
	w.restart()
	w.populate()
	return w
}

// addCaseworkCalls builds the services that share their calls, each after those that it needs.
func (w *world) addCaseworkCalls() {
	w.directory, w.partners = w.partnerServices()
	district := w.newDistrict()
	w.letters = w.newLetters()
	training := w.newTraining()
	workshop := w.newWorkshop()
	reports := newReports(w.t, w.store, w.clock)
	staffAndComplaints := registers.New(reportBase(w.store, w.clock))
	w.requests = w.newRequests()
	counter := w.newCounter()
	w.conf.Imports = newImports(w.t, w)
	proposals := newProposals(w.t, w)
	tasks := tasktest.IndexOver(w.cases)
	w.conf.Features = []staffapi.Calls{
		staffapi.AccountCalls(w.accounts.Accounts, w.accounts.Accounts.Sessions()),
		staffapi.PrivacyCalls(w.cases, w.newPrivacy(), w.admin),
		staffapi.CaseCalls(w.cases, w.conf.Imports, tasks),
		staffapi.FormCalls(w.cases.Forms()),
		staffapi.CounterCalls(counter),
		staffapi.CareCalls(w.cases, w.cases.Forms(), w.cases.Care(), w.letters, tasks),
		staffapi.FamilyCalls(w.cases, w.cases.Care(), w.requests),
		staffapi.DayCalls(tasks),
		staffapi.WorkshopCalls(workshop),
		staffapi.HandoffCalls(w.handoffs, tasks),
		staffapi.DirectoryCalls(w.directory),
		staffapi.PartnerCalls(w.partners, district),
		staffapi.LetterCalls(w.letters, proposals),
		staffapi.MemberCalls(w.admin, w.admin, w.admin),
		staffapi.ReportCalls(reports, staffAndComplaints, w.conf.Imports),
		staffapi.RequestCalls(w.handoffs, w.directory, w.partners, district, staffAndComplaints, w.requests, tasks),
		staffapi.ImportCalls(w.conf.Imports),
		staffapi.TrainingCalls(training),
	}
}

// restart makes a new API on the same store, as a new process does.
func (w *world) restart() {
	w.t.Helper()
	var err error
	began := w.clock.passed()
	w.conf.Replays = idempotency.New(w.store, w.clock.now, func() time.Duration { return w.clock.passed() - began })
	if w.api, err = staffapi.New(w.conf); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) populate() {
	w.t.Helper()
	code, err := w.accounts.FirstCode(w.t.Context())
	if err != nil {
		w.t.Fatal(err)
	}
	admin, err := w.accounts.ClaimFirst(w.t.Context(), code, "sari", password)
	if err != nil {
		w.t.Fatal(err)
	}
	w.users["sari"] = admin
	w.token("sari", "read", "write", "node", "stepup")
	by, err := w.accounts.Authenticate(w.t.Context(), w.tokens["sari"])
	if err != nil {
		w.t.Fatal(err)
	}
	for _, login := range slices.Sorted(maps.Keys(people)) { // budi before the head: then he has emergency access
		p := people[login]
		w.hire(by, login, p.role)
		w.token(login, p.scopes...)
	}
}

// hire makes an account, with a second person if it takes two.
func (w *world) hire(by domain.Actor, login string, role domain.Role) {
	w.t.Helper()
	in := staffapi.NewUser{Login: login, Name: "Orang " + login, Roles: []domain.Role{role}, Unit: "anak", Password: password}
	u, err := w.accounts.CreateUser(w.t.Context(), by, in)
	if errors.Is(err, domain.Invalid) { // its owner has to set it up
		in.Password = ""
		_, err = w.accounts.CreateUser(w.t.Context(), by, in)
		second := domain.Actor{User: "second", Roles: []domain.Role{domain.Head}, StepUp: true}
		all, failed := w.accounts.Seconds(w.t.Context(), second)
		i := slices.IndexFunc(all, func(s access.TwoPersonRequest) bool { return s.Open(w.clock.now()) })
		if failed != nil || i < 0 {
			w.t.Fatalf("%v, %v", err, failed)
		}
		s, failed := w.accounts.AnswerSecond(w.t.Context(), second, all[i].ID, true)
		if failed != nil {
			w.t.Fatal(failed)
		}
		if u, err = w.accounts.CreateUser(w.t.Context(), by, in); err != nil {
			w.t.Fatal(err)
		}
		l, failed := w.accounts.LinkFor(w.t.Context(), by, u.ID)
		if failed != nil {
			w.t.Fatal(failed)
		}
		_, _, err = w.accounts.Accounts.ClaimLink(w.t.Context(), access.LinkClaim{Code: l.Code, Second: s.Code, Password: password})
	}
	if err != nil {
		w.t.Fatal(err)
	}
	w.users[login] = u
}

func (w *world) token(login string, scopes ...access.Scope) string {
	w.t.Helper()
	bearer, _, err := w.accounts.Issue(w.t.Context(), access.SignIn{Login: login, Password: password}, staffapi.NewToken{Label: "test", Scopes: scopes})
	if err != nil {
		w.t.Fatal(err)
	}
	w.tokens[login] = bearer
	return bearer
}

// in is w in a subtest.
func (w *world) in(t testing.TB) *world {
	sub := *w
	sub.t = t
	return &sub
}

// answer is what came back.
type answer struct {
	*httptest.ResponseRecorder
	t testing.TB
}

// into decodes the body.
func (a answer) into(v any) {
	a.t.Helper()
	if err := json.Unmarshal(a.Body.Bytes(), v); err != nil {
		a.t.Fatalf("body %q: %v", a.Body, err)
	}
}

func (a answer) problem() staffapi.Problem {
	a.t.Helper()
	if ct := a.Header().Get("Content-Type"); ct != "application/problem+json" {
		a.t.Fatalf("%d with Content-Type %q: %s", a.Code, ct, a.Body)
	}
	var p staffapi.Problem
	a.into(&p)
	if p.Status != a.Code || !strings.HasPrefix(p.Type, "urn:serasi:problem:") || p.Title == "" || p.Detail == "" || !strings.HasPrefix(p.Instance, "urn:serasi:request:") {
		a.t.Fatalf("an incomplete problem: %s", a.Body)
	}
	return p
}

// want fails unless the status is this one.
func (a answer) want(status int) answer {
	a.t.Helper()
	if a.Code != status {
		a.t.Fatalf("status %d, want %d: %s", a.Code, status, a.Body)
	}
	return a
}

// fault fails unless the answer is a problem that names this place.
func (a answer) fault(location string) {
	a.t.Helper()
	for _, e := range a.problem().Errors {
		if e.Location == location && e.Message != "" {
			return
		}
	}
	a.t.Fatalf("no fault at %s: %s", location, a.Body)
}

type option func(*http.Request)

func header(name, value string) option { return func(r *http.Request) { r.Header.Set(name, value) } }

func ifMatch(v string) option  { return header("If-Match", v) }
func withKey(k string) option  { return header("Idempotency-Key", k) }
func from(addr string) option  { return func(r *http.Request) { r.RemoteAddr = addr } }
func without(h string) option  { return func(r *http.Request) { r.Header.Del(h) } }
func media(ct string) option   { return header("Content-Type", ct) }
func cookie(v string) option   { return header("Cookie", v) }
func bearer(tok string) option { return header("Authorization", "Bearer "+tok) }

// do sends a request as somebody; "" is nobody. body is JSON text or "".
func (w *world) do(login, method, path, body string, options ...option) answer {
	w.t.Helper()
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	if body != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	if login != "" {
		r.Header.Set("Authorization", "Bearer "+w.tokens[login])
	}
	for _, o := range options {
		o(r)
	}
	rec := httptest.NewRecorder()
	w.api.Handler().ServeHTTP(rec, r)
	return answer{rec, w.t}
}

const intake = `{"claims":[{"kind":"name","value":"Siti Rahayu","standing":"stated","source":"nenek"}],"urgency":"24h","basis":"vital interest"}`

// open opens a case as budi and returns its address.
func (w *world) open() string {
	w.t.Helper()
	return w.do("budi", "POST", base+"/cases", intake).want(201).Header().Get("Location")
}
