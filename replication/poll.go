package replication

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
)

// A voter whose machine was reverted cannot see that in its own files. So after a start, and after a jump of its clock,
// it polls all members for events that it lacks. claims.go has what follows from their answers.

const (
	// clockJump is how far the wall clock must gain on the monotonic clock at once. A virtual machine that resumes
	// from a snapshot does not start, but its wall clock is set forward.
	clockJump = 10 * time.Second
	// pollWaitShare divides the heartbeat time-out into the time that a round waits. A leader sends nothing meanwhile,
	// so it must be well within the lease.
	pollWaitShare = 5
	// blockedAfter is how many election time-outs most voters may answer without a leader, before a claim is given as
	// the reason. It exceeds standInAfter, because the voter with the events may be one that nobody can dial.
	blockedAfter = 8
)

// An inquiry lasts from a start, or a jump of the clock, until the node has caught up with a leader.
type inquiry struct {
	began     time.Time
	isOfStart bool

	// poll.mu guards the rest.
	isAsked   bool // a round has ended while the network was up, so the node may vote
	isOver    bool
	isWanted  bool // a candidate has asked for this node's vote
	answers   map[ledger.NodeID]pollAnswer
	challenge map[ledger.NodeID]bool // true: the member is to show all its events. False: it was asked to
}

type pollAnswer struct {
	at   time.Time
	head uint64 // the member's last event; zero if its answer did not verify
}

// poll is the state of the polling. Its methods never wait.
type poll struct {
	clock func() time.Time
	wake  chan struct{}

	mu           sync.Mutex // guards what follows
	now          *inquiry
	wall, read   time.Time // the wall clock at the last look, and the monotonic clock then
	blockedSince time.Time // since then a claim stands, most voters answer and nobody leads; or zero
}

func newInquiry() *inquiry {
	return &inquiry{began: time.Now(), answers: map[ledger.NodeID]pollAnswer{}, challenge: map[ledger.NodeID]bool{}}
}

func newPoll(clock func() time.Time, isNeeded bool) *poll {
	first := newInquiry()
	first.isOfStart, first.isAsked, first.isOver = true, !isNeeded, !isNeeded
	return &poll{clock: clock, wake: make(chan struct{}, 1), now: first, wall: clock().Round(0), read: time.Now()}
}

func (p *poll) nudge() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

// locked calls f with the present inquiry.
func (p *poll) locked(f func(*inquiry)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	f(p.now)
}

// isUnasked reports whether the node must poll before it votes. It looks at the clock first, so that no vote is given
// between a jump and the next periodic work.
func (p *poll) isUnasked(canPoll bool) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	wall, read := p.clock().Round(0), time.Now()
	gained := wall.Sub(p.wall) - read.Sub(p.read)
	p.wall, p.read = wall, read
	switch {
	case !canPoll:
		p.now.isAsked, p.now.isOver = true, true
	case gained > clockJump:
		p.now = newInquiry()
		p.nudge()
	}
	return !p.now.isAsked
}

// noteElection also makes a non-voter poll. Its snapshot may be from before its promotion, and Raft would let it vote.
func (p *poll) noteElection() {
	p.locked(func(q *inquiry) { q.isWanted = true })
	p.nudge()
}

// challenge has a member asked for all its events, once for each claim.
func (p *poll) challenge(code ledger.NodeID) {
	p.locked(func(q *inquiry) {
		if _, was := q.challenge[code]; !was {
			q.challenge[code] = true
		}
	})
}

func (p *poll) headOf(code ledger.NodeID) (head uint64) {
	p.locked(func(q *inquiry) { head = q.answers[code].head })
	return head
}

// canPoll is false for a node that has nobody to ask.
func (l *Log) canPoll() bool {
	hasOthers := len(l.fsm.Roster().Members) > 1 || len(l.configuration().Servers) > 1
	return hasOthers && l.conf.Forward != nil && l.tracker.Has(instance.MembersArePolled)
}

// runPoll polls until the log ends. It sleeps while no inquiry is open and no claim stands.
func (l *Log) runPoll() {
	pause := l.pollInterval()
	for !l.isShutDown.Load() {
		var again <-chan time.Time
		if l.pollOnce() {
			again = time.After(pause)
			pause = min(2*pause, l.conf.Timing.Heartbeat)
		} else {
			pause = l.pollInterval()
		}
		select {
		case <-l.ctx.Done():
			return
		case <-l.poll.wake:
		case <-again:
		}
	}
}

// pollOnce asks the members if that is due, and reports whether it must be called again.
func (l *Log) pollOnce() (again bool) {
	l.dropEndedClaims()
	if !l.canPoll() {
		return false
	}
	var q *inquiry
	var was inquiry
	l.poll.locked(func(now *inquiry) { q, was = now, *now })
	isOpen := !was.isOver || len(l.standingClaims()) > 0
	hasLeader := l.hasLeaderSince(q.began)
	mayVote := was.isWanted || l.isRaftVoter()
	if isDue := isOpen && mayVote && !(was.isAsked && hasLeader); isDue {
		wasOnline := hasLeader || q.isOfStart && !l.tracker.Reported().Unconfirmed
		l.askMembers(q)
		isOnline := wasOnline || l.mostVotersAnswered(q, q.began)
		l.poll.locked(func(*inquiry) { q.isAsked = q.isAsked || isOnline })
		if isOnline && !was.isAsked && q.isOfStart {
			l.leadIfOnlyVoter()
		}
	}
	isLevel := hasLeader && l.fsm.Flushed().Event >= l.poll.headOf(l.LeaderID())
	l.poll.locked(func(*inquiry) {
		if isLevel && (q.isAsked || !mayVote) {
			q.isAsked, q.isOver = true, true
		}
		again = !q.isOver
	})
	l.noteBlocked(q)
	return again || len(l.standingClaims()) > 0
}

// hasLeaderSince does not trust Raft's memory of a leader, which a resumed machine has from its snapshot.
func (l *Log) hasLeaderSince(t time.Time) bool {
	if l.raft.State() == raft.Leader {
		return l.leads() && l.majorityFollowed(l.raft.CurrentTerm(), t)
	}
	return l.leader() != "" && l.raft.LastContact().After(t)
}

// askMembers asks all at once, and waits a fixed time at most. An answer that comes later still counts.
func (l *Log) askMembers(q *inquiry) {
	questions := l.questions(q)
	done := make(chan struct{}, len(questions))
	for _, question := range questions {
		l.wg.Go(func() {
			l.askMember(q, question)
			done <- struct{}{}
		})
	}
	timeout := time.After(l.conf.Timing.Heartbeat / pollWaitShare)
	for range questions {
		select {
		case <-done:
		case <-timeout:
			return
		case <-l.ctx.Done():
			return
		}
	}
}

// questions go to the voters in each round. Other members are asked until they answer, and again once the events that
// they have shown are here while they have more.
func (l *Log) questions(q *inquiry) (all []question) {
	at, voters, claims := l.fsm.Flushed(), l.otherVoters(), l.standingClaims()
	codes := slices.Concat(l.learner.knownPeers(), voters)
	slices.Sort(codes)
	unapplied := int(min(max(l.raft.LastIndex(), at.Index)-at.Index, evidenceEvents-1))
	l.poll.mu.Lock()
	defer l.poll.mu.Unlock()
	for _, code := range slices.Compact(codes) {
		answer, hasAnswered := q.answers[code]
		hasClaim := slices.ContainsFunc(claims, func(c instance.Claim) bool { return c.Member == code })
		mayHaveNews := !hasAnswered || answer.head > at.Event && !hasClaim
		switch {
		case q.challenge[code]:
			q.challenge[code] = false
			all = append(all, question{member: code, from: at.Event, signed: evidenceEvents, isChallenge: true})
		case mayHaveNews || slices.Contains(voters, code):
			// One event more than this log can hold is proof enough.
			all = append(all, question{member: code, from: at.Event, signed: unapplied + 1})
		}
	}
	return all
}

func (l *Log) otherVoters() (codes []ledger.NodeID) {
	for _, s := range l.configuration().Servers {
		if code := ledger.NodeID(s.Address); s.Suffrage == raft.Voter && code != l.conf.Self {
			codes = append(codes, code)
		}
	}
	return codes
}

// askMember notes the answer of one member. One that cannot be verified counts as silence about the ledger.
func (l *Log) askMember(q *inquiry, asked question) {
	timeout := l.conf.Timing.RPC
	if asked.isChallenge {
		timeout += Carrying(evidenceSize)
	}
	ctx, cancel := context.WithTimeout(l.ctx, timeout)
	defer cancel()
	b, err := l.conf.Forward.Evidence(ctx, string(asked.member), asked.from, asked.signed)
	if l.ctx.Err() != nil {
		return
	}
	var head uint64
	var claim instance.Claim
	hasAnswered := err == nil
	if hasAnswered {
		head, claim, err = l.judgeEvidence(asked, b)
	}
	if err != nil {
		l.log.Debug("a member gave no evidence", "peer", asked.member, "err", err)
	}
	l.noteClaim(q, asked, claim)
	if hasAnswered {
		l.poll.locked(func(*inquiry) { q.answers[asked.member] = pollAnswer{time.Now(), head} })
	}
}

// noteClaim stores the claim of an answer, which may be zero. A member that was challenged is believed to have no more
// than it has shown then.
func (l *Log) noteClaim(q *inquiry, asked question, claim instance.Claim) {
	standing := l.standingClaims()
	i := slices.IndexFunc(standing, func(c instance.Claim) bool { return c.Member == asked.member })
	hasClaim, isProof, wasChallenged := i >= 0, claim.Event > 0, false
	l.poll.locked(func(*inquiry) {
		if !hasClaim {
			delete(q.challenge, asked.member)
		}
		_, wasChallenged = q.challenge[asked.member]
	})
	switch {
	case isProof && (asked.isChallenge || !wasChallenged):
		l.storeClaim(claim)
	case asked.isChallenge && hasClaim:
		standing[i].MayHaveMore = false
		l.storeClaim(standing[i])
	}
	if len(standing) == 0 && len(l.standingClaims()) > 0 { // runPoll may sleep, if the answer has come late
		l.poll.nudge()
	}
}

// mostVotersAnswered reports whether this node and the voters that have answered or called since a time are a majority.
func (l *Log) mostVotersAnswered(q *inquiry, since time.Time) bool {
	others := l.otherVoters()
	voters, heard := len(others), 0
	if l.isRaftVoter() {
		voters, heard = voters+1, 1
	}
	l.poll.mu.Lock()
	defer l.poll.mu.Unlock()
	for _, code := range others {
		if !q.answers[code].at.Before(since) || !l.transport.Peers.Get(string(code)).LastHeard.Before(since) {
			heard++
		}
	}
	return 2*heard > voters
}

// noteBlocked tells a blocked election from an ordinary outage, in which too few voters are on.
func (l *Log) noteBlocked(q *inquiry) {
	lately := time.Now().Add(-2*l.conf.Timing.Heartbeat - l.conf.Timing.RPC)
	isBlocked := len(l.standingClaims()) > 0 && !l.followsAnother() && l.mostVotersAnswered(q, lately)
	l.poll.mu.Lock()
	defer l.poll.mu.Unlock()
	switch {
	case !isBlocked:
		l.poll.blockedSince = time.Time{}
	case l.poll.blockedSince.IsZero():
		l.poll.blockedSince = time.Now()
	}
}

func (l *Log) followsAnother() bool {
	leader := l.LeaderID()
	return leader != "" && leader != l.conf.Self
}

// blockingClaim returns the furthest claim, once claims have prevented an election for some time.
func (l *Log) blockingClaim() (furthest instance.Claim, isBlocked bool) {
	l.poll.mu.Lock()
	since := l.poll.blockedSince
	l.poll.mu.Unlock()
	claims := l.standingClaims()
	isOverdue := !since.IsZero() && time.Since(since) > blockedAfter*l.conf.Timing.Election
	if !isOverdue || len(claims) == 0 || l.followsAnother() {
		return furthest, false
	}
	return slices.MaxFunc(claims, func(a, b instance.Claim) int {
		return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Index, b.Index), cmp.Compare(b.Member, a.Member))
	}), true
}
