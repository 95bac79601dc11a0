package district_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/district"
)

func TestNoWithdrawalWhileAnAcceptedReferralLooksUnanswered(t *testing.T) {
	w := newWorldWithoutIndex(t)
	accepted := must(w.Decide(ctx, worker, w.send(district.ReferralText{}), acceptAndTell)).ID
	unanswered := w.send(district.ReferralText{})
	w.is(casework.Unavailable, w.Desk().Withdraw(ctx, w.manager, accepted))
	w.is(casework.Unavailable, w.Desk().Withdraw(ctx, w.manager, unanswered))
	w.is(nil, w.cases.Rebuild(ctx, nil))
	w.is(casework.Conflict, w.Desk().Withdraw(ctx, w.manager, accepted))
	w.is(nil, w.Desk().Withdraw(ctx, w.manager, unanswered))
}
