package replication

import (
	"context"
	"errors"
	"slices"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/participation"
	"serasi/replication/voting"
)

// Members stop speaking to a balai as soon as they apply its leave, suspension or revocation, but Raft needs a majority
// of its old voters to change them. If one of two voters went first, the other could never commit again. So the leader
// takes the vote away before it appends such a command, while the member can still help to commit that.

// errStillNeeded means that the voters which would be left are no majority.
var errStillNeeded = errors.New("replication: the other voters would be no majority")

// A departure is a command that may end a member's part in Raft.
type departure struct {
	member ledger.NodeID
	// canWait is true for a leave and a merger. The other acts shut out a machine that may be stolen or lost, so they
	// are appended even if the ledger then stops.
	canWait bool
}

// departureIn returns false for a command that takes no member out.
func departureIn(signed ledger.Signed) (departure, bool) {
	c, err := ledger.DecodeCommand(signed.Bytes)
	if err != nil {
		return departure{}, false
	}
	d := departure{member: ledger.NodeID(c.Subject.Name)}
	switch c.Act {
	case ledger.Leave, ledger.Succeed:
		d.canWait = true
		return d, true
	case ledger.Suspend, ledger.Revoke, ledger.Activate, ledger.Renew: // the last two replace an instance that may still run
		return d, true
	}
	return departure{}, false
}

// changeBefore returns the change that must be committed before a departure is appended, or nil. after is the list of
// members once the command is applied, so a command that the ledger refuses costs nobody a vote. The error is
// errStillNeeded if the command must not be appended now.
func (l lineup) changeBefore(d departure, after *fsm.Roster) (*change, error) {
	was, is := l.roster.Members[d.member], after.Members[d.member]
	member := server(was, raft.Voter)
	votes := slices.Contains(l.conf.Servers, member) && l.roster.MayConnectAs(member)
	stays := is.Raft == was.Raft && is.Standing == was.Standing
	if !votes || stays {
		return nil, nil
	}
	group := l.group()
	outlook := group.Without(d.member)
	if outlook.Stops && d.canWait {
		return nil, errStillNeeded
	}
	if outlook.Stops || !outlook.LowersMajority {
		return nil, nil
	}
	first := d.member
	if len(group.Barred) > 0 { // the member's vote may be needed to take theirs
		first = group.Barred[0]
	}
	return l.demotion(func(m ledger.Member) bool { return m.Code == first }), nil
}

// prepareDeparture commits the changes that must precede the log entry of a departure. The caller holds the whole
// appendLock. If the leader gives up its own vote, the error is NotLeader, and the next leader appends the command.
func (rep *Replica) prepareDeparture(ctx context.Context, d departure, entry []byte) error {
	if !slices.Contains(fsm.VotersOf(rep.configuration()), d.member) {
		return nil
	}
	l, err := rep.confirmedLineup(ctx)
	if err != nil {
		return notLeading(err)
	}
	next := &raft.Log{Index: rep.raft.LastIndex() + 1, Type: raft.LogCommand, Data: entry}
	after, err := rep.fsm.RosterBefore(rep.store.Logs, next.Index+1, []*raft.Log{next})
	if err != nil {
		return err
	}
	for {
		c, err := l.changeBefore(d, after)
		if err != nil {
			return err
		}
		if c == nil {
			return nil
		}
		if err := rep.commitChange(ctx, *c); err != nil {
			return notLeading(err)
		}
		if !rep.isRaftVoter() {
			return NotLeader{}
		}
		l.conf = rep.configuration()
	}
}

// OutlookWithout says whether the ledger would go on if a member left, or were merged, suspended, revoked or replaced
// now. The leader decides by the same rule, with the voters that follow it as those that are heard.
func (rep *Replica) OutlookWithout(code ledger.NodeID, isHeard func(ledger.NodeID) bool) voting.Outlook[ledger.NodeID] {
	return lineup{conf: rep.configuration(), roster: rep.fsm.Roster(), follows: isHeard}.outlookWithout(code)
}

// outlookWithout also looks at the configurations that the leader is about to make, because it may append the
// command after any of them.
func (l lineup) outlookWithout(code ledger.NodeID) voting.Outlook[ledger.NodeID] {
	now := l.group().Without(code)
	for c := l.nextChange(); c != nil && !now.Stops; c = l.nextChange() {
		l.conf = c.applyTo(l.conf)
		if later := l.group().Without(code); later.Stops {
			return later
		}
	}
	return now
}

// standAsFormerVoter closes a gap in hashicorp/raft, where a node without a vote in its latest configuration never stands.
// A leader that has stored its own demotion and then lost power has the longest log, and the others may still need its
// vote. As in section 4.2.2 of Ongaro's dissertation, it must stand once more, and steps down when the demotion is committed.
func (rep *Replica) standAsFormerVoter() {
	mayStand := func() bool {
		isLeaderless := rep.raft.State() == raft.Follower && rep.leader() == ""
		return isLeaderless && !rep.isRaftVoter() && rep.may(participation.Lead)
	}
	if !mayStand() || !rep.transport.IsBeingDemoted(voter(rep.conf.Self, rep.conf.Raft)) {
		return
	}
	ctx, cancel := context.WithTimeout(rep.ctx, rep.conf.Timing.RPC)
	defer cancel()
	term, index := rep.End()
	if rep.transport.WouldBeElected(ctx, index, term) && mayStand() {
		rep.transport.Campaign(ctx)
	}
}
