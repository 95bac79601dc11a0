package replication_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// eachScheduleWithAMember draws schedules for three voters and a fourth member, which it passes to play.
func eachScheduleWithAMember(t *testing.T, play func(s *schedule, voters []ledger.NodeID, member ledger.NodeID)) {
	t.Helper()
	count := max(3, scheduleCount(t)/4) // these schedules vary less than those of the repairs
	for seed := *firstSchedule; seed < *firstSchedule+count; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			if !long.Drawn(t.Name(), 5) { // all schedules run without the race detector
				long.SkipWithRace(t)
			}
			virtual.Test(t, func(t *testing.T) {
				s := &schedule{random: rand.New(rand.NewPCG(seed, 1))}
				compacts := s.random.IntN(4) == 0
				s.trial = newTrial(t, 3, func(c *replication.Config) {
					if compacts {
						c.SnapshotThreshold, c.TrailingLogs, c.Timing.Snapshot = 4, 2, 2*trialTimeout
					}
				})
				voters := slices.Clone(s.codes)
				s.random.Shuffle(len(voters), func(i, j int) { voters[i], voters[j] = voters[j], voters[i] })
				play(s, voters, s.addMember())
				if !s.finish() {
					t.Errorf("the voters that have forgotten nothing cannot elect:\n%s", s.report())
				}
				for _, broken := range s.violations() {
					t.Error(broken)
				}
			})
		})
	}
}

// Only the member and one voter remember the last events. That voter fails, and another is reverted without a rejoin.
func TestRevertsOverlapWithFaultsBesideAMember(t *testing.T) {
	t.Parallel()
	eachScheduleWithAMember(t, func(s *schedule, voters []ledger.NodeID, member ledger.NodeID) {
		remembering, reverted, behind := voters[0], voters[1], voters[2]
		s.work(0, 2)
		early := []func(){func() { s.takeImage(reverted) }, func() { s.fault(behind) }}
		for _, i := range s.random.Perm(len(early)) {
			early[i]()
			s.work(0, 2)
		}
		s.commit(remembering)
		s.awaitAllEventsAt(member)

		s.fault(remembering)
		s.log(reverted, "is reverted")
		s.revert(reverted)
		for turn, i := range s.random.Perm(2) {
			s.bringBack([]ledger.NodeID{reverted, behind}[i])
			s.work(0, 2)
			if isRevertedFirst := turn == 0 && i == 0; isRevertedFirst && s.random.IntN(2) == 0 {
				s.work(3, 4) // the reverted voter has polled the member by now, and the other one never will
				s.fault(member)
			}
		}
		s.work(3, 6)
		for range s.random.IntN(4) { // the voters have asked the member by now, so it may fail too
			code := []ledger.NodeID{reverted, behind, member}[s.random.IntN(3)]
			s.fault(code)
			s.work(0, 4)
			s.bringBack(code)
			s.work(1, 4)
		}
	})
}

// Nobody has forgotten anything, so the member's events must never cost an election.
func TestAnyMajorityElectsAfterDrawnPowerCuts(t *testing.T) {
	t.Parallel()
	eachScheduleWithAMember(t, func(s *schedule, voters []ledger.NodeID, member ledger.NodeID) {
		for range 3 {
			s.work(1, 2)
			for _, i := range s.random.Perm(len(s.codes)) {
				s.log(s.codes[i], "loses power")
				s.cutPower(s.codes[i])
				s.work(0, 0) // those that are left go on for a moment
			}
			s.random.Shuffle(len(voters), func(i, j int) { voters[i], voters[j] = voters[j], voters[i] })
			returning := []ledger.NodeID{voters[0], voters[1], member}
			for _, i := range s.random.Perm(len(returning)) {
				s.bringBack(returning[i])
				s.work(0, 1)
			}
			s.commit(voters[0])
		}
	})
}

func (s *schedule) bringBack(code ledger.NodeID) {
	s.log(code, "is back")
	s.mesh.set(string(code), false)
	s.switchOn(code)
}

// awaitAllEventsAt returns when no command is on its way, and a member has applied all that any node has.
func (s *schedule) awaitAllEventsAt(member ledger.NodeID) {
	s.t.Helper()
	s.clients.Wait()
	s.pass(trialTimeout)
	wait.For(s.t, "the member to have all events", func() bool {
		has := s.nodes[member].Status().Event
		return !slices.ContainsFunc(s.running(), func(n *node) bool { return n.Status().Event > has })
	})
}
