package access_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

func TestOnlyHeadAndDataProtectionOfficerReviewWithoutALink(t *testing.T) {
	h := newHouse(t)
	worker, officer, head := h.hire("budi", domain.Worker), h.hire("dewi", domain.DPO), h.hire("ratna", domain.Head)
	s := suspend(h, h.clock.now())
	s.codes = []string{""}
	s.refuses("a worker", worker, 0, domain.Forbidden)
	s.refuses("the IT admin", h.admin, 0, domain.Forbidden)
	s.refuses("closing the other reviewer's account", head, 0, domain.Invalid, "account:dewi")
	s.refuses("voiding the other reviewer's password", head, 0, domain.Invalid, "password:dewi")
	s.review(head, 0, true, "account:budi")
	h.clock.pass(2 * access.SecondAlone)
	s.refuses("the head again", head, 0, domain.Forbidden)
	s.review(officer, 0, false)
}

func TestEvidenceOfOneRevertSuspendsOnce(t *testing.T) {
	h := newHouse(t)
	officer, head := h.hire("dewi", domain.DPO), h.hire("ratna", domain.Head)
	trail, snapshot := access.AuditTrail{Clock: h.clock.now}, h.clock.now()
	h.clock.pass(time.Hour)
	missing := restorestate.Gap{From: snapshot, To: h.clock.now().Add(-time.Minute)}
	suspends := func(notice func(domain.Tx) error) (isSuspended bool) {
		t.Helper()
		err := h.store.Update(t.Context(), func(tx domain.Tx) (err error) {
			if err := notice(tx); err != nil {
				return err
			}
			_, isSuspended, err = access.SuspensionOf(tx)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		return isSuspended
	}
	behind := func(tx domain.Tx) error { return trail.SuspendBehind(tx, missing) }
	ledger := func(tx domain.Tx) error { return trail.SuspendRevertedLedger(tx, "first", snapshot) }
	if !suspends(behind) {
		t.Fatal("later work at a backup peer suspends nothing")
	}
	s := suspend(h, snapshot)
	s.review(head, 0, true)
	s.review(officer, 1, false)
	if suspends(behind) || suspends(ledger) {
		t.Error("evidence from before the review suspends access again")
	}
	h.clock.pass(time.Hour)
	missing.To = h.clock.now()
	if !suspends(behind) {
		t.Error("a second revert suspends nothing")
	}
}

// After a revert, many people behind one address type passwords that the node has lost.
func TestAColleagueVouchesAfterManyWrongTries(t *testing.T) {
	const source, newPassword = "10.0.0.9", "kata sandi yang lebih baru"
	before, after := newHouse(t), newHouse(t)
	before.hire("dewi", domain.Worker)
	revoked := revocation.Subject("password", string(before.hire("budi", domain.Worker).User))
	revoked.Says = after.replacedPassword(after.hire("budi", domain.Worker), newPassword)
	if err := before.PasswordRules().Apply(t.Context(), revoked); err != nil {
		t.Fatal(err)
	}
	withColleague := func(login string) error {
		before.clock.pass(15 * time.Minute)
		in := access.PasswordRecovery{Login: "budi", Password: newPassword, Colleague: login, ColleaguePassword: goodPassword, Source: source}
		return before.RecoverPassword(t.Context(), in)
	}
	for range 6 {
		wants(t, "vouching for oneself", withColleague("Budi"), domain.Unknown)
	}
	for range 15 {
		wants(t, "an unknown colleague", withColleague("nobody"), domain.Unknown)
	}
	wants(t, "a real colleague", withColleague("dewi"), "")
}

// replacedPassword has by choose a new password, and returns what the revocation of the old one says.
func (h *house) replacedPassword(by domain.Actor, password string) (says string) {
	h.t.Helper()
	if err := h.SetPassword(h.t.Context(), by, by.User, goodPassword, password); err != nil {
		h.t.Fatal(err)
	}
	err := h.store.Update(h.t.Context(), func(tx domain.Tx) (err error) {
		account := revocation.Effect{Table: table.Users, Owner: domain.NodeOwner, ID: string(by.User)}
		says, _, err = h.PasswordRules()[0].Read(tx, account)
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}
	return says
}

// The thief of an old disk can write any text into the revocation of a password.
func FuzzRevokedPasswordSignsNobodyIn(f *testing.F) {
	for _, says := range []string{"", "{}", "null", `{"id":"0123456789abcdef"}`, `{"id":"x","hash":"$argon2id$v=19$m=1,t=1,p=1$$"}`} {
		f.Add(says)
	}
	f.Fuzz(func(t *testing.T, says string) {
		h := newHouse(t)
		revoked := revocation.Subject("password", string(h.hire("budi", domain.Worker).User))
		revoked.Says = says
		isApplied := h.PasswordRules().Apply(t.Context(), revoked) == nil
		_, err := h.SignIn(t.Context(), access.Credentials{Login: "budi", Password: goodPassword})
		if signsIn := err == nil; signsIn == isApplied {
			t.Errorf("the revocation was applied: %v; the stored password signs in: %v", isApplied, signsIn)
		}
	})
}
