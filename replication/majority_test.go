package replication_test

import (
	"slices"
	"time"

	"serasi/replication/ledger"
)

// The oracle of the member schedules says who must be able to commit. It follows the Raft paper: the voter with the
// longest log among some connected nodes is elected if they are a majority of its configuration. What the others'
// configurations say of that voter does not matter.

// healMajority adds drawn voters to core until it is such a majority, and connects those with each other. Their clocks
// may stay a little wrong, their disks somewhat slow, and their addresses lost.
func (s *memberSchedule) healMajority(core []ledger.NodeID) []ledger.NodeID {
	s.t.Helper()
	before := len(core)
	core = slices.DeleteFunc(slices.Clone(core), s.isShutOut)
	for {
		next, isNeeded := s.nextOfMajority(core)
		if !isNeeded {
			break
		}
		core = append(core, next)
	}
	if len(core) != before {
		s.step("%v are healthy and connected", core)
	}
	for _, code := range core {
		s.connect(code, core)
		server := s.servers[code]
		if time.Duration(server.skew.Load()).Abs() > farOff {
			server.skew.Store(0)
		}
		if time.Duration(server.fsync.Load()) > time.Second { // its vote would take longer than an election
			server.fsync.Store(0)
		}
	}
	return core
}

func (s *memberSchedule) isShutOut(code ledger.NodeID) bool {
	return s.barred[code] != 0 && s.barred[code] != ledger.Succeed
}

// nextOfMajority returns a member that core still lacks. The longest log of all may be on a machine that stays off, and
// may have a configuration that core has not heard of, so both logs count.
func (s *memberSchedule) nextOfMajority(core []ledger.NodeID) (next ledger.NodeID, isNeeded bool) {
	s.t.Helper()
	able := slices.DeleteFunc(slices.Clone(s.members), s.isShutOut)
	for _, log := range []logState{s.longestLog(able), s.longestLog(core)} {
		lacking := slices.DeleteFunc(slices.Clone(log.voters), func(code ledger.NodeID) bool { return slices.Contains(core, code) })
		isMajority := 2*(len(log.voters)-len(lacking)) > len(log.voters)
		if isMajority || len(log.voters) == 0 {
			continue
		}
		lacking = slices.DeleteFunc(lacking, s.isShutOut)
		if len(lacking) == 0 {
			s.onNoMajority(log.voters)
		}
		return pick(s.random, lacking...), true
	}
	outside := slices.DeleteFunc(able, func(code ledger.NodeID) bool { return slices.Contains(core, code) })
	if isEnough := len(core) > 0 && len(s.informed(core)) == len(core); isEnough || len(outside) == 0 {
		return "", false
	}
	return pick(s.random, outside...), true
}

func (s *memberSchedule) longestLog(among []ledger.NodeID) (longest logState) {
	for _, code := range among {
		if log := s.logOf(code); slices.Compare(log.end, longest.end) > 0 {
			longest = log
		}
	}
	return longest
}

// informed returns those of some members that can connect to the one with the longest log. Mutual TLS admits only
// members whose keys a node knows, so one that has missed admissions needs an older member that tells it of them.
func (s *memberSchedule) informed(among []ledger.NodeID) (reached []ledger.NodeID) {
	longest := s.longestLog(among).end
	for grows := true; grows; {
		grows = false
		for _, code := range among {
			knowsAll := slices.Equal(s.logOf(code).end, longest)
			if !slices.Contains(reached, code) && (knowsAll || slices.ContainsFunc(reached, s.servers[code].trusts)) {
				reached, grows = append(reached, code), true
			}
		}
	}
	return reached
}

// connect switches a member on, and ends the faults of the network between it and some others.
func (s *memberSchedule) connect(code ledger.NodeID, others []ledger.NodeID) {
	s.mesh.set(string(code), false)
	for _, other := range others {
		s.mesh.separate(code, other, false)
		s.mesh.refuseDials(code, other, false)
	}
	s.switchOn(code)
}

// isHeard stands for gossip.
func (s *memberSchedule) isHeard(code ledger.NodeID) bool {
	_, reached := s.mesh.find(string(s.via), string(code))
	return reached != nil || code == s.via
}

func (s *memberSchedule) hasFaults() bool {
	return slices.ContainsFunc(s.active(), func(code ledger.NodeID) bool {
		return s.servers[code].isImpaired() || !s.isHeard(code)
	})
}

func (s *server) isImpaired() bool {
	return s.skew.Load() != 0 || s.fsync.Load() != 0 || s.isUndialable.Load()
}
