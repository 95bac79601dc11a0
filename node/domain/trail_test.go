package domain_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/domaintest"
)

// heads lets heads do anything, and others nothing.
type heads struct{}

func (heads) Check(_ domain.Tx, by domain.Actor, _ domain.Action, _ *domain.Case) error {
	if !slices.Contains(by.Roles, domain.Head) {
		return domain.Forbidden.Because("only the head")
	}
	return nil
}

// pages is a trail that can be out of paper.
type pages struct {
	lines []domain.AuditEntry
	err   error
}

func (p *pages) Record(_ domain.Tx, l domain.AuditEntry) error {
	p.lines = append(p.lines, l)
	return p.err
}

func TestAllowedAndDeniedActionsAreAudited(t *testing.T) {
	trail := &pages{}
	g := domain.Guard{Store: &domaintest.Store{}, Authorizer: heads{}, Trail: trail}
	head := domain.Actor{User: "h", Name: "Kepala", Roles: []domain.Role{domain.Head}, Via: "api", Token: "t1"}
	worker := domain.Actor{User: "w", Roles: []domain.Role{domain.Worker}}
	ran := 0
	for name, run := range map[string]func(context.Context, domain.Actor, domain.Action, string,
		func(*domain.GuardedTx) error) error{"write": g.Write, "read": g.Read} {
		trail.lines, trail.err, ran = nil, nil, 0
		f := func(*domain.GuardedTx) error { ran++; return nil }
		if err := run(t.Context(), head, domain.SetUp, "profile", f); err != nil || ran != 1 {
			t.Errorf("%s by the head returned %v and ran %d times, want success and one run", name, err, ran)
		}
		if err := run(t.Context(), worker, domain.SetUp, "profile", f); !errors.Is(err, domain.Forbidden) || ran != 1 {
			t.Errorf("%s without the permission returned %v after %d runs in all, want Forbidden and no second run", name, err, ran)
		}
		want := []domain.AuditEntry{
			{User: "h", Name: "Kepala", Role: domain.Head, Via: "api", Token: "t1", Act: string(domain.SetUp), What: "profile", Outcome: domain.Done},
			{User: "w", Role: domain.Worker, Act: string(domain.SetUp), What: "profile", Outcome: domain.Denied, Why: "only the head"},
		}
		if !slices.Equal(trail.lines, want) {
			t.Errorf("%s: the audit log has %+v, want one allowed and one denied entry", name, trail.lines)
		}
		trail.err = errors.New("out of paper")
		if err := run(t.Context(), head, domain.SetUp, "profile", f); !errors.Is(err, trail.err) {
			t.Errorf("%s with a failing audit log returned %v, want the audit log's error", name, err)
		}
		if err := run(t.Context(), worker, domain.SetUp, "profile", f); errors.Is(err, domain.Forbidden) || !errors.Is(err, trail.err) {
			t.Errorf("a denied %s with a failing audit log returned %v, want only the audit log's error", name, err)
		}
	}
}
