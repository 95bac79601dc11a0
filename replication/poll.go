package replication

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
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
	isProving map[ledger.NodeID]bool // the member is sending all its events, which may take longer than a round
}

type pollAnswer struct {
	at       time.Time
	position // zero if its answer did not verify
	// provedHead is the head at which the member last answered the question for all its events.
	provedHead uint64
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
	return &inquiry{began: time.Now(), answers: map[ledger.NodeID]pollAnswer{}, isProving: map[ledger.NodeID]bool{}}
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
		isOnline := wasOnline || rep.mostVotersAnswered(q, q.began) || rep.mostLaterVotersAnswered(q)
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
// they have shown are here while they have more. The first question is short, so that its answer comes before an election
// also on a poor connection. Once an election depends on a claim, its member is asked for all its events until it answers.
func (rep *Replica) questions(q *inquiry) (all []question) {
	at, voters, claims := rep.fsm.Flushed(), rep.otherVoters(), rep.standingClaims()
	codes := slices.Concat(rep.learner.knownPeers(), voters)
	slices.Sort(codes)
	unapplied := int(min(max(rep.raft.LastIndex(), at.Index)-at.Index, evidenceEvents-1))
	rep.poll.mu.Lock()
	defer rep.poll.mu.Unlock()
	isElectionAtStake := q.isWanted || !rep.poll.blockedSince.IsZero()
	for _, code := range slices.Compact(codes) {
		answer, hasAnswered := q.answers[code]
		i := slices.IndexFunc(claims, func(c instance.Claim) bool { return c.Member == code })
		hasClaim := i >= 0
		mayHaveNews := !hasAnswered || answer.head > at.Event && !hasClaim
		mayProveMore := hasClaim && claims[i].MayHaveMore && answer.provedHead != answer.head
		switch {
		case q.isProving[code]:
		case isElectionAtStake && mayProveMore:
			q.isProving[code] = true
			all = append(all, question{member: code, from: at.Event, signed: evidenceEvents})
		case mayHaveNews || slices.Contains(voters, code):
			// One event more than this log can hold is proof enough.
			all = append(all, question{member: code, from: at.Event, signed: unapplied + 1})
		}
	}
	return all
}

func (rep *Replica) otherVoters() []ledger.NodeID {
	return slices.DeleteFunc(fsm.VotersOf(rep.configuration()), func(code ledger.NodeID) bool { return code == rep.conf.Self })
}

// askMember notes the answer of one member. Silence, and an answer that cannot be verified, change no claim.
func (rep *Replica) askMember(q *inquiry, asked question) {
	timeout := rep.conf.Timing.RPC
	if asked.isForAll() {
		timeout += Carrying(evidenceSize)
		defer rep.poll.locked(func(*inquiry) { delete(q.isProving, asked.member) })
	}
	ctx, cancel := context.WithTimeout(rep.ctx, timeout)
	defer cancel()
	b, err := rep.conf.Forward.Evidence(ctx, string(asked.member), asked.from, asked.signed)
	if err != nil {
		rep.log.Debug("a member did not answer the poll", "peer", asked.member, "err", err)
		return
	}
	if rep.ctx.Err() != nil {
		return
	}
	at, claim, err := rep.judgeEvidence(asked, b)
	if err != nil {
		rep.log.Debug("a member gave no evidence", "peer", asked.member, "err", err)
	}
	rep.noteClaim(claim)
	rep.poll.locked(func(*inquiry) {
		answer := q.answers[asked.member]
		answer.at, answer.position = time.Now(), at
		if asked.isForAll() {
			answer.provedHead = at.head
		}
		q.answers[asked.member] = answer
	})
}

// noteClaim stores the claim of an answer, which may be zero.
func (rep *Replica) noteClaim(claim instance.Claim) {
	if claim.Event == 0 {
		return
	}
	standing := rep.standingClaims()
	i := slices.IndexFunc(standing, func(c instance.Claim) bool { return c.Member == claim.Member && c.Hash == claim.Hash })
	if i >= 0 {
		// A short answer must not undo a longer proof, which the member may never repeat.
		had := standing[i]
		isSamePosition := had.Term == claim.Term && had.Index == claim.Index
		wasComplete := isSamePosition && !had.MayHaveMore
		claim.Shown = max(claim.Shown, had.Shown)
		claim.MayHaveMore = claim.MayHaveMore && !wasComplete
	}
	rep.storeClaim(claim)
	if i < 0 && len(rep.standingClaims()) > 0 { // runPoll may sleep, if the answer has come late
		rep.poll.nudge()
	}
}

// mostVotersAnswered reports whether this node and the voters that have answered or called since a time are a majority.
func (rep *Replica) mostVotersAnswered(q *inquiry, since time.Time) bool {
	return rep.mostVotersAnsweredFrom(q, since, func(position) bool { return true })
}

// mostVotersAnsweredFrom counts another voter only if its position in the ledger meets a condition.
func (rep *Replica) mostVotersAnsweredFrom(q *inquiry, since time.Time, counts func(position) bool) bool {
	others := rep.otherVoters()
	voters, heard := len(others), 0
	if rep.isRaftVoter() {
		voters, heard = voters+1, 1
	}
	rep.poll.mu.Lock()
	defer rep.poll.mu.Unlock()
	for _, code := range others {
		answer := q.answers[code]
		isHeard := !answer.at.Before(since) || !rep.transport.Peers.Get(string(code)).LastHeard.Before(since)
		if isHeard && counts(answer.position) {
			heard++
		}
	}
	return 2*heard > voters
}

// mostLaterVotersAnswered counts the voters by the signed events, because those of this node's configuration may be off or gone.
func (rep *Replica) mostLaterVotersAnswered(q *inquiry) bool {
	voters, heard := rep.laterVoters(), 0
	rep.poll.mu.Lock()
	defer rep.poll.mu.Unlock()
	for _, code := range voters {
		if _, hasAnswered := q.answers[ledger.NodeID(code)]; hasAnswered || code == string(rep.conf.Self) {
			heard++
		}
	}
	return 2*heard > len(voters)
}

// noteBlocked tells a blocked election from an ordinary outage, in which too few voters are on, and from a node that is
// only behind. An election is blocked only if a majority of the voters answers and lacks the events of a claim.
// It reports whether a claim stands while most voters answer and none leads this node.
func (rep *Replica) noteBlocked(q *inquiry) (isLeftOut bool) {
	lately := time.Now().Add(-2*rep.conf.Timing.Heartbeat - rep.conf.Timing.RPC)
	claims := rep.standingClaims()
	isLeftOut = len(claims) > 0 && !rep.followsAnother() && rep.mostVotersAnswered(q, lately)
	isBlocked := isLeftOut && slices.ContainsFunc(claims, func(c instance.Claim) bool {
		return rep.mostVotersAnsweredFrom(q, lately, func(p position) bool { return !p.meets(c) })
	})
	rep.poll.mu.Lock()
	defer rep.poll.mu.Unlock()
	switch {
	case !isBlocked:
		rep.poll.blockedSince = time.Time{}
	case rep.poll.blockedSince.IsZero():
		rep.poll.blockedSince = time.Now()
	}
	return isLeftOut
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
