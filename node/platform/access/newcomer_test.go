package access_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// However one admin IT comes by the account of a caseworker, it opens no case in an emergency
// before the head has confirmed whose it is.
func TestOneAdminOpensNoCaseByANewCaseworker(t *testing.T) {
	workers := []domain.Role{domain.Worker}
	unclaimed := func(w *ward) domain.UserID {
		u, err := w.Create(w.t.Context(), w.admin, access.NewUser{Login: "baru", Name: "Baru", Roles: workers})
		wants(w.t, "an account", err, "")
		return u.ID
	}
	for name, way := range map[string]struct {
		hire  func(*ward) error
		typed bool // the admin typed the password
	}{
		"made with a password": {func(w *ward) error { w.add("baru", workers...); return nil }, true},
		"given a password":     {func(w *ward) error { return w.SetPassword(w.t.Context(), w.admin, unclaimed(w), "", goodPassword) }, true},
		"given a link":         {func(w *ward) error { return w.claim(unclaimed(w), "") }, false},
		"given the role": {func(w *ward) error {
			u := w.add("baru", domain.FrontDesk)
			_, err := w.Change(w.t.Context(), w.admin, u.ID, u.Version, access.UserPatch{Roles: &workers})
			return err
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			w, ctx := newWard(t), t.Context()
			otherAdmin := w.as("agus", domain.AdminIT)
			wants(t, "hire", way.hire(w), "")
			by := w.signIn("baru", goodPassword)
			opens := func() error { _, err := w.BreakGlass(ctx, by, wardCase, emergency); return err }
			wants(t, "ordinary work", w.check(by, domain.Register, nil), "")
			if way.typed {
				wants(t, "the same password again", w.SetPassword(ctx, by, by.User, goodPassword, goodPassword), "")
				wants(t, "with the admin's password", opens(), domain.Forbidden)
				if w.question() != "" {
					t.Fatal("the head is asked while the admin knows the password")
				}
				wants(t, "an own password", w.SetPassword(ctx, by, by.User, goodPassword, "sepeda biru di kebun"), "")
			}
			_, err := w.AnswerSecond(ctx, otherAdmin, w.question(), true)
			wants(t, "an admin confirms", err, domain.Forbidden)
			_, err = w.AnswerSecond(ctx, w.head, w.question(), false)
			wants(t, "the head refuses", err, "")
			wants(t, "not confirmed", opens(), domain.Forbidden)
			wants(t, "to read", w.may(by, domain.ReadCase), domain.Forbidden)
			_, err = w.AnswerSecond(ctx, w.head, w.question(), true)
			wants(t, "the head is asked again, and confirms", err, "")
			wants(t, "confirmed", opens(), "")
		})
	}
}

// question returns the id of what waits for the head as a second person, or "".
func (w *ward) question() string {
	w.t.Helper()
	all, err := w.Seconds(w.t.Context(), w.head)
	wants(w.t, "what waits", err, "")
	for _, s := range all {
		if s.Open(w.clock.now()) {
			return s.ID
		}
	}
	return ""
}
