package replication_test

import (
	"testing"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
)

// A story has three voters. One is behind, while the leader and the victim commit a command.
type story struct {
	*trial
	leader, victim, behind ledger.NodeID
}

func newStory(t *testing.T, omitted replication.Safeguard) story {
	t.Helper()
	tr := newTrial(t, 3, func(c *replication.Config) { replication.Omit(c, omitted) })
	leader, others := tr.roles()
	s := story{tr, leader, others[0], others[1]}
	s.commit(leader)
	s.settled(2)
	s.switchOff(s.behind)
	s.takeImage(s.victim)
	s.commit(leader)
	s.settled(3)
	return s
}

// electWithout gives the victim and the voter that is behind every chance to go on without the leader.
func (s story) electWithout(repair func()) {
	s.cutPower(s.leader)
	repair()
	s.switchOn(s.victim, s.behind)
	s.tryAll()
}

// commitWith has the leader commit with the repaired victim alone. Then both are gone, and the victim's
// former disk returns.
func (s story) commitWith(repair func()) {
	s.switchOn(s.behind)
	s.settled(3)
	s.cutPower(s.victim)
	former := s.nodes[s.victim].conf
	repair()
	s.switchOn(s.victim)
	s.switchOff(s.behind)
	s.tryAll()
	s.switchOff(s.leader, s.victim)
	s.nodes[s.victim].conf, s.machines[s.victim].renews = former, false
	s.switchOn(s.victim, s.behind)
	s.tryAll()
}

// TestEachSafeguardIsNeeded plays a repair twice: the ledger keeps its history, and forks without one safeguard.
func TestEachSafeguardIsNeeded(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		safeguard, others replication.Safeguard // others are what an older release lacks
		play              func(story)
	}{
		"a restored node gives no vote": {
			replication.NewInstanceGivesNoVote, replication.OlderCaller | replication.NewInstanceAcknowledgesNothing,
			func(s story) { s.electWithout(func() { s.restore(s.victim) }) },
		},
		"a restored node acknowledges nothing": {
			replication.NewInstanceAcknowledgesNothing, replication.OlderCaller,
			func(s story) { s.commitWith(func() { s.restore(s.victim) }) },
		},
		"a candidate checks who answers": {
			replication.AnswererIsChecked, replication.OlderAnswerer,
			func(s story) { s.electWithout(func() { s.restore(s.victim) }) },
		},
		"a leader checks who answers": {
			replication.AnswererIsChecked, replication.OlderAnswerer,
			func(s story) { s.commitWith(func() { s.restore(s.victim) }) },
		},
		"a node notices older files": {
			replication.FilesAreComparedAtStart, replication.OlderCaller,
			func(s story) {
				s.switchOff(s.victim)
				s.electWithout(func() { s.revert(s.victim, "raft", "ledger.db", "witness") })
			},
		},
		"a copy waits": {
			replication.CopyWaits, replication.OlderCaller,
			func(s story) {
				s.electWithout(func() {
					s.revert(s.victim)
					s.nodes[s.victim].conf.Copied = true
				})
			},
		},
		"a copy waits although all have welcomed it": {
			replication.CopyWaits, replication.OlderCaller,
			func(s story) {
				s.revert(s.victim)
				s.nodes[s.victim].conf.Copied = true
				s.switchOff(s.leader)
				s.switchOn(s.codes...)
				s.pass(trialTimeout / 2)
				s.electWithout(func() {})
			},
		},
		"a reverted node asks the voters": {replication.VotersAreAskedAtStart, replication.MembersArePolled, story.revertBesideAFollower},
		"a voter remembers the answers":   {replication.AnswersAreRemembered, replication.MembersArePolled, story.revertBesideAFollower},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			s := newStory(t, row.others)
			row.play(s)
			for _, broken := range s.violations() {
				t.Error(broken)
			}
		})
		virtual.Run(t, name+", taken out", func(t *testing.T) {
			s := newStory(t, row.others|row.safeguard)
			row.play(s)
			if len(s.violations()) == 0 {
				t.Error("the ledger has kept its history, so this story does not need the safeguard")
			}
		})
	}
}

// revertBesideAFollower starts the reverted victim while the former leader answers, but has no majority.
func (s story) revertBesideAFollower() {
	s.revert(s.victim)
	s.cutPower(s.leader)
	s.switchOn(s.leader, s.victim)
	s.pass(trialTimeout / 2)
	s.electWithout(func() {})
}

// A virtual machine that resumes from a snapshot has no start at which it could ask.
func TestALeaderDoesNotCountAVoterThatHasForgotten(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		s := newStory(t, replication.VotersAreAskedAtStart)
		s.revert(s.victim)
		s.switchOn(s.victim)
		s.tryAll()
		s.cutPower(s.leader)
		s.switchOn(s.leader)
		s.tryAll()
		if len(s.acked) != 2 || len(s.nodes[s.victim].Status().Regress) == 0 {
			t.Errorf("%d commands were acknowledged, want the two from before:\n%s", len(s.acked), s.report())
		}
	})
}

// The outage ends well once the only node with the command is back, whatever the victim has lost.
func TestARepairInAnOutageEndsWithTheOutage(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		repair func(story)
		waits  replication.Abstention
	}{
		"restored":       {func(s story) { s.restore(s.victim) }, replication.NewInstance},
		"Raft's folder":  {func(s story) { s.lose(s.victim, "raft") }, replication.Damaged},
		"Raft's list":    {func(s story) { s.lose(s.victim, "raft/wal/wal-meta.db") }, replication.Damaged},
		"all its ledger": {func(s story) { s.lose(s.victim, "raft", "ledger.db", "witness", "instance") }, replication.Damaged},
		"a copy":         {func(s story) { s.revert(s.victim); s.nodes[s.victim].conf.Copied = true }, replication.Copied},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			s := newStory(t, replication.OlderCaller)
			s.electWithout(func() { row.repair(s) })
			s.cutPower(s.victim)
			s.switchOn(s.victim)
			if got := s.nodes[s.victim].Status().Abstains; got != row.waits {
				t.Errorf("it abstains as %q, want %q", got, row.waits)
			}
			if !s.finish() || len(s.violations()) > 0 {
				t.Fatalf("%v\n%s", s.violations(), s.report())
			}
			wait.For(t, "its vote", func() bool { return s.nodes[s.victim].Status().RaftVoter })
		})
	}
}

func TestVotersThatWereAllMovedGoOn(t *testing.T) {
	t.Parallel()
	for _, voters := range []int{1, 3} {
		virtual.Run(t, "", func(t *testing.T) {
			g := start(t, nil, five[:voters]...)
			for _, code := range five[:voters] {
				g.close(code)
				g.nodes[code].conf.Copied = true
			}
			for _, code := range five[:voters] {
				g.open(code)
			}
			g.must(g.leader(), g.anchor(g.leader(), 1))
		})
	}
}
