package access

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/revocation"
)

// A node learns in two ways that it was reverted: a backup peer has later work, or a voter remembers a later state of
// its ledger. Both may report the same revert, and one that people have dealt with. Each suspends access only once.

// revertedLedgerRow is the row of Settings with the Raft id whose revert was noticed last.
var revertedLedgerRow = stored.Setting[string]{ID: "reverted ledger"}

// SuspendBehind suspends access at a node that lacks the work of some time, unless access was suspended after that time.
func (t AuditTrail) SuspendBehind(tx domain.Tx, missing restorestate.Gap) error {
	isDue, err := t.isSuspensionDue(tx, missing.To)
	if err != nil {
		return err
	}
	if !isDue {
		return nil
	}
	_, err = t.suspend(tx, Suspension{Cause: AfterRevert, Known: missing.From.UTC(), Since: t.nowOrLater(missing.To)})
	return err
}

// SuspendRevertedLedger suspends access at a node whose ledger with a Raft id was found reverted. lastEvent is the time
// of that ledger. A reverted node follows no leader, so a suspension after that time came after the revert too.
func (t AuditTrail) SuspendRevertedLedger(tx domain.Tx, raftID string, lastEvent time.Time) error {
	noticed, err := revertedLedgerRow.Value(tx)
	if err != nil {
		return err
	}
	if noticed == raftID {
		return nil
	}
	if err := revertedLedgerRow.Put(tx, raftID); err != nil {
		return err
	}
	isDue, err := t.isSuspensionDue(tx, lastEvent)
	if err != nil {
		return err
	}
	if !isDue {
		return nil
	}
	_, err = t.Suspend(tx, AfterRevert, time.Time{})
	return err
}

// isSuspensionDue reports whether the node has accounts, and has not suspended their access since a given time.
func (t AuditTrail) isSuspensionDue(tx domain.Tx, since time.Time) (bool, error) {
	hasAccounts, err := anyAccount(tx)
	if err != nil {
		return false, err
	}
	if !hasAccounts {
		return false, nil
	}
	last, err := CameBackAt(tx)
	if err != nil {
		return false, err
	}
	isFromWrongClock := last.After(t.nowOrLater(since))
	return last.Before(since) || isFromWrongClock, nil
}

// AwaitReviewOfRevert holds back what cannot be undone, while only other balai say that this node was reverted.
func AwaitReviewOfRevert(tx domain.Tx) error {
	s, on, err := suspensionOf(tx)
	if on && s.Cause == AfterRevert {
		return revocation.ErrAwaitsReview
	}
	return err
}
