package transport

import (
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/participation"
)

// errRaftStopped leaves a call unanswered. A refusal would keep the caller's connection open, whereas a time-out makes
// it dial again and find a machine that has replaced this one.
var errRaftStopped = errors.New("raft does not run")

// errNotAddedYet refuses the calls that reach a new node before it has heard of its admission. The leader repeats them.
var errNotAddedYet = fmt.Errorf("this node takes no part: %s", participation.NewInstance)

// require returns an error unless the decision gives a permission.
func require(d participation.Decision, p participation.Permissions) error {
	switch {
	case d.May(p):
		return nil
	case d.Permissions == participation.Nothing && d.Abstention == "":
		return errRaftStopped
	case d.Reason == participation.NewInstance:
		return errNotAddedYet
	}
	return fmt.Errorf("this node takes no part: %s", d.Reason)
}

// checkVote returns why a candidate gets no vote or pre-vote. It decides first, because a poll that ends between the two
// checks could otherwise add a claim that neither has seen. The candidate is checked even so, which starts that poll.
func (g *guard) checkVote(p participation.Permissions, candidate string, lastTerm, lastIndex uint64) error {
	forbidden := require(g.Tracker.Decide(), p)
	outdated := g.CheckCandidate(candidate, lastTerm, lastIndex)
	if forbidden != nil {
		return forbidden
	}
	return outdated
}

func (g *guard) mayLead() bool { return g.Tracker.Decide().May(participation.Lead) }

func (g *guard) leads() bool { return g.raft.State() == raft.Leader && g.mayLead() }

// mayAnswer returns why this node must not answer a leader's call.
func (g *guard) mayAnswer(cmd any) error {
	d := g.Tracker.Decide()
	if d.Abstention == participation.NewInstance && !d.May(participation.Answer) {
		g.lookForAdmission()
		d = g.Tracker.Decide()
	}
	if d.May(participation.Answer | participation.Acknowledge) {
		return nil
	}
	return require(d, g.permissionFor(cmd))
}

func (g *guard) lookForAdmission() {
	if g.Members.Present().Members[g.Self].Raft == g.ID {
		g.Tracker.Admit()
	} else {
		g.Members.Learn()
	}
}

// permissionFor returns what a leader's call needs. A leader that adds this instance cannot mistake it for its predecessor.
func (g *guard) permissionFor(cmd any) participation.Permissions {
	req, isAppend := cmd.(*raft.AppendEntriesRequest)
	hasEntries := isAppend && len(req.Entries) > 0 && partIn(req) == nil
	if !hasEntries {
		return participation.Answer
	}
	isCommitted := req.PrevLogEntry+uint64(len(req.Entries)) <= req.LeaderCommitIndex
	if isCommitted || slices.ContainsFunc(req.Entries, g.addsThisInstance) {
		return participation.Answer
	}
	return participation.Answer | participation.Acknowledge
}

func (g *guard) addsThisInstance(e *raft.Log) bool {
	if e.Type != raft.LogConfiguration {
		return false
	}
	conf, err := fsm.DecodeConfiguration(e.Data)
	return err == nil && fsm.Lists(conf, g.ID)
}
