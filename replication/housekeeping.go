package replication

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"serasi/replication/ledger"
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
		if l.haltedBy() == "" && l.leads() {
			ctx, cancel := context.WithTimeout(l.ctx, max(10*l.conf.Timing.Housekeeping, 5*time.Second))
			if err := l.housekeepAsLeader(ctx); err != nil && l.ctx.Err() == nil {
				l.log.Warn("housekeeping of the leader", "err", err)
			}
			cancel()
		}
	}
}

// housekeepAsMember is what every node does.
func (l *Log) housekeepAsMember() {
	l.checkWitness()
	l.others.judgeClaims()
	if now := time.Now(); now.Sub(l.housekeeping.witnessed) > witnessEvery {
		l.housekeeping.witnessed = now
		if err := errors.Join(l.writeWitness(), l.writeSeenTime()); err != nil {
			l.log.Warn("writing the witness and the time", "err", err)
		}
		if err := l.trans.arriving.tidy(); err != nil {
			l.log.Warn("dropping what came of a snapshot", "err", err)
		}
		if err := l.files.dropFormer(); err != nil {
			l.log.Warn("dropping the files of the former instance", "err", err)
		}
		l.files.notePosition(0)
		l.checks.followRepairRequest()
	}
	if now := time.Now(); l.haltedBy() == "" && l.leader() == "" && now.Sub(l.housekeeping.asked) > 10*l.conf.Timing.Heartbeat {
		first := l.housekeeping.asked.IsZero()
		l.housekeeping.asked = now
		// After a power cut nobody has a leader yet, and all would ask all. Only a voter could go on in a group that was given up.
		if first && !l.book.roster.Load().members[l.conf.Self].Voter && len(l.knownPeers()) > enoughAnswers {
			l.Learn()
		} else {
			l.suspectRecovery()
		}
	}
	if l.haltedBy() == "" && l.notInRoster() {
		l.Learn()
	}
	l.reviewStanding()
	self, known := l.book.roster.Load().members[l.conf.Self]
	if !known { // yet
		return
	}
	if why := dismissed(self, l.conf.Raft, l.housekeeping.member); why != "" {
		l.haltAndLeave(why)
	}
	l.housekeeping.member = l.housekeeping.member || self.Raft == l.conf.Raft
}

// dismissed says why an incarnation is no part of the group any more, from what the ledger
// knows of its balai; was tells whether it has been a member. A returning node first
// replays the end of its previous incarnation.
func dismissed(self ledger.Member, incarnation ledger.RaftID, was bool) string {
	switch {
	case self.Raft != incarnation && was:
		return ErrReplaced.Error()
	case self.Raft != incarnation:
		return ""
	case self.Standing == ledger.Revoked:
		return "this balai was revoked"
	case self.Standing == ledger.Left:
		return "this balai has left the federation"
	}
	return ""
}

// housekeepAsLeader is what the leader does.
func (l *Log) housekeepAsLeader(ctx context.Context) error {
	if term := l.raft.CurrentTerm(); term != l.housekeeping.term {
		l.housekeeping.term, l.housekeeping.since = term, time.Now()
		l.housekeeping.configured = l.raft.LastIndex()
		l.trans.peers.resetForTerm()
	}
	if err := l.settle(ctx); err != nil {
		return err
	}
	if !l.book.roster.Load().founded {
		if l.genesis == nil {
			return nil
		}
		_, err := l.decide(ctx, string(l.conf.Self), ledger.Proposal{Signed: *l.genesis})
		return err
	}
	if _, err := l.stampFor(ledger.Proposal{}); err != nil { // Status says so, once and not in every round
		return l.reconcile(ctx)
	}
	return errors.Join(l.tick(ctx), l.reconcile(ctx), l.seat(ctx))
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
	now := l.stamp()
	every := l.conf.Timing.TickEvery
	quiet := now >= last.Add(every) || last > now.Add(every) && time.Since(l.housekeeping.ticked) >= every
	if err != nil || (due == 0 || due > now) && !quiet || !l.book.roster.Load().members[l.conf.Self].Voter {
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
	r, err := l.decide(ctx, string(l.conf.Self), ledger.Proposal{Signed: signed})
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

// installed notes that a snapshot of the leader took the place of the log.
func (l *Log) installed(index, term, last uint64) {
	if l.installedBefore(index, term) >= 3 {
		l.fail(fmt.Errorf("%w: the same snapshot came three times", errRaftFiles))
		return
	}
	if last > index {
		// Raft now believes in a log that is empty, and would refuse every entry.
		l.fail(fmt.Errorf("%w: a snapshot took the place of a longer log", ErrRestart))
	}
}

// installedBefore counts how often this snapshot was installed, on disk.
func (l *Log) installedBefore(index, term uint64) int {
	path := filepath.Join(l.conf.Dir, "raft", "installed")
	var i, t uint64
	var n int
	if b, err := os.ReadFile(path); err == nil {
		if _, err := fmt.Sscan(string(b), &i, &t, &n); err != nil || i != index || t != term {
			n = 0
		}
	}
	n++
	if err := os.WriteFile(path, fmt.Appendln(nil, index, term, n), 0o600); err != nil {
		l.log.Warn("counting installed snapshots", "err", err)
	}
	return n
}
