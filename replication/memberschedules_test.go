package replication_test

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// A memberSchedule draws faults, and decisions about members between them. Before each decision it heals no more than a
// majority of the voters, leaves all other faults on, and demands a commit.
type memberSchedule struct {
	*cluster
	random *rand.Rand
	barred map[ledger.NodeID]ledger.Act // by which decision; a merged member counts too, because it may be switched off
	via    ledger.NodeID                // the member through which the last command was committed
	counts *scheduleCounts

	hasOlderNodes    bool
	answeredBy       ledger.NodeID   // the leader when the last decision was answered
	departureLeaders []ledger.NodeID // the leaders that have appended the commands which took members or votes away

	// onStall may explain why a majority makes no progress. If it returns true, it has removed the cause.
	onStall func(what string) bool
	// onNoMajority ends the schedule, because decisions have shut out most of these voters.
	onNoMajority func(voters []ledger.NodeID)
}

// scheduleCounts say what the schedules of a test have drawn.
type scheduleCounts struct{ demands, underFaults, decisions atomic.Int64 }

func (n *scheduleCounts) String() string {
	return fmt.Sprintf("%d commits were demanded, %d of them while faults lasted; %d decisions about members",
		n.demands.Load(), n.underFaults.Load(), n.decisions.Load())
}

func TestAHealthyMajorityCommitsWhileMembersChangeAndFaultsLast(t *testing.T) {
	t.Parallel()
	counts := eachMemberSchedule(t, func(t *testing.T, seed uint64, counts *scheduleCounts) {
		newMemberSchedule(t, seed, counts, nil).play()
	})
	t.Log(counts)
}

func eachMemberSchedule(t *testing.T, play func(t *testing.T, seed uint64, counts *scheduleCounts)) *scheduleCounts {
	t.Helper()
	counts, count := new(scheduleCounts), scheduleCount(t)
	if *schedules == 0 {
		count = max(3, count/2)
	}
	t.Run("seed", func(t *testing.T) {
		for seed := *firstSchedule; seed < *firstSchedule+count; seed++ {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				if !long.Drawn(t.Name(), 10) { // all schedules run without the race detector
					long.SkipWithRace(t)
				}
				virtual.Test(t, func(t *testing.T) { play(t, seed, counts) })
			})
		}
	})
	return counts
}

func newMemberSchedule(t *testing.T, seed uint64, counts *scheduleCounts, releaseOf func(ledger.NodeID) release) *memberSchedule {
	t.Helper()
	s := &memberSchedule{random: rand.New(rand.NewPCG(seed, 2)), barred: map[ledger.NodeID]ledger.Act{}, counts: counts}
	s.onStall = func(string) bool { return false }
	s.onNoMajority = func(voters []ledger.NodeID) {
		t.Fatalf("decisions without a warning have left no majority of %v\n%s", voters, s.report())
	}
	founders, compacts := []int{3, 3, 1, 3, 5}[seed%5], s.random.IntN(4) == 0
	s.cluster = newCluster(t, founders, func(c *replication.Config) {
		if compacts {
			c.SnapshotThreshold, c.TrailingLogs, c.WALSegment = 4, 2, tinySegment
		}
	}, releaseOf)
	s.via = s.members[0]
	for range s.random.IntN(3) {
		s.admit(s.via)
	}
	s.requireLevel(s.members)
	return s
}

func pick[T any](random *rand.Rand, from ...T) T { return from[random.IntN(len(from))] }

func (s *memberSchedule) step(format string, args ...any) {
	s.t.Helper()
	s.mesh.callLog.step(format, args...)
}

func (s *memberSchedule) play() {
	for range 3 + s.random.IntN(3) {
		for range 1 + s.random.IntN(3) {
			s.drawFault(s.victim())
			s.work()
		}
		s.demandCommit()
		for range 1 + s.random.IntN(3) {
			s.drawDecision()
		}
		if s.random.IntN(2) == 0 { // else the next fault meets Raft's configuration while it follows the decision
			s.pass(time.Duration(s.random.IntN(12_000)) * time.Millisecond)
		}
	}
	s.drawFault(s.victim())
	s.demandCommit()
	s.finish()
}

// victim prefers the leader, whose faults matter most.
func (s *memberSchedule) victim() ledger.NodeID {
	if r := s.at(s.via); r != nil && r.Status().Leader != "" && s.random.IntN(3) == 0 {
		return r.Status().Leader
	}
	return pick(s.random, s.members...)
}

// work sends one command that may get no answer, and lets a moment pass.
func (s *memberSchedule) work() {
	code := pick(s.random, s.active()...)
	patience := time.Duration(1+s.random.IntN(3000)) * time.Millisecond
	_, _ = s.tryAt(code, s.anyCommand(code), patience) // tryAt notes an acknowledgement, and nothing else is promised
	s.pass(time.Duration(s.random.IntN(2000)) * time.Millisecond)
}

func (s *memberSchedule) active() []ledger.NodeID {
	return slices.DeleteFunc(slices.Clone(s.members), func(code ledger.NodeID) bool { return s.barred[code] != 0 })
}

func (s *memberSchedule) drawFault(code ledger.NodeID) {
	server := s.servers[code]
	switch s.random.IntN(14) {
	case 0, 1:
		s.step("%s is switched off", code)
		s.switchOff(code)
	case 2, 3:
		s.step("%s loses power", code)
		s.cutPower(code)
	case 4:
		s.step("%s is cut off", code)
		s.mesh.set(string(code), true)
	case 5:
		other := pick(s.random, s.members...)
		s.step("%s cannot dial %s", other, code)
		s.mesh.refuseDials(other, code, true)
	case 6, 7:
		s.setClock(code)
	case 8:
		other := pick(s.random, s.members...)
		s.step("%s and %s are cut off from each other", other, code)
		s.mesh.separate(other, code, true)
	case 9:
		fsync := pick(s.random, time.Second, 4*time.Second)
		s.step("each fsync of %s takes %v", code, fsync)
		server.fsync.Store(int64(fsync))
	case 10, 11:
		s.step("the next leader that changes Raft's configuration is cut off at that moment")
		s.cutsAtNextChange.Store(true)
	case 12:
		s.step("%s starts again, and takes no calls", code)
		s.switchOff(code)
		s.work()
		for _, other := range s.members {
			s.mesh.refuseDials(other, code, true)
		}
		s.switchOn(code)
	default:
		s.step("%s is reached only through relays", code)
		server.isUndialable.Store(true)
	}
}

// farOff is the error of a clock beyond which the voters refuse a time stamp.
const farOff = 4 * time.Minute

// setClock sets only one clock wrong at a time, because two that agree may rightly move the ledger's time. For the same
// reason a clock runs far ahead only beside two other voters.
func (s *memberSchedule) setClock(code ledger.NodeID) {
	by := pick(s.random, 90*time.Second, -90*time.Second, -2*time.Hour, 2*time.Hour)
	if by > farOff && slices.ContainsFunc(s.active(), func(code ledger.NodeID) bool { return len(s.logOf(code).voters) < 3 }) {
		by = -by
	}
	s.step("only the clock of %s is wrong, by %v", code, by)
	for _, other := range s.members {
		s.servers[other].skew.Store(0)
	}
	s.servers[code].skew.Store(int64(by))
}

// demandCommit heals a majority, which must then commit a command.
func (s *memberSchedule) demandCommit() {
	s.t.Helper()
	s.counts.demands.Add(1)
	var core []ledger.NodeID
	hasCommitted := func() bool {
		core = s.healMajority(core) // Raft's configuration may have changed meanwhile
		through := pick(s.random, core...)
		result, err := s.tryAt(through, s.anyCommand(s.actor()), 2*wanTimeout)
		if isCommitted := err == nil && result.Refused == ledger.NotRefused; !isCommitted {
			return false
		}
		s.via = through
		return s.within(2*wanTimeout, func() bool { return s.at(through).Status().Event >= result.Event })
	}
	for !s.within(progressWithin, hasCommitted) {
		if !s.onStall("a healthy majority commits nothing") {
			s.t.Fatalf("%v are a healthy majority, and commit nothing\n%s", core, s.report())
		}
	}
	if s.hasFaults() {
		s.counts.underFaults.Add(1)
	}
}

func (s *memberSchedule) drawDecision() {
	s.t.Helper()
	for _, code := range s.members { // after a decision this clock may be the only voter's
		if s.servers[code].skew.Load() > int64(farOff) {
			s.servers[code].skew.Store(0)
		}
	}
	switch s.random.IntN(12) {
	case 0, 1:
		s.join()
	case 2, 3, 4:
		s.seat()
	case 5, 6:
		s.remove(ledger.Leave)
	case 7, 8:
		s.remove(ledger.Suspend)
	case 9:
		s.remove(ledger.Revoke)
	case 10:
		s.remove(ledger.Succeed)
	default:
		s.wait()
	}
	if s.hasSuspended() && s.random.IntN(3) == 0 {
		s.lapse()
	}
	if s.barred[s.via] != 0 || s.random.IntN(2) == 0 {
		s.demandCommit()
	}
}

// carryOut submits a decision until the ledger has answered, and reports whether it has become an event.
func (s *memberSchedule) carryOut(actor ledger.NodeID, act ledger.Act, subject ledger.Subject, body ledger.Body) bool {
	s.t.Helper()
	p := s.command(s.via, actor, act, subject, body)
	var result ledger.Result
	var core []ledger.NodeID
	isAnswered := func() bool {
		var err error
		if result, err = s.tryAt(s.via, p, 2*wanTimeout); err == nil {
			s.answeredBy = s.at(s.via).Status().Leader
			return true
		}
		core = s.healMajority(core)
		s.via = pick(s.random, core...)
		return false
	}
	for !s.within(progressWithin, isAnswered) {
		if !s.onStall("a decision gets no answer") {
			s.t.Fatalf("%v are a healthy majority, and do not answer\n%s", core, s.report())
		}
	}
	if result.Refused != ledger.NotRefused {
		s.step("the answer is: %v", result.Refused)
		return false
	}
	s.counts.decisions.Add(1)
	s.within(2*wanTimeout, func() bool { return s.at(s.via).Status().Event >= result.Event })
	return true
}

func (s *memberSchedule) join() {
	if len(s.members) == len(seven) {
		return
	}
	code := seven[len(s.members)]
	s.step("%s joins", code)
	subject := ledger.MemberSubject(code)
	invitation := &ledger.InviteBody{Key: sha256.Sum256(fmt.Append(nil, s.random.Uint64())), Expires: ledger.At(s.now().Add(12 * time.Hour))}
	if !s.carryOut(s.actor(), ledger.Invite, subject, invitation) {
		return
	}
	if s.carryOut(s.actor(), ledger.Activate, subject, &ledger.ActivateBody{Entry: founding(code)}) {
		s.welcome(code, s.via)
	}
}

// actor is a member that may sign.
func (s *memberSchedule) actor() ledger.NodeID { return s.active()[0] }

// seat has the officers name the voters. As in a whole node, most of those must be heard.
func (s *memberSchedule) seat() {
	voters := s.active()
	s.random.Shuffle(len(voters), func(i, j int) { voters[i], voters[j] = voters[j], voters[i] })
	size := min(pick(s.random, 1, 3, 3, 3, 5, 5), len(voters))
	voters = voters[:size-1+size%2]
	heard := slices.DeleteFunc(slices.Clone(voters), func(code ledger.NodeID) bool { return !s.isHeard(code) })
	if 2*len(heard) <= len(voters) {
		return
	}
	slices.Sort(voters)
	s.step("the officers name the voters %v", voters)
	if s.carryOut(s.actor(), ledger.Seat, ledger.FederationSubject(), &ledger.SeatBody{Voters: voters}) {
		s.departureLeaders = append(s.departureLeaders, s.answeredBy)
	}
}

// remove takes a member out. It leaves out only what a node refuses, or warns of beforehand. A suspension is carried out
// despite a warning, because the ledger must go on by itself when it is over.
func (s *memberSchedule) remove(act ledger.Act) {
	code := pick(s.random, s.active()...)
	others := slices.DeleteFunc(s.active(), func(other ledger.NodeID) bool { return other == code })
	isWarned := s.at(s.via).OutlookWithout(code, s.isHeard).Stops
	isLeftOut := isWarned && act != ledger.Suspend
	if len(others) == 0 || isLeftOut {
		return
	}
	actor, body := others[0], ledger.Body(&ledger.VerdictBody{})
	switch act {
	case ledger.Leave:
		actor, body = code, &ledger.LeaveBody{}
		s.endReferralOf(code, others[0])
	case ledger.Succeed:
		body = &ledger.SucceedBody{Successor: others[0]}
	default:
	}
	s.step("%s: %v", code, act)
	wasVoter := s.memberAt(s.via, code).Voter
	if !s.carryOut(actor, act, ledger.MemberSubject(code), body) {
		return
	}
	s.barred[code] = act
	s.departureLeaders = append(s.departureLeaders, s.answeredBy)
	switch {
	case isWarned:
		s.pass(wanTimeout)
		s.lapse()
	case wasVoter && s.random.IntN(2) == 0:
		s.fillSeat()
	}
}

// fillSeat names new voters. It then waits, so that a member that is off gets the departure and the promotions in one batch.
func (s *memberSchedule) fillSeat() {
	s.demandCommit()
	s.seat()
	s.pass(80 * time.Second)
}

// endReferralOf has a member begin and end a referral, on which the rule for its leave then depends.
func (s *memberSchedule) endReferralOf(code, to ledger.NodeID) {
	subject := ledger.HandoffOf(randomID())
	offer := &ledger.OfferBody{Kind: ledger.Referral, To: to, SealKey: ledger.KeyIDOf(founding(to).Seal), AnswerIn: 86400}
	if !s.carryOut(code, ledger.Offer, subject, offer) {
		return
	}
	s.counts.decisions.Add(-1)
	if behind := pick(s.random, s.members...); behind != s.via {
		s.pass(2 * time.Second)
		s.step("%s is switched off while %s has an open referral", behind, code)
		s.switchOff(behind)
	}
	if s.carryOut(code, ledger.Withdraw, subject, &ledger.StepBody{}) {
		s.counts.decisions.Add(-1)
	}
}

// wait is sometimes long enough for the leader to change the voters by itself.
func (s *memberSchedule) wait() {
	d := pick(s.random, 30*time.Second, 2*time.Minute, 2*time.Minute, 3*time.Minute, 11*time.Minute)
	s.step("%v pass", d)
	before := s.slowLeaderOfQuickVoters()
	s.pass(d)
	if d < time.Minute || s.hasOlderNodes {
		return
	}
	if before != "" && s.slowLeaderOfQuickVoters() == before {
		s.t.Errorf("%s still leads with its slow disk\n%s", before, s.report())
	}
	for _, code := range s.active() {
		if r := s.at(code); r != nil && r.Status().Ahead != "" {
			s.t.Errorf("nobody has forgotten anything, and %s asks for a recovery from %s\n%s", code, r.Status().Ahead, s.report())
		}
	}
}

// slowLeaderOfQuickVoters returns a leader with a slow disk, if all other voters follow it, have no fault, and are a majority.
func (s *memberSchedule) slowLeaderOfQuickVoters() ledger.NodeID {
	for _, code := range s.members {
		r := s.at(code)
		if r == nil || s.servers[code].fsync.Load() == 0 {
			continue
		}
		status := r.Status()
		isImpairedVoter := func(p replication.Peer) bool {
			isFollowing := p.Age >= 0 && p.Age < wanTimeout && s.isHeard(p.Code)
			return p.Voter && (!isFollowing || s.servers[p.Code].isImpaired())
		}
		hasMajority := len(status.RaftVoters()) >= 3
		if status.Role == replication.Leader && hasMajority && !slices.ContainsFunc(status.Peers, isImpairedVoter) {
			return code
		}
	}
	return ""
}

func (s *memberSchedule) hasSuspended() bool {
	return slices.ContainsFunc(s.members, func(code ledger.NodeID) bool { return s.barred[code] == ledger.Suspend })
}

// lapse sets all clocks beyond the end of the suspensions.
func (s *memberSchedule) lapse() {
	s.step("the suspensions lapse")
	s.advanceClocks(ledger.SuspendedFor + 8*time.Hour)
	for _, code := range s.members {
		if s.barred[code] == ledger.Suspend {
			delete(s.barred, code)
		}
	}
	s.demandCommit()
}

// finish ends all faults. Every member that is left must come to hold every acknowledged command.
func (s *memberSchedule) finish() {
	s.t.Helper()
	s.step("all faults end")
	s.cutsAtNextChange.Store(false)
	for _, code := range s.members {
		s.connect(code, s.members)
		s.servers[code].skew.Store(0)
		s.servers[code].fsync.Store(0)
		s.servers[code].isUndialable.Store(false)
	}
	s.demandCommit()
	left := s.informed(s.active())
	if !s.comeLevel(left) && !s.onStall("a member does not catch up") {
		s.t.Fatalf("%v do not come to one ledger\n%s", left, s.report())
	}
	s.requireLevel(left)
}
