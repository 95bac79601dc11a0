package access_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// two is a house with a head, and with what takes two people there.
type two struct {
	*house
	head       domain.Actor
	wati, tuti domain.User // a worker, and a supervisor
}

func newTwo(t *testing.T) *two {
	t.Helper()
	h := newHouse(t)
	w := &two{house: h, wati: h.add("wati", domain.Worker), tuti: h.add("tuti", domain.Supervisor)}
	h.add("kepala", domain.Head) // the first one
	w.head = h.signIn("kepala", goodPassword)
	return w
}

// deeds are all that one admin IT may not do alone.
func (w *two) deeds() map[string]func(context.Context, domain.Actor) error {
	role := func(login string, r domain.Role) func(context.Context, domain.Actor) error {
		return func(ctx context.Context, by domain.Actor) error {
			_, err := w.Create(ctx, by, access.NewUser{Login: login, Name: "Baru", Roles: []domain.Role{r}})
			return err
		}
	}
	heads := []domain.Role{domain.Head}
	return map[string]func(context.Context, domain.Actor) error{
		"a second head": role("dua", domain.Head), "a supervisor": role("tiga", domain.Supervisor), "an admin IT": role("empat", domain.AdminIT), "a DPO": role("lima", domain.DPO),
		"the role of a head": func(ctx context.Context, by domain.Actor) error {
			u, err := w.Self(ctx, domain.Actor{User: w.wati.ID})
			if err == nil {
				_, err = w.Change(ctx, by, u.ID, u.Version, access.UserPatch{Roles: &heads})
			}
			return err
		},
		"another unit to supervise": func(ctx context.Context, by domain.Actor) error {
			unit := "lansia"
			_, err := w.Change(ctx, by, w.tuti.ID, w.tuti.Version, access.UserPatch{Unit: &unit})
			return err
		},
		"an account that was closed": func(ctx context.Context, by domain.Actor) error {
			u, err := w.Self(ctx, domain.Actor{User: w.tuti.ID})
			if yes := true; err == nil && u.Version == 1 {
				u, err = w.Change(ctx, w.admin, u.ID, u.Version, access.UserPatch{Disabled: &yes})
			}
			if no := false; err == nil {
				_, err = w.Change(ctx, by, u.ID, u.Version, access.UserPatch{Disabled: &no})
			}
			return err
		},
		"a second factor": func(ctx context.Context, by domain.Actor) error { return w.DropSecondFactor(ctx, by, w.wati.ID) },
		"a link": func(ctx context.Context, by domain.Actor) error {
			_, err := w.LinkFor(ctx, by, w.wati.ID)
			return err
		},
		"a key": func(ctx context.Context, by domain.Actor) error {
			return w.ByTwo(ctx, by, access.TwoPersonRequest{Act: access.SecondKey, About: "age1"}, func(*domain.GuardedTx) error { return nil })
		},
	}
}

func TestNobodyOpensEverythingAlone(t *testing.T) {
	for name := range (&two{}).deeds() {
		t.Run(name, func(t *testing.T) {
			w, ctx := newTwo(t), t.Context()
			do, stale := w.deeds()[name], w.admin
			stale.StepUp = false
			if err := do(ctx, stale); !access.NeedsStepUp(err) {
				t.Errorf("without a fresh proof: %v", err)
			}
			wants(t, "alone", do(ctx, w.admin), domain.Forbidden)
			wants(t, "alone, again", do(ctx, w.admin), domain.Forbidden)
			all, err := w.Seconds(ctx, w.head)
			if err != nil || len(all) != 1 || !all[0].Open(w.clock.now()) {
				t.Fatalf("the head sees %+v, %v", all, err)
			}
			_, err = w.AnswerSecond(ctx, w.admin, all[0].ID, true)
			wants(t, "to confirm oneself", err, domain.Forbidden)
			_, err = w.AnswerSecond(ctx, w.signIn("wati", goodPassword), all[0].ID, true)
			wants(t, "a worker confirms", err, domain.Forbidden)
			_, err = w.AnswerSecond(ctx, w.head, all[0].ID, true)
			wants(t, "the head confirms", err, "")
			if lines := w.lines(); lines[0].Act != "confirm" || !strings.Contains(lines[0].Why, all[0].Act) {
				t.Errorf("the trail says %+v", lines[0])
			}
			wants(t, "by two", do(ctx, w.admin), "")
			if name != "a link" && name != "a key" && name != "a second factor" {
				return // it is there now
			}
			wants(t, "once more", do(ctx, w.admin), domain.Forbidden)
			all, err = w.Seconds(ctx, w.head)
			i := slices.IndexFunc(all, func(s access.TwoPersonRequest) bool { return s.Open(w.clock.now()) })
			if err != nil || i < 0 {
				t.Fatalf("nothing waits: %+v, %v", all, err)
			}
			_, err = w.AnswerSecond(ctx, w.head, all[i].ID, false)
			wants(t, "refuse", err, "")
			_, err = w.AnswerSecond(ctx, w.head, all[i].ID, true)
			wants(t, "confirm what was refused", err, domain.Conflict)
		})
	}
}

// Whoever reads no case of others is hired by one admin IT, and their first password is theirs.
func TestWhatOneAdminDoesAlone(t *testing.T) {
	w := newTwo(t)
	ctx := t.Context()
	u, err := w.Create(ctx, w.admin, access.NewUser{Login: "budi", Name: "Budi", Roles: []domain.Role{domain.Worker}})
	wants(t, "an account", err, "")
	_, err = w.LinkFor(ctx, w.admin, u.ID)
	wants(t, "its first link", err, "")
	wants(t, "its first password", w.SetPassword(ctx, w.admin, u.ID, "", goodPassword), "")
	wants(t, "its second password", w.SetPassword(ctx, w.admin, u.ID, "", "sepeda biru di kebun"), domain.Forbidden)
}

// confirmed has by confirm what waits, and returns it with the code that by gets.
func (w *two) confirmed(by domain.Actor) access.TwoPersonRequest {
	w.t.Helper()
	all, err := w.Seconds(w.t.Context(), by)
	i := slices.IndexFunc(all, func(s access.TwoPersonRequest) bool { return s.Open(w.clock.now()) })
	if err != nil || i < 0 {
		w.t.Fatalf("nothing waits: %+v, %v", all, err)
	}
	s, err := w.AnswerSecond(w.t.Context(), by, all[i].ID, true)
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

// sees reports whether by finds a code among what was confirmed.
func (w *two) sees(by domain.Actor, code string) bool {
	w.t.Helper()
	all, err := w.Seconds(w.t.Context(), by)
	if err != nil {
		w.t.Fatal(err)
	}
	return slices.ContainsFunc(all, func(s access.TwoPersonRequest) bool { return s.Code == code })
}

// Neither who asks nor who confirms opens an account alone that reads the cases of
// others: one has a link, the other a code, and its owner needs both.
func TestTwoHalvesOpenAnAccount(t *testing.T) {
	heads, yes, no := []domain.Role{domain.Head}, true, false
	change := func(w *two, u domain.User, version uint64, p access.UserPatch) (domain.UserID, error) {
		_, err := w.Change(w.t.Context(), w.admin, u.ID, version, p)
		return u.ID, err
	}
	for name, do := range map[string]func(w *two) (domain.UserID, error){
		"a new head": func(w *two) (domain.UserID, error) {
			u, err := w.Create(w.t.Context(), w.admin, access.NewUser{Login: "dua", Name: "Dua", Roles: heads})
			return u.ID, err
		},
		"a worker becomes head": func(w *two) (domain.UserID, error) { return change(w, w.wati, 1, access.UserPatch{Roles: &heads}) },
		"a closed account becomes head, and is in use again": func(w *two) (domain.UserID, error) {
			_, _ = change(w, w.wati, 1, access.UserPatch{Roles: &heads, Disabled: &yes})
			return change(w, w.wati, 2, access.UserPatch{Disabled: &no})
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, ctx := newTwo(t), t.Context()
			w.add("agus", domain.AdminIT)
			agus := w.signIn("agus", goodPassword)
			_, err := do(w)
			wants(t, "alone", err, domain.Forbidden)
			s := w.confirmed(agus)
			id, err := do(w)
			wants(t, "by two", err, "")

			if w.sees(w.admin, s.Code) || !w.sees(agus, s.Code) {
				t.Error("the code is for who confirmed, and for nobody else")
			}
			if id == w.wati.ID {
				_, err := w.SignIn(ctx, access.Credentials{Login: "wati", Password: goodPassword})
				wants(t, "a password that the admin IT knows", err, domain.Unknown)
			}
			wants(t, "a password by the admin IT", w.SetPassword(ctx, w.admin, id, "", goodPassword), domain.Forbidden)
			_, err = w.LinkFor(ctx, agus, id)
			wants(t, "a link for who has the code", err, domain.Forbidden)
			l, err := w.LinkFor(ctx, w.admin, id)
			if err != nil || l.Second != "Staf agus" || w.behind(l.Code).Second != l.Second {
				t.Fatalf("the link does not say who has the code: %+v, %v", l, err)
			}
			w.halves(l.Code, s.Code, id)
			if w.sees(agus, s.Code) {
				t.Error("the code is kept")
			}
		})
	}
}

// halves sets an account up with a link and a code, after it tried to with one of them.
func (w *two) halves(link, code string, id domain.UserID) {
	w.t.Helper()
	claim := func(link, code string) error {
		_, done, err := w.ClaimLink(w.t.Context(), access.LinkClaim{Code: link, Second: code, Password: "sebelas ikan di kolam"})
		if err == nil && done.User.ID != id {
			w.t.Errorf("it opened another account: %+v", done)
		}
		return err
	}
	for _, wrong := range []string{"", "AAAA-AAAA-AAAA-AAAA", link} {
		if f := domain.FieldErrors(claim(link, wrong)); len(f) != 1 || f[0].Field != "second" {
			w.t.Errorf("with the link and %q: %v", wrong, f)
		}
	}
	wants(w.t, "with the code alone", claim(code, code), domain.Forbidden)
	wants(w.t, "with both", claim(link, strings.ToLower(code)), "")
}

// A forgotten password is no way in either. The old one goes on until the link was used.
func TestTwoHalvesForAForgottenPassword(t *testing.T) {
	w := newTwo(t)
	_, err := w.LinkFor(t.Context(), w.admin, w.wati.ID)
	wants(t, "alone", err, domain.Forbidden)
	s := w.confirmed(w.head)
	l, err := w.LinkFor(t.Context(), w.admin, w.wati.ID)
	wants(t, "by two", err, "")
	w.signIn("wati", goodPassword)
	w.halves(l.Code, s.Code, w.wati.ID)
}

// Whoever takes another role on keeps their password: whoever confirms it knows whom.
func TestWhoTakesARoleOnKeepsThePassword(t *testing.T) {
	w := newTwo(t)
	w.add("agus", domain.AdminIT)
	heads := []domain.Role{domain.Head}
	change := func() error {
		_, err := w.Change(t.Context(), w.admin, w.account("sari"), 1, access.UserPatch{Roles: &heads})
		return err
	}
	wants(t, "alone", change(), domain.Forbidden)
	if s := w.confirmed(w.head); s.Code != "" {
		t.Error("a code that opens nothing")
	}
	wants(t, "by two", change(), "")
	w.signIn("sari", sariPassword)
}

// If nobody is there who could confirm, all see it for three days, and then it may be done:
// a balai that lost its head must get one.
func TestNobodyIsThereToConfirm(t *testing.T) {
	w := newTwo(t)
	ctx, yes := t.Context(), true
	_, err := w.Change(ctx, w.admin, w.head.User, 1, access.UserPatch{Disabled: &yes})
	wants(t, "disable the head", err, "")
	again := w.deeds()["a second head"]
	wants(t, "at once", again(ctx, w.admin), domain.Forbidden)
	w.clock.pass(access.SecondAlone - time.Minute)
	wants(t, "too early", again(ctx, w.admin), domain.Forbidden)
	w.clock.pass(time.Minute)
	wants(t, "after three days", again(ctx, w.admin), "")
}

func TestTheHeadAnswersForAKeyInUse(t *testing.T) {
	w := newTwo(t)
	ctx := t.Context()
	ask := access.TwoPersonRequest{Act: access.SecondKeyInUse, About: "1234-5678"}
	for range 2 {
		if err := w.AskSecond(ctx, ask); err != nil {
			t.Fatal(err)
		}
	}
	all, err := w.Seconds(ctx, w.head)
	if err != nil || len(all) != 1 {
		t.Fatalf("asked %d times, %v", len(all), err)
	}
	_, err = w.AnswerSecond(ctx, w.admin, all[0].ID, true)
	wants(t, "an admin IT", err, domain.Forbidden)
	w.clock.pass(365 * 24 * time.Hour)
	_, err = w.AnswerSecond(ctx, w.head, all[0].ID, true)
	wants(t, "the head, a year later", err, "")
	if asked, err := w.AskedSecond(ask.About); err != nil || !asked {
		t.Errorf("asked before: %v, %v", asked, err)
	}
}
