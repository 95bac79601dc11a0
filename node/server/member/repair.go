package member

import (
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/referrals/handoff"
	"serasi/replication"
	"serasi/replication/ledger"
)

// RepairLedger rebuilds a ledger that was found damaged. Call it before package handoff opens. If the machine was
// reverted, or damage has made it number events differently, its cases wait for the ledger as after a restore.
func (m *Member) RepairLedger() error {
	if !m.id.Admitted {
		return nil
	}
	if replication.AbstentionIn(m.cfg.Dir, m.id.Raft) == replication.Reverted {
		if err := m.noteReverted(); err != nil {
			return fmt.Errorf("note that this machine was reverted: %w", err)
		}
	}
	conf := ledgerConfig(m.folder, m.id)
	conf.Log = m.log
	err := replication.Repair(conf, func(followed ledger.View) error {
		head, _, _ := followed.Head()
		return m.folder.DB.Update(context.Background(), func(tx domain.Tx) error {
			if err := handoff.RecordHistory(tx, followed, head); err != nil {
				return err
			}
			return handoff.Rewind(tx, nil)
		})
	})
	if err != nil && !errors.Is(err, replication.ErrForeign) { // openLedger removes the files of a former incarnation
		return fmt.Errorf("repair the ledger: %w", err)
	}
	return nil
}

// noteReverted holds the cases for the ledger, and suspends access.
func (m *Member) noteReverted() error {
	lastEvent := m.clock()
	_ = replication.Peek(m.cfg.Dir, func(v ledger.View) error { // without a time, no earlier suspension counts
		_, _, at := v.Head()
		lastEvent = at.Time()
		return nil
	})
	return m.folder.DB.Update(context.Background(), func(tx domain.Tx) error {
		if err := handoff.MarkCopied(tx); err != nil {
			return err
		}
		return m.folder.Trail().SuspendRevertedLedger(tx, m.id.Raft.String(), lastEvent)
	})
}

// SuspendAfterLateVerdict suspends access at a running node that a voter remembers in a later state. The start has not
// shown that if the machine was resumed with its memory, or if the voter had not yet stored what it knew.
func (m *Member) SuspendAfterLateVerdict(ctx context.Context) error {
	var lastEvent time.Time
	err := m.view(func(_ *FederationRuntime, v ledger.View) error {
		_, _, at := v.Head()
		lastEvent = at.Time()
		return nil
	})
	if err != nil {
		return err
	}
	return m.folder.DB.Update(ctx, func(tx domain.Tx) error {
		return m.folder.Trail().SuspendRevertedLedger(tx, m.id.Raft.String(), lastEvent)
	})
}

// CheckLedger replays the ledger and compares it with what is stored. Damage makes the node open again and repair it.
func (m *Member) CheckLedger(ctx context.Context) error {
	c := m.Connection()
	if c == nil {
		return nil
	}
	if err := c.ledger.Check(ctx); err != nil && !errors.Is(err, replication.ErrDamaged) {
		return fmt.Errorf("check the ledger: %w", err)
	}
	return nil
}

// rememberNewMembers stores the members whenever there are more. A node that loses its ledger knows no others.
func (m *Member) rememberNewMembers(c *FederationRuntime) {
	news, cancel := c.ledger.Subscribe()
	defer cancel()
	remembered, serial := len(c.id.Introduced), uint64(0)
	for {
		if now := c.ledger.PresentSerial(); now != serial {
			serial = now
			if count := len(activePeers(c.members())); count > max(remembered, 1) && m.RememberMembers(c.done) == nil {
				remembered = count
			}
		}
		select {
		case <-c.done.Done():
			return
		case <-news:
		}
	}
}

// VerifyLedger replays the ledger in a data folder, whether its node runs or not. It returns how far the ledger goes,
// and the hash at an event, which is empty if the ledger does not go so far. The error says what is not true about
// the ledger. Damage is Conflict, and the node repairs it.
func VerifyLedger(dir string, event uint64) (head membership.Head, hash string, err error) {
	h, e, err := replication.VerifyAt(dir, event)
	if err != nil {
		return membership.Head{}, "", explainVerify(dir, err)
	}
	if e.N > 0 {
		hash = e.Hash.String()
	}
	return membership.Head{Index: h.Events, Hash: h.Head.String(), Federation: h.Federation.String()}, hash, nil
}

// explainVerify returns the error of a failed replication.Verify for people. If it is damage, it has the node repair it.
func explainVerify(dir string, err error) error {
	if !errors.Is(err, replication.ErrDamaged) {
		return fmt.Errorf("verify the ledger: %w", err)
	}
	var explained error
	switch {
	case replication.RequestRepair(dir) != nil:
		explained = domain.Conflict.Because(
			"the ledger here is damaged: verify again as a user who may write to the data folder, and the node rebuilds it")
	case errors.Is(err, ledger.ErrSnapshot):
		explained = domain.Conflict.Because(
			"the ledger here is not a true history: tell the federation officers. The node rebuilds it within a minute, or at its next start")
	default:
		explained = domain.Conflict.Because(
			"the ledger here is damaged: the node rebuilds it within a minute, or at its next start. Verify again then, and check the disk")
	}
	return errors.Join(explained, err)
}
