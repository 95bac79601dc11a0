package replication

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"time"

	"serasi/replication/internal/instance"
	"serasi/replication/internal/storage"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

const witnessEvery = time.Minute

// housekeeping is what housekeeping remembers between two rounds. Only its goroutine
// uses it.
type housekeeping struct {
	term      uint64
	since     time.Time // leading since then
	seatRest  time.Time // no proposal of seats before
	witnessed time.Time
	member    bool      // this incarnation was seen in the ledger
	asked     time.Time // whether there is another group
	ticked    time.Time
	standing  standing

	configured uint64 // no entry after this one has added a server
}

// runHousekeeping does the periodic work until the log ends.
func (l *Log) runHousekeeping() {
	tick := time.NewTicker(l.conf.Timing.Housekeeping)
	defer tick.Stop()
	for {
		select {
		case <-l.ctx.Done():
			return
		case <-tick.C:
		case <-l.raft.LeaderCh(): // a new leader has most to do
		}
		l.housekeepAsMember()
		if l.leads() && l.may(participation.Propose) {
			ctx, cancel := context.WithTimeout(l.ctx, max(10*l.conf.Timing.Housekeeping, 5*time.Second))
			if err := l.housekeepAsLeader(ctx); err != nil && l.ctx.Err() == nil {
				l.log.Warn("housekeeping of the leader", "err", err)
			}
			cancel()
		}
	}
}

// writeWitnessAndTime tries both files, because each is of use without the other.
func (l *Log) writeWitnessAndTime() error {
	witnessErr := l.writeWitness()
	timeErr := l.clock.writeSeenTime()
	return errors.Join(witnessErr, timeErr)
}

// housekeepAsMember is what every node does.
func (l *Log) housekeepAsMember() {
	l.checkWitness()
	l.histories.compareClaims(l.appliedAt)
	if now := time.Now(); now.Sub(l.housekeeping.witnessed) > witnessEvery {
		l.housekeeping.witnessed = now
		if err := l.writeWitnessAndTime(); err != nil {
			l.log.Warn("writing the witness and the time", "err", err)
		}
		if err := l.transport.DropStaleSnapshot(); err != nil {
			l.log.Warn("dropping what came of a snapshot", "err", err)
		}
		if err := l.dropFormer(); err != nil {
			l.log.Warn("dropping the files of the former instance", "err", err)
		}
		l.notePosition(0)
		l.followRepairRequest()
	}
	if now := time.Now(); !l.isHalted() && l.leader() == "" && now.Sub(l.housekeeping.asked) > 10*l.conf.Timing.Heartbeat {
		first := l.housekeeping.asked.IsZero()
		l.housekeeping.asked = now
		// After a power cut nobody has a leader yet, and all would ask all. Only a voter could go on in a group that was given up.
		if first && !l.fsm.Roster().Members[l.conf.Self].Voter && len(l.learner.knownPeers()) > enoughAnswers {
			l.Learn()
		} else {
			l.learner.SuspectRecovery()
		}
	}
	if !l.isHalted() && l.learner.notInRoster() {
		l.Learn()
	}
	l.reviewProgress()
	self, known := l.fsm.Roster().Members[l.conf.Self]
	if !known { // yet
		return
	}
	if reason, cause := dismissed(self, l.conf.Raft, l.housekeeping.member); cause != nil {
		l.halt(reason, cause)
	}
	l.housekeeping.member = l.housekeeping.member || self.Raft == l.conf.Raft
}

// dismissed says why an incarnation is no part of the group any more, from what the ledger
// knows of its balai; was tells whether it has been a member. A returning node first
// replays the end of its previous incarnation.
func dismissed(self ledger.Member, incarnation ledger.RaftID, was bool) (participation.Reason, error) {
	switch {
	case self.Raft != incarnation && was:
		return participation.Replaced, ErrReplaced
	case self.Raft != incarnation:
		return "", nil
	case self.Standing == ledger.Revoked:
		return participation.Excluded, errors.New("this balai was revoked")
	case self.Standing == ledger.Left:
		return participation.Excluded, errors.New("this balai has left the federation")
	}
	return "", nil
}

// housekeepAsLeader is what the leader does.
func (l *Log) housekeepAsLeader(ctx context.Context) error {
	if term := l.raft.CurrentTerm(); term != l.housekeeping.term {
		l.housekeeping.term, l.housekeeping.since = term, time.Now()
		l.housekeeping.configured = l.raft.LastIndex()
		l.transport.Peers.ResetForTerm()
	}
	if err := l.settle(ctx); err != nil {
		return err
	}
	if !l.fsm.Roster().Founded {
		if l.dir.genesis == nil {
			return nil
		}
		_, err := l.commit(ctx, string(l.conf.Self), ledger.Proposal{Signed: *l.dir.genesis})
		return err
	}
	if _, err := l.stampFor(ledger.Proposal{}); err != nil { // Status says so, once and not in every round
		return l.reconcile(ctx)
	}
	// The three steps do not depend on each other, so each is tried.
	tickErr := l.tick(ctx)
	reconcileErr := l.reconcile(ctx)
	seatErr := l.seat(ctx)
	return errors.Join(tickErr, reconcileErr, seatErr)
}

// tick lets ledger time pass when something is due or nothing has happened for
// long. A ledger whose time has leapt ahead gets its ticks too: by them the members know
// that they still follow it.
func (l *Log) tick(ctx context.Context) error {
	var due, last ledger.Time
	var prev ledger.Hash
	err := l.View(func(v ledger.View) error {
		due = v.Due()
		_, _, last = v.Head()
		prev = v.HeadFor(ledger.Tick, ledger.Federation())
		return nil
	})
	now := l.clock.stamp()
	every := l.conf.Timing.TickEvery
	quiet := now >= last.Add(every) || last > now.Add(every) && time.Since(l.housekeeping.ticked) >= every
	if err != nil || (due == 0 || due > now) && !quiet || !l.fsm.Roster().Members[l.conf.Self].Voter {
		return err
	}
	l.housekeeping.ticked = time.Now()
	return l.propose(ctx, ledger.Command{
		Act:     ledger.Tick,
		Subject: ledger.Federation(),
		Prev:    prev,
		Body:    &ledger.TickBody{},
	})
}

// propose signs a command of the leader's own and proposes it.
func (l *Log) propose(ctx context.Context, c ledger.Command) error {
	signed, err := l.conf.Sign(c)
	if err != nil {
		return fmt.Errorf("sign %v: %w", c.Act, err)
	}
	r, err := l.commit(ctx, string(l.conf.Self), ledger.Proposal{Signed: signed})
	if err == nil && r.Refused != ledger.NotRefused {
		err = refusal{c.Act, r.Refused}
	}
	return err
}

type refusal struct {
	act ledger.Act
	why ledger.Reason
}

func (r refusal) Unwrap() error { return ErrRefused }

func (r refusal) Error() string { return fmt.Sprintf("replication: %v refused: %v", r.act, r.why) }

// notePosition stores how far Raft has got. last is zero while it runs.
func (l *Log) notePosition(last uint64) {
	had := l.tracker.State()
	next := had
	next.Term, next.Applied, next.Last = max(had.Term, l.raft.CurrentTerm()), max(had.Applied, l.fsm.Flushed().Index), last
	end := l.raft.LastIndex()
	// Raft stores an entry before it changes its configuration, so the disk is asked last.
	if isCommitted, conf := end == l.raft.CommitIndex(), l.configuration(); isCommitted && end == l.store.End() {
		next.Configuration, next.ConfigurationAt = storage.ChecksumOf(conf), end
	}
	if had.Damaged || reflect.DeepEqual(had, next) {
		return
	}
	l.tracker.TryUpdate(func(s *instance.State) {
		s.Term, s.Applied, s.Last = max(s.Term, next.Term), next.Applied, next.Last
		s.Configuration, s.ConfigurationAt = next.Configuration, next.ConfigurationAt
	})
}
