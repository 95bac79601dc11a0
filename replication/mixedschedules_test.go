package replication_test

import (
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"

	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// previousRelease runs the previous release's own code. It is nil unless .ci/previous-ledger has added that to this package.
var previousRelease release

// The previous release has faults that stop the ledger. None may fork it, and each must end with the upgrade of the older
// nodes, unless an older leader has shut out most voters. The test counts them, also for a federation of older nodes alone.
func TestMemberSchedulesBesideThePreviousRelease(t *testing.T) {
	long.ProofOnly(t)
	long.SkipWithRace(t)
	if previousRelease == nil {
		t.Skip("make prove-members runs it")
	}
	for name, olderIn := range map[string]int{"mixed": 2, "alone": 1} {
		t.Run(name, func(t *testing.T) {
			var stalls, lostMajorities atomic.Int64
			counts := eachMemberSchedule(t, func(t *testing.T, seed uint64, counts *scheduleCounts) {
				random := rand.New(rand.NewPCG(seed, 3))
				older := slices.DeleteFunc(slices.Clone(seven), func(ledger.NodeID) bool { return random.IntN(olderIn) > 0 })
				playBesideOlderNodes(t, seed, counts, older, &stalls, &lostMajorities)
			})
			t.Logf("%v; %d stalls ended with the upgrade; an older leader shut out most voters %d times",
				counts, stalls.Load(), lostMajorities.Load())
		})
	}
}

func playBesideOlderNodes(t *testing.T, seed uint64, counts *scheduleCounts, older []ledger.NodeID, stalls, lostMajorities *atomic.Int64) {
	t.Helper()
	s := newMemberSchedule(t, seed, counts, func(code ledger.NodeID) release {
		if slices.Contains(older, code) {
			return previousRelease
		}
		return thisRelease
	})
	s.step("%v run the previous release", older)
	s.hasOlderNodes = true
	var isUpgraded atomic.Bool
	s.mesh.callLog.excuse(func(follower ledger.NodeID) bool { return slices.Contains(older, follower) && !isUpgraded.Load() })
	s.onStall = func(what string) bool {
		if isUpgraded.Swap(true) {
			return false
		}
		stalls.Add(1)
		s.step("%s, so the older nodes are upgraded", what)
		for _, code := range older {
			s.upgrade(code)
		}
		return true
	}
	fail := s.onNoMajority
	s.onNoMajority = func(voters []ledger.NodeID) {
		if !slices.ContainsFunc(s.departureLeaders, func(code ledger.NodeID) bool { return slices.Contains(older, code) }) {
			fail(voters)
		}
		lostMajorities.Add(1)
		s.switchOff(s.members...) // compares all histories
		t.Skip("only a recovery leads on from here")
	}
	s.play()
}

func (s *memberSchedule) upgrade(code ledger.NodeID) {
	wasOn := s.at(code) != nil
	s.switchOff(code)
	s.servers[code].release, s.servers[code].trust = thisRelease, trust{}
	if wasOn {
		s.switchOn(code)
	}
}
