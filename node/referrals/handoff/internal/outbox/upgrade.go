package outbox

import (
	"context"

	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// NeedsSupportedRelease reports whether r waits unless the other balai is known to run release 1.0 or later. That holds for
// an offer, for its answer, and for each step with words about the person. What takes a referral back always goes.
func (r Row) NeedsSupportedRelease() bool {
	isStepOfStaff := r.Handoff != "" && !r.Receipt
	if !isStepOfStaff || TakesBack(r.LedgerAct()) {
		return false
	}
	return r.Offer != nil || r.HasWord || mayleave.AnswersOffer(r.LedgerAct())
}

// checkRelease returns why r waits for the release at the other balai, or nil.
func (s *Queue) checkRelease(r Row) error {
	if !r.NeedsSupportedRelease() {
		return nil
	}
	return s.cfg.Releases.Check(r.To)
}

// holdForRelease keeps r unsent. If its handoff has ended meanwhile, r ends as if the ledger had refused it.
func (s *Queue) holdForRelease(ctx context.Context, r Row, why error) {
	rec, err := s.cfg.Records.Get(r.Handoff)
	switch {
	case err != nil:
		s.postpone(r, "", err)
	case rec.HasEnded():
		s.handleRefusal(ctx, r, ledger.MovedOn)
	default:
		s.hold(r, record.InWords(why))
	}
}
