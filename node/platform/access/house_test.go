package access_test

import (
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// quick is a cost for tests that are not about cost.
var quick = access.Cost{Time: 1, Memory: 64, Threads: 1}

// clock is set by hand.
type clock struct {
	mu sync.Mutex // guards at
	at time.Time
}

func (c *clock) now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.at
}

func (c *clock) pass(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.at = c.at.Add(d)
}

// house is a balai with an admin IT called sari. When a test ends, its trail
// must add up.
type house struct {
	*access.Accounts
	t     *testing.T
	store *memory
	clock *clock
	admin domain.Actor

	tableHooks feature.TableHookList // of the features that have given out codes
}

const (
	goodPassword = "kuda laut makan pisang"
	sariPassword = "hujan turun di pasar"
)

func newHouse(t *testing.T) *house {
	t.Helper()
	h := &house{t: t, store: newMemory(), clock: &clock{at: time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)}}
	h.restart()
	code, err := h.FirstCode(t.Context())
	if err != nil || code == "" {
		t.Fatalf("first code %q, %v", code, err)
	}
	if _, err := h.ClaimFirst(t.Context(), code, "sari", sariPassword); err != nil {
		t.Fatalf("claim the first account: %v", err)
	}
	h.admin = h.signIn("sari", sariPassword)
	t.Cleanup(func() {
		if _, _, err := (access.AuditTrail{}).Verify(h.store, 1); err != nil {
			t.Errorf("the trail at the end: %v", err)
		}
	})
	return h
}

// restart forgets what is only in memory.
func (h *house) restart() {
	h.t.Helper()
	a, err := access.New(access.Config{
		Store: h.store, Clock: h.clock.now, Cost: quick, Zone: time.FixedZone("WIB", 7*3600),
		TableHooks: func() feature.TableHookList { return h.tableHooks },
	})
	if err != nil {
		h.t.Fatal(err)
	}
	h.Accounts = a
}

// add makes an account with goodPassword.
func (h *house) add(login string, roles ...domain.Role) domain.User {
	h.t.Helper()
	in := access.NewUser{Login: login, Name: "Staf " + login, Roles: roles, Unit: "anak", Password: goodPassword}
	u, err := h.Create(h.t.Context(), h.admin, in)
	if errors.Is(err, domain.Invalid) { // from the first head on some accounts take two people
		in.Password = ""
		_, err = h.Create(h.t.Context(), h.admin, in)
		wants(h.t, "create "+login+" alone", err, domain.Forbidden)
		code := h.confirm()
		if u, err = h.Create(h.t.Context(), h.admin, in); err == nil {
			err = h.claim(u.ID, code)
		}
	}
	if err != nil {
		h.t.Fatalf("create %s: %v", login, err)
	}
	return u
}

// claim sets up an account with goodPassword, behind a link and with the code of who
// confirmed it.
func (h *house) claim(id domain.UserID, code string) error {
	l, err := h.LinkFor(h.t.Context(), h.admin, id)
	if err == nil {
		_, _, err = h.ClaimLink(h.t.Context(), access.LinkClaim{Code: l.Code, Second: code, Password: goodPassword})
	}
	return err
}

// confirm has a second person confirm all that waits for one, and returns the code they
// get with the last.
func (h *house) confirm() (code string) {
	h.t.Helper()
	second := domain.Actor{User: "second", Name: "Orang Kedua", Roles: []domain.Role{domain.Head}, StepUp: true}
	all, err := h.Seconds(h.t.Context(), second)
	for _, s := range all {
		if s.Open(h.clock.now()) && err == nil {
			s, err = h.AnswerSecond(h.t.Context(), second, s.ID, true)
			code = s.Code
		}
	}
	if err != nil {
		h.t.Fatal(err)
	}
	return code
}

// account finds an account by its login.
func (h *house) account(login string) domain.UserID {
	h.t.Helper()
	all, err := h.List(h.admin)
	i := slices.IndexFunc(all, func(u domain.User) bool { return u.Login == login })
	if err != nil || i < 0 {
		h.t.Fatalf("no account %s: %v", login, err)
	}
	return all[i].ID
}

func (h *house) signIn(login, password string) domain.Actor {
	h.t.Helper()
	by, err := h.SignIn(h.t.Context(), access.Credentials{Login: login, Password: password, Via: "cli"})
	if err != nil {
		h.t.Fatalf("sign in: %v", err)
	}
	return by
}

// token makes a token for by.
func (h *house) token(by domain.Actor, scopes ...access.Scope) (string, access.Token) {
	h.t.Helper()
	bearer, tok, err := h.CreateToken(h.t.Context(), by, access.NewToken{Label: "test", Scopes: scopes})
	if err != nil {
		h.t.Fatalf("create token: %v", err)
	}
	return bearer, tok
}

// check asks the authorizer in a view.
func (h *house) check(by domain.Actor, act domain.Action, c *domain.Case) error {
	return h.store.View(func(tx domain.Tx) error { return access.Authorizer{}.Check(tx, by, act, c) })
}

// lines returns the whole trail, newest first.
func (h *house) lines() []domain.AuditEntry {
	h.t.Helper()
	var all []domain.AuditEntry
	for cursor, first := "", true; first || cursor != ""; first = false {
		page, next, err := (access.AuditTrail{}).List(h.store, access.Filter{}, cursor, 100)
		if err != nil {
			h.t.Fatal(err)
		}
		all, cursor = append(all, page...), next
	}
	return all
}

// wants fails unless err is of kind, or nil if kind is "".
func wants(t *testing.T, what string, err error, kind domain.ErrorKind) {
	t.Helper()
	if kind == "" && err == nil || kind != "" && errors.Is(err, kind) {
		return
	}
	t.Errorf("%s: %v, want kind %q", what, err, kind)
}
