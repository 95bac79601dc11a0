package access_test

import (
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

func TestARestoredNodeGivesNoNewAccess(t *testing.T) {
	w, ctx := newWard(t), t.Context()
	newcomer := must(w.Create(ctx, w.admin, access.NewUser{Login: "baru", Name: "Baru", Roles: []domain.Role{domain.Worker}}))
	link := must(w.LinkFor(ctx, w.admin, newcomer.ID))
	suspend(w.house, w.clock.now())

	refused := w.refusals()
	refused("a link from before", errorOf(w.BehindLink(ctx, link.Code, "")), domain.Forbidden)
	refused("a new admin", errorOf(w.AskNewAdmin(ctx, "agus", "Agus")), domain.Forbidden)
	refused("a guest", w.inviteGuest("guest", false, staffing.Nurse), domain.Forbidden)
	member := access.NewTeamMember{User: w.psi.User, As: "psikolog"}
	refused("a team member", errorOf(w.AddMember(ctx, w.supervisor, wardCase, member)), domain.Forbidden)
	token := access.NewToken{Label: "test", Scopes: []access.Scope{access.ScopeRead}, Days: 2}
	refused("a token for two days", errorOf2(w.CreateToken(ctx, w.budi, token)), domain.Forbidden)
	nothing := func(*domain.GuardedTx) error { return nil }
	refused("a backup key", w.ByTwo(ctx, w.admin, access.TwoPersonRequest{Act: access.SecondKey}, nothing), domain.Forbidden)
	refused("a confidential part of a case", w.sees(w.budi, domain.Secret, domain.SecretHIV), domain.Forbidden)
}

func TestARestoredNodeClosesConfidentialCases(t *testing.T) {
	w := newWard(t, domain.SecretHIV)
	suspend(w.house, w.clock.now())
	old := w.c
	before, after := w.clock.now().Add(-time.Hour), w.clock.now().Add(time.Hour)
	for name, tt := range map[string]struct {
		change func(*domain.Case)
		want   domain.ErrorKind
	}{
		"not confidential":  {func(c *domain.Case) { c.Confidentiality = nil }, ""},
		"registered since":  {func(c *domain.Case) { c.Opened, c.By = after, w.budi.User }, ""},
		"registered before": {func(c *domain.Case) { c.Opened, c.By = before, w.budi.User }, domain.Forbidden},
		"transferred since": {func(c *domain.Case) { c.Opened, c.By, c.From = after, w.budi.User, "MGL" }, domain.Forbidden},
		"made by the node":  {func(c *domain.Case) { c.Opened = after }, domain.Forbidden},
	} {
		w.c = old
		tt.change(&w.c)
		wants(t, name, w.may(w.budi, domain.ReadCase), tt.want)
		if closed := access.ClosedForReview(&memoryTx{m: w.store}, w.c.Unopened()); closed != (tt.want != "") {
			t.Errorf("%s: closed for the review: %v", name, closed)
		}
	}

	w.c = old
	w.budi.OnlyAdds = true
	w.supervisor.OnlyAdds, w.supervisor.Grants = true, old.Confidentiality
	wants(t, "the lead adds a note", w.may(w.budi, domain.AddToCase), "")
	wants(t, "the supervisor adds a note", w.may(w.supervisor, domain.AddToCase), domain.Forbidden)
}

func TestOnlyTheLeadIsToldWhichCasesARestoreClosed(t *testing.T) {
	w := newWard(t, domain.SecretHIV)
	suspend(w.house, w.clock.now())
	demoted := w.budi
	demoted.Roles = []domain.Role{domain.FrontDesk}
	for _, tt := range []struct {
		by   domain.Actor
		want int
	}{{w.budi, 1}, {w.head, 0}, {demoted, 0}} {
		review, err := w.RestoreReview(t.Context(), tt.by)
		if err != nil || len(review.Cases) != tt.want {
			t.Errorf("%v is told of %d cases, want %d: %v", tt.by.Roles, len(review.Cases), tt.want, err)
		}
	}
}

func TestRestrictingAgainAfterARestoreTellsNoReason(t *testing.T) {
	o := newOffice(t)
	must(o.Restrict(t.Context(), o.head, wardCase, privacy.NewRestriction{Why: "takut pada pamannya"}))
	suspend(o.house, o.clock.now())
	if got := must(o.Restrict(t.Context(), o.head, wardCase, privacy.NewRestriction{Why: "diminta lagi"})); got.Why != "" {
		t.Errorf("the reason is shown: %q", got.Why)
	}
}

// replyCodes stores the codes "old", "new" (from an hour later) and "ended", and returns who knows them.
func (h *house) replyCodes() feature.TableHooks {
	made := map[string]time.Time{"old": h.clock.now(), "new": h.clock.now().Add(time.Hour)}
	for _, code := range []string{"old", "new", "ended"} {
		h.putRow(table.ReplyCodes, domain.NodeOwner, code, code)
	}
	return feature.TableHooks{Table: table.ReplyCodes, Opens: func(_ domain.Tx, id string) (string, time.Time, error) {
		if id == "ended" {
			return "", time.Time{}, domain.NotFound
		}
		return id, made[id], nil
	}}
}

func TestACodeFromBeforeARestoreWaits(t *testing.T) {
	h := newHouse(t)
	codes := h.replyCodes()
	suspend(h, h.clock.now())
	for code, kind := range map[string]domain.ErrorKind{
		"new": "", "old": domain.Invalid, "ended": domain.NotFound, "guessed": domain.NotFound,
	} {
		wants(t, code, errorOf(access.OpenCode(&memoryTx{m: h.store}, codes, code)), kind)
	}
}

func TestTheReviewListsLiveAccessToWhoHasALink(t *testing.T) {
	o, ctx := newOffice(t), t.Context()
	o.setTableHooks(o.replyCodes())
	reader := o.withToken(o.head, access.ScopeRead, access.ScopeStepUp)
	_, revoked := o.token(o.budi, access.ScopeRead)
	wants(t, "revoke a token", o.RevokeToken(ctx, o.budi, revoked.ID), "")
	wants(t, "without a restore", errorOf(o.Entrances(ctx, o.head, "")), domain.Conflict)

	link := suspend(o.house, o.clock.now()).codes[0]
	refused := o.refusals()
	refused("a wrong link", errorOf(o.Entrances(ctx, o.head, "AAAA")), domain.Forbidden)
	refused("a token that only reads", errorOf(o.ConfirmReview(ctx, reader, access.ReviewAnswer{Code: link})), domain.Forbidden)
	listed := map[string]int{}
	for _, entrance := range must(o.Entrances(ctx, o.head, link)) {
		listed[entrance.Kind]++
	}
	if listed["token"] != 1 || listed["reply-code"] != 2 {
		t.Errorf("listed: %v, want one token and two reply codes", listed)
	}
}

func TestWhoIsNoSecondReviewer(t *testing.T) {
	w := newTwo(t)
	s := suspend(w.house, w.clock.now())
	// That leaves the head, a worker, a supervisor, and an admin who cannot sign in.
	if state := s.review(w.head, 0, true, "password:sari"); state.Alone.IsZero() {
		t.Error("the review waits for somebody who cannot do it")
	}
	s.refuses("the head again", w.head, 1, domain.Forbidden)
}

func TestAnErasureIsNotRepeatedWhileItsCaseIsOnOffer(t *testing.T) {
	o, cases := newOffice(t), new(hider)
	o.c.State = domain.OnOffer
	o.put(o.c, wardCase)
	suspend(o.house, o.clock.now())
	erasure := revocation.Effect{Table: table.Erasures, ID: "e1", Says: `{"cases":["` + string(wardCase) + `"]}`}
	refused := o.refusals()
	refused("repeating it", o.Repeat(t.Context(), erasure, cases), domain.Unavailable)
	if len(cases.hidden) != 1 {
		t.Error("the case is not hidden meanwhile")
	}
}

func TestAPendingRevocationEndsACode(t *testing.T) {
	h := newHouse(t)
	codes := h.replyCodes()
	ended := revocation.Effect{Table: codes.Table, ID: "old", Says: revocation.Ended}
	wants(t, "the code", h.store.Update(t.Context(), func(tx domain.Tx) error {
		wants(t, "hearing of its end", access.MarkHeard(tx, ended, false), "")
		return errorOf(access.OpenCode(tx, codes, "old"))
	}), domain.NotFound)
}

func TestAReplacedServerListsItsWritesAndTakesNoMore(t *testing.T) {
	o := newOffice(t)
	record(t, o.store,
		domain.AuditEntry{Case: wardCase, Act: string(domain.WriteCase), Outcome: domain.Done},
		domain.AuditEntry{Case: wardCase, Act: string(domain.WriteCase), Outcome: domain.Denied},
		domain.AuditEntry{Case: wardCase, Act: string(domain.ReadCase), Outcome: domain.Done},
	)
	o.putRow(table.Settings, domain.NodeOwner, access.ReplacementRow.ID, access.Replacement{At: o.clock.now()})
	lead := o.signIn("budi", goodPassword)
	wants(t, "reading", o.may(lead, domain.ReadCase), "")
	wants(t, "writing", o.may(lead, domain.WriteCase), domain.Forbidden)
	if work := must(o.LeftBehind(t.Context(), o.head, "")).Items[0]; work.Case != wardCase || work.Times != 1 {
		t.Errorf("left behind: %+v, want one write to the case", work)
	}
}

func TestNoErasureIsRepeatedOnADamagedSuspension(t *testing.T) {
	o := newOffice(t)
	o.putRow(table.Settings, domain.NodeOwner, access.SuspensionRow.ID, "damaged")
	erasure := revocation.Effect{Table: table.Erasures, ID: "e1", Says: `{"cases":["` + string(wardCase) + `"]}`}
	if err := o.Repeat(t.Context(), erasure, new(hider)); err == nil || len(o.shredded) > 0 {
		t.Errorf("erased %v: %v", o.shredded, err)
	}
}
