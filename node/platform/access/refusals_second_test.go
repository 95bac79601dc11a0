package access_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

var newSupervisor = access.NewUser{Login: "baru", Name: "Baru", Roles: []domain.Role{domain.Supervisor}}

// askForSupervisor returns the admin's request for the account newSupervisor.
func (w *two) askForSupervisor() access.TwoPersonRequest {
	w.t.Helper()
	if _, err := w.Create(w.t.Context(), w.admin, newSupervisor); !access.WaitsForSecond(err) {
		w.t.Fatalf("the account does not wait for a second person: %v", err)
	}
	return w.waiting(w.admin)
}

func TestARequestEndsWithTheRightsOfWhoAsked(t *testing.T) {
	for field, value := range map[string]any{"password": "", "roles": []domain.Role{domain.Worker}} {
		w := newTwo(t)
		request := w.askForSupervisor()
		w.setField(table.Users, string(w.admin.User), field, value)
		refused := w.refusals()
		refused("without the "+field, errorOf(w.AnswerSecond(t.Context(), w.head, request.ID, true)), domain.Conflict)
	}
}

func TestWaitingDoesNotReplaceASecondPersonWhoIsThere(t *testing.T) {
	w := newTwo(t)
	w.askForSupervisor()
	w.clock.pass(access.SecondAlone)
	refused := w.refusals()
	refused("after three days", errorOf(w.Create(t.Context(), w.admin, newSupervisor)), domain.Forbidden)
	if slices.ContainsFunc(w.lines(), func(l domain.AuditEntry) bool { return l.Outcome == domain.Denied }) {
		t.Error("a request that waits is recorded as denied")
	}
}

func TestOnlyTheSameAccountCountsAsCreatedAgain(t *testing.T) {
	for name, meanwhile := range map[string]func(*two, domain.UserID){
		"a week later": func(w *two, _ domain.UserID) { w.clock.pass(access.SecondFor) },
		"disabled":     func(w *two, id domain.UserID) { w.disable(id) },
		"other roles": func(w *two, id domain.UserID) {
			w.setField(table.Users, string(id), "roles", []domain.Role{domain.Worker})
		},
	} {
		w := newTwo(t)
		w.askForSupervisor()
		w.confirm()
		meanwhile(w, must(w.Create(t.Context(), w.admin, newSupervisor)).ID)
		refused := w.refusals()
		refused(name, errorOf(w.Create(t.Context(), w.admin, newSupervisor)), domain.Conflict)
	}
}

func TestAConfirmedChangeOfUnitAllowsNothingElse(t *testing.T) {
	w, ctx := newTwo(t), t.Context()
	moveTo := func(unit string) error {
		return errorOf(w.Change(ctx, w.admin, w.tuti.ID, w.tuti.Version, access.UserPatch{Unit: &unit}))
	}
	wants(t, "alone", moveTo("lansia"), domain.Forbidden)
	w.confirm()
	w.signIn("tuti", goodPassword)
	refused := w.refusals()
	refused("the same change again", moveTo("lansia"), "")
	refused("another unit", moveTo("napza"), domain.Conflict)
	refused("a link without a code", errorOf(w.BehindLink(ctx, "", "")), domain.Forbidden)
	w.clock.pass(access.SecondFor)
	refused("the same change a week later", moveTo("lansia"), domain.Conflict)
}

func TestALinkThatNoLongerWorksIsNotShown(t *testing.T) {
	w := newTwo(t)
	w.askForSupervisor()
	w.confirm()
	w.disable(w.account("baru"))
	if got := must(w.Seconds(t.Context(), w.admin))[0].Link; got.Code != "" {
		t.Errorf("the admin is shown %+v", got)
	}
}

func TestALostConfirmationDoesNotWaiveItsCode(t *testing.T) {
	w := newTwo(t)
	request := w.askForSupervisor()
	w.confirm()
	w.loseRow(table.Seconds, request.ID)
	_, _, err := w.ClaimLink(t.Context(), access.LinkClaim{Code: request.Link.Code, Password: goodPassword})
	if err == nil || !w.user("baru").Unclaimed {
		t.Errorf("the admin took the account alone: %v", err)
	}
}

func TestANewAdminTakesNobodyElsesLogin(t *testing.T) {
	w := newTwo(t)
	w.disable(w.add("agus", domain.AdminIT).ID)
	refused := w.refusals()
	refused("a disabled admin", errorOf(w.AskNewAdmin(t.Context(), "agus", "")), domain.Invalid)
	refused("the head", errorOf(w.AskNewAdmin(t.Context(), "kepala", "")), domain.Invalid)
}

func TestNobodyConfirmsTheirOwnAccount(t *testing.T) {
	w, ctx := newTwo(t), t.Context()
	worker := w.hire("budi", domain.Worker)
	for _, by := range []domain.Actor{worker, w.hire("loket", domain.FrontDesk)} {
		wants(t, "an own password", w.SetPassword(ctx, by, by.User, goodPassword, sariPassword), "")
	}
	question := w.waiting(w.head) // only one: the front desk has no emergency access
	worker.Roles = []domain.Role{domain.Worker, domain.DPO}
	refused := w.refusals()
	refused("the owner", errorOf(w.AnswerSecond(ctx, worker, question.ID, true)), domain.Forbidden)
}
