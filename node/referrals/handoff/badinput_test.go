package handoff_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
)

func TestBadInputChangesNothing(t *testing.T) {
	w := newWorld(t, 13, "MGL", "SRK")
	mgl, srk := w.balai["MGL"], w.balai["SRK"]
	id := mgl.open("SRK")
	stranger := mgl.open()
	offers := map[string]struct {
		change func(*referral.NewOffer)
		by     domain.Actor
		want   error
		field  string
	}{
		"no reason":               {func(o *referral.NewOffer) { o.Reason = " " }, head, domain.Invalid, "reason"},
		"to itself":               {func(o *referral.NewOffer) { o.To = "MGL" }, head, domain.Invalid, "to"},
		"to a stranger":           {func(o *referral.NewOffer) { o.To = "ZZZ" }, head, domain.Invalid, "to"},
		"no consent":              {func(o *referral.NewOffer) { o.Cases = []domain.CaseID{stranger} }, head, domain.Invalid, "basis"},
		"another basis, no why":   {func(o *referral.NewOffer) { o.Basis = domain.ByVitalInterest }, head, domain.Invalid, "basisWhy"},
		"twice the same case":     {func(o *referral.NewOffer) { o.Cases = []domain.CaseID{id, id} }, head, domain.Invalid, "cases.1"},
		"no cases":                {func(o *referral.NewOffer) { o.Cases = nil }, head, domain.Invalid, "cases"},
		"a year to answer":        {func(o *referral.NewOffer) { o.AnswerIn = 365 * 24 * time.Hour }, head, domain.Invalid, "answerIn"},
		"a referral that travels": {func(o *referral.NewOffer) { o.Kind, o.Residential = referral.Referral, true }, head, domain.Invalid, "kind"},
		"no such case":            {func(o *referral.NewOffer) { o.Cases = []domain.CaseID{domain.CaseID(newID())} }, head, domain.NotFound, ""},
		"nobody in particular":    {func(*referral.NewOffer) {}, nobody, domain.Forbidden, ""},
		"a control character":     {func(o *referral.NewOffer) { o.Wanted = "x\x00y" }, head, domain.Invalid, "wanted"},
		"too much in all": {func(o *referral.NewOffer) {
			s := strings.Repeat("界<", 2000)
			o.Reason, o.Wanted, o.Given, o.Health, o.Journey, o.Contact = s, s, s, s, s, s
		}, head, domain.Invalid, ""},
	}
	for name, tt := range offers {
		t.Run("offer: "+name, func(t *testing.T) {
			o := letter("SRK", id)
			tt.change(&o)
			_, err := mgl.service.Offer(t.Context(), tt.by, o)
			if !errors.Is(err, tt.want) {
				t.Fatalf("Offer returned %v, want %v", err, tt.want)
			}
			named := slices.ContainsFunc(domain.FieldErrors(err), func(f domain.FieldError) bool { return f.Field == tt.field })
			if tt.field != "" && !named {
				t.Errorf("field %s is not named: %v", tt.field, err)
			}
			if c := mgl.theCase(id); c.State != domain.Open {
				t.Errorf("the case is %s after a refused offer, want open", c.State)
			}
			if rows := mgl.outbox(""); len(rows) != 0 {
				t.Errorf("a refused offer left %d outbox rows", len(rows))
			}
		})
	}
	mgl.drawer.mu.Lock()
	left := len(mgl.drawer.blobs)
	mgl.drawer.mu.Unlock()
	if left != 2 {
		t.Errorf("%d blobs lie here, want the two documents: refused offers leave packets behind", left)
	}
	h := mgl.offer(letter("SRK", id))
	srk.sees(h, "offered")
	w.settled()
	acts := map[string]struct {
		at   *balai
		act  string
		in   referral.StepInput
		want error
	}{
		"no such act":             {srk, "dance", referral.StepInput{}, domain.Invalid},
		"a receipt by hand":       {srk, "deliver", referral.StepInput{}, domain.Invalid},
		"the other side's":        {mgl, "accept", referral.StepInput{}, domain.Conflict},
		"too early":               {srk, "receive", referral.StepInput{}, domain.Conflict},
		"a decline without why":   {srk, "decline", referral.StepInput{}, domain.Invalid},
		"a made-up reason":        {srk, "decline", referral.StepInput{Reason: "because"}, domain.Invalid},
		"conditions without text": {srk, "accept", referral.StepInput{Conditional: true}, domain.Invalid},
		"a wait without a date":   {srk, "wait", referral.StepInput{}, domain.Invalid},
		"redirect to the source":  {srk, "redirect", referral.StepInput{Reason: "penuh", Redirect: "MGL"}, domain.Invalid},
		"a form with an ask":      {srk, "ask", referral.StepInput{Text: "?", Form: bast()}, domain.Invalid},
		"a text too long":         {srk, "ask", referral.StepInput{Text: strings.Repeat("x", 9000)}, domain.Invalid},
	}
	for name, tt := range acts {
		t.Run("act: "+name, func(t *testing.T) {
			if _, err := tt.at.service.Act(t.Context(), head, h, tt.act, tt.in); !errors.Is(err, tt.want) {
				t.Errorf("Act returned %v, want %v", err, tt.want)
			}
		})
	}
	if _, err := srk.service.Act(t.Context(), nobody, h, "accept", referral.StepInput{}); !errors.Is(err, domain.Forbidden) {
		t.Errorf("an acceptance by a user without the right returned %v, want Forbidden", err)
	}
	if _, err := srk.service.Act(t.Context(), head, domain.HandoffID(newID()), "accept",
		referral.StepInput{}); !errors.Is(err, domain.NotFound) {
		t.Error("a handoff that does not exist was accepted")
	}
	if rows := srk.outbox(handoff.Pending); len(rows) != 0 {
		t.Errorf("refused acts left %d rows", len(rows))
	}
	if denied := countDenials(t, srk); denied != 1 {
		t.Errorf("the audit trail has %d denials, want 1", denied)
	}
}

// countDenials returns how many entries in the audit trail of b record a denied request.
func countDenials(t *testing.T, b *balai) int {
	t.Helper()
	denied := 0
	err := store{b.disk, b.life}.View(func(tx domain.Tx) error {
		return tx.Each(table.Audit, "", "", func(_ string, decode func(any) error) (bool, error) {
			var l domain.AuditEntry
			err := decode(&l)
			if l.Outcome == "denied" {
				denied++
			}
			return true, err
		})
	})
	if err != nil {
		t.Fatalf("read the audit trail: %v", err)
	}
	return denied
}
