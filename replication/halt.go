package replication

import (
	"fmt"

	"serasi/replication/participation"
)

// halt stops following the ledger. What is applied stays readable, and the node goes on with its own cases.
// Raft stops too, unless the node only needs an upgrade.
func (rep *Replica) halt(reason participation.Reason, cause error) {
	if rep.tracker.Halt(reason, cause) {
		rep.log.Error("the ledger is not followed any more", "why", cause.Error())
	}
	if reason != participation.NeedsUpgrade {
		rep.shutdown()
	}
	if reason == participation.Superseded {
		select {
		case rep.superseded <- struct{}{}:
		default:
		}
	}
}

func (rep *Replica) isHalted() bool { return rep.tracker.HaltedBy() != nil }

// stoppedBy keeps only the words of the cause, because ErrRestart and ErrRejoin are meant for Config.Fatal alone.
func stoppedBy(cause error) error { return fmt.Errorf("%w: %s", ErrStopped, cause.Error()) }

// haltIfUnfit stops raft before it answers anybody, if the files show that it must not.
func (rep *Replica) haltIfUnfit() {
	switch s := rep.tracker.State(); {
	case rep.dir.damage != nil:
		rep.halt(participation.Damaged, rep.dir.damage)
		rep.wg.Go(rep.awaitMajority)
	case s.RevertedBy != "":
		rep.halt(participation.Reverted, errReverted)
	}
	rep.checkWitness()
}

// fail stops the log for good: nothing is written after a fault of the disk.
func (rep *Replica) fail(err error) {
	err = rep.dir.prepareRepair(err)
	rep.mu.Lock()
	first := rep.fault == nil && !rep.closed
	if first {
		rep.fault = err
		rep.tracker.Halt(participation.Failed, err)
	}
	rep.mu.Unlock()
	if !first {
		return
	}
	rep.log.Error("the ledger is stopped", "err", err)
	rep.store.WAL.StopWrites()
	if !rep.tracker.Reported().Starting {
		rep.shutdown()
	}
	rep.conf.Fatal(err)
}

func (rep *Replica) hasFailed() bool {
	rep.mu.Lock()
	defer rep.mu.Unlock()
	return rep.fault != nil || rep.closed
}
