package access_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// empty is a balai without any account, whose admin IT must have a second factor.
func emptyHouse(t *testing.T) *house {
	t.Helper()
	h := &house{t: t, store: newMemory(), clock: &clock{at: time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)}}
	a, err := access.New(access.Config{Store: h.store, Clock: h.clock.now, Cost: quick, SecondFactor: []domain.Role{domain.AdminIT}, Issuer: "SERASI SRK"})
	if err != nil {
		t.Fatal(err)
	}
	h.Accounts = a
	t.Cleanup(func() {
		if _, _, err := (access.AuditTrail{}).Verify(h.store, 1); err != nil {
			t.Errorf("the trail at the end: %v", err)
		}
	})
	return h
}

func (h *house) behind(code string) access.LinkedAccount {
	h.t.Helper()
	l, err := h.BehindLink(h.t.Context(), code, "10.0.0.1")
	if err != nil {
		h.t.Fatalf("look behind a link: %v", err)
	}
	return l
}

// Nothing uses a link up but a finished account: not looking, not a wrong password,
// not a wrong first code.
func TestFirstAccountByLink(t *testing.T) {
	h, ctx := emptyHouse(t), t.Context()
	older, err := h.FirstLink(ctx)
	if err != nil {
		t.Fatal(err)
	}
	given, err := h.FirstLink(ctx)
	if err != nil || given.Expires.Sub(h.clock.now()) != time.Hour {
		t.Fatalf("%+v, %v", given, err)
	}
	h.behind(older.Code)
	l := h.behind(given.Code)
	if !l.Founds || !l.Demands || l.Kept || !strings.HasPrefix(l.Factor.Address, "otpauth://totp/SERASI%20SRK:admin?secret="+l.Factor.Secret) {
		t.Errorf("behind the link: %+v", l)
	}
	claim := func(login, password, first string) (domain.Actor, access.Admitted, error) {
		return h.ClaimLink(ctx, access.LinkClaim{Code: strings.ToLower(given.Code), Name: "Sari Dewi", Login: login, Password: password, First: first, Via: "web"})
	}
	code := func() string { return codeOf(t, l.Factor.Address, h.clock.now()) }
	for _, in := range [][4]string{ // the last one is the field at fault
		{"x", sariPassword, code(), "login"},
		{"sari", "short", code(), "password"},
		{"sari", "", code(), "password"},
		{"sari", sariPassword, "000000x", "first"},
		{"sari", sariPassword, "", "first"},
	} {
		_, _, err := claim(in[0], in[1], in[2])
		if f := domain.FieldErrors(err); len(f) != 1 || f[0].Field != in[3] {
			t.Errorf("%q: %v", in, err)
		}
	}
	if l = h.behind(given.Code); !l.Kept || l.Login != "sari" || l.Name != "Sari Dewi" {
		t.Errorf("after a wrong code: %+v", l)
	}
	by, out, err := claim("sari", "", code()) // the password is kept
	if err != nil || !by.StepUp || by.Name != "Sari Dewi" || len(out.Recovery) != 10 || !out.User.SecondFactor {
		t.Fatalf("%+v, %+v, %v", by, out, err)
	}
	for _, used := range []string{given.Code, older.Code} {
		_, err = h.BehindLink(ctx, used, "")
		wants(t, "a link after the first account", err, domain.Forbidden)
	}
	_, _, err = claim("dian", sariPassword, code())
	wants(t, "a second account", err, domain.Forbidden)
	_, err = h.FirstLink(ctx)
	wants(t, "a link for a second first account", err, domain.Conflict)
	h.clock.pass(30 * time.Second)
	if _, err := h.SignIn(ctx, access.Credentials{Login: "sari", Password: sariPassword, Code: code()}); err != nil {
		t.Errorf("sign in: %v", err)
	}
	for _, secret := range []string{given.Code, strings.ReplaceAll(given.Code, "-", ""), sariPassword} {
		if h.store.holds(secret) {
			t.Errorf("%q lies in the store in the clear", secret)
		}
	}
}

func TestFirstLinkEnds(t *testing.T) {
	h := emptyHouse(t)
	given, err := h.FirstLink(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	h.clock.pass(time.Hour - time.Second)
	h.behind(given.Code)
	h.clock.pass(time.Second)
	_, err = h.BehindLink(t.Context(), given.Code, "")
	wants(t, "after an hour", err, domain.Forbidden)
}

// Wrong codes wait, and only for where they come from.
func TestLinksAreNotGuessed(t *testing.T) {
	h := emptyHouse(t)
	given, err := h.FirstLink(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	look := func(code, source string) error {
		_, err := h.BehindLink(t.Context(), code, source)
		return err
	}
	for range 5 {
		wants(t, "a guess", look("AAAA-AAAA-AAAA-AAAA", "10.0.0.9"), domain.Forbidden)
	}
	wants(t, "one more", look(given.Code, "10.0.0.9"), domain.TooMany)
	wants(t, "from elsewhere", look(given.Code, "10.0.0.7"), "")
}

// An admin IT gives somebody a link, and never knows their password.
func TestLinkForAColleague(t *testing.T) {
	h, ctx := newHouse(t), t.Context()
	u, err := h.Create(ctx, h.admin, access.NewUser{Login: "wati", Name: "Wati", Roles: []domain.Role{domain.Worker}, Unit: "anak"})
	if err != nil {
		t.Fatal(err)
	}
	first, err := h.LinkFor(ctx, h.admin, u.ID)
	if err != nil {
		t.Fatal(err)
	}
	given, err := h.LinkFor(ctx, h.admin, u.ID)
	if err != nil || given.Expires.Sub(h.clock.now()) != 24*time.Hour {
		t.Fatalf("%+v, %v", given, err)
	}
	_, err = h.BehindLink(ctx, first.Code, "")
	wants(t, "the older link", err, domain.Forbidden)
	if l := h.behind(given.Code); l.Founds || l.Demands || l.Login != "wati" {
		t.Errorf("behind the link: %+v", l)
	}
	by, out, err := h.ClaimLink(ctx, access.LinkClaim{Code: given.Code, Login: "raja", Name: "Raja", Password: goodPassword, Via: "web"})
	if err != nil || by.User != u.ID || by.Name != "Wati" || by.Unit != "anak" || out.Recovery != nil || out.User.SecondFactor {
		t.Fatalf("%+v, %+v, %v", by, out, err)
	}
	wati := h.signIn("wati", goodPassword)
	bearer, _ := h.token(wati, access.ScopeRead)

	_, err = h.LinkFor(ctx, wati, h.admin.User)
	wants(t, "a link from somebody else", err, domain.Forbidden)
	_, err = h.LinkFor(ctx, h.admin, h.admin.User)
	wants(t, "a link for oneself", err, domain.Forbidden)
	_, err = h.LinkFor(ctx, h.admin, "nobody")
	wants(t, "a link for nobody", err, domain.NotFound)

	// A new telephone and a new password: what was open before is closed.
	again, err := h.LinkFor(ctx, h.admin, u.ID)
	if err != nil {
		t.Fatal(err)
	}
	l := h.behind(again.Code)
	if _, err := h.Authenticate(ctx, bearer); err != nil {
		t.Errorf("to give a link ended a token: %v", err)
	}
	_, out, err = h.ClaimLink(ctx, access.LinkClaim{Code: again.Code, Password: "sebelas ikan di kolam", First: codeOf(t, l.Factor.Address, h.clock.now())})
	if err != nil || len(out.Recovery) != 10 {
		t.Fatalf("%+v, %v", out, err)
	}
	_, err = h.Authenticate(ctx, bearer)
	wants(t, "an old token", err, domain.Unknown)

	// A password that the admin IT sets, or a disabled account, ends a link.
	late, err := h.LinkFor(ctx, h.admin, u.ID)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, "set a password", h.SetPassword(ctx, h.admin, u.ID, "", goodPassword), "")
	_, err = h.BehindLink(ctx, late.Code, "")
	wants(t, "a link from before", err, domain.Forbidden)
}

// Whoever finished is signed in with the browser.
func TestLinkEndsSignedIn(t *testing.T) {
	h := emptyHouse(t)
	given, err := h.FirstLink(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s := h.Sessions()
	in := access.LinkClaim{Code: given.Code, Name: "Sari", Login: "sari", Password: sariPassword, First: codeOf(t, h.behind(given.Code).Factor.Address, h.clock.now())}
	cookie, _, err := s.ClaimLink(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	if by, _, err := s.Session(t.Context(), cookie); err != nil || by.Name != "Sari" || len(by.Roles) != 1 || !by.StepUp {
		t.Errorf("%+v, %v", by, err)
	}
}
