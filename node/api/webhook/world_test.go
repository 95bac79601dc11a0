package webhook_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/api/webhook"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/featuretest"
)

const hospital, clinic domain.BalaiCode = "M00001", "M00002"

var (
	ctx          = context.Background()
	worker, head = staff(1, domain.Worker), staff(2, domain.Head)

	acceptAndTell = partnerintake.ReferralDecision{Accept: true, Agrees: "person"}
)

func staff(n int, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(fmt.Sprintf("%032d", n)), Roles: []domain.Role{role}, Unit: "lansia"}
}

// world is a balai whose two partners have programs that may hear of changes.
type world struct {
	*webhook.Service
	t        testing.TB
	passed   atomic.Int64
	cfg      webhook.Config
	store    *domaintest.Store
	trail    *trail
	cases    *caseload.Cases
	register *partnerintake.StaffService
	apps     *partnerapp.Service
	agents   map[domain.BalaiCode]partnerintake.Agent
	at       map[domain.BalaiCode]*receiver
	told     []string
}

// index finds nothing.
type index struct{ caseload.Index }

func (index) Load(all iter.Seq[domain.Entry]) error {
	for range all {
	}
	return nil
}

func (index) Put(domain.Entry) error                      { return nil }
func (index) Find(domain.Query) []domain.CaseID           { return nil }
func (index) Doubles(domain.Person, int) []caseload.Match { return nil }

type trail struct {
	mu    sync.Mutex
	lines []domain.AuditEntry
}

func (t *trail) Record(_ domain.Tx, line domain.AuditEntry) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lines = append(t.lines, line)
	return nil
}

func (*trail) OfCase(domain.CaseID, string, int) ([]domain.AuditEntry, string, error) {
	return nil, "", nil
}

// authorizer lets the head keep programs without a second factor.
type authorizer struct{ access.Authorizer }

func (g authorizer) Check(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	if act == partnerapp.Right && by.User == head.User {
		return nil
	}
	return g.Authorizer.Check(tx, by, act, c)
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
	}
	return v
}

func errorOf[T any](_ T, err error) error { return err }

func (w *world) is(want, err error) {
	w.t.Helper()
	if !errors.Is(err, want) {
		w.t.Fatalf("got %v, want %v", err, want)
	}
}

func (w *world) now() time.Time {
	return time.Date(2026, 3, 2, 3, 0, 0, 0, time.UTC).Add(time.Duration(w.passed.Load()))
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, store: &domaintest.Store{}, trail: &trail{}, agents: map[domain.BalaiCode]partnerintake.Agent{}}
	w.at = map[domain.BalaiCode]*receiver{hospital: newReceiver(t), clinic: newReceiver(t)}
	base := featuretest.Base("SRK", w.store, w.now)
	base.Trail, base.Authorizer = w.trail, authorizer{access.Authorizer{Clock: w.now}}
	accounts := must(access.New(access.Config{Store: w.store, Clock: w.now, Cost: access.Cost{Time: 1, Memory: 8, Threads: 1}}))
	for _, a := range []domain.Actor{worker, head} {
		row := map[string]any{"id": a.User, "roles": a.Roles, "unit": a.Unit, "password": "x"}
		w.is(nil, w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Users, "", string(a.User), row) }))
	}
	w.start(base, accounts)
	w.is(nil, w.cases.Rebuild(ctx, nil))
	partners := must(partner.Open(partner.Config{Base: base, Cases: w.cases}))
	for _, name := range []string{"RSUD Contoh", "Klinik Contoh"} {
		code := must(partners.Add(ctx, head, partner.Details{Name: name, Kind: "rumah sakit"})).Code
		must(w.apps.SetTerms(ctx, head, code, partnerapp.AppTerms{Purpose: "rujukan pasien", Scopes: []partnerapp.Scope{partnerapp.Changes}}))
		w.agents[code] = must(w.apps.Admit(must(w.apps.AddToken(ctx, head, code, partnerapp.NewAppToken{})).Tokens[0].Secret)).Agent
	}
	return w
}

// start builds the features anew on the same store, as a node does that has not read its cases yet.
func (w *world) start(base feature.Base, accounts *access.Accounts) {
	blobs := struct{ partner.Blobs }{}
	w.cases = must(caseload.New(caseload.Config{Base: base, Index: index{}, Blobs: blobs}))
	partners := must(partner.Open(partner.Config{Base: base, Cases: w.cases}))
	w.register = must(partnerintake.Open(partnerintake.Config{Base: base, Accounts: accounts, Cases: w.cases, Partners: partners, Blobs: blobs}))
	w.apps = must(partnerapp.New(partnerapp.Config{Base: base, Desk: w.register.Desk()}))
	w.cfg = webhook.Config{
		Base: base, Desk: w.register.Desk(), Callers: w.apps.Callers, Poll: time.Millisecond,
		Line: lineTo(w.at[hospital], w.at[clinic]),
		Notify: func(_ domain.Tx, n access.Notice, to ...domain.UserID) error {
			if slices.Equal(to, []domain.UserID{head.User}) {
				w.told = append(w.told, n.Kind+" "+n.By)
			}
			return nil
		},
	}
	w.Service = must(webhook.New(w.cfg))
}

func (w *world) restart() {
	w.start(w.cfg.Base, must(access.New(access.Config{Store: w.store, Clock: w.now, Cost: access.Cost{Time: 1, Memory: 8, Threads: 1}})))
}

// lineTo can reach these receivers and nothing else, whatever the guard does.
func lineTo(receivers ...*receiver) webhook.Line {
	l := webhook.Line{
		Lookup: func(context.Context, string) ([]netip.Addr, error) { return nil, errors.New("no such name") },
		Source: func(netip.AddrPort) netip.Addr { return netip.Addr{} },
	}
	for _, r := range receivers {
		l.Allowed = append(l.Allowed, r.addr())
	}
	own := slices.Clone(l.Allowed)
	l.Dial = func(ctx context.Context, _ string, to netip.AddrPort) (net.Conn, error) {
		if !slices.Contains(own, to) {
			return nil, errors.New("this test has no such address")
		}
		return new(net.Dialer).DialContext(ctx, "tcp", to.String())
	}
	return l
}

// A call is what a receiver got.
type call struct {
	webhook.Event
	header http.Header
	body   []byte
}

type receiver struct {
	*httptest.Server
	mu     sync.Mutex
	calls  []call
	answer func(http.ResponseWriter, call) // nil: 200
}

func newReceiver(t testing.TB) *receiver {
	r := &receiver{}
	r.Server = httptest.NewServer(r)
	t.Cleanup(r.Close)
	return r
}

func (r *receiver) addr() netip.AddrPort { return netip.MustParseAddrPort(r.Listener.Addr().String()) }

func (r *receiver) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	c := call{header: req.Header}
	c.body, _ = io.ReadAll(req.Body)
	json.Unmarshal(c.body, &c.Event)
	r.mu.Lock()
	r.calls = append(r.calls, c)
	answer := r.answer
	r.mu.Unlock()
	if answer != nil {
		answer(w, c)
	}
}

func (r *receiver) answers(f func(http.ResponseWriter, call)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.answer = f
}

func status(code int) func(http.ResponseWriter, call) {
	return func(w http.ResponseWriter, _ call) { w.WriteHeader(code) }
}

// take returns the calls since it was last asked.
func (r *receiver) take() []call {
	r.mu.Lock()
	defer r.mu.Unlock()
	calls := r.calls
	r.calls = nil
	return calls
}

func (w *world) listen(code domain.BalaiCode) (secret string) {
	return must(w.SetAddress(ctx, head, code, webhook.WebhookAddress{URL: w.at[code].URL + "/serasi"})).Secret
}

func (w *world) refer(code domain.BalaiCode, number string, confidentiality ...domain.ConfidentialityGroup) partnerintake.ID {
	text := partnerintake.ReferralText{Number: number, Name: "Wagiman", Need: "kursi roda", Confidentiality: confidentiality}
	r, _, err := w.register.Desk().HandIn(ctx, w.agents[code], partnerintake.Delivery{ReferralText: text})
	return must(r, err).ID
}

// pass lets time go by, and the node do one round.
func (w *world) pass(d time.Duration) {
	w.t.Helper()
	w.passed.Add(int64(d))
	w.is(nil, w.Look(ctx))
	w.is(nil, w.Send(ctx))
}

func (w *world) feed(code domain.BalaiCode, after string) webhook.Events {
	return must(w.Feed(ctx, w.agents[code], after, 0))
}

func kindsOf(events []webhook.Event) string {
	var kinds []string
	for _, e := range events {
		kinds = append(kinds, strings.TrimPrefix(e.Type, "id.serasi.referral."))
	}
	return strings.Join(kinds, " ")
}

// got fails the test unless the receiver was called with events of these kinds since it was last asked.
func (w *world) got(code domain.BalaiCode, kinds string) (events []webhook.Event) {
	w.t.Helper()
	for _, c := range w.at[code].take() {
		events = append(events, c.Event)
	}
	if got := kindsOf(events); got != kinds {
		w.t.Fatalf("%s got %q, want %q", code, got, kinds)
	}
	return events
}

// edit changes the rows of a case behind the back of all features, as any future use case might.
func edit[T any](w *world, t table.Name, owner string, f func(*T) (id string)) {
	w.is(nil, w.store.Update(ctx, func(tx domain.Tx) error {
		for _, row := range must(stored.As[T](t).Rows(tx, domain.CaseID(owner))) {
			id := f(&row)
			w.is(nil, tx.Put(t, owner, id, row))
		}
		return nil
	}))
}
