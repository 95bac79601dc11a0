package access_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/room"
)

func TestAnExceptionGivesOnlyItsOwnRight(t *testing.T) {
	w, ctx := newWard(t), t.Context()
	must(w.SetDuty(ctx, w.head, access.Duty{Users: []casework.UserID{w.asing.User, w.head.User}}))
	wants(t, "on duty, entrusting", w.may(w.asing, casework.Entrust), "")
	wants(t, "on duty, reading", w.may(w.asing, casework.ReadCase), casework.Forbidden)

	must(w.AddMember(ctx, w.supervisor, wardCase, access.NewTeamMember{User: w.psi.User, As: "psikolog"}))
	wants(t, "in the team, editing", w.may(w.psi, casework.WriteCase), casework.Forbidden)

	must(w.BreakGlass(ctx, w.asing, wardCase, emergency))
	wants(t, "in an emergency, reading", w.may(w.asing, casework.ReadCase), "")
	wants(t, "in an emergency, adding", w.may(w.asing, casework.AddToCase), casework.Forbidden)
	w.asing.Roles = []casework.Role{casework.FrontDesk}
	wants(t, "in an emergency, after losing the role", w.may(w.asing, casework.ReadCase), casework.Forbidden)

	w.c.State = casework.HandedOver
	wants(t, "the head on duty, after a handover", w.may(w.head, casework.ReadCase), casework.Forbidden)
}

func TestADamagedRowIsNeitherAPermissionNorARefusal(t *testing.T) {
	w := newWard(t)
	program := w.withToken(w.budi, access.ScopeRead)
	w.putRow(table.Teams, string(wardCase), string(w.psi.User), "damaged")
	w.putRow(table.Tokens, casework.NodeOwner, program.Token, "damaged")
	for _, by := range []casework.Actor{w.psi, program} {
		err := w.may(by, casework.ReadCase)
		if kind, _ := casework.Explain(err); err == nil || kind != casework.Internal {
			t.Errorf("%s: %v, want an internal error", by.Name, err)
		}
	}
}

func TestAConfidentialCaseLooksMissingWithoutAGrant(t *testing.T) {
	w := newWard(t, casework.SecretHIV)
	wants(t, "its team", errorOf(w.Team(t.Context(), w.head, wardCase)), casework.NotFound)
}

func TestOnlyThoseWhoWorkOnACaseSeeItsName(t *testing.T) {
	w := newWard(t)
	nurse := w.as("perawat", access.Nurse)
	must(w.AddMember(t.Context(), w.supervisor, wardCase, access.NewTeamMember{User: nurse.User, As: "perawat"}))
	for name, tt := range map[string]struct {
		by    casework.Actor
		state casework.State
		want  bool
	}{
		"the lead":                 {w.budi, casework.Closed, true},
		"another worker":           {w.asing, casework.Open, false},
		"the nurse":                {nurse, casework.Open, true},
		"the nurse, afterwards":    {nurse, casework.Closed, false},
		"a token that only writes": {w.withToken(nurse, access.ScopeWrite), casework.Open, false},
	} {
		w.c.State = tt.state
		if got := (access.Gate{Clock: w.clock.now}).MayName(&memoryTx{m: w.store}, tt.by, &w.c); got != tt.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestOversightNeedsItsRole(t *testing.T) {
	o, ctx := newOffice(t), t.Context()
	refused := o.refusals()
	refused("the audit trail", errorOf(access.Trail{}.ListFor(ctx, o.store, o.admin, access.Filter{}, "", 0)), casework.Forbidden)
	refused("the people in an incident", errorOf2(o.Affected(ctx, o.budi, "unknown")), casework.Forbidden)
	refused("an erasure", errorOf(o.ConfirmErasure(ctx, o.budi, "unknown")), casework.Forbidden)
	var gate access.Gate
	if gate.Ever(o.budi, casework.Erase) || !gate.Ever(o.dpo, casework.Erase) {
		t.Error("the data protection officer must be able to erase, and a worker must not")
	}
	if must(gate.Narrow(nil, o.dpo, access.Filter{})) != (access.Filter{}) {
		t.Error("the data protection officer gets only a part of the audit trail")
	}
}

func TestAGrantEndsOnce(t *testing.T) {
	w, ctx := newWard(t), t.Context()
	in := access.NewGrant{User: w.psi.User, Group: casework.SecretHIV, Until: w.clock.now().Add(time.Hour), Why: "mendampingi terapi"}
	grant := must(w.Grant(ctx, w.head, in))
	wants(t, "ending it", w.EndGrant(ctx, w.head, grant.ID), "")
	w.clock.pass(time.Minute)
	refused := w.refusals()
	refused("ending it again", w.EndGrant(ctx, w.head, grant.ID), "")
	refused("an unknown grant", w.EndGrant(ctx, w.head, "unknown"), casework.NotFound)
}

func (w *ward) inviteGuest(id casework.UserID, disabled bool, roles ...casework.Role) error {
	return w.store.Update(w.t.Context(), func(tx casework.Tx) error {
		guest := casework.User{ID: id, Roles: roles, Disabled: disabled}
		return errorOf(access.JoinAsGuest(tx, wardCase, guest, w.budi.User, w.clock.now()))
	})
}

func TestWhoMayNotJoinATeam(t *testing.T) {
	w := newWard(t)
	join := func(who casework.Actor, as string) error {
		return errorOf(w.AddMember(t.Context(), w.supervisor, wardCase, access.NewTeamMember{User: who.User, As: as}))
	}
	nurse := w.as("perawat", access.Nurse)
	w.disable(w.asing.User)
	wants(t, "a psychologist", join(w.psi, "psikolog"), "")
	w.putRow(table.Teams, string(wardCase), "both", access.TeamMember{User: "both", As: string(casework.Worker)})

	refused := w.refusals()
	refused("a disabled account", join(w.asing, "psikolog"), casework.Invalid)
	refused("a nurse as psychologist", join(nurse, "psikolog"), casework.Invalid)
	refused("a guest without a profession", w.inviteGuest("guest", false, casework.FrontDesk), casework.Invalid)
	refused("a disabled guest", w.inviteGuest("guest", true, access.Nurse), casework.Invalid)
	refused("an IT admin as guest", w.inviteGuest("guest", false, access.Nurse, casework.AdminIT), casework.Invalid)
	refused("a guest who is there in another profession", w.inviteGuest(w.psi.User, false, access.Nurse), casework.Invalid)
	refused("a guest who is there as a worker", w.inviteGuest("both", false, access.Nurse, casework.Worker), casework.Invalid)
	wants(t, "a nurse as guest", w.inviteGuest(nurse.User, false, access.Nurse), "")
}

// erasureAsked returns an office where the erasure of a closed case waits for the head.
func erasureAsked(t *testing.T) (*office, string) {
	o := newOffice(t)
	o.c.State = casework.Closed
	o.put(o.c, wardCase)
	return o, must(o.AskErasure(t.Context(), o.dpo, wardCase, erase)).ID
}

func TestAnErasureIsConfirmedOnlyAsItWasAsked(t *testing.T) {
	addCase := func(o *office, groups ...casework.Secrecy) {
		later := casework.Case{ID: "000000000000000000000000000000c2", State: casework.Closed, Secrecy: groups}
		o.put(later, wardCase, later.ID)
		o.put(o.c, wardCase, later.ID)
	}
	for name, tt := range map[string]struct {
		meanwhile func(o *office, id string)
		want      casework.Kind
	}{
		"another case":        {func(o *office, _ string) { addCase(o) }, casework.Conflict},
		"a confidential case": {func(o *office, _ string) { addCase(o, casework.SecretHIV) }, casework.Forbidden},
		"no case left":        {func(o *office, id string) { o.setField(table.Erasures, id, "cases", nil) }, casework.Conflict},
	} {
		o, id := erasureAsked(t)
		tt.meanwhile(o, id)
		refused := o.refusals()
		refused(name, errorOf(o.ConfirmErasure(t.Context(), o.head, id)), tt.want)
	}
}

func (o *office) setKeeper(k room.Keeper) {
	o.Privacy = must(access.NewPrivacy(access.PrivacyConfig{
		Accounts: o.ward.Accounts, Zone: time.UTC, Forget: func(casework.CaseID) {}, Shred: o.shred,
		Keepers: func() room.Keepers { return room.Keepers{k} },
	}))
}

func TestANamesakeIsShownBeforeItIsErased(t *testing.T) {
	o, id := erasureAsked(t)
	o.setKeeper(room.Keeper{Search: func(_ casework.Tx, see func(room.Row)) error {
		see(room.Row{ID: "visit", Who: room.Who{Names: []string{"Sri Rahayu"}}})
		return nil
	}})
	wants(t, "confirming unseen", errorOf(o.ConfirmErasure(t.Context(), o.head, id)), casework.Conflict)
	if len(o.shredded) > 0 {
		t.Errorf("erased: %v", o.shredded)
	}
}

func TestWhatDoesNotChangeAnErasure(t *testing.T) {
	o, id := erasureAsked(t)
	ctx, reader := t.Context(), o.withToken(o.head, access.ScopeRead)
	spare := func(traces ...string) error {
		return errorOf(o.Spare(ctx, o.head, id, access.SparedTraces{Traces: traces}))
	}
	refused := o.refusals()
	refused("a token that only reads", o.DropErasure(ctx, reader, id), casework.Forbidden)
	refused("a trace that is no id", spare("Sri"), casework.Invalid)
	refused("too many traces", spare(slices.Repeat([]string{id}, casework.MaxRows+1)...), casework.Invalid)

	wants(t, "dropping it", o.DropErasure(ctx, o.head, id), "")
	refused = o.refusals()
	refused("after it was dropped", spare(id), casework.Conflict)
}
