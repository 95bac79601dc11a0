package access_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

func TestASecretCaseIsAnsweredAsAnUnknownOne(t *testing.T) {
	o := newOffice(t, domain.SecretHIV)
	ctx, by, why := t.Context(), o.asing, strings.Repeat("karena ", 4)
	second := func(_ any, err error) error { return err }
	third := func(_, _ any, err error) error { return err }
	for name, ask := range map[string]func(domain.CaseID) error{
		"team": func(id domain.CaseID) error { return second(o.Team(ctx, o.head, id)) },
		"add a member": func(id domain.CaseID) error {
			return second(o.AddMember(ctx, o.supervisor, id, access.NewTeamMember{User: by.User, As: "psikolog"}))
		},
		"drop a member": func(id domain.CaseID) error { return o.DropMember(ctx, o.supervisor, id, by.User) },
		"emergency": func(id domain.CaseID) error {
			return second(o.BreakGlass(ctx, by, id, access.NewGlass{Reason: "lainnya", Why: why}))
		},
		"judge": func(id domain.CaseID) error {
			return second(o.JudgeEmergency(ctx, by, id, "x", access.GlassReview{Verdict: access.Justified, Words: why}))
		},
		"looks":       func(id domain.CaseID) error { return second(o.Looks(ctx, o.head, id)) },
		"request":     func(id domain.CaseID) error { return second(o.AskRequest(ctx, by, id, asked)) },
		"restriction": func(id domain.CaseID) error { return third(o.Restriction(ctx, by, id)) },
		"hold":        func(id domain.CaseID) error { return third(o.Held(ctx, by, id)) },
		"erasure":     func(id domain.CaseID) error { return second(o.AskErasure(ctx, o.head, id, erase)) },
	} {
		unknown, secret := ask("000000000000000000000000000000ff"), ask(wardCase)
		if !errors.Is(secret, domain.NotFound) || !errors.Is(secret, unknown) {
			t.Errorf("%s: %v of a secret case, %v of an unknown one", name, secret, unknown)
		}
		if last := o.lines()[0]; last.Outcome != domain.Denied || last.Case != wardCase {
			t.Errorf("%s: the trail ends with %+v", name, last)
		}
	}
}
