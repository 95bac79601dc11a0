package replication

import (
	"fmt"

	"serasi/replication/participation"
)

// halt stops following the ledger. What is applied stays readable, and the node goes on with its own cases.
// Raft stops too, unless the node only needs an upgrade.
func (l *Log) halt(reason participation.Reason, cause error) {
	if l.tracker.Halt(reason, cause) {
		l.log.Error("the ledger is not followed any more", "why", cause.Error())
	}
	if reason != participation.NeedsUpgrade {
		l.shutdown()
	}
}

func (l *Log) isHalted() bool { return l.tracker.HaltedBy() != nil }

// stoppedBy keeps only the words of the cause, because ErrRestart and ErrRejoin are meant for Config.Fatal alone.
func stoppedBy(cause error) error { return fmt.Errorf("%w: %s", ErrStopped, cause.Error()) }

// haltIfUnfit stops raft before it answers anybody, if the files show that it must not.
func (l *Log) haltIfUnfit() {
	switch s := l.tracker.State(); {
	case l.dir.damage != nil:
		l.halt(participation.Damaged, l.dir.damage)
		l.wg.Go(l.awaitMajority)
	case s.RevertedBy != "":
		l.halt(participation.Reverted, errReverted)
	}
	l.checkWitness()
}

// fail stops the log for good: nothing is written after a fault of the disk.
func (l *Log) fail(err error) {
	err = l.dir.prepareRepair(err)
	l.mu.Lock()
	first := l.fault == nil && !l.closed
	if first {
		l.fault = err
		l.tracker.Halt(participation.Failed, err)
	}
	l.mu.Unlock()
	if !first {
		return
	}
	l.log.Error("the ledger is stopped", "err", err)
	l.store.WAL.StopWrites()
	if !l.tracker.Reported().Starting {
		l.shutdown()
	}
	l.conf.Fatal(err)
}

func (l *Log) hasFailed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.fault != nil || l.closed
}
