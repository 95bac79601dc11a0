package replication

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// Raft is safe only while every voter remembers its votes and the entries that it has acknowledged. A call names
// no recipient, and an older caller does not check who answers. So a node that may have forgotten must refuse by itself.

// An Abstention says why a node gives no vote. The empty one says that nothing keeps it from voting.
type Abstention string

// The abstentions.
const (
	NewInstance  Abstention = "new"           // the leader has not added this instance to the group yet
	Copied       Abstention = "copied"        // its folder is a copy; it waits for a leader, or for all voters
	Reverted     Abstention = "reverted"      // a voter remembers a later state of it; it waits for a rejoin
	Damaged      Abstention = "damaged"       // Raft's files are unusable; it rejoins once a majority has its events
	DamagedAgain Abstention = "damaged again" // so soon after its last rejoin that it waits for a person
	Diverged     Abstention = "diverged"      // its history differs; it waits for the officers
)

// safeguards name the checks that a test takes out, to show that each is needed.
type safeguards uint8

const (
	newInstanceGivesNoVote safeguards = 1 << iota
	newInstanceAcknowledgesNothing
	filesAreComparedAtStart
	copyWaits
	votersAreAskedAtStart
	answererIsChecked
	answersAreRemembered
)

func (c Config) has(s safeguards) bool { return c.omitted&s == 0 }

// An abstainer decides whether a log may vote.
type abstainer struct{ *Log }

func (l abstainer) abstention() Abstention {
	s := l.instance.get()
	switch why := s.abstention(); {
	case why == Damaged && l.rejoinedLately(s):
		return DamagedAgain
	case why != "" && why != Copied, l.lists(l.configuration()):
		return why
	default:
		return NewInstance
	}
}

// lists reports whether a configuration has this instance. A leader adds it only after the removal of its predecessor
// is committed. So whoever has as long a log, or as high a term, no longer counts on that predecessor.
func (l abstainer) lists(conf raft.Configuration) bool {
	id := serverID(l.conf.Raft)
	return slices.ContainsFunc(conf.Servers, func(s raft.Server) bool { return s.ID == id })
}

// mustNotVote reports whether this node must give no vote.
func (l abstainer) mustNotVote() bool {
	why := l.abstention()
	if why == NewInstance && !l.conf.has(newInstanceGivesNoVote) {
		return false
	}
	return why != "" || l.hearing.Load()
}

// mayAnswer returns why this node must not answer a leader's call.
func (g *guard) mayAnswer(cmd any) error {
	switch why := g.voting.abstention(); why {
	case "", Copied: // a leader that was elected without the copy gives it back whatever it lacks
		return nil
	case NewInstance:
		return g.mayAnswerAsNewInstance(cmd)
	default:
		return fmt.Errorf("this node takes no part: %s", why)
	}
}

// mayAnswerAsNewInstance lets an instance fetch the log, while a caller may still take it for its predecessor.
// It answers nothing until a majority without it has admitted it, and then takes only what is committed already.
func (g *guard) mayAnswerAsNewInstance(cmd any) error {
	if !g.conf.has(newInstanceAcknowledgesNothing) {
		return nil
	}
	if !g.admitted.Load() && g.notInRoster() {
		g.Learn()
		return errors.New("this instance is not admitted yet")
	}
	g.admitted.Store(true) // what members have told expires, and a slow catch-up lasts longer
	req, isAppend := cmd.(*raft.AppendEntriesRequest)
	if !isAppend || len(req.Entries) == 0 || partIn(req) != nil {
		return nil
	}
	isCommitted := req.PrevLogEntry+uint64(len(req.Entries)) <= req.LeaderCommitIndex
	if isCommitted || slices.ContainsFunc(req.Entries, g.addsThisInstance) {
		return nil
	}
	return errors.New("this instance acknowledges only committed entries so far")
}

func (g *guard) addsThisInstance(e *raft.Log) bool {
	if e.Type != raft.LogConfiguration {
		return false
	}
	conf, err := decodeConfiguration(e.Data)
	return err == nil && g.voting.lists(conf)
}

// copyWaitsFor is how many election time-outs a copy leaves the other voters to elect a leader without it.
const copyWaitsFor = 4

// confirmPosition asks the voters whether they remember more of this node than it does. The node votes once a
// majority has said no, and asks the rest until it follows a leader. Alone it could not win an election anyway.
func (l abstainer) confirmPosition() {
	var allWelcomed time.Time
	for wait := l.pollInterval(); l.haltedBy() == ""; wait = min(2*wait, l.conf.Timing.Heartbeat) { // alone it may be for weeks
		asked, need := l.whomToAsk()
		welcomes, disputes := l.greet(asked)
		if welcomes >= need && disputes == 0 {
			l.hearing.Store(false)
		}
		allWelcomed = l.confirmCopy(asked, allWelcomed)
		nobodyIsLeft := welcomes == len(asked) || l.leader() != "" || l.onlyVoter()
		if nobodyIsLeft && !l.hearing.Load() && !l.instance.get().Copied {
			return
		}
		select {
		case <-l.ctx.Done():
			return
		case <-time.After(wait):
		}
	}
}

// whomToAsk returns the other voters, and how many of them make a majority with this node.
// The only voter asks the other members, and needs none of them.
func (l abstainer) whomToAsk() (others []string, need int) {
	alone, voters, self := l.onlyVoter(), 0, 0
	for _, s := range l.configuration().Servers {
		votes, isSelf := s.Suffrage == raft.Voter, string(s.Address) == string(l.conf.Self)
		if votes {
			voters++
		}
		if votes && isSelf {
			self = 1
		}
		if !isSelf && (votes || alone) {
			others = append(others, string(s.Address))
		}
	}
	return others, min(len(others), voters/2+1-self)
}

// greet dials those who have not given their verdict yet, and counts all verdicts.
func (l abstainer) greet(codes []string) (welcomes, disputes int) {
	l.dialAll(slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return l.trans.peers.get(code).greeted }))
	for _, code := range codes {
		switch k := l.trans.peers.get(code); {
		case k.verdict == regressed:
			disputes++
		case k.greeted && k.verdict == welcome:
			welcomes++
		}
	}
	return welcomes, disputes
}

// dialAll greets some members at once, and counts those that welcome this node.
func (l abstainer) dialAll(codes []string) int {
	var dialling sync.WaitGroup
	var welcomes atomic.Int64
	for _, code := range codes {
		dialling.Go(func() {
			if c, err := l.trans.dial(code, l.conf.Timing.RPC); err == nil {
				welcomes.Add(1)
				_ = c.Close() // the greeting was all
			}
		})
	}
	dialling.Wait()
	return int(welcomes.Load())
}

// confirmCopy lets a copy vote again when it has all that a leader has committed. If all voters keep welcoming it and
// still elect nobody, they were probably moved together. It returns since when they have done so, or zero.
func (l abstainer) confirmCopy(voters []string, since time.Time) time.Time {
	if !l.instance.get().Copied {
		return time.Time{}
	}
	ctx, cancel := context.WithTimeout(l.ctx, l.conf.Timing.RPC)
	defer cancel()
	_, err := l.Fresh(ctx)
	isAlone := l.onlyVoter() && !l.hearing.Load()
	isConfirmed := err == nil || isAlone
	switch {
	case isConfirmed:
	case l.leader() != "" || l.dialAll(voters) < len(voters):
		return time.Time{}
	case since.IsZero():
		return time.Now()
	case time.Since(since) <= copyWaitsFor*l.conf.Timing.Election:
		return since
	}
	l.files.noteInstance(func(s *instanceState) { s.Copied = false })
	return time.Time{}
}

// accusedBy ends this instance, because a peer remembers a later state of it. Only the first verdict of each voter
// after a start counts, or any member could stop the leader.
func (l abstainer) accusedBy(code string) {
	asked, _ := l.whomToAsk()
	hasLed := l.onlyVoter() && !l.hearing.Load()
	if hasLed || !slices.Contains(asked, code) || !l.conf.has(votersAreAskedAtStart) {
		return
	}
	if err := l.instance.update(func(s *instanceState) { s.RevertedBy = code }); err != nil {
		l.haltAndLeave(errors.Join(errReverted, err).Error())
		return
	}
	l.fail(fmt.Errorf("%w: %w", ErrRestart, errReverted)) // whatever else the node has stored is as old
}

var errReverted = errors.New("replication: a voter remembers a later state of this node; it returns by: serasi restore")
