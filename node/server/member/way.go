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

// carryPerDay is what a carrier passes on for the calls of one member in a day, unless its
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
func (c *Connection) closed() bool { return c.way.closed.Load() }

// isClosed is closed for any member.
func (c *Connection) isClosed(code ledger.NodeID) bool {
	if code == c.id.Code {
		return c.closed()
	}
	gossip := c.gossip.Load()
	return gossip != nil && gossip.Closed(string(code))
}

// SetCarrying takes from cfg whether this node carries for others, and how much.
func (c *Connection) SetCarrying(cfg datadir.Config) {
	offer := offerOf(cfg)
	c.way.offer.Store(&offer)
}

func offerOf(cfg datadir.Config) link.Offer {
	return link.Offer{Calls: !cfg.NoCarry, Lines: !cfg.NoCarry, PerDay: cmp.Or(cfg.CarryPerDay, carryPerDay)}
}

// noteSurvey draws the conclusions from what others found when they dialled this node. If one
// of them fails, it seeks carriers at once; it calls itself closed, which costs it the lead
// and its seat, only when most have failed twice in a row.
func (c *Connection) noteSurvey(t federation.Trial) {
	w := &c.way
	reached, lost := len(t.Found)+t.Elsewhere, len(t.Lost)
	dialled := c.port.Dialled().After(w.surveyed)
	w.surveyed = time.Now()
	if reached+lost == 0 && !dialled && t.Members > 0 {
		return // nobody could say
	}
	closed := lost > reached && (w.failed || c.closed())
	w.failed, w.partly = lost > reached, lost > 0
	c.port.SeekCarriers(w.partly)
	if w.closed.Swap(closed) == closed {
		return
	}
	c.log.Info("the way to this node has changed", "dialled directly", !closed)
	if err := c.folder.ChangeIdentity(context.WithoutCancel(c.done), func(id *datadir.Identity) { id.Closed = closed }); err != nil {
		c.log.Warn("the next start has to find out again how this node is reached", "err", err)
	}
}

// doubtsItsWay reports whether something speaks against the last survey. Doubts that go on are
// heeded less and less often: a survey costs each member two handshakes, and on lines that are
// too full for gossip it would only make things worse.
func (c *Connection) doubtsItsWay(gossip *federation.Gossip) bool {
	w := &c.way
	if time.Since(w.surveyed) < w.rest {
		return false
	}
	doubt := gossip.Doubted()
	if c.closed() {
		doubt = c.port.Dialled().After(w.surveyed)
	}
	if w.rest = min(max(2*w.rest, 4*c.retryInterval()), 24*c.retryInterval()); !doubt {
		w.rest = 0
	}
	return doubt
}

// stateWay keeps what the port does for others, and what this node states of that, in step
// with how it is reached.
func (c *Connection) stateWay(gossip *federation.Gossip) {
	offer := *c.way.offer.Load()
	offer.Lines = offer.Lines && !c.closed()
	c.port.SetOffer(offer)
	way := federation.Way{Closed: c.closed(), Carries: offer.Lines, NoCases: c.cfg.NoCases, Carriers: c.port.Carriers(), ReadsRecords: true}
	way.FollowsTakingBack = true
	way.FollowsReturns = true
	way.KeepsHolders = true
	way.PartTime = c.deps.ServerPlan().IsPartTime()
	if err := gossip.StateWay(way); err != nil {
		c.log.Error("the others are not told how this node is reached", "err", err)
	}
}

// IsRelayed reports whether calls to a member go through a relay.
func (m *Member) IsRelayed(code domain.BalaiCode) bool {
	c := m.Connection()
	return c != nil && c.isClosed(ledger.NodeID(code))
}

// HoldsNoCases reports whether a member only carries and votes.
func (m *Member) HoldsNoCases(code domain.BalaiCode) bool {
	if code == m.id.Balai() {
		return m.cfg.NoCases
	}
	c := m.Connection()
	return c != nil && c.gossip.Load().NoCases(string(code))
}

// carriersToName are the members through which a newcomer reaches this node: its own carriers,
// and one on port 443, for lines that let nothing else out. Without any an invitation keeps
// the form that earlier releases read. dialledAt is empty if nobody can dial this node.
func carriersToName(members *link.Registry, dialledAt string, own, offered []string) (named []rpc.Carrier) {
	on443 := func(addr string) bool { _, port, _ := net.SplitHostPort(addr); return port == "443" }
	has443 := on443(dialledAt)
	for _, code := range slices.Concat(own, offered) {
		p, member := members.Find(code)
		again := slices.ContainsFunc(named, func(n rpc.Carrier) bool { return n.Code == code })
		if !member || again || len(p.Certs) == 0 || !slices.Contains(own, code) && (has443 || !on443(p.Addr)) {
			continue
		}
		if pin, err := link.CheckCertificate(code, p.Certs[0]); err == nil && link.CheckAddr(p.Addr) == nil {
			named, has443 = append(named, rpc.Carrier{Code: code, Addr: p.Addr, Pin: pin}), has443 || on443(p.Addr)
		}
	}
	return named
}
