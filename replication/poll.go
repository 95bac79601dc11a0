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
func (rep *Replica) canPoll() bool {
	hasOthers := len(rep.fsm.Roster().Members) > 1 || len(rep.configuration().Servers) > 1
	return hasOthers && rep.conf.Forward != nil && rep.tracker.Has(instance.MembersArePolled)
}

// runPoll polls until the log ends. It sleeps while no inquiry is open and no claim stands.
func (rep *Replica) runPoll() {
	pause := rep.pollInterval()
	for !rep.isShutDown.Load() {
		var again <-chan time.Time
		if rep.pollOnce() {
			again = time.After(pause)
			pause = min(2*pause, rep.conf.Timing.Heartbeat)
		} else {
			pause = rep.pollInterval()
		}
		select {
		case <-rep.ctx.Done():
			return
		case <-rep.poll.wake:
		case <-again:
		}
	}
}

// pollOnce asks the members if that is due, and reports whether it must be called again.
func (rep *Replica) pollOnce() (again bool) {
	rep.dropEndedClaims()
	if !rep.canPoll() {
		return false
	}
	var q *inquiry
	var was inquiry
	rep.poll.locked(func(now *inquiry) { q, was = now, *now })
	isOpen := !was.isOver || len(rep.standingClaims()) > 0
	hasLeader := rep.hasLeaderSince(q.began)
	mayVote := was.isWanted || rep.isRaftVoter()
	if isDue := isOpen && mayVote && !(was.isAsked && hasLeader); isDue {
		wasOnline := hasLeader || q.isOfStart && !rep.tracker.Reported().Unconfirmed
		rep.askMembers(q)
		isOnline := wasOnline || rep.mostVotersAnswered(q, q.began)
		rep.poll.locked(func(*inquiry) { q.isAsked = q.isAsked || isOnline })
		if isOnline && !was.isAsked && q.isOfStart {
			rep.leadIfOnlyVoter()
		}
	}
	isLevel := hasLeader && rep.fsm.Flushed().Event >= rep.poll.headOf(rep.LeaderID())
	rep.poll.locked(func(*inquiry) {
		if isLevel && (q.isAsked || !mayVote) {
			q.isAsked, q.isOver = true, true
		}
		again = !q.isOver
	})
	if rep.noteBlocked(q) {
		// The silence may be that of a leader which has found this node reverted. Only a handshake says so, and a node
		// with a claim dials nobody for votes.
		rep.wg.Go(rep.greetVoters)
	}
	return again || len(rep.standingClaims()) > 0
}

// hasLeaderSince does not trust Raft's memory of a leader, which a resumed machine has from its snapshot.
func (rep *Replica) hasLeaderSince(t time.Time) bool {
	if rep.raft.State() == raft.Leader {
		return rep.leads() && rep.majorityFollowed(rep.raft.CurrentTerm(), t)
	}
	return rep.leader() != "" && rep.raft.LastContact().After(t)
}

// askMembers asks all at once, and waits a fixed time at most. An answer that comes later still counts.
func (rep *Replica) askMembers(q *inquiry) {
	questions := rep.questions(q)
	done := make(chan struct{}, len(questions))
	for _, question := range questions {
		rep.wg.Go(func() {
			rep.askMember(q, question)
			done <- struct{}{}
		})
	}
	timeout := time.After(rep.conf.Timing.Heartbeat / pollWaitShare)
	for range questions {
		select {
		case <-done:
		case <-timeout:
			return
		case <-rep.ctx.Done():
			return
		}
	}
}

// questions go to the voters in each round. Other members are asked until they answer, and again once the events that
// they have shown are here while they have more.
func (rep *Replica) questions(q *inquiry) (all []question) {
	at, voters, claims := rep.fsm.Flushed(), rep.otherVoters(), rep.standingClaims()
	codes := slices.Concat(rep.learner.knownPeers(), voters)
	slices.Sort(codes)
	unapplied := int(min(max(rep.raft.LastIndex(), at.Index)-at.Index, evidenceEvents-1))
	rep.poll.mu.Lock()
	defer rep.poll.mu.Unlock()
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

func (rep *Replica) otherVoters() (codes []ledger.NodeID) {
	for _, s := range rep.configuration().Servers {
		if code := ledger.NodeID(s.Address); s.Suffrage == raft.Voter && code != rep.conf.Self {
			codes = append(codes, code)
		}
	}
	return codes
}

// askMember notes the answer of one member. One that cannot be verified counts as silence about the ledger.
func (rep *Replica) askMember(q *inquiry, asked question) {
	timeout := rep.conf.Timing.RPC
	if asked.isChallenge {
		timeout += Carrying(evidenceSize)
	}
	ctx, cancel := context.WithTimeout(rep.ctx, timeout)
	defer cancel()
	b, err := rep.conf.Forward.Evidence(ctx, string(asked.member), asked.from, asked.signed)
	if rep.ctx.Err() != nil {
		return
	}
	var head uint64
	var claim instance.Claim
	hasAnswered := err == nil
	if hasAnswered {
		head, claim, err = rep.judgeEvidence(asked, b)
	}
	if err != nil {
		rep.log.Debug("a member gave no evidence", "peer", asked.member, "err", err)
	}
	rep.noteClaim(q, asked, claim)
	if hasAnswered {
		rep.poll.locked(func(*inquiry) { q.answers[asked.member] = pollAnswer{time.Now(), head} })
	}
}

// noteClaim stores the claim of an answer, which may be zero. A member that was challenged is believed to have no more
// than it has shown then.
func (rep *Replica) noteClaim(q *inquiry, asked question, claim instance.Claim) {
	standing := rep.standingClaims()
	i := slices.IndexFunc(standing, func(c instance.Claim) bool { return c.Member == asked.member })
	hasClaim, isProof, wasChallenged := i >= 0, claim.Event > 0, false
	rep.poll.locked(func(*inquiry) {
		if !hasClaim {
			delete(q.challenge, asked.member)
		}
		_, wasChallenged = q.challenge[asked.member]
	})
	if hasClaim && standing[i].Hash == claim.Hash {
		// After a start the member is asked for few events. That must not undo a longer proof, which it may never repeat.
		claim.Shown = max(claim.Shown, standing[i].Shown)
	}
	switch {
	case isProof && (asked.isChallenge || !wasChallenged):
		rep.storeClaim(claim)
	case asked.isChallenge && hasClaim:
		standing[i].MayHaveMore = false
		rep.storeClaim(standing[i])
	}
	if len(standing) == 0 && len(rep.standingClaims()) > 0 { // runPoll may sleep, if the answer has come late
		rep.poll.nudge()
	}
}

// mostVotersAnswered reports whether this node and the voters that have answered or called since a time are a majority.
func (rep *Replica) mostVotersAnswered(q *inquiry, since time.Time) bool {
	others := rep.otherVoters()
	voters, heard := len(others), 0
	if rep.isRaftVoter() {
		voters, heard = voters+1, 1
	}
	rep.poll.mu.Lock()
	defer rep.poll.mu.Unlock()
	for _, code := range others {
		if !q.answers[code].at.Before(since) || !rep.transport.Peers.Get(string(code)).LastHeard.Before(since) {
			heard++
		}
	}
	return 2*heard > voters
}

// noteBlocked tells a blocked election from an ordinary outage, in which too few voters are on.
func (rep *Replica) noteBlocked(q *inquiry) (isBlocked bool) {
	lately := time.Now().Add(-2*rep.conf.Timing.Heartbeat - rep.conf.Timing.RPC)
	isBlocked = len(rep.standingClaims()) > 0 && !rep.followsAnother() && rep.mostVotersAnswered(q, lately)
	rep.poll.mu.Lock()
	defer rep.poll.mu.Unlock()
	switch {
	case !isBlocked:
		rep.poll.blockedSince = time.Time{}
	case rep.poll.blockedSince.IsZero():
		rep.poll.blockedSince = time.Now()
	}
	return isBlocked
}

func (rep *Replica) greetVoters() {
	var codes []string
	for _, code := range rep.otherVoters() {
		codes = append(codes, string(code))
	}
	rep.dialAll(codes)
}

func (rep *Replica) followsAnother() bool {
	leader := rep.LeaderID()
	return leader != "" && leader != rep.conf.Self
}

// blockingClaim returns the furthest claim, once claims have prevented an election for some time.
func (rep *Replica) blockingClaim() (furthest instance.Claim, isBlocked bool) {
	rep.poll.mu.Lock()
	since := rep.poll.blockedSince
	rep.poll.mu.Unlock()
	claims := rep.standingClaims()
	isOverdue := !since.IsZero() && time.Since(since) > blockedAfter*rep.conf.Timing.Election
	if !isOverdue || len(claims) == 0 || rep.followsAnother() {
		return furthest, false
	}
	return slices.MaxFunc(claims, func(a, b instance.Claim) int {
		return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Index, b.Index), cmp.Compare(b.Member, a.Member))
	}), true
}
