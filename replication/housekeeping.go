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
}

// runHousekeeping does the periodic work until the log ends.
func (rep *Replica) runHousekeeping() {
	tick := time.NewTicker(rep.conf.Timing.Housekeeping)
	defer tick.Stop()
	for {
		select {
		case <-rep.ctx.Done():
			return
		case <-tick.C:
		case <-rep.raft.LeaderCh(): // a new leader has most to do
		}
		rep.housekeepAsMember()
		if rep.leads() && rep.may(participation.Propose) {
			ctx, cancel := context.WithTimeout(rep.ctx, max(10*rep.conf.Timing.Housekeeping, 5*time.Second))
			if err := rep.housekeepAsLeader(ctx); err != nil && rep.ctx.Err() == nil {
				rep.log.Warn("housekeeping of the leader", "err", err)
			}
			cancel()
		}
	}
}

// writeWitnessAndTime tries both files, because each is of use without the other.
func (rep *Replica) writeWitnessAndTime() error {
	witnessErr := rep.writeWitness()
	timeErr := rep.clock.writeSeenTime()
	return errors.Join(witnessErr, timeErr)
}

// housekeepAsMember is what every node does.
func (rep *Replica) housekeepAsMember() {
	rep.checkWitness()
	rep.histories.compareClaims(rep.appliedAt)
	if now := time.Now(); now.Sub(rep.housekeeping.witnessed) > witnessEvery {
		rep.housekeeping.witnessed = now
		if err := rep.writeWitnessAndTime(); err != nil {
			rep.log.Warn("writing the witness and the time", "err", err)
		}
		if err := rep.transport.DropStaleSnapshot(); err != nil {
			rep.log.Warn("dropping what came of a snapshot", "err", err)
		}
		if err := rep.dropFormer(); err != nil {
			rep.log.Warn("dropping the files of the former instance", "err", err)
		}
		rep.notePosition(0)
		rep.followRepairRequest()
	}
	if now := time.Now(); !rep.isHalted() && rep.leader() == "" && now.Sub(rep.housekeeping.asked) > 10*rep.conf.Timing.Heartbeat {
		first := rep.housekeeping.asked.IsZero()
		rep.housekeeping.asked = now
		// After a power cut nobody has a leader yet, and all would ask all. Only a voter could go on in a group that was given up.
		if first && !rep.fsm.Roster().Members[rep.conf.Self].Voter && len(rep.learner.knownPeers()) > enoughAnswers {
			rep.Learn()
		} else {
			rep.learner.SuspectRecovery()
		}
	}
	if !rep.isHalted() && rep.learner.notInRoster() {
		rep.Learn()
	}
	rep.reviewProgress()
	self, known := rep.fsm.Roster().Members[rep.conf.Self]
	if !known { // yet
		return
	}
	if reason, cause := dismissed(self, rep.conf.Raft, rep.housekeeping.member); cause != nil {
		rep.halt(reason, cause)
	}
	rep.housekeeping.member = rep.housekeeping.member || self.Raft == rep.conf.Raft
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
func (rep *Replica) housekeepAsLeader(ctx context.Context) error {
	if term := rep.raft.CurrentTerm(); term != rep.housekeeping.term {
		rep.housekeeping.term, rep.housekeeping.since = term, time.Now()
		rep.lastAddition.Store(rep.raft.LastIndex())
		rep.transport.Peers.ResetForTerm()
	}
	if err := rep.settle(ctx); err != nil {
		return err
	}
	if !rep.fsm.Roster().Founded {
		if rep.dir.genesis == nil {
			return nil
		}
		_, err := rep.commit(ctx, string(rep.conf.Self), ledger.Proposal{Signed: *rep.dir.genesis})
		return err
	}
	if _, err := rep.stampFor(ledger.Proposal{}); err != nil { // Status says so, once and not in every round
		return rep.reconcile(ctx)
	}
	// The three steps do not depend on each other, so each is tried.
	tickErr := rep.tick(ctx)
	reconcileErr := rep.reconcile(ctx)
	seatErr := rep.seat(ctx)
	return errors.Join(tickErr, reconcileErr, seatErr)
}

// tick lets ledger time pass when something is due or nothing has happened for
// long. A ledger whose time has leapt ahead gets its ticks too: by them the members know
// that they still follow it.
func (rep *Replica) tick(ctx context.Context) error {
	var due, last ledger.Time
	var prev ledger.Hash
	err := rep.View(func(v ledger.View) error {
		due = v.Due()
		_, _, last = v.Head()
		prev = v.HeadFor(ledger.Tick, ledger.FederationSubject())
		return nil
	})
	now := rep.clock.stamp()
	every := rep.conf.Timing.TickEvery
	quiet := now >= last.Add(every) || last > now.Add(every) && time.Since(rep.housekeeping.ticked) >= every
	if err != nil || (due == 0 || due > now) && !quiet || !rep.fsm.Roster().Members[rep.conf.Self].Voter {
		return err
	}
	rep.housekeeping.ticked = time.Now()
	return rep.propose(ctx, ledger.Command{
		Act:     ledger.Tick,
		Subject: ledger.FederationSubject(),
		Prev:    prev,
		Body:    &ledger.TickBody{},
	})
}

// propose signs a command of the leader's own and proposes it.
func (rep *Replica) propose(ctx context.Context, c ledger.Command) error {
	signed, err := rep.conf.Sign(c)
	if err != nil {
		return fmt.Errorf("sign %v: %w", c.Act, err)
	}
	r, err := rep.commit(ctx, string(rep.conf.Self), ledger.Proposal{Signed: signed})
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
func (rep *Replica) notePosition(last uint64) {
	had := rep.tracker.State()
	next := had
	next.Term, next.Applied, next.Last = max(had.Term, rep.raft.CurrentTerm()), max(had.Applied, rep.fsm.Flushed().Index), last
	end := rep.raft.LastIndex()
	// Raft stores an entry before it changes its configuration, so the disk is asked last.
	if isCommitted, conf := end == rep.raft.CommitIndex(), rep.configuration(); isCommitted && end == rep.store.End() {
		next.Configuration, next.ConfigurationAt = storage.ChecksumOf(conf), end
	}
	if had.Damaged || reflect.DeepEqual(had, next) {
		return
	}
	rep.tracker.TryUpdate(func(s *instance.State) {
		s.Term, s.Applied, s.Last = max(s.Term, next.Term), next.Applied, next.Last
		s.Configuration, s.ConfigurationAt = next.Configuration, next.ConfigurationAt
	})
}
