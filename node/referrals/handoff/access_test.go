package handoff_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

func withoutGrants(role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(strings.Repeat("c", 32)), Roles: []domain.Role{role}, Via: "test", StepUp: true}
}

func errorOf[T any](_ T, err error) error { return err }

func (b *balai) lines(of domain.UserID) (lines []domain.AuditEntry) {
	b.write(func(tx domain.Tx) (err error) {
		lines, err = stored.As[domain.AuditEntry](table.Audit).Rows(tx, domain.NodeOwner)
		return err
	})
	return slices.DeleteFunc(lines, func(l domain.AuditEntry) bool { return l.User != of })
}

func TestConfidentialHandoffLooksLikeAnUnknownOne(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 71, "MGL", "SRK")
		mgl, srk, ctx := w.balai["MGL"], w.balai["SRK"], t.Context()
		secret, plain := mgl.open("SRK"), letter("SRK", mgl.open("SRK"))
		mgl.makeSecret(secret)
		o := letter("SRK", secret)
		prepared, err := mgl.service.Prepare(ctx, worker, referral.NewDraft{Offer: &o})
		mgl.wantError(err, nil)
		offered := mgl.offer(o)
		srk.sees(offered, "offered")

		by, d := withoutGrants(domain.Head), mgl.service
		ask := func(c domain.CaseID, h domain.HandoffID, p string) map[string]error {
			o, onward := letter("SRK", c), plain
			onward.Follows = h
			return map[string]error{
				"offer":     errorOf(d.Offer(ctx, by, o)),
				"offer two": errorOf(d.Offer(ctx, by, letter("SRK", plain.Cases[0], c))),
				"follow":    errorOf(d.Offer(ctx, by, onward)),
				"custody":   errorOf(d.Custody(ctx, by, c, false)),
				"prepare":   errorOf(d.Prepare(ctx, by, referral.NewDraft{Offer: &o})),
				"get":       errorOf(d.Get(ctx, by, h)),
				"act":       errorOf(d.Act(ctx, by, h, "depart", referral.StepInput{})),
				"note":      errorOf(d.AddNote(ctx, by, h, referral.NewHandoffNote{})),
				"lay aside": errorOf(d.LayAside(ctx, by, h)),
				"assign":    d.Assign(ctx, by, []domain.HandoffID{h}, ""),
				"prepared":  errorOf(d.Prepared(ctx, by, p)),
				"change":    errorOf(d.ChangePrepared(ctx, by, p, 99, referral.NewDraft{Offer: &plain})),
				"sign":      errorOf(d.SignPrepared(ctx, by, p, 1)),
				"drop":      errorOf(d.DropPrepared(ctx, by, p, 1)),
				"incoming":  errorOf(srk.service.Get(ctx, withoutGrants(domain.Supervisor), h)),
			}
		}
		unknown := ask(domain.CaseID(newID()), domain.HandoffID(newID()), newID())
		for name, err := range ask(secret, offered, prepared.ID) {
			if !errors.Is(err, domain.NotFound) || err.Error() != unknown[name].Error() {
				t.Errorf("%s: %v, and of an unknown id: %v", name, err, unknown[name])
			}
		}
		if lines := mgl.lines(by.User); len(lines) != len(unknown)-1 ||
			slices.ContainsFunc(lines, func(l domain.AuditEntry) bool { return l.Outcome != domain.Denied }) {
			t.Errorf("each try at the secret is one refusal in the trail: %+v", lines)
		}
		if list, err := d.Preparations(ctx, by); err != nil || len(list) > 0 {
			t.Errorf("a user without the grant lists the drafts %+v (error: %v), want none", list, err)
		}

		page, err := srk.service.List(ctx, by, referral.HandoffQuery{})
		if err != nil || len(page.Items) != 1 || !page.Items[0].Secret || page.Items[0].Summary != nil {
			t.Errorf("whoever gives grants sees that an offer needs one: %+v, %v", page, err)
		}
		srk.wantError(errorOf(srk.service.Get(ctx, by, offered)), domain.Forbidden)
	})
}

func TestEachOfSeveralHandoffsHasOneAuditEntry(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, by := newWorld(t, 72, "MGL", "SRK").balai["MGL"], withoutGrants(domain.Head)
		made, err := mgl.service.Offer(t.Context(), by, letter("SRK", mgl.open("SRK"), mgl.open("SRK")))
		if err != nil {
			t.Fatal(err)
		}
		mgl.wantError(mgl.service.Assign(t.Context(), by, []domain.HandoffID{made[0].ID, made[1].ID}, ""), nil)
		lines := mgl.lines(by.User)
		if len(lines) != 4 {
			t.Fatalf("the audit entries are %+v, want two for each of the two handoffs", lines)
		}
		for i, l := range lines {
			if h := made[i%2]; l.Handoff != h.ID || l.Case != h.Case || l.What != []string{"transfer", "assign handoff"}[i/2] {
				t.Errorf("line %d: %+v", i, l)
			}
		}
	})
}
