package partnerintake_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

func TestNoWithdrawalWhileAnAcceptedReferralLooksUnanswered(t *testing.T) {
	w := newWorldWithoutIndex(t)
	accepted := must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), acceptAndTell)).ID
	unanswered := w.send(partnerintake.ReferralText{})
	w.is(domain.Unavailable, w.Desk().Withdraw(ctx, w.manager, accepted))
	w.is(domain.Unavailable, w.Desk().Withdraw(ctx, w.manager, unanswered))
	w.is(nil, w.cases.Rebuild(ctx, nil))
	w.is(domain.Conflict, w.Desk().Withdraw(ctx, w.manager, accepted))
	w.is(nil, w.Desk().Withdraw(ctx, w.manager, unanswered))
}
