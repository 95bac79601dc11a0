package access_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

func (h *house) userNamed(login string) domain.User {
	h.t.Helper()
	all, err := h.List(h.admin)
	if err != nil {
		h.t.Fatal(err)
	}
	return all[slices.IndexFunc(all, func(u domain.User) bool { return u.Login == login })]
}

func (h *house) patchUser(login string, patch access.UserPatch) error {
	u := h.userNamed(login)
	_, err := h.Change(h.t.Context(), h.admin, u.ID, u.Version, patch)
	return err
}

func (h *house) markOutgoing(login string, outgoing bool) {
	h.t.Helper()
	if err := h.patchUser(login, access.UserPatch{Outgoing: &outgoing}); err != nil {
		h.t.Fatal(err)
	}
}

// addSuccessor returns the code with which the new head sets up their account.
func (h *house) addSuccessor(login string) string {
	_, err := h.Create(h.t.Context(), h.admin, access.NewUser{Login: login, Name: "Kepala Baru", Roles: []domain.Role{domain.Head}})
	wants(h.t, "a head made by one person", err, domain.Forbidden)
	return h.confirm()
}

func TestAnOutgoingHeadEndsWhenTheSuccessorSetsUpTheirAccount(t *testing.T) {
	h := newHouse(t)
	h.add("lama", domain.Head)
	h.markOutgoing("lama", true)
	code := h.addSuccessor("baru")
	h.signIn("lama", goodPassword)
	h.signIn("sari", sariPassword)
	if has, _, err := h.HasHead(); !has || err != nil {
		t.Fatalf("no head while the successor is awaited: %v", err)
	}
	if err := h.claim(h.account("baru"), code); err != nil {
		t.Fatal(err)
	}
	if old := h.userNamed("lama"); !old.Disabled || old.Outgoing {
		t.Errorf("the old account: %+v", old)
	}
	_, err := h.SignIn(t.Context(), access.Credentials{Login: "lama", Password: goodPassword})
	wants(t, "the former head signs in", err, domain.Unknown)
	about := "account " + string(h.account("lama"))
	if !slices.ContainsFunc(h.lines(), func(l domain.AuditEntry) bool { return l.Via == "node" && l.Why == about }) {
		t.Error("the audit trail does not show the end of the account")
	}
}

func TestOnlyTheSignInOfAHeadWhoStaysEndsAnOutgoingOne(t *testing.T) {
	h := newHouse(t)
	h.add("lama", domain.Head)
	h.add("baru", domain.Head)
	h.markOutgoing("lama", true)
	_, err := h.SignIn(t.Context(), access.Credentials{Login: "baru", Password: "bukan sandi yang benar"})
	wants(t, "a wrong password", err, domain.Unknown)
	h.markOutgoing("baru", true)
	h.signIn("baru", goodPassword)
	h.signIn("lama", goodPassword)
	h.markOutgoing("baru", false)
	h.signIn("baru", goodPassword)
	if !h.userNamed("lama").Disabled || h.userNamed("baru").Disabled {
		t.Errorf("%+v, %+v", h.userNamed("lama"), h.userNamed("baru"))
	}
}

func TestTheOnlyHeadCanBeDisabledAtOnce(t *testing.T) {
	h := newHouse(t)
	h.add("lama", domain.Head)
	wants(t, "an outgoing IT admin", h.patchUser("sari", access.UserPatch{Outgoing: new(true)}), domain.Invalid)
	if awaited, err := h.HeadIsAwaited(); awaited || err != nil {
		t.Errorf("a head is awaited too early: %v", err)
	}
	h.addSuccessor("baru")
	if err := h.patchUser("lama", access.UserPatch{Disabled: new(true), Outgoing: new(true)}); err != nil {
		t.Fatal(err)
	}
	if awaited, err := h.HeadIsAwaited(); !awaited || err != nil || !h.userNamed("lama").Disabled {
		t.Errorf("awaited: %t, %v; %+v", awaited, err, h.userNamed("lama"))
	}
}
