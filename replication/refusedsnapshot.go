package replication

import (
	"errors"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// Raft sends a snapshot again until the follower takes it or there is a newer one, which in a quiet federation
// takes months. So a node stores no snapshot that others would refuse, and a leader replaces one that was refused.

var errFormerVoter = errors.New("put off until raft's voters are those of the ledger")

// hasFormerVoter reports whether raft still counts a vote that the ledger has taken away. A newcomer cannot tell
// such a configuration from a forged one: see guard.inSnapshot.
func hasFormerVoter(conf raft.Configuration, v ledger.View) bool {
	for _, s := range conf.Servers {
		m, _ := v.Member(ledger.NodeID(s.Address))
		if s.Suffrage == raft.Voter && (!m.Voter || serverID(m.Raft) != s.ID) {
			return true
		}
	}
	return false
}

// isSnapshotRefusal reports whether a follower found fault with a snapshot. Raft passes on only the text of an error.
func isSnapshotRefusal(err error) bool {
	return err != nil && strings.Contains(err.Error(), ledger.ErrSnapshot.Error())
}

// replaceSnapshot takes a newer snapshot than the one at index. Any member can refuse, so this happens no
// more often than raft looks whether a snapshot is due.
func (l *Log) replaceSnapshot(index uint64) {
	if !l.started.Load() || l.book.snapshot.Load() > index || l.raft.AppliedIndex() <= index {
		return
	}
	last, now := l.snapshotReplaced.Load(), time.Now()
	if last != nil && time.Since(*last) < l.conf.Timing.Snapshot || !l.snapshotReplaced.CompareAndSwap(last, &now) {
		return
	}
	if err := l.await(l.ctx, l.raft.Snapshot()); err != nil && l.ctx.Err() == nil {
		l.log.Warn("replacing a snapshot that a member refused", "err", err)
	}
}
