package access_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

func TestAnExceptionGivesOnlyItsOwnRight(t *testing.T) {
	w, ctx := newWard(t), t.Context()
	must(w.SetDuty(ctx, w.head, access.Duty{Users: []domain.UserID{w.asing.User, w.head.User}}))
	wants(t, "on duty, entrusting", w.may(w.asing, domain.Entrust), "")
	wants(t, "on duty, reading", w.may(w.asing, domain.ReadCase), domain.Forbidden)

	must(w.AddMember(ctx, w.supervisor, wardCase, access.NewTeamMember{User: w.psi.User, As: "psikolog"}))
	wants(t, "in the team, editing", w.may(w.psi, domain.WriteCase), domain.Forbidden)

	must(w.BreakGlass(ctx, w.asing, wardCase, emergency))
	wants(t, "in an emergency, reading", w.may(w.asing, domain.ReadCase), "")
	wants(t, "in an emergency, adding", w.may(w.asing, domain.AddToCase), domain.Forbidden)
	w.asing.Roles = []domain.Role{domain.FrontDesk}
	wants(t, "in an emergency, after losing the role", w.may(w.asing, domain.ReadCase), domain.Forbidden)

	w.c.State = domain.HandedOver
	wants(t, "the head on duty, after a handover", w.may(w.head, domain.ReadCase), domain.Forbidden)
}

func TestADamagedRowIsNeitherAPermissionNorARefusal(t *testing.T) {
	w := newWard(t)
	program := w.withToken(w.budi, access.ScopeRead)
	w.putRow(table.Teams, string(wardCase), string(w.psi.User), "damaged")
	w.putRow(table.Tokens, domain.NodeOwner, program.Token, "damaged")
	for _, by := range []domain.Actor{w.psi, program} {
		err := w.may(by, domain.ReadCase)
		if kind, _ := domain.Explain(err); err == nil || kind != domain.Internal {
			t.Errorf("%s: %v, want an internal error", by.Name, err)
		}
	}
}

func TestAConfidentialCaseLooksMissingWithoutAGrant(t *testing.T) {
	w := newWard(t, domain.SecretHIV)
	wants(t, "its team", errorOf(w.Team(t.Context(), w.head, wardCase)), domain.NotFound)
}

func TestOnlyThoseWhoWorkOnACaseSeeItsName(t *testing.T) {
	w := newWard(t)
	nurse := w.as("perawat", staffing.Nurse)
	must(w.AddMember(t.Context(), w.supervisor, wardCase, access.NewTeamMember{User: nurse.User, As: "perawat"}))
	for name, tt := range map[string]struct {
		by    domain.Actor
		state domain.State
		want  bool
	}{
		"the lead":                 {w.budi, domain.Closed, true},
		"another worker":           {w.asing, domain.Open, false},
		"the nurse":                {nurse, domain.Open, true},
		"the nurse, afterwards":    {nurse, domain.Closed, false},
		"a token that only writes": {w.withToken(nurse, access.ScopeWrite), domain.Open, false},
	} {
		w.c.State = tt.state
		if got := (access.Authorizer{Clock: w.clock.now}).MayName(&memoryTx{m: w.store}, tt.by, &w.c); got != tt.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestOversightNeedsItsRole(t *testing.T) {
	o, ctx := newOffice(t), t.Context()
	refused := o.refusals()
	refused("the audit trail", errorOf(access.AuditTrail{}.ListFor(ctx, o.store, o.admin, access.Filter{}, "", 0)), domain.Forbidden)
	refused("the people in an incident", errorOf2(o.Affected(ctx, o.budi, "unknown")), domain.Forbidden)
	refused("an erasure", errorOf(o.ConfirmErasure(ctx, o.budi, "unknown")), domain.Forbidden)
	var authorizer access.Authorizer
	if authorizer.Ever(o.budi, domain.Erase) || !authorizer.Ever(o.dpo, domain.Erase) {
		t.Error("the data protection officer must be able to erase, and a worker must not")
	}
	if must(authorizer.Narrow(nil, o.dpo, access.Filter{})) != (access.Filter{}) {
		t.Error("the data protection officer gets only a part of the audit trail")
	}
}

func TestAGrantEndsOnce(t *testing.T) {
	w, ctx := newWard(t), t.Context()
	in := access.NewGrant{User: w.psi.User, Group: domain.SecretHIV, Until: w.clock.now().Add(time.Hour), Why: "mendampingi terapi"}
	grant := must(w.Grant(ctx, w.head, in))
	wants(t, "ending it", w.EndGrant(ctx, w.head, grant.ID), "")
	w.clock.pass(time.Minute)
	refused := w.refusals()
	refused("ending it again", w.EndGrant(ctx, w.head, grant.ID), "")
	refused("an unknown grant", w.EndGrant(ctx, w.head, "unknown"), domain.NotFound)
}

func (w *ward) inviteGuest(id domain.UserID, disabled bool, roles ...domain.Role) error {
	return w.store.Update(w.t.Context(), func(tx domain.Tx) error {
		guest := domain.User{ID: id, Roles: roles, Disabled: disabled}
		return errorOf(access.JoinAsGuest(tx, wardCase, guest, w.budi.User, w.clock.now()))
	})
}

func TestWhoMayNotJoinATeam(t *testing.T) {
	w := newWard(t)
	join := func(who domain.Actor, as string) error {
		return errorOf(w.AddMember(t.Context(), w.supervisor, wardCase, access.NewTeamMember{User: who.User, As: as}))
	}
	nurse := w.as("perawat", staffing.Nurse)
	w.disable(w.asing.User)
	wants(t, "a psychologist", join(w.psi, "psikolog"), "")
	w.putRow(table.Teams, string(wardCase), "both", access.TeamMember{User: "both", As: string(domain.Worker)})

	refused := w.refusals()
	refused("a disabled account", join(w.asing, "psikolog"), domain.Invalid)
	refused("a nurse as psychologist", join(nurse, "psikolog"), domain.Invalid)
	refused("a guest without a profession", w.inviteGuest("guest", false, domain.FrontDesk), domain.Invalid)
	refused("a disabled guest", w.inviteGuest("guest", true, staffing.Nurse), domain.Invalid)
	refused("an IT admin as guest", w.inviteGuest("guest", false, staffing.Nurse, domain.AdminIT), domain.Invalid)
	refused("a guest who is there in another profession", w.inviteGuest(w.psi.User, false, staffing.Nurse), domain.Invalid)
	refused("a guest who is there as a worker", w.inviteGuest("both", false, staffing.Nurse, domain.Worker), domain.Invalid)
	wants(t, "a nurse as guest", w.inviteGuest(nurse.User, false, staffing.Nurse), "")
}

// erasureAsked returns an office where the erasure of a closed case waits for the head.
func erasureAsked(t *testing.T) (*office, string) {
	o := newOffice(t)
	o.c.State = domain.Closed
	o.put(o.c, wardCase)
	return o, must(o.AskErasure(t.Context(), o.dpo, wardCase, erase)).ID
}

func TestAnErasureIsConfirmedOnlyAsItWasAsked(t *testing.T) {
	addCase := func(o *office, groups ...domain.ConfidentialityGroup) {
		later := domain.Case{ID: "000000000000000000000000000000c2", State: domain.Closed, Confidentiality: groups}
		o.put(later, wardCase, later.ID)
		o.put(o.c, wardCase, later.ID)
	}
	for name, tt := range map[string]struct {
		meanwhile func(o *office, id string)
		want      domain.ErrorKind
	}{
		"another case":        {func(o *office, _ string) { addCase(o) }, domain.Conflict},
		"a confidential case": {func(o *office, _ string) { addCase(o, domain.SecretHIV) }, domain.Forbidden},
		"no case left":        {func(o *office, id string) { o.setField(table.Erasures, id, "cases", nil) }, domain.Conflict},
	} {
		o, id := erasureAsked(t)
		tt.meanwhile(o, id)
		refused := o.refusals()
		refused(name, errorOf(o.ConfirmErasure(t.Context(), o.head, id)), tt.want)
	}
}

func (o *office) setTableHooks(k feature.TableHooks) {
	o.tableHooks = feature.TableHookList{k}
	o.Service = must(privacy.New(privacy.Config{
		Accounts: o.ward.Accounts, Zone: time.UTC, RemoveFromIndex: func(domain.CaseID) {}, Shred: o.shred,
		TableHooks: func() feature.TableHookList { return feature.TableHookList{k} },
	}))
}

func TestANamesakeIsShownBeforeItIsErased(t *testing.T) {
	o, id := erasureAsked(t)
	o.setTableHooks(feature.TableHooks{Search: func(_ domain.Tx, see func(feature.Row)) error {
		see(feature.Row{ID: "visit", Who: feature.Who{Names: []string{"Sri Rahayu"}}})
		return nil
	}})
	wants(t, "confirming unseen", errorOf(o.ConfirmErasure(t.Context(), o.head, id)), domain.Conflict)
	if len(o.shredded) > 0 {
		t.Errorf("erased: %v", o.shredded)
	}
}

func TestWhatDoesNotChangeAnErasure(t *testing.T) {
	o, id := erasureAsked(t)
	ctx, reader := t.Context(), o.withToken(o.head, access.ScopeRead)
	spare := func(traces ...string) error {
		return errorOf(o.Spare(ctx, o.head, id, privacy.SparedTraces{Traces: traces}))
	}
	refused := o.refusals()
	refused("a token that only reads", o.DropErasure(ctx, reader, id), domain.Forbidden)
	refused("a trace that is no id", spare("Sri"), domain.Invalid)
	refused("too many traces", spare(slices.Repeat([]string{id}, domain.MaxRows+1)...), domain.Invalid)

	wants(t, "dropping it", o.DropErasure(ctx, o.head, id), "")
	refused = o.refusals()
	refused("after it was dropped", spare(id), domain.Conflict)
}
