package replication

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/internal/transport"
	"serasi/replication/ledger"
)

// The ledger's time is the latest stamp, and what a later time has ended never revives. So
// no single clock may move it. A leader stamps only what a second voter's clock bears out,
// each follower judges the stamp again, and a voter that has no other beside it asks a
// person.

// Clock bounds.
const (
	maxSkew  = time.Minute // beyond it a node leads only if no other does
	maxAhead = transport.MaxStampAhead
	maxLeap  = 24 * time.Hour // beyond what it saw pass, the only voter asks a person
)

// ErrLeap means that the only voter decides nothing until a person has confirmed its clock:
// see ConfirmTime. It comes with ErrUnknown.
var ErrLeap = errors.New("replication: the clock of the only voter has leapt, and nobody has confirmed it")

// A clock compares the wall clock with those of the voters, and with the time that this node has seen pass.
type clock struct {
	conf Config
	fsm  *fsm.FSM
	seen seenTime
}

// seenTime is how late it is for all that this node has seen. It follows the clock through
// small steps, and runs on by itself through a leap.
type seenTime struct {
	mu      sync.Mutex // guards what follows
	wall    time.Time  // zero: this folder has no note of it
	at      time.Time  // the same moment, for durations
	unheard time.Time  // since then no other voter's clock is known

	writing sync.Mutex // guards the file
}

// stamp is the time the leader gives an entry.
func (c *clock) stamp() ledger.Time { return ledger.At(c.conf.Clock()) }

func (c *clock) skewed() bool {
	off, known := c.conf.Skew()
	return known && off.Abs() > maxSkew
}

// votersTime is what the voters' clocks show: their median, and this clock while too few
// are known for one.
func (c *clock) votersTime() ledger.Time {
	now := c.conf.Clock()
	if off, known := c.conf.Skew(); known {
		now = now.Add(-off)
	}
	return ledger.At(now)
}

// ahead reports whether a stamp is from the future.
func (c *clock) ahead(stamp ledger.Time) bool { return stamp > c.votersTime().Add(maxAhead) }

// premature reports whether an entry is stamped with the future.
func (c *clock) premature(e *raft.Log) bool {
	n, ok := fsm.CommandIn(e)
	return ok && c.ahead(n.Stamp)
}

// stampFor returns the stamp of a proposal, or why this leader holds it back. An entry that
// the others refuse would stay in its log, and with one voter of three away nobody could
// lead who lacks it.
func (rep *Replica) stampFor(p ledger.Proposal) (ledger.Time, error) {
	now := rep.conf.Clock() // first: what is known of other clocks is dropped when this one is set
	switch {
	case fsm.HasOneVoter(rep.configuration()):
		if rep.clock.leap(now) > 0 {
			return 0, fmt.Errorf("%w: %w", ErrUnknown, ErrLeap)
		}
	case !rep.clock.seconded(), !rep.clock.agreed() && fsm.SetsTimeBack(p.Signed):
		return 0, NotLeader{}
	}
	return ledger.At(now), nil
}

// seconded reports whether another voter's clock is as far on as this one. Where none is
// known it waits for one; in the end it leaves the matter to the followers, so that the
// ledger does not depend on gossip.
func (c *clock) seconded() bool {
	if c.conf.Foremost == nil {
		return true
	}
	ahead, known := c.conf.Foremost()
	s := &c.seen
	s.mu.Lock()
	defer s.mu.Unlock()
	if known {
		s.unheard = time.Time{}
		return ahead >= -maxAhead
	}
	if s.unheard.IsZero() {
		s.unheard = time.Now()
	}
	return time.Since(s.unheard) > 3*c.conf.Timing.Heartbeat
}

// agreed reports whether this clock is known to be neither ahead of the voters' nor behind.
func (c *clock) agreed() bool {
	if off, known := c.conf.Skew(); known || c.conf.Foremost == nil {
		return off.Abs() <= maxSkew
	}
	ahead, known := c.conf.Foremost()
	return known && ahead.Abs() <= maxAhead
}

// leap is how far a reading of the clock lies beyond what this node saw pass, or zero if
// that is no more than maxLeap.
func (c *clock) leap(now time.Time) time.Duration {
	now = now.Round(0)
	last, s := c.fsm.Flushed().Time, &c.seen
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.wall.IsZero() {
		s.wall, s.at = now, time.Now()
		if last != 0 { // a ledger that is followed is never quiet for longer
			s.wall = last.Time().Add(c.conf.Timing.TickEvery)
		}
	}
	s.wall, s.at = s.wall.Add(time.Since(s.at)), time.Now()
	if by := min(now.Sub(s.wall), now.Sub(last.Time())); by > maxLeap {
		return by
	}
	if ledger.At(now) >= last { // else it may be a clock without a battery, which is set in a moment
		s.wall = now
	}
	return 0
}

// unconfirmed is the leap about which this node asks a person, or zero.
func (rep *Replica) unconfirmed() time.Duration {
	if !rep.onlyVoter() {
		return 0
	}
	return rep.clock.leap(rep.conf.Clock())
}

// ConfirmTime takes a person's word that it is now that late. The only voter then goes on,
// as long as its clock is not a day beyond it.
func (rep *Replica) ConfirmTime(now time.Time) error {
	rep.clock.seen.mu.Lock()
	rep.clock.seen.wall, rep.clock.seen.at = now.Round(0), time.Now()
	rep.clock.seen.mu.Unlock()
	return rep.clock.writeSeenTime()
}

func (c *clock) seenTimePath() string { return filepath.Join(c.conf.Dir, "time") }

// writeSeenTime notes how late it is, so that after a start only the time without power
// counts as not seen.
func (c *clock) writeSeenTime() error {
	s := &c.seen
	s.writing.Lock()
	defer s.writing.Unlock()
	c.leap(c.conf.Clock())
	s.mu.Lock()
	wall := s.wall
	s.mu.Unlock()
	return disk.WriteFile(c.seenTimePath(), wall.UTC().Format(time.RFC3339)+"\n")
}

// readSeenTime reads that note. One that cannot be read is none: the ledger's own time
// serves then.
func (c *clock) readSeenTime() {
	b, err := os.ReadFile(c.seenTimePath())
	if err != nil || len(b) == 0 {
		return
	}
	if wall, err := time.Parse(time.RFC3339, string(b[:len(b)-1])); err == nil {
		if now := c.conf.Clock(); c.conf.PlannedGap != nil && now.After(wall) && c.conf.PlannedGap(wall, now) {
			wall = now.Round(0) // a declared weekend is no leap
		}
		c.seen.wall, c.seen.at = wall, time.Now()
	}
}
