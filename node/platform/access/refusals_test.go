package access_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

func errorOf2[T, U any](_ T, _ U, err error) error { return err }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// rowsBesideAudit returns all rows but the audit trail, which records refusals too.
func (m *memory) rowsBesideAudit() map[rowKey][]byte {
	m.mu.RLock()
	defer m.mu.RUnlock()
	rows := maps.Clone(m.rows)
	maps.DeleteFunc(rows, func(k rowKey, _ []byte) bool {
		return k.table == table.Audit || k.table == table.AuditByCase || k.id == "audit head"
	})
	return rows
}

// refusals returns a check that an error has a kind, and that no row has changed since this call.
func (h *house) refusals() func(what string, err error, kind domain.ErrorKind) {
	before := h.store.rowsBesideAudit()
	return func(what string, err error, kind domain.ErrorKind) {
		h.t.Helper()
		wants(h.t, what, err, kind)
		if !maps.EqualFunc(before, h.store.rowsBesideAudit(), bytes.Equal) {
			h.t.Fatalf("%s changed a row", what)
		}
	}
}

func (h *house) putRow(t table.Name, owner, id string, row any) {
	h.t.Helper()
	wants(h.t, "store a row", h.store.Update(h.t.Context(), func(tx domain.Tx) error { return tx.Put(t, owner, id, row) }), "")
}

// setField changes one field of a row, without the side effects that would hide a missing check.
func (h *house) setField(t table.Name, id, field string, value any) {
	h.store.change(t, id, func(was []byte) []byte {
		var row map[string]any
		wants(h.t, "read a row", json.Unmarshal(was, &row), "")
		row[field] = value
		return must(json.Marshal(row))
	})
}

func (h *house) loseRow(t table.Name, id string) {
	h.store.change(t, id, func([]byte) []byte { return nil })
}

func (h *house) disable(id domain.UserID) {
	user := must(h.Self(h.t.Context(), domain.Actor{User: id}))
	must(h.Change(h.t.Context(), h.admin, id, user.Version, access.UserPatch{Disabled: new(true)}))
}

func (h *house) withToken(by domain.Actor, scopes ...access.Scope) domain.Actor {
	bearer, _ := h.token(by, scopes...)
	return must(h.Authenticate(h.t.Context(), bearer))
}

type overtakenStore struct {
	domain.Store
	first func()
}

func (s overtakenStore) Update(ctx context.Context, f func(domain.Tx) error) error {
	s.first()
	return s.Store.Update(ctx, f)
}

// overtakenBy returns the same accounts for a call during which other runs, just before the first write.
func (h *house) overtakenBy(other func()) *access.Accounts {
	return must(access.New(access.Config{Store: overtakenStore{h.store, sync.OnceFunc(other)}, Clock: h.clock.now, Cost: quick}))
}

func TestOwnDataNeedsASignIn(t *testing.T) {
	h, ctx, nobody := newHouse(t), t.Context(), domain.Actor{}
	refused := h.refusals()
	refused("the account", errorOf(h.Self(ctx, nobody)), domain.Unknown)
	refused("the alert addresses", errorOf(h.Alerts(ctx, nobody)), domain.Unknown)
	refused("the notices", errorOf(h.Notices(ctx, nobody)), domain.Unknown)
	refused("dropping a notice", h.DropNotice(ctx, nobody, "1"), domain.Unknown)
}

func TestNobodyConfirmsAnAlertThatWasNotSent(t *testing.T) {
	h := newHouse(t)
	must(h.SetAlerts(t.Context(), h.admin, access.AlertAddress{Mail: "sari@example.org", Phone: "081200000000"}))
	refused := h.refusals()
	refused("mail", errorOf(h.ConfirmAlerts(t.Context(), h.admin, access.AlertWays{Mail: true})), domain.Conflict)
	refused("phone", errorOf(h.ConfirmAlerts(t.Context(), h.admin, access.AlertWays{Phone: true})), domain.Conflict)
}

func TestHealthAlertsGoOnlyToThoseWhoMayMonitor(t *testing.T) {
	h := newHouse(t)
	h.Accounts = must(access.New(access.Config{Store: h.store, Clock: h.clock.now, Cost: quick, AlertWays: access.AlertWays{Mail: true}}))
	worker := h.hire("budi", domain.Worker)
	for _, by := range []domain.Actor{worker, h.admin} {
		must(h.SetAlerts(t.Context(), by, access.AlertAddress{Mail: "staf@example.org"}))
	}
	if must(h.Watching(worker.User, "MGL")).Has("MGL") || !must(h.Watching(h.admin.User, "MGL")).Has("MGL") {
		t.Error("the admin must monitor MGL, and the worker must not")
	}
	if got := must(h.WatchRecipients(nil)); len(got) != 1 {
		t.Errorf("recipients: %+v, want only the admin", got)
	}
}

func TestADisabledOrMissingAccountOpensNothing(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	budi := d.signIn("budi", goodPassword)
	bearer, _ := d.token(budi, access.ScopeRead)
	link := must(d.LinkFor(ctx, d.admin, budi.User))

	d.setField(table.Users, string(budi.User), "disabled", true)
	refused := d.refusals()
	refused("its token", errorOf(d.Authenticate(ctx, bearer)), domain.Unknown)
	refused("its session", errorOf2(d.Session(ctx, d.cookie)), domain.Unknown)
	refused("its link", errorOf(d.BehindLink(ctx, link.Code, "")), domain.Forbidden)
	refused("a new link", errorOf(d.LinkFor(ctx, d.admin, budi.User)), domain.Conflict)
	token := access.NewToken{Label: "test", Scopes: []access.Scope{access.ScopeRead}}
	refused("a new token", errorOf2(d.CreateToken(ctx, budi, token)), domain.Unknown)

	d.loseRow(table.Users, string(budi.User))
	refused = d.refusals()
	refused("the token of a missing account", errorOf(d.Authenticate(ctx, bearer)), domain.Unknown)
	refused("the session of a missing account", errorOf2(d.Session(ctx, d.cookie)), domain.Unknown)
}

func TestATokenIsRevokedOnlyByItsWholeID(t *testing.T) {
	h := newHouse(t)
	_, token := h.token(h.admin, access.ScopeRead)
	refused := h.refusals()
	refused("a prefix", h.RevokeToken(t.Context(), h.admin, token.ID[:4]), domain.NotFound)
}

func TestTheFirstAccountIsMadeOnlyOnce(t *testing.T) {
	ctx := t.Context()
	t.Run("by code, then by link", func(t *testing.T) {
		h := emptyHouse(t)
		link := must(h.FirstLink(ctx))
		must(h.ClaimFirst(ctx, must(h.FirstCode(ctx)), "sari", sariPassword))
		wants(t, "the link", errorOf(h.BehindLink(ctx, link.Code, "")), domain.Forbidden)
	})
	t.Run("by link, while the code is used", func(t *testing.T) {
		h := emptyHouse(t)
		h.restart() // without the demand for a second factor
		code, link := must(h.FirstCode(ctx)), must(h.FirstLink(ctx))
		slow := h.overtakenBy(func() {
			claim := access.LinkClaim{Code: link.Code, Login: "sari", Name: "Sari", Password: sariPassword}
			wants(t, "the link", errorOf2(h.ClaimLink(ctx, claim)), "")
		})
		wants(t, "the code", errorOf(slow.ClaimFirst(ctx, code, "agus", goodPassword)), domain.Forbidden)
		if h.store.holds(`"agus"`) {
			t.Error("there is a second account")
		}
	})
}

func TestAWrongFirstCodeCostsNoPasswordHash(t *testing.T) {
	h := emptyHouse(t)
	must(h.FirstCode(t.Context()))
	noHashing, cancel := context.WithCancel(t.Context())
	cancel()
	refused := h.refusals()
	refused("a guess", errorOf(h.ClaimFirst(noHashing, "AAAA", "sari", sariPassword)), domain.Forbidden)
}

func TestAPasswordThatWasChangedMeanwhileStays(t *testing.T) {
	h, ctx := newHouse(t), t.Context()
	budi := h.hire("budi", domain.Worker)
	const late = "sebelas ikan di kolam"
	reset := func() { wants(t, "the reset", h.SetPassword(ctx, h.admin, budi.User, "", sariPassword), "") }
	wants(t, "with the old password", h.overtakenBy(reset).SetPassword(ctx, budi, budi.User, goodPassword, late), domain.Conflict)

	claim := access.LinkClaim{Code: must(h.LinkFor(ctx, h.admin, budi.User)).Code, Password: late}
	wants(t, "with a link", errorOf2(h.overtakenBy(reset).ClaimLink(ctx, claim)), domain.Forbidden)
	h.signIn("budi", sariPassword)
}

func TestOnlyAProperBrowserSecretPassesALockout(t *testing.T) {
	for length, kind := range map[int]domain.ErrorKind{25: domain.TooMany, 26: "", 201: domain.TooMany} {
		h := newHouse(t)
		owner := access.Credentials{Login: "sari", Password: sariPassword, Browser: strings.Repeat("b", length)}
		must(h.SignIn(t.Context(), owner))
		for range 5 {
			wants(t, "a guess", errorOf(h.SignIn(t.Context(), access.Credentials{Login: "sari"})), domain.Unknown)
		}
		wants(t, fmt.Sprintf("a secret of %d characters", length), errorOf(h.SignIn(t.Context(), owner)), kind)
	}
}

func TestASessionKeepsFiftyValues(t *testing.T) {
	d := newDesk(t)
	for i := range 50 {
		wants(t, "a value", d.Put(t.Context(), d.cookie, fmt.Sprint(i), "x"), "")
	}
	refused := d.refusals()
	refused("one more", d.Put(t.Context(), d.cookie, "more", "x"), domain.Invalid)
}

func TestSettingsOutOfBoundsAreRefused(t *testing.T) {
	w := newTwo(t)
	for _, cost := range []access.Cost{
		{Time: 1, Memory: 7, Threads: 1},
		{Time: 1, Memory: 1<<20 + 1, Threads: 1},
		{Time: 1, Memory: 64, Threads: 0},
		{Time: 1, Memory: 64, Threads: 17},
	} {
		if (access.Config{Store: w.store, Cost: cost}).Check() == nil {
			t.Errorf("the cost %+v is accepted", cost)
		}
	}
	var crowd access.Duty
	for i := range 51 {
		id := domain.UserID(fmt.Sprintf("%032x", i))
		w.putRow(table.Users, domain.NodeOwner, string(id), domain.User{ID: id, Roles: []domain.Role{domain.Worker}})
		crowd.Users = append(crowd.Users, id)
	}
	refused := w.refusals()
	refused("51 people on duty", errorOf(w.SetDuty(t.Context(), w.head, crowd)), domain.Invalid)
	twice := access.FactorPolicy{Roles: []domain.Role{domain.Head, domain.Head}}
	refused("a role twice", w.SetFactorPolicy(t.Context(), w.admin, twice), domain.Invalid)
}

func TestPartnerAccountsAreRefusedLikeThoseOfStaff(t *testing.T) {
	h, ctx := newHouse(t), t.Context()
	partners := must(h.ForPartners())
	var user domain.User
	wants(t, "add an account", h.store.Update(ctx, func(tx domain.Tx) (err error) {
		user, err = partners.Add(tx, access.NewUser{Login: "dinsos", Name: "Dinsos"})
		return err
	}), "")
	refused := h.refusals()
	refused("a wrong old password", partners.SetOwnPassword(ctx, domain.Actor{User: user.ID}, "wrong", goodPassword), domain.Invalid)
	refused("a link for a disabled account", h.store.Update(ctx, func(tx domain.Tx) error {
		must(partners.Change(tx, user.ID, access.UserPatch{Disabled: new(true)}))
		return errorOf2(partners.Link(tx, user.ID))
	}), domain.Conflict)

	suspend(h, h.clock.now())
	refused = h.refusals()
	refused("a sign-in after a restore", errorOf2(partners.SignIn(ctx, access.SignIn{Login: "dinsos"})), domain.Forbidden)
}

func TestVerifySaysHowTheAuditTrailIsBroken(t *testing.T) {
	for _, tt := range []struct {
		why    string
		damage func(*house)
	}{
		{"it is missing", func(h *house) { h.loseRow(table.Audit, lineID(2)) }},
		{"it carries another number", func(h *house) { h.setField(table.Audit, lineID(2), "seq", 3) }},
		{"it does not follow the line before", func(h *house) { h.setField(table.Audit, lineID(2), "prev", "00") }},
		{"the head does not match it", func(h *house) { h.setField(table.Settings, "audit head", "count", 2) }},
		{"the head does not match it", func(h *house) { h.setField(table.Settings, "audit head", "hash", "00") }},
	} {
		h := &house{t: t, store: newMemory()}
		record(t, h.store, some(3, "")...)
		tt.damage(h)
		err := errorOf2(access.AuditTrail{}.Verify(h.store, 1))
		if broken, ok := errors.AsType[*access.Broken](err); !ok || broken.Why != tt.why {
			t.Errorf("%v, want %q", err, tt.why)
		}
	}
}

func TestATruncatedPasswordHashIsAFaultOfTheNode(t *testing.T) {
	encoded := func(n int) string { return base64.RawStdEncoding.EncodeToString(make([]byte, n)) }
	for _, saltAndSum := range []string{encoded(8) + "$" + encoded(32), encoded(16) + "$" + encoded(8)} {
		h := newHouse(t)
		h.setField(table.Users, string(h.admin.User), "password", "$argon2id$v=19$m=64,t=1,p=1$"+saltAndSum)
		_, err := h.SignIn(t.Context(), access.Credentials{Login: "sari", Password: sariPassword})
		if err == nil || errors.Is(err, domain.Unknown) {
			t.Errorf("%s: %v, want an internal error", saltAndSum, err)
		}
	}
}
