package outbox

import (
	"context"

	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/replication/ledger"
)

// NeedsSupportedRelease reports whether r waits unless the other balai is known to run release 1.1 or later. That holds for
// an offer, for its answer, and for each step with words about the person. What takes a referral back always goes.
func (r Row) NeedsSupportedRelease() bool {
	if !r.isStepOfStaff() || TakesBack(r.LedgerAct()) {
		return false
	}
	return r.Offer != nil || r.HasMessage || mayleave.AnswersOffer(r.LedgerAct())
}

// checkRelease returns why r waits for the release at the other balai, or nil.
func (svc *Queue) checkRelease(r Row) error {
	if !r.NeedsSupportedRelease() {
		return nil
	}
	return svc.cfg.Releases.Check(r.To)
}

// holdForRelease keeps r unsent. If its handoff has ended meanwhile, r ends as if the ledger had refused it.
func (svc *Queue) holdForRelease(ctx context.Context, r Row, why error) {
	rec, err := svc.cfg.Records.Get(r.Handoff)
	switch {
	case err != nil:
		svc.backOffAfterError(r, err)
	case rec.HasEnded():
		svc.handleRefusal(ctx, r, ledger.MovedOn)
	default:
		svc.hold(r, delay{reason: peerUnsupported, cause: why})
	}
}
