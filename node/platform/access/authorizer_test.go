package access_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

func TestNeverBeatsEverything(t *testing.T) {
	mine := &domain.Case{Lead: "u1", Unit: "anak"}
	for _, act := range []domain.Action{domain.ReadCase, domain.WriteCase, domain.Export, domain.BreakGlass, domain.Find} {
		for _, other := range []domain.Role{domain.Worker, domain.Supervisor, domain.Head} {
			for _, roles := range [][]domain.Role{{domain.AdminIT, other}, {other, domain.AdminIT}} {
				by := domain.Actor{User: "u1", Unit: "anak", Roles: roles, StepUp: true}
				wants(t, string(act)+" as "+string(other), access.Authorizer{}.Check(nil, by, act, mine), domain.Forbidden)
			}
		}
	}
	by := domain.Actor{User: "u1", Roles: []domain.Role{domain.Worker}}
	wants(t, "the same without admin it", access.Authorizer{}.Check(nil, by, domain.ReadCase, mine), "")
}

func TestConfidentialityNarrows(t *testing.T) {
	secret := &domain.Case{Lead: "lead", Unit: "anak", Confidentiality: []domain.ConfidentialityGroup{domain.SecretABH, domain.SecretHIV}}
	both := []domain.ConfidentialityGroup{domain.SecretHIV, domain.SecretABH}
	tests := map[string]struct {
		user   domain.UserID
		role   domain.Role
		grants []domain.ConfidentialityGroup
		act    domain.Action
		want   domain.ErrorKind
	}{
		"head without a grant":          {"u1", domain.Head, nil, domain.ReadCase, domain.Forbidden},
		"head with one of two":          {"u1", domain.Head, both[:1], domain.ReadCase, domain.Forbidden},
		"head with both":                {"u1", domain.Head, both, domain.ReadCase, ""},
		"supervisor of the unit":        {"u1", domain.Supervisor, nil, domain.ReadCase, domain.Forbidden},
		"supervisor with both":          {"u1", domain.Supervisor, both, domain.ReadCase, ""},
		"a grant is not a relation":     {"u1", domain.Worker, both, domain.ReadCase, domain.Forbidden},
		"the lead":                      {"lead", domain.Worker, nil, domain.ReadCase, ""},
		"the card":                      {"u1", domain.FrontDesk, nil, domain.Find, domain.Forbidden},
		"offer":                         {"u1", domain.Head, nil, domain.Offer, domain.Forbidden},
		"head looks at the trail of it": {"u1", domain.Head, nil, domain.ReadAudit, domain.Forbidden},
		"auditor, who sees no case":     {"u1", domain.Auditor, nil, domain.ReadAudit, ""},
		"ppdp may not erase it unseen":  {"u1", domain.DPO, nil, domain.Erase, domain.Forbidden},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			by := domain.Actor{User: tt.user, Unit: "anak", Roles: []domain.Role{tt.role}, Grants: tt.grants, StepUp: true}
			err := access.Authorizer{}.Check(nil, by, tt.act, secret)
			wants(t, "secret case", err, tt.want)
			if err != nil && (strings.Contains(err.Error(), "ABH") || strings.Contains(err.Error(), "HIV")) {
				t.Errorf("the refusal names the group: %v", err)
			}
		})
	}
}

func TestStepUpIsToldApart(t *testing.T) {
	head := domain.Actor{User: "u1", Roles: []domain.Role{domain.Head}}
	err := access.Authorizer{}.Check(nil, head, domain.Offer, nil)
	wants(t, "offer without step-up", err, domain.Forbidden)
	if !access.NeedsStepUp(err) {
		t.Errorf("%v does not ask to sign in again", err)
	}
	worker := domain.Actor{User: "u1", Roles: []domain.Role{domain.Worker}}
	err = access.Authorizer{}.Check(nil, worker, domain.Offer, nil)
	if access.NeedsStepUp(err) || !strings.Contains(err.Error(), "prepare") {
		t.Errorf("a worker is told %q", err)
	}
	head.StepUp = true
	wants(t, "offer with step-up", access.Authorizer{}.Check(nil, head, domain.Offer, nil), "")
}

func TestNobodyMayNothing(t *testing.T) {
	for _, act := range words(t, "Action") {
		by := domain.Actor{Roles: []domain.Role{domain.Head, domain.Worker}, StepUp: true}
		wants(t, act, access.Authorizer{}.Check(nil, by, domain.Action(act), nil), domain.Unknown)
		by = domain.Actor{User: "u1", Roles: []domain.Role{"raja"}, StepUp: true}
		wants(t, act+" in a role that does not exist", access.Authorizer{}.Check(nil, by, domain.Action(act), nil), domain.Forbidden)
	}
	by := domain.Actor{User: "u1", Roles: []domain.Role{domain.Head}, StepUp: true}
	wants(t, "an act nobody wrote down", access.Authorizer{}.Check(nil, by, "shred", nil), domain.Forbidden)
}

// Nobody shares a unit by having none.
func TestNoUnitIsNoUnit(t *testing.T) {
	by := domain.Actor{User: "u1", Roles: []domain.Role{domain.Supervisor, domain.Worker}}
	wants(t, "read", access.Authorizer{}.Check(nil, by, domain.ReadCase, &domain.Case{}), domain.Forbidden)
	by.Unit = "anak"
	wants(t, "read in the unit", access.Authorizer{}.Check(nil, by, domain.ReadCase, &domain.Case{Unit: "anak"}), "")
}

// Each action can be done with exactly one of the scopes, and only by those who
// may do it anyway.
func TestScopesNarrow(t *testing.T) {
	h := newHouse(t)
	h.add("kepala", domain.Head, domain.Supervisor, domain.Worker)
	h.add("jaga", domain.DPO)
	people := map[string]domain.Actor{"kepala": h.signIn("kepala", goodPassword), "sari": h.admin, "jaga": h.signIn("jaga", goodPassword)}
	plain := []access.Scope{access.ScopeRead, access.ScopeWrite, access.ScopeHandoff, access.ScopeNode}
	for who, by := range people {
		for _, act := range words(t, "Action") {
			c := &domain.Case{Lead: by.User, Unit: "anak"}
			may := h.check(by, domain.Action(act), c) == nil
			passed := 0
			for _, scope := range plain {
				bearer, tok := h.token(by, scope, access.ScopeStepUp)
				actor, err := h.Authenticate(t.Context(), bearer)
				if err != nil {
					t.Fatal(err)
				}
				if h.check(actor, domain.Action(act), c) == nil {
					passed++
				}
				if err := h.RevokeToken(t.Context(), by, tok.ID); err != nil {
					t.Fatal(err)
				}
			}
			if may && passed != 1 || !may && passed != 0 {
				t.Errorf("%s, %s: may without a token: %v; with how many of the scopes: %d", who, act, may, passed)
			}
		}
	}
}
