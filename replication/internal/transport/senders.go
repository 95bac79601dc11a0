package transport

import (
	"errors"
	"slices"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// Only voters may lead or stand. But this node's idea of the voters may be old or uncommitted, and only a leader's
// entries would correct it. So a sender passes if anything that this node can verify gives it a vote.

// checkSender returns an error unless the peer is a voter under this Raft id, because only voters lead or stand for election.
// A voter that the ledger has just demoted still counts while this node's Raft configuration lists it, because as the
// leader it must replicate the configuration change that demotes it.
func (g *guard) checkSender(peer, id string) error {
	if code := ledger.NodeID(peer); g.FSM.Roster().IsBarred(code) && g.Members.Present().IsBarred(code) {
		g.Members.Learn() // the officers may have admitted it again since
		return errors.New("the sender is turned away by the ledger")
	}
	if g.isRaftVoter(id, peer) || g.isProvedVoter(peer, id) {
		return nil
	}
	// This node's ledger may be too old to know a new voter. It asks other nodes for the list, so that the sender's next call can pass.
	g.Members.Learn()
	return errors.New("the sender is no voter, or not in this incarnation")
}

// isProvedVoter reports whether signed events show that a peer is a voter under this Raft id, or has been one since the
// last event of this node's ledger. A former voter leads until its successor has the log, and that may be this node.
func (g *guard) isProvedVoter(peer, id string) bool {
	if g.isLedgerVoter(peer, id) || g.Members.HasVotedSince(ledger.NodeID(peer), fsm.RaftIDOf(raft.ServerID(id))) {
		return true
	}
	return g.isBeingDemoted(raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(peer), Suffrage: raft.Voter})
}

// isBeingDemoted reports whether a server votes in the configuration before this node's last one, which is not known to
// be committed. The other voters may lack that entry, and elect the server.
func (g *guard) isBeingDemoted(voter raft.Server) bool {
	committed := max(g.raft.CommitIndex(), g.FSM.Applied())
	for i := g.raft.LastIndex(); i > committed; i-- {
		e, found := g.ownEntry(i)
		if !found {
			return false
		}
		if e.Type == raft.LogConfiguration {
			before, err := g.ConfigurationAt(i - 1)
			return err == nil && slices.Contains(before.Servers, voter)
		}
	}
	return false
}

// vouchForCandidate works around a rule of hashicorp/raft that the Raft paper lacks: a node refuses a candidate that its
// own configuration does not list as a voter. A voter that was off during a promotion could then block a majority.
//
// Raft uses the id in a request only for that rule, and stores a vote under the sender's address. So the request of a
// proved voter gets the id of one that Raft knows. All other rules hold, so a candidate still disturbs no leader.
func (g *guard) vouchForCandidate(peer string, header *raft.RPCHeader) {
	if id := string(header.ID); g.isRaftVoter(id, peer) || !g.isProvedVoter(peer, id) {
		return
	}
	servers := g.configuration().Servers
	if i := slices.IndexFunc(servers, func(s raft.Server) bool { return s.Suffrage == raft.Voter }); i >= 0 {
		header.ID = []byte(servers[i].ID)
	}
}

// isLedgerVoter reports whether a peer is a voter under this Raft id, according to this node's ledger or to later signed
// events that it has learned from other members.
func (g *guard) isLedgerVoter(peer, id string) bool {
	code, roster := ledger.NodeID(peer), g.FSM.Roster()
	isVoter := func(m ledger.Member) bool {
		return m.Voter && fsm.BelongsInRaft(m) && string(fsm.ServerID(m.Raft)) == id
	}
	if isVoter(roster.Members[code]) || isVoter(g.Members.Present().Members[code]) {
		return true
	}
	if self, ok := roster.Members[g.Self]; ok && self.Raft == g.ID {
		return false
	}
	// This node has just joined and is not in its own ledger yet. Until it is, it trusts the voters that it was told on joining.
	return slices.Contains(g.Introduced, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(peer), Suffrage: raft.Voter})
}

// isRaftVoter reports whether this node's latest Raft configuration lists the peer as a voter under this Raft id.
func (g *guard) isRaftVoter(id, peer string) bool {
	for _, s := range g.configuration().Servers {
		isPeer := string(s.ID) == id && string(s.Address) == peer
		if isPeer && s.Suffrage == raft.Voter {
			return true
		}
	}
	return false
}

// IsBeingDemoted reports whether a voter loses its vote by the last configuration in this log, which may not be committed.
func (t *Transport) IsBeingDemoted(voter raft.Server) bool { return t.guard.isBeingDemoted(voter) }
