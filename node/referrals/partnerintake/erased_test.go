package partnerintake_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerintake"
)

func TestADeclinedConfidentialReferralStaysHiddenAfterAnErasure(t *testing.T) {
	w, granted := newWorld(t), supervisor
	granted.Grants = domain.ConfidentialityGroups
	declined := w.send(partnerintake.ReferralText{Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}})
	must(w.Decide(ctx, granted, declined, partnerintake.ReferralDecision{Text: "penuh"}))
	c := must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), partnerintake.ReferralDecision{Accept: true})).Case

	keys := must(feature.TableHooksOf(w).Erase(ctx, w.store, []domain.CaseID{c}, nil))
	if len(keys) != 2 {
		t.Fatalf("the erasure reached %d referrals, want both", len(keys))
	}
	w.is(nil, w.shred(ctx, append(keys, string(c))...))
	for _, by := range []domain.Actor{clerk, worker, head} {
		w.is(domain.NotFound, errorOf(w.Get(ctx, by, declined)))
		if listed := must(w.List(ctx, by, partnerintake.Query{})).Items; len(listed) > 0 {
			t.Errorf("%s finds %+v", by.Roles, listed)
		}
	}
}
