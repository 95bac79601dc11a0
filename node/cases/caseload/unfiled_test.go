package caseload_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
)

func TestAVisitIsPassedOnlyToWhoMayKnowOfItsPerson(t *testing.T) {
	w := newCareTeam(t)
	ok(t, w.Rebuild(ctx, nil))
	a, writer := w.Assistance(), w.staff[staffing.Companion]
	rule := surely(a.AllowOffline(ctx, teamHead, true))
	for _, who := range []string{"Siti Aminah", w.c.Number} {
		surely(a.ReceiveVisit(ctx, writer, sealVisit(rule, writer, visitTo(who, start.AddDate(-1, 0, 0)))))
	}
	w.change(t, func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	w.at(start.AddDate(0, 0, 8))
	in := access.NewUser{Login: "rekan", Name: "Uji", Roles: []domain.Role{domain.Worker}, Password: "kuda laut makan pisang"}
	colleague := surely(w.accounts.Create(ctx, teamAdmin, in)).ID
	visits := surely(a.OverdueVisits(ctx, teamHead))
	if len(visits) != 2 {
		t.Fatalf("%d visits are overdue", len(visits))
	}
	for _, v := range visits {
		kind(t, a.PassVisit(ctx, teamHead, v.ID, colleague), domain.Invalid)
	}
	ok(t, a.PassVisit(ctx, teamHead, visits[0].ID, w.staff[domain.Worker].User))
	grant := access.NewGrant{User: colleague, Group: domain.SecretHIV, Until: w.now().AddDate(0, 1, 0), Why: "mendampingi kasus"}
	head := teamHead
	head.StepUp = true
	surely(w.accounts.Grant(ctx, head, grant))
	ok(t, a.PassVisit(ctx, teamHead, visits[1].ID, colleague))
}
