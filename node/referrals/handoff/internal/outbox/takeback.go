package outbox

import (
	"slices"

	"serasi/node/domain"
	"serasi/replication/ledger"
)

// Taking back is never refused. A node that can send nothing queues it, and says to telephone.

func TakesBack(a ledger.Act) bool {
	return a == ledger.Withdraw || a == ledger.Cancel || a == ledger.ConfirmCancel
}

// YieldsTo reports whether a may be taken while r waits in the outbox.
func (r Row) YieldsTo(a ledger.Act) bool {
	return a != r.LedgerAct() && TakesBack(a) && (a != ledger.ConfirmCancel || r.MayWaitForEver())
}

// MayWaitForEver reports whether r was never sent, and is a step that a stop holds back: an answer,
// or a receive that waits for the file.
func (r Row) MayWaitForEver() bool {
	return !r.IsSigned() && (r.LedgerAct() == ledger.Answer || r.LedgerAct() == ledger.Receive)
}

// DropTakenBack ends the steps that were taken back while a restored node could not know whether the
// lost disk had sent them. It has caught up now, so the ledger has none of those that still wait.
func (svc *Queue) DropTakenBack(tx domain.Tx) error {
	rows, err := PendingOf(tx, Row.isStepOfStaff)
	if err != nil {
		return err
	}
	for i, r := range rows {
		later := rows[i+1:]
		back := slices.IndexFunc(later, func(l Row) bool { return l.Handoff == r.Handoff && l.State == Pending && TakesBack(l.LedgerAct()) })
		if back < 0 || TakesBack(r.LedgerAct()) {
			continue
		}
		if err := svc.dropUnsent(tx, r, later[back]); err != nil {
			return err
		}
	}
	return nil
}

// dropUnsent rejects a row that a later row takes back, if the ledger cannot have it.
// Without its offer a withdrawal has nothing to withdraw, so it is closed too.
func (svc *Queue) dropUnsent(tx domain.Tx, r, takingBack Row) error {
	isUnsent := r.State == Undecided || !r.IsSigned()
	if r.Offer != nil && isUnsent {
		const reason = "withdrawn before it was sent"
		if err := svc.Reject(tx, r, reason); err != nil {
			return err
		}
		return svc.Close(tx, takingBack, Rejected, reason, 0)
	}
	if r.State == Undecided || r.MayWaitForEver() {
		return svc.Reject(tx, r, "taken back before it was sent")
	}
	return nil
}
