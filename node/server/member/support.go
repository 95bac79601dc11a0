package member

import (
	"serasi/federation"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/upgrade/releases"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// SupportOf says whether a member runs a release to which this node sends cases. It is a peer.SupportFunc.
func (m *Member) SupportOf(code domain.BalaiCode) peer.Support {
	if code == m.id.Balai() {
		return peer.Supported
	}
	c := m.Connection()
	if c == nil {
		return peer.NeverHeard
	}
	return c.supportOf(code)
}

// DropsHolds reports whether a member's statement lacks the flag that it keeps holds on erasure. It is false without a statement.
func (m *Member) DropsHolds(code domain.BalaiCode) bool {
	c := m.Connection()
	if c == nil {
		return false
	}
	gossip := c.gossip.Load()
	if gossip == nil {
		return false
	}
	way, isStated := gossip.ReachabilityOf(string(code))
	return isStated && !way.KeepsErasureHolds
}

func (rt *FederationRuntime) supportOf(code domain.BalaiCode) peer.Support {
	gossip := rt.gossip.Load()
	if gossip == nil {
		return peer.NeverHeard
	}
	way, isStated := gossip.ReachabilityOf(string(code))
	return judgeRelease(way, isStated, rt.versionOf(ledger.NodeID(code)))
}

// judgeRelease goes by the member's signed statement, which is stored and therefore known while the member is off.
// The reported version counts only against a member. It is the only sign of release 1.0, whose statement is that of 1.1.
// An offer to such a member that is off is therefore made, and its file waits once the member has reported its version.
func judgeRelease(way federation.Reachability, isStated bool, version string) peer.Support {
	statesOldRelease := isStated && !way.FollowsReturns
	switch {
	case statesOldRelease || releases.MustUpgrade(version):
		return peer.NeedsUpgrade
	case !isStated:
		return peer.NeverHeard
	}
	return peer.Supported
}
