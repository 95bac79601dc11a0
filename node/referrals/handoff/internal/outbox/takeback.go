package outbox

import (
	"errors"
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
	return !r.IsStored() && (r.LedgerAct() == ledger.Answer || r.LedgerAct() == ledger.Receive)
}

// DropTakenBack ends the steps that were taken back while a restored node could not know whether the
// lost disk had sent them. It has caught up now, so the ledger has none of those that still wait.
func (svc *Queue) DropTakenBack(tx domain.Tx) error {
	rows, err := PendingOf(tx, func(r Row) bool { return r.Handoff != "" && !r.Receipt })
	for i, r := range rows {
		later := rows[i+1:]
		back := slices.IndexFunc(later, func(l Row) bool { return l.Handoff == r.Handoff && l.State == Pending && TakesBack(l.LedgerAct()) })
		switch {
		case back < 0, TakesBack(r.LedgerAct()):
		case r.Offer != nil && (r.State == Undecided || !r.IsStored()):
			const words = "withdrawn before it was sent"
			err = errors.Join(err, svc.Reject(tx, r, words), svc.Close(tx, later[back], Rejected, words, 0))
		case r.State == Undecided || r.MayWaitForEver():
			err = errors.Join(err, svc.Reject(tx, r, "taken back before it was sent"))
		}
	}
	return err
}
