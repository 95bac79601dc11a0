package access_test

import (
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/revocation"
	"serasi/node/casework/table"
	"serasi/node/room"
)

func TestARestoredNodeGivesNoNewAccess(t *testing.T) {
	w, ctx := newWard(t), t.Context()
	newcomer := must(w.Create(ctx, w.admin, access.NewUser{Login: "baru", Name: "Baru", Roles: []casework.Role{casework.Worker}}))
	link := must(w.LinkFor(ctx, w.admin, newcomer.ID))
	suspend(w.house, w.clock.now())

	refused := w.refusals()
	refused("a link from before", errorOf(w.BehindLink(ctx, link.Code, "")), casework.Forbidden)
	refused("a new admin", errorOf(w.AskNewAdmin(ctx, "agus", "Agus")), casework.Forbidden)
	refused("a guest", w.inviteGuest("guest", false, access.Nurse), casework.Forbidden)
	member := access.NewTeamMember{User: w.psi.User, As: "psikolog"}
	refused("a team member", errorOf(w.AddMember(ctx, w.supervisor, wardCase, member)), casework.Forbidden)
	token := access.NewToken{Label: "test", Scopes: []access.Scope{access.ScopeRead}, Days: 2}
	refused("a token for two days", errorOf2(w.CreateToken(ctx, w.budi, token)), casework.Forbidden)
	nothing := func(*casework.Reader) error { return nil }
	refused("a backup key", w.ByTwo(ctx, w.admin, access.Second{Act: access.SecondKey}, nothing), casework.Forbidden)
	refused("a confidential part of a case", w.sees(w.budi, casework.Secret, casework.SecretHIV), casework.Forbidden)
}

func TestARestoredNodeClosesConfidentialCases(t *testing.T) {
	w := newWard(t, casework.SecretHIV)
	suspend(w.house, w.clock.now())
	old := w.c
	before, after := w.clock.now().Add(-time.Hour), w.clock.now().Add(time.Hour)
	for name, tt := range map[string]struct {
		change func(*casework.Case)
		want   casework.Kind
	}{
		"not confidential":  {func(c *casework.Case) { c.Secrecy = nil }, ""},
		"registered since":  {func(c *casework.Case) { c.Opened, c.By = after, w.budi.User }, ""},
		"registered before": {func(c *casework.Case) { c.Opened, c.By = before, w.budi.User }, casework.Forbidden},
		"transferred since": {func(c *casework.Case) { c.Opened, c.By, c.From = after, w.budi.User, "MGL" }, casework.Forbidden},
		"made by the node":  {func(c *casework.Case) { c.Opened = after }, casework.Forbidden},
	} {
		w.c = old
		tt.change(&w.c)
		wants(t, name, w.may(w.budi, casework.ReadCase), tt.want)
		if closed := access.ClosedForReview(&memoryTx{m: w.store}, w.c.Unopened()); closed != (tt.want != "") {
			t.Errorf("%s: closed for the review: %v", name, closed)
		}
	}

	w.c = old
	w.budi.OnlyAdds = true
	w.supervisor.OnlyAdds, w.supervisor.Grants = true, old.Secrecy
	wants(t, "the lead adds a note", w.may(w.budi, casework.AddToCase), "")
	wants(t, "the supervisor adds a note", w.may(w.supervisor, casework.AddToCase), casework.Forbidden)
}

func TestOnlyTheLeadIsToldWhichCasesARestoreClosed(t *testing.T) {
	w := newWard(t, casework.SecretHIV)
	suspend(w.house, w.clock.now())
	demoted := w.budi
	demoted.Roles = []casework.Role{casework.FrontDesk}
	for _, tt := range []struct {
		by   casework.Actor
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
	must(o.Restrict(t.Context(), o.head, wardCase, access.NewRestriction{Why: "takut pada pamannya"}))
	suspend(o.house, o.clock.now())
	if got := must(o.Restrict(t.Context(), o.head, wardCase, access.NewRestriction{Why: "diminta lagi"})); got.Why != "" {
		t.Errorf("the reason is shown: %q", got.Why)
	}
}

// replyCodes stores the codes "old", "new" (from an hour later) and "ended", and returns who knows them.
func (h *house) replyCodes() room.Keeper {
	made := map[string]time.Time{"old": h.clock.now(), "new": h.clock.now().Add(time.Hour)}
	for _, code := range []string{"old", "new", "ended"} {
		h.putRow(table.ReplyCodes, casework.NodeOwner, code, code)
	}
	return room.Keeper{Table: table.ReplyCodes, Opens: func(_ casework.Tx, id string) (string, time.Time, error) {
		if id == "ended" {
			return "", time.Time{}, casework.NotFound
		}
		return id, made[id], nil
	}}
}

func TestACodeFromBeforeARestoreWaits(t *testing.T) {
	h := newHouse(t)
	codes := h.replyCodes()
	suspend(h, h.clock.now())
	for code, kind := range map[string]casework.Kind{
		"new": "", "old": casework.Invalid, "ended": casework.NotFound, "guessed": casework.NotFound,
	} {
		wants(t, code, errorOf(access.OpenCode(&memoryTx{m: h.store}, codes, code)), kind)
	}
}

func TestTheReviewListsLiveAccessToWhoHasALink(t *testing.T) {
	o, ctx := newOffice(t), t.Context()
	o.setKeeper(o.replyCodes())
	reader := o.withToken(o.head, access.ScopeRead, access.ScopeStepUp)
	_, revoked := o.token(o.budi, access.ScopeRead)
	wants(t, "revoke a token", o.RevokeToken(ctx, o.budi, revoked.ID), "")
	wants(t, "without a restore", errorOf(o.Entrances(ctx, o.head, "")), casework.Conflict)

	link := suspend(o.house, o.clock.now()).codes[0]
	refused := o.refusals()
	refused("a wrong link", errorOf(o.Entrances(ctx, o.head, "AAAA")), casework.Forbidden)
	refused("a token that only reads", errorOf(o.ConfirmReview(ctx, reader, access.ReviewAnswer{Code: link})), casework.Forbidden)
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
	s.refuses("the head again", w.head, 1, casework.Forbidden)
}

func TestAnErasureIsNotRepeatedWhileItsCaseIsOnOffer(t *testing.T) {
	o, cases := newOffice(t), new(hider)
	o.c.State = casework.OnOffer
	o.put(o.c, wardCase)
	suspend(o.house, o.clock.now())
	erasure := revocation.Effect{Table: table.Erasures, ID: "e1", Says: `{"cases":["` + string(wardCase) + `"]}`}
	refused := o.refusals()
	refused("repeating it", o.Repeat(t.Context(), erasure, cases), casework.Unavailable)
	if len(cases.hidden) != 1 {
		t.Error("the case is not hidden meanwhile")
	}
}

func TestAPendingRevocationEndsACode(t *testing.T) {
	h := newHouse(t)
	codes := h.replyCodes()
	ended := revocation.Effect{Table: codes.Table, ID: "old", Says: revocation.Ended}
	wants(t, "the code", h.store.Update(t.Context(), func(tx casework.Tx) error {
		wants(t, "hearing of its end", access.MarkHeard(tx, ended, false), "")
		return errorOf(access.OpenCode(tx, codes, "old"))
	}), casework.NotFound)
}

func TestAReplacedServerListsItsWritesAndTakesNoMore(t *testing.T) {
	o := newOffice(t)
	record(t, o.store,
		casework.Line{Case: wardCase, Act: string(casework.WriteCase), Outcome: casework.Done},
		casework.Line{Case: wardCase, Act: string(casework.WriteCase), Outcome: casework.Denied},
		casework.Line{Case: wardCase, Act: string(casework.ReadCase), Outcome: casework.Done},
	)
	o.putRow(table.Settings, casework.NodeOwner, access.ReplacementRow, access.Replacement{At: o.clock.now()})
	lead := o.signIn("budi", goodPassword)
	wants(t, "reading", o.may(lead, casework.ReadCase), "")
	wants(t, "writing", o.may(lead, casework.WriteCase), casework.Forbidden)
	if work := must(o.LeftBehind(t.Context(), o.head, "")).Items[0]; work.Case != wardCase || work.Times != 1 {
		t.Errorf("left behind: %+v, want one write to the case", work)
	}
}

func TestNoErasureIsRepeatedOnADamagedSuspension(t *testing.T) {
	o := newOffice(t)
	o.putRow(table.Settings, casework.NodeOwner, access.SuspensionRow, "damaged")
	erasure := revocation.Effect{Table: table.Erasures, ID: "e1", Says: `{"cases":["` + string(wardCase) + `"]}`}
	if err := o.Repeat(t.Context(), erasure, new(hider)); err == nil || len(o.shredded) > 0 {
		t.Errorf("erased %v: %v", o.shredded, err)
	}
}
