package member

import (
	"slices"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/referrals/handoff"
	"serasi/replication"
	"serasi/replication/ledger"
)

// A voteCount is the voters that Raft counts, and the members that are reachable. The status, Health, the metrics and the
// previews of motions all show this count. The ledger's own list of voters can differ: it keeps a suspended voter, and it
// drops a revoked one before Raft does.
type voteCount struct {
	voters []domain.BalaiCode // sorted
	barred []domain.BalaiCode // other voters that have left, or were suspended or revoked
	heard  map[ledger.NodeID]bool
}

func (c voteCount) isHeard(code ledger.NodeID) bool { return c.heard[code] }

func (c voteCount) quorum() membership.Quorum { return c.quorumOf(c.voters) }

// quorumOf counts as if these were the voters.
func (c voteCount) quorumOf(voters []domain.BalaiCode) membership.Quorum {
	q := membership.Quorum{Voters: len(voters), Needed: len(voters)/2 + 1}
	q.Heard = len(voters) - len(c.silentOf(voters))
	q.Bears = max(0, q.Heard-q.Needed)
	return q
}

func (c voteCount) silentOf(voters []domain.BalaiCode) (silent []domain.BalaiCode) {
	for _, code := range voters {
		if !c.heard[ledger.NodeID(code)] {
			silent = append(silent, code)
		}
	}
	return silent
}

// countVotes goes by the rule of the health checks. Gossip alone would not do: it still lists a lost voter as connected
// after the checks have found it silent.
func (rt *FederationRuntime) countVotes(st replication.Status, f health.Facts) voteCount {
	barred := rt.barredMembers()
	c := voteCount{heard: map[ledger.NodeID]bool{rt.id.Code: !f.Group.ReplacesVoter && !barred[rt.id.Code]}}
	if st.RaftVoter || f.Group.ReplacesVoter {
		c.voters = append(c.voters, f.Balai)
	}
	for _, p := range f.Peers {
		code := ledger.NodeID(p.Code)
		c.heard[code] = p.CountsAsReachable(f) && !barred[code]
		if p.Voter {
			c.voters = append(c.voters, p.Code)
		}
	}
	// Gossip does not list a barred voter. A node that is behind may only have missed its removal from Raft, though.
	// Counting it there would report a lost majority while the others work.
	isBehind := f.Group.Newest > f.Group.Event
	for _, code := range st.RaftVoters() {
		if _, isListed := c.heard[code]; isListed || isBehind {
			continue
		}
		c.voters = append(c.voters, domain.BalaiCode(code))
		if barred[code] {
			c.barred = append(c.barred, domain.BalaiCode(code))
		}
	}
	slices.Sort(c.voters)
	return c
}

// barredMembers are those with which no node speaks.
func (rt *FederationRuntime) barredMembers() map[ledger.NodeID]bool {
	barred := map[ledger.NodeID]bool{}
	for _, m := range rt.members() {
		barred[m.Code] = m.Standing == ledger.Suspended || m.Standing.Out()
	}
	return barred
}

// votesNow counts afresh. It reads the ledger, so it must not be called inside a view of it.
func (rt *FederationRuntime) votesNow() voteCount {
	f := health.Facts{
		Balai:   rt.id.Balai(),
		Now:     rt.clock(),
		Local:   rt.cfg.Profile == replication.LAN,
		Silence: rt.cfg.Tuning.Silence,
		Clock:   &health.Clock{},
		Disk:    &health.Disk{},
	}
	return rt.addFacts(handoff.Status{}, &f)
}

// votersThatAcceptUs are the other voters that do not reject this node's key.
func (rt *FederationRuntime) votersThatAcceptUs() (codes []string) {
	for _, p := range rt.ledger.Status().Peers {
		if p.Voter && !rt.endpoint.RejectsOurKey(string(p.Code)) {
			codes = append(codes, string(p.Code))
		}
	}
	return codes
}
