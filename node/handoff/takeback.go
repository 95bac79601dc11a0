package handoff

import (
	"errors"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/replication/ledger"
)

// Taking back is never refused. A node that can send nothing queues it, and says to telephone.

func takesBack(a ledger.Act) bool {
	return a == ledger.Withdraw || a == ledger.Cancel || a == ledger.ConfirmCancel
}

// errNotSentYet is shown beside such a step, which would otherwise seem to have worked.
var errNotSentYet = casework.Unavailable.Because(
	"this node can send nothing now, so the other balai does not know that this was taken back: phone it")

// yieldsTo reports whether a may be taken while r waits in the outbox.
func (r outRow) yieldsTo(a ledger.Act) bool {
	return a != r.act() && takesBack(a) && (a != ledger.ConfirmCancel || r.mayWaitForEver())
}

// mayWaitForEver reports whether r was never sent, and is a step that a stop holds back: an answer,
// or a receive that waits for the file.
func (r outRow) mayWaitForEver() bool {
	return !r.stored() && (r.act() == ledger.Answer || r.act() == ledger.Receive)
}

// dropTakenBack ends the steps that were taken back while a restored node could not know whether the
// lost disk had sent them. It has caught up now, so the ledger has none of those that still wait.
func (svc *Service) dropTakenBack(tx casework.Tx) error {
	rows, err := pendingOf(tx, func(r outRow) bool { return r.Handoff != "" && !r.Receipt })
	for i, r := range rows {
		later := rows[i+1:]
		back := slices.IndexFunc(later, func(l outRow) bool { return l.Handoff == r.Handoff && l.State == Pending && takesBack(l.act()) })
		switch {
		case back < 0, takesBack(r.act()):
		case r.Offer != nil && (r.State == Undecided || !r.stored()):
			const words = "withdrawn before it was sent"
			err = errors.Join(err, svc.reject(tx, r, words), svc.closeOutRow(tx, later[back], Rejected, words, 0))
		case r.State == Undecided || r.mayWaitForEver():
			err = errors.Join(err, svc.reject(tx, r, "taken back before it was sent"))
		}
	}
	return err
}

// viewAfterTakingBack is view, but tells only how it stands if the case is closed for the review
// after a restore.
func (svc *Service) viewAfterTakingBack(tx casework.Tx, by casework.Actor, rec record) (referral.Handoff, error) {
	h, err := svc.view(tx, by, rec.ID)
	c, also := judged(tx, rec)
	if err = errors.Join(err, also); err == nil && access.ClosedForReview(tx, c) {
		h = referral.Handoff{ID: h.ID, Kind: h.Kind, Box: h.Box, Stage: h.Stage, Pending: h.Pending, Trouble: h.Trouble, Secret: true}
	}
	return h, err
}
