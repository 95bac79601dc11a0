package access_test

import (
	"slices"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
)

var newSupervisor = access.NewUser{Login: "baru", Name: "Baru", Roles: []casework.Role{casework.Supervisor}}

// askForSupervisor returns the admin's request for the account newSupervisor.
func (w *two) askForSupervisor() access.Second {
	w.t.Helper()
	if _, err := w.Create(w.t.Context(), w.admin, newSupervisor); !access.WaitsForSecond(err) {
		w.t.Fatalf("the account does not wait for a second person: %v", err)
	}
	return w.waiting(w.admin)
}

func TestARequestEndsWithTheRightsOfWhoAsked(t *testing.T) {
	for field, value := range map[string]any{"password": "", "roles": []casework.Role{casework.Worker}} {
		w := newTwo(t)
		request := w.askForSupervisor()
		w.setField(table.Users, string(w.admin.User), field, value)
		refused := w.refusals()
		refused("without the "+field, errorOf(w.AnswerSecond(t.Context(), w.head, request.ID, true)), casework.Conflict)
	}
}

func TestWaitingDoesNotReplaceASecondPersonWhoIsThere(t *testing.T) {
	w := newTwo(t)
	w.askForSupervisor()
	w.clock.pass(access.SecondAlone)
	refused := w.refusals()
	refused("after three days", errorOf(w.Create(t.Context(), w.admin, newSupervisor)), casework.Forbidden)
	if slices.ContainsFunc(w.lines(), func(l casework.Line) bool { return l.Outcome == casework.Denied }) {
		t.Error("a request that waits is recorded as denied")
	}
}

func TestOnlyTheSameAccountCountsAsCreatedAgain(t *testing.T) {
	for name, meanwhile := range map[string]func(*two, casework.UserID){
		"a week later": func(w *two, _ casework.UserID) { w.clock.pass(access.SecondFor) },
		"disabled":     func(w *two, id casework.UserID) { w.disable(id) },
		"other roles": func(w *two, id casework.UserID) {
			w.setField(table.Users, string(id), "roles", []casework.Role{casework.Worker})
		},
	} {
		w := newTwo(t)
		w.askForSupervisor()
		w.confirm()
		meanwhile(w, must(w.Create(t.Context(), w.admin, newSupervisor)).ID)
		refused := w.refusals()
		refused(name, errorOf(w.Create(t.Context(), w.admin, newSupervisor)), casework.Conflict)
	}
}

func TestAConfirmedChangeOfUnitAllowsNothingElse(t *testing.T) {
	w, ctx := newTwo(t), t.Context()
	moveTo := func(unit string) error {
		return errorOf(w.Change(ctx, w.admin, w.tuti.ID, w.tuti.Version, access.UserPatch{Unit: &unit}))
	}
	wants(t, "alone", moveTo("lansia"), casework.Forbidden)
	w.confirm()
	w.signIn("tuti", goodPassword)
	refused := w.refusals()
	refused("the same change again", moveTo("lansia"), "")
	refused("another unit", moveTo("napza"), casework.Conflict)
	refused("a link without a code", errorOf(w.BehindLink(ctx, "", "")), casework.Forbidden)
	w.clock.pass(access.SecondFor)
	refused("the same change a week later", moveTo("lansia"), casework.Conflict)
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
	w.disable(w.add("agus", casework.AdminIT).ID)
	refused := w.refusals()
	refused("a disabled admin", errorOf(w.AskNewAdmin(t.Context(), "agus", "")), casework.Invalid)
	refused("the head", errorOf(w.AskNewAdmin(t.Context(), "kepala", "")), casework.Invalid)
}

func TestNobodyConfirmsTheirOwnAccount(t *testing.T) {
	w, ctx := newTwo(t), t.Context()
	worker := w.hire("budi", casework.Worker)
	for _, by := range []casework.Actor{worker, w.hire("loket", casework.FrontDesk)} {
		wants(t, "an own password", w.SetPassword(ctx, by, by.User, goodPassword, sariPassword), "")
	}
	question := w.waiting(w.head) // only one: the front desk has no emergency access
	worker.Roles = []casework.Role{casework.Worker, casework.DPO}
	refused := w.refusals()
	refused("the owner", errorOf(w.AnswerSecond(ctx, worker, question.ID, true)), casework.Forbidden)
}
