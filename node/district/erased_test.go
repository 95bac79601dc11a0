package district_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/district"
	"serasi/node/room"
)

func TestADeclinedConfidentialReferralStaysHiddenAfterAnErasure(t *testing.T) {
	w, granted := newWorld(t), supervisor
	granted.Grants = casework.Secrecies
	declined := w.send(district.ReferralText{Secrecy: []casework.Secrecy{casework.SecretHIV}})
	must(w.Decide(ctx, granted, declined, district.ReferralDecision{Text: "penuh"}))
	c := must(w.Decide(ctx, worker, w.send(district.ReferralText{}), district.ReferralDecision{Accept: true})).Case

	keys := must(room.KeepersOf(w).Erase(ctx, w.store, []casework.CaseID{c}, nil))
	if len(keys) != 2 {
		t.Fatalf("the erasure reached %d referrals, want both", len(keys))
	}
	w.is(nil, w.shred(ctx, append(keys, string(c))...))
	for _, by := range []casework.Actor{clerk, worker, head} {
		w.is(casework.NotFound, errorOf(w.Get(ctx, by, declined)))
		if listed := must(w.List(ctx, by, district.Query{})).Items; len(listed) > 0 {
			t.Errorf("%s finds %+v", by.Roles, listed)
		}
	}
}
