package replication_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

var (
	schedules     = flag.Uint64("schedules", 0, "how many schedules each test draws, if not the usual number")
	firstSchedule = flag.Uint64("first-schedule", 1, "the seed of the first")
)

func scheduleCount(t *testing.T) uint64 {
	if *schedules > 0 {
		return *schedules
	}
	if long.Enabled(t) {
		return 100
	}
	return 3
}

// A schedule is a trial whose faults and repairs are drawn from a seed. Raft's own time-outs are not seeded.
type schedule struct {
	*trial
	random   *rand.Rand
	areOlder bool // all call as releases up to 0.6 do, so that only the repaired node protects the ledger
	repairs  int
}

// TestRepairsOverlapWithFaults begins every kind of repair while other nodes are off, cut off or behind.
func TestRepairsOverlapWithFaults(t *testing.T) {
	t.Parallel()
	var repairs, acknowledged, stalled atomic.Int64
	t.Run("seed", func(t *testing.T) {
		for seed := *firstSchedule; seed < *firstSchedule+scheduleCount(t); seed++ {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				if !long.Drawn(t.Name(), 5) { // all schedules run without the race detector
					long.SkipWithRace(t)
				}
				virtual.Test(t, func(t *testing.T) {
					s := newSchedule(t, seed)
					s.play()
					if !s.finish() {
						stalled.Add(1)
					}
					for _, broken := range s.violations() {
						t.Error(broken)
					}
					repairs.Add(int64(s.repairs))
					acknowledged.Add(int64(len(s.acked)))
				})
			})
		}
	})
	t.Logf("%d schedules, %d repairs, %d acknowledged commands; %d schedules lost most voters for good",
		scheduleCount(t), repairs.Load(), acknowledged.Load(), stalled.Load())
}

func newSchedule(t *testing.T, seed uint64) *schedule {
	t.Helper()
	s := &schedule{random: rand.New(rand.NewPCG(seed, 0))}
	s.areOlder = s.random.IntN(2) == 0
	voters, compacts := []int{3, 3, 5}[seed%3], s.random.IntN(4) == 0
	s.trial = newTrial(t, voters, func(c *replication.Config) {
		if s.areOlder {
			replication.Omit(c, replication.OlderCaller)
		}
		if compacts {
			c.SnapshotThreshold, c.TrailingLogs, c.Timing.Snapshot = 4, 2, 2*trialTimeout
		}
	})
	for _, code := range s.codes {
		s.takeImage(code)
	}
	return s
}

// play has some rounds. In each a minority falls behind, and then the faults move while one node is repaired.
func (s *schedule) play() {
	for range 1 + s.random.IntN(2) {
		s.work(0, 2)
		for range s.random.IntN(len(s.codes)/2 + 1) {
			s.takeImage(s.any())
		}
		for range len(s.codes) / 2 {
			s.fault(s.any())
		}
		s.work(1, 4)
		moves := []func(ledger.NodeID){s.repair, s.fault, s.endFault, s.endFault}
		for range len(s.codes) / 4 {
			moves = append(moves, s.fault, s.endFault, s.maybeRepair)
		}
		s.random.Shuffle(len(moves), func(i, j int) { moves[i], moves[j] = moves[j], moves[i] })
		for _, move := range moves {
			move(s.any())
			s.work(0, s.random.IntN(2))
		}
		s.work(2, 5)
		for range s.random.IntN(4) {
			[]func(ledger.NodeID){s.fault, s.endFault, s.endFault}[s.random.IntN(3)](s.any())
			s.work(0, 3)
		}
		s.maybeCalmDown()
	}
}

func (s *schedule) maybeCalmDown() {
	if s.random.IntN(5) == 0 {
		return
	}
	for _, code := range s.codes {
		s.mesh.set(string(code), false)
	}
	s.switchOn(s.codes...)
	s.followAdvice()
	s.work(3, 8)
}

func (s *schedule) any() ledger.NodeID { return s.codes[s.random.IntN(len(s.codes))] }

func (s *schedule) log(code ledger.NodeID, what string) {
	s.t.Helper()
	s.mesh.callLog.step("%s %s", code, what)
}

// work sends commands for some time-outs.
func (s *schedule) work(least, most int) {
	for range least + s.random.IntN(most-least+1) {
		s.send(s.any())
		s.pass(trialTimeout/2 + time.Duration(s.random.Int64N(int64(trialTimeout))))
	}
	s.send(s.any())
	s.pass(time.Duration(s.random.IntN(80)) * time.Millisecond) // the next step meets this command on its way
}

func (s *schedule) fault(code ledger.NodeID) {
	switch s.random.IntN(3) {
	case 0:
		s.log(code, "is switched off")
		s.switchOff(code)
	case 1:
		s.log(code, "loses power")
		s.cutPower(code)
	default:
		s.log(code, "is cut off")
		s.mesh.set(string(code), true)
	}
}

// endFault brings back the first node from this one on that is off or cut off.
func (s *schedule) endFault(from ledger.NodeID) {
	for _, code := range append([]ledger.NodeID{from, s.any(), s.any()}, s.codes...) {
		if !s.isOn(code) || s.mesh.isCut(code) {
			s.log(code, "is back")
			s.mesh.set(string(code), false)
			s.switchOn(code)
			return
		}
	}
}

func (s *schedule) maybeRepair(code ledger.NodeID) {
	if s.random.IntN(2) == 0 {
		s.repair(code)
	}
}

// repair loses or rewinds the state of a node in one of all known ways, and starts it again.
func (s *schedule) repair(code ledger.NodeID) {
	s.repairs++
	ways := []struct {
		name string
		do   func()
	}{
		{"is restored", func() { s.restore(code) }},
		{"rejoins", func() { s.rejoin(code) }},
		{"loses Raft's folder", func() { s.lose(code, "raft") }},
		{"loses Raft's meta file", func() { s.lose(code, "raft/wal/wal-meta.db") }},
		{"loses ledger.db", func() { s.lose(code, "ledger.db") }},
		{"loses Raft's folder and ledger.db", func() { s.lose(code, "raft", "ledger.db") }},
		{"loses all files of the ledger", func() { s.lose(code, "raft", "ledger.db", "witness", "instance") }},
		{"gets older files", func() { s.revertFiles(code) }},
		{"gets an older copy of its folder", func() { s.revertToCopy(code) }},
		{"is reverted", func() { s.revertMachine(code) }},
	}
	way := ways[s.random.IntN(len(ways))]
	s.log(code, way.name)
	way.do()
	s.switchOn(code)
	if s.random.IntN(4) == 0 {
		s.work(0, 1)
		s.log(code, "loses power during its repair")
		s.cutPower(code)
		s.switchOn(code)
	}
}

func (s *schedule) hasImage(code ledger.NodeID) bool {
	m := s.machines[code]
	return m.imageOf == m.instance
}

func (s *schedule) revertFiles(code ledger.NodeID) {
	s.switchOn(code)
	s.switchOff(code) // after a power cut, the node's own record may be as old as these files
	if s.hasImage(code) {
		s.revert(code, "raft", "ledger.db")
	}
}

func (s *schedule) revertToCopy(code ledger.NodeID) {
	if s.hasImage(code) {
		s.revert(code)
		s.nodes[code].conf.Copied = true
	}
}

// revertMachine leaves the node no evidence. The guarantee holds if the leader that it followed answers at its
// start. Otherwise the guide asks for a rejoin first.
func (s *schedule) revertMachine(code ledger.NodeID) {
	if !s.hasImage(code) {
		return
	}
	watched := false
	if s.isOn(code) && !s.mesh.isCut(code) {
		leader := s.nodes[code].Status().Leader
		isThere := leader != "" && leader != code && s.isOn(leader) && !s.mesh.isCut(leader)
		watched = isThere && !s.areOlder && s.nodes[leader].Status().Role == replication.Leader
	}
	s.revert(code)
	if !watched {
		s.rejoin(code)
		return
	}
	s.switchOn(code)
	s.pass(trialTimeout)
}
