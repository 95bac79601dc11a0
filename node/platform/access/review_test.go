package access_test

import (
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// suspended is a house that came back from a backup.
type suspended struct {
	*house
	codes []string
}

func suspend(h *house, known time.Time) suspended {
	h.t.Helper()
	s := suspended{house: h}
	err := h.store.Update(h.t.Context(), func(tx domain.Tx) (err error) {
		s.codes, err = access.AuditTrail{Clock: h.clock.now}.Suspend(tx, access.AfterBackup, known)
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}
	return s
}

// review has somebody use a link, and says whether access is still suspended then.
func (s suspended) review(by domain.Actor, link int, waits bool, end ...string) access.RestoreReview {
	s.t.Helper()
	state, err := s.ConfirmReview(s.t.Context(), by, access.ReviewAnswer{Code: s.codes[link], End: end})
	if err != nil || state.Waits != waits {
		s.t.Fatalf("%s reviews: %+v, %v", by.Name, state, err)
	}
	return state
}

func (s suspended) refuses(what string, by domain.Actor, link int, kind domain.ErrorKind, end ...string) {
	s.t.Helper()
	_, err := s.ConfirmReview(s.t.Context(), by, access.ReviewAnswer{Code: s.codes[link], End: end})
	wants(s.t, what, err, kind)
}

func (h *house) hire(login string, role domain.Role) domain.Actor {
	h.t.Helper()
	h.add(login, role)
	return h.signIn(login, goodPassword)
}

func TestAReviewTakesTwoPeopleAndTwoLinks(t *testing.T) {
	h := newHouse(t)
	worker, admin, head := h.hire("budi", domain.Worker), h.hire("agus", domain.AdminIT), h.hire("ratna", domain.Head)
	s := suspend(h, h.clock.now())
	s.refuses("a worker with a link", worker, 0, domain.Forbidden)
	unproven := head
	unproven.StepUp = false
	s.refuses("an open screen", unproven, 0, domain.Forbidden)
	s.refuses("ending one's own account", head, 0, domain.Invalid, "account:ratna")
	s.refuses("a mistyped id", head, 0, domain.Invalid, "account:bdui")
	s.review(h.admin, 0, true)
	s.refuses("a link that was used", head, 0, domain.Forbidden)
	s.refuses("the same person again", h.admin, 1, domain.Forbidden)
	s.refuses("a second admin", admin, 1, domain.Forbidden)
	h.clock.pass(2 * access.SecondAlone)
	s.refuses("alone, although the head is there", h.admin, 1, domain.Forbidden)

	lost := s
	var err error
	if s.codes, err = h.ReviewLinks(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	lost.refuses("a link that was replaced", head, 1, domain.Forbidden)
	s.review(head, 1, true)
	s.review(h.admin, 0, false)
	_, err = h.ReviewLinks(t.Context(), false)
	wants(t, "links without a suspension", err, domain.Conflict)
}

func TestASecondRestoreBeginsTheReviewAgain(t *testing.T) {
	h := newHouse(t)
	head, backup := h.hire("ratna", domain.Head), h.clock.now()
	first := suspend(h, backup)
	bearer, _, err := h.CreateToken(t.Context(), head, access.NewToken{Label: "sign-in", Scopes: []access.Scope{"read"}, Days: 1})
	if _, failed := h.Authenticate(t.Context(), bearer); err != nil || failed != nil {
		t.Fatalf("a sign-in meanwhile: %v, %v", err, failed)
	}
	first.review(head, 0, true)
	later := h.clock.now().Add(time.Hour)
	h.clock.pass(-24 * time.Hour) // the new machine does not know the time
	second := suspend(h, later)
	_, err = h.Authenticate(t.Context(), bearer)
	wants(t, "the token of the time between", err, domain.Unknown)
	first.refuses("a link of the first restore", h.admin, 1, domain.Forbidden)
	if state := second.review(h.admin, 0, true); !state.Known.Equal(backup) || !state.Since.Equal(later) {
		t.Errorf("the node knows nothing from %s to %s", state.Known, state.Since)
	}
}

func TestWhoIsShutOutCountsForNoReview(t *testing.T) {
	h := newHouse(t)
	dismissed := h.hire("ratna", domain.Head)
	s := suspend(h, h.clock.now())
	s.review(dismissed, 0, true)
	if state := s.review(h.admin, 1, true, "account:ratna"); !state.Alone.Equal(h.clock.now().Add(access.SecondAlone)) {
		t.Errorf("nobody else is left, and the admin may finish from %s", state.Alone)
	}
	s.codes, _ = h.ReviewLinks(t.Context(), false)
	s.review(h.admin, 0, true)
	s.refuses("alone at once", h.admin, 1, domain.Forbidden)
	h.clock.pass(access.SecondAlone)
	s.review(h.admin, 1, false)
}

func TestAVoidedPasswordIsNotTheAdminsToGive(t *testing.T) {
	h := newHouse(t)
	worker, head := h.hire("budi", domain.Worker), h.hire("ratna", domain.Head)
	s := suspend(h, h.clock.now())
	s.review(head, 0, true, "password:budi")
	s.review(h.admin, 1, false)
	_, err := h.SignIn(t.Context(), access.Credentials{Login: "budi", Password: goodPassword})
	wants(t, "the old password", err, domain.Unknown)
	wants(t, "the admin types a password", h.SetPassword(t.Context(), h.admin, worker.User, "", sariPassword), domain.Forbidden)
	wants(t, "the admin alone gives a link", h.claim(worker.User, ""), domain.Forbidden)
	if err := h.claim(worker.User, h.confirm()); err != nil {
		t.Errorf("with a second person: %v", err)
	}
}

func TestTheOnlyAdminOfABackupCanBeShutOut(t *testing.T) {
	h := newHouse(t)
	officer, head := h.hire("dewi", domain.DPO), h.hire("ratna", domain.Head)
	s := suspend(h, h.clock.now())
	s.review(head, 0, true, "account:sari")
	s.review(officer, 1, false)
	l, err := h.FirstLink(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	claim := access.LinkClaim{Code: l.Code, Login: "sari", Name: "Agus", Password: goodPassword}
	_, _, err = h.ClaimLink(t.Context(), claim)
	wants(t, "the login of the closed account", err, domain.Invalid)
	claim.Login = "agus"
	if _, _, err = h.ClaimLink(t.Context(), claim); err != nil {
		t.Fatal(err)
	}
	_, err = h.FirstLink(t.Context())
	wants(t, "one more admin from the machine", err, domain.Conflict)
}

func TestAStopDoesNotWaitForTheReview(t *testing.T) {
	o := newOffice(t, domain.SecretHIV)
	suspend(o.house, o.clock.now())
	_, err := o.Restrict(t.Context(), o.head, o.c.ID, privacy.NewRestriction{Why: "diminta oleh walinya"})
	wants(t, "a restriction", err, "")
	wants(t, "lifting it", o.Lift(t.Context(), o.head, o.c.ID), domain.Forbidden)
}
