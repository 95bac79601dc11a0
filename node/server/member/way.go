package member

import (
	"cmp"
	"context"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// carryPerDay is what a relay passes on for the calls of one member in a day, unless its
// operator says otherwise: some eighty documents of the largest size.
const carryPerDay = 2 << 30

// wayState is how this node is reached, and what it does for others.
type wayState struct {
	closed atomic.Bool // nobody can dial it
	offer  atomic.Pointer[link.Offer]

	// Only stayReachable uses these.
	failed   bool          // most who were asked in the last survey did not reach it
	partly   bool          // somebody did not
	surveyed time.Time     // when that survey ended, for durations
	rest     time.Duration // after it, in which doubts wait
}

// closed reports whether nobody can dial this node.
func (rt *FederationRuntime) closed() bool { return rt.way.closed.Load() }

// isClosed is closed for any member.
func (rt *FederationRuntime) isClosed(code ledger.NodeID) bool {
	if code == rt.id.Code {
		return rt.closed()
	}
	gossip := rt.gossip.Load()
	return gossip != nil && gossip.Closed(string(code))
}

// SetCarrying takes from cfg whether this node carries for others, and how much.
func (rt *FederationRuntime) SetCarrying(cfg datadir.Config) {
	offer := offerOf(cfg)
	rt.way.offer.Store(&offer)
}

func offerOf(cfg datadir.Config) link.Offer {
	return link.Offer{Calls: !cfg.NoCarry, ControlConns: !cfg.NoCarry, PerDay: cmp.Or(cfg.CarryPerDay, carryPerDay)}
}

// noteSurvey draws the conclusions from what others found when they dialled this node. If one
// of them fails, it seeks relays at once; it calls itself closed, which costs it the lead
// and its seat, only when most have failed twice in a row.
func (rt *FederationRuntime) noteSurvey(t federation.Trial) {
	w := &rt.way
	reached, lost := len(t.Found)+t.Elsewhere, len(t.Lost)
	dialled := rt.endpoint.Dialled().After(w.surveyed)
	w.surveyed = time.Now()
	if reached+lost == 0 && !dialled && t.Members > 0 {
		return // nobody could say
	}
	closed := lost > reached && (w.failed || rt.closed())
	w.failed, w.partly = lost > reached, lost > 0
	rt.endpoint.SeekRelays(w.partly)
	if w.closed.Swap(closed) == closed {
		return
	}
	rt.log.Info("the way to this node has changed", "dialled directly", !closed)
	if err := rt.folder.ChangeIdentity(context.WithoutCancel(rt.done), func(id *datadir.Identity) { id.Closed = closed }); err != nil {
		rt.log.Warn("the next start has to find out again how this node is reached", "err", err)
	}
}

// doubtsItsWay reports whether something speaks against the last survey. Doubts that go on are
// heeded less and less often: a survey costs each member two handshakes, and on lines that are
// too full for gossip it would only make things worse.
func (rt *FederationRuntime) doubtsItsWay(gossip *federation.Gossip) bool {
	w := &rt.way
	if time.Since(w.surveyed) < w.rest {
		return false
	}
	doubt := gossip.Doubted()
	if rt.closed() {
		doubt = rt.endpoint.Dialled().After(w.surveyed)
	}
	if w.rest = min(max(2*w.rest, 4*rt.retryInterval()), 24*rt.retryInterval()); !doubt {
		w.rest = 0
	}
	return doubt
}

// stateWay keeps what the port does for others, and what this node states of that, in step
// with how it is reached.
func (rt *FederationRuntime) stateWay(gossip *federation.Gossip) {
	offer := *rt.way.offer.Load()
	offer.ControlConns = offer.ControlConns && !rt.closed()
	rt.endpoint.SetOffer(offer)
	way := federation.Reachability{
		Closed: rt.closed(), Carries: offer.ControlConns, NoCases: rt.cfg.NoCases, Relays: rt.endpoint.Relays(),
	}
	way.FollowsReturns = true
	way.RenewsLease = !rt.cfg.Tuning.HidesLeaseFlag
	way.KeepsErasureHolds = !rt.cfg.Tuning.HidesHoldFlag
	way.PartTime = rt.deps.ServerPlan().IsPartTime()
	if err := gossip.PublishReachability(way); err != nil {
		rt.log.Error("the others are not told how this node is reached", "err", err)
	}
}

// IsRelayed reports whether calls to a member go through a relay.
func (m *Member) IsRelayed(code domain.BalaiCode) bool {
	c := m.Connection()
	return c != nil && c.isClosed(ledger.NodeID(code))
}

// KnowsNoQuestions reports whether a member has shown that its release is older than 1.2, which brought the lease too.
func (m *Member) KnowsNoQuestions(code domain.BalaiCode) bool {
	c := m.Connection()
	if c == nil || code == m.id.Balai() {
		return false
	}
	way, hasStated := c.gossip.Load().ReachabilityOf(string(code))
	return hasStated && !way.RenewsLease
}

// HoldsNoCases reports whether a member only carries and votes.
func (m *Member) HoldsNoCases(code domain.BalaiCode) bool {
	if code == m.id.Balai() {
		return m.cfg.NoCases
	}
	c := m.Connection()
	return c != nil && c.gossip.Load().NoCases(string(code))
}

// relaysToName are the members through which a newcomer reaches this node: its own relays,
// and one on port 443, for lines that let nothing else out. Without any an invitation keeps
// the form that earlier releases read. dialledAt is empty if nobody can dial this node.
func relaysToName(members *link.Registry, dialledAt string, own, offered []string) (named []rpc.Relay) {
	on443 := func(addr string) bool { _, port, _ := net.SplitHostPort(addr); return port == "443" }
	has443 := on443(dialledAt)
	for _, code := range slices.Concat(own, offered) {
		p, member := members.Find(code)
		again := slices.ContainsFunc(named, func(n rpc.Relay) bool { return n.Code == code })
		if !member || again || len(p.Certs) == 0 || !slices.Contains(own, code) && (has443 || !on443(p.Addr)) {
			continue
		}
		if pin, err := link.CheckCertificate(code, p.Certs[0]); err == nil && link.CheckAddr(p.Addr) == nil {
			named, has443 = append(named, rpc.Relay{Code: code, Addr: p.Addr, Pin: pin}), has443 || on443(p.Addr)
		}
	}
	return named
}
