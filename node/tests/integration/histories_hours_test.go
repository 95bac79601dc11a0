package integration_test

import (
	"net/http"
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// These actions need five seats. The officers name three voters and then five, and a fault comes in the middle of each change.
var (
	declareHours     = action{"three balai declare hours, and the officers name three voters", (*history).declareHours}
	closeForTheNight = action{"the three are off, and the other two go on", (*history).closeForTheNight}
	withdrawHours    = action{"the three stay on again, and the officers name five voters", (*history).withdrawHours}
	awaitNewVoters   = action{"the voters are those that the officers named", (*history).awaitNewVoters}

	byHours = []action{declareHours, closeForTheNight, withdrawHours, awaitNewVoters}
)

var faultsWhileVotersChange = []string{
	"the leader is killed", "the leader is cut off", "the leader's network drops all packets", "the power fails everywhere",
	"two nodes are killed at once", "one balai cannot dial another",
}

func (h *history) declareHours() func() {
	h.awaitRecovery()
	for _, i := range h.dice.Perm(len(h.Balai))[:3] {
		h.partTime = append(h.partTime, h.Balai[i])
		h.logf("  at %s", h.Balai[i].Code)
	}
	h.setHours(earlyHours)
	h.nameVoters(h.partTime[1:])
	return nil
}

func (h *history) withdrawHours() func() {
	h.awaitRecovery()
	h.setHours(health.ServerHours{})
	h.partTime = nil
	h.nameVoters(nil)
	return nil
}

func (h *history) setHours(hours health.ServerHours) {
	for _, b := range h.partTime {
		b.Must("admin", http.MethodPut, "/node/plan/hours", hours, nil)
	}
}

// nameVoters has the officers name all but some. It returns while raft moves their votes one by one.
func (h *history) nameVoters(except []*nodetest.Balai) {
	var voters []domain.BalaiCode
	for _, b := range h.Balai {
		if !slices.Contains(except, b) {
			voters = append(voters, domain.BalaiCode(b.Code))
		}
	}
	leader := h.leader()
	before := status(h.t, leader).Raft.Voters
	h.DecideMatter(leader, membership.Matter{Act: "seat", Terms: &membership.MotionTerms{Voters: voters}})
	for end := time.Now().Add(time.Minute); time.Now().Before(end); virtual.Sleep(10 * time.Millisecond) {
		if now := status(h.t, leader).Raft.Voters; now != before {
			h.logf("  %d voters have become %d", before, now)
			virtual.Sleep(time.Duration(h.dice.IntN(150)) * time.Millisecond)
			return
		}
	}
}

func (h *history) awaitNewVoters() func() {
	want := h.voters
	if h.partTime != nil {
		want = 3
	}
	h.await("the voters that the officers named", func() bool {
		leader := h.leader()
		voters := watchAt(leader).Voters()
		leftOut := slices.ContainsFunc(h.Balai, func(b *nodetest.Balai) bool {
			return !slices.Contains(h.partTime, b) && !slices.Contains(voters, domain.BalaiCode(b.Code))
		})
		return !leftOut && len(voters) == want && status(h.t, leader).Raft.Voters == want
	})
	return nil
}

func (h *history) closeForTheNight() func() {
	h.awaitRecovery()
	restart := h.stop(h.partTime...)
	stayOn := slices.DeleteFunc(slices.Clone(h.Balai), func(b *nodetest.Balai) bool { return !b.Alive() })
	h.await("the two that stay on to have a majority", func() bool {
		return status(h.t, stayOn[0]).Raft.Quorum && status(h.t, stayOn[1]).Raft.Quorum
	})
	before := len(stayOn[0].Events())
	h.await("the ledger to grow at night", func() bool { return len(stayOn[0].Events()) > before })
	return restart
}
