package member

import (
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/federation"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/referrals/directory"
	"serasi/replication"
	"serasi/replication/ledger"
)

func (c *Connection) startGossip() error {
	conf := federation.Config{
		Port:        c.port,
		Incarnation: c.id.Incarnation,
		Profile:     federation.Profile(c.cfg.Profile),
		Position:    c.position,
		Sign:        c.id.SignBytes,
		Verify:      c.verify,
		Founded:     c.founded,
		Now:         c.clock,
		Clock:       c.askClock,
		Missing:     c.missingVoters,
		Island:      func(id string) string { return c.voting.islands()[domain.BalaiCode(id)] },
		Statements:  keptStatements(c.folder),
		Timing:      c.cfg.Tuning.Gossip,
		Log:         c.log,
	}
	if every := c.cfg.Tuning.GossipInterval; every > 0 {
		conf.Timing = quickGossip(every)
	}
	kept, err := c.deps.Directory.Known()
	if err != nil {
		return err
	}
	for _, e := range kept {
		conf.Known = append(conf.Known, federation.Entry{
			Owner:   string(e.Owner),
			Version: e.Version,
			Body:    e.Body,
			Sig:     e.Sig,
		})
	}
	c.rollCall.bell = make(chan struct{}, 1)
	gossip, err := federation.Open(conf)
	if err != nil {
		return fmt.Errorf("start the gossip: %w", err)
	}
	c.gossip.Store(gossip)
	c.stateWay(gossip)
	c.workers.Go(func() { c.keepStatements(gossip, conf.Statements) })
	c.workers.Go(func() { c.followGossip(gossip) })
	c.workers.Go(c.askVersionsDaily)
	c.workers.Go(func() { c.rollCall.run(c) })
	c.workers.Go(func() { c.spreadRelays(gossip) })
	return nil
}

// spreadRelays looks soon after a start, when a node has taken the first relays that answered, and then hourly.
func (c *Connection) spreadRelays(gossip *federation.Gossip) {
	for wait := 5 * time.Minute; loop.Pause(c.done, wait, nil); wait = time.Hour {
		federation.SpreadRelays(gossip)
	}
}

// quickGossip shortens all intervals of the local profile, for tests and rehearsals.
func quickGossip(every time.Duration) *federation.Timing {
	t, _ := federation.LAN.Timing()
	t.Probe, t.ProbeTimeout, t.Gossip, t.PushPull = 2*every, every, every, 10*every
	t.Beat, t.Spread, t.Rejoin, t.RejoinMin, t.RejoinMax = every, every, 2*every, every, 4*every
	return &t
}

// paceWhileUnsettled is quick while the ways to other members may change, and ten times that while all are connected directly.
// The gossip dials whom it misses each time that the registry is set.
func (c *Connection) paceWhileUnsettled(quick time.Duration) time.Duration {
	const settledAfter = time.Minute
	missesAny := slices.ContainsFunc(c.peers(), func(p federation.Peer) bool { return p.State != federation.Connected })
	if missesAny || c.closed() || time.Since(c.since) < settledAfter {
		return quick
	}
	return 10 * quick
}

// peers returns what gossip knows of the other members; nothing before it starts.
func (c *Connection) peers() []federation.Peer {
	if gossip := c.gossip.Load(); gossip != nil {
		return gossip.Peers()
	}
	return nil
}

func (c *Connection) peersByCode() map[ledger.NodeID]federation.Peer {
	all := map[ledger.NodeID]federation.Peer{}
	for _, p := range c.peers() {
		all[ledger.NodeID(p.ID)] = p
	}
	return all
}

// reachable says which members this node hears now, itself included. Gossip is a
// hint: it warns people and decides nothing.
func (c *Connection) reachable() map[ledger.NodeID]bool {
	all := map[ledger.NodeID]bool{}
	for _, p := range c.peers() {
		all[ledger.NodeID(p.ID)] = p.State == federation.Connected
	}
	all[c.id.Code] = true
	return all
}

// position is what this node says of itself in gossip.
func (c *Connection) position() federation.Position {
	st := c.ledger.Status()
	p := federation.Position{Event: st.Event, Hash8: [8]byte(st.Head[:8]), Applied: st.Applied}
	isReturning := c.id.Renew && st.Abstains == replication.NewInstance
	if handoffs, err := c.deps.Handoffs.Status(); err != nil || handoffs.Restoring || isReturning {
		p.Flags |= federation.Restored
	}
	// At its start no carried node has a line yet, and what it says then stands for minutes.
	stranded := c.gossip.Load() != nil && c.address.stranded()
	if st.Halted != "" || st.Diverge || st.Skewed || st.Leap > 0 || c.deps.CannotStore() || stranded {
		p.Flags |= federation.Degraded
	}
	return p
}

// followGossip tells the log which history the others claim, and package handoff
// which balai it can reach again.
func (c *Connection) followGossip(gossip *federation.Gossip) {
	reached := map[string]bool{}
	var leaderSaid uint64
	for {
		select {
		case <-c.done.Done():
			return
		case <-gossip.Wake():
		}
		c.folder.News.Ring()
		leaderSaid = c.followHandover(gossip, leaderSaid)
		peers := gossip.Peers()
		for _, p := range peers {
			c.ledger.CompareAt(p.ID, p.Position.Applied, p.Position.Event, p.Position.Hash8)
			if is := p.State != federation.Away; is != reached[p.ID] {
				reached[p.ID] = is
				if is {
					c.deps.Handoffs.Reached(domain.BalaiCode(p.ID))
				}
			}
		}
		// News of each member makes a pass over all, so in a large federation some of it is let gather.
		loop.Pause(c.done, time.Duration(len(peers)/federation.Large)*time.Second, nil)
	}
}

// missingVoters returns for how long this node has not heard voters that it should
// hear every few seconds. The leader hears all voters, and so does a voter that looks
// for a leader.
func (c *Connection) missingVoters() map[string]time.Duration {
	patience := health.Facts{Silence: c.cfg.Tuning.Silence, Local: c.cfg.Profile == replication.LAN}.SilenceLimit()
	st := c.ledger.Status()
	if st.Leader == "" {
		loop.Ring(c.rollCall.bell)
	}
	gossip := c.gossip.Load()
	if gossip == nil || st.Role != replication.Leader && !(st.Voter && st.Leader == "") || time.Since(c.since) < patience {
		return nil
	}
	heard := c.peersByCode()
	out := map[string]time.Duration{}
	for _, p := range st.Peers {
		g, member := heard[p.Code]
		age := p.Age
		if age < 0 {
			age = time.Since(c.since)
		}
		if !g.LastHeard.IsZero() {
			age = min(age, g.Quiet)
		}
		if member && p.Voter && age > patience {
			out[string(p.Code)] = age
		}
	}
	return out
}

// askClock asks another node what time it is.
func (c *Connection) askClock(ctx context.Context, id string) (time.Time, error) {
	at, err := c.client.Ping(ctx, id)
	return at.Wall, err
}

// ClockSkew is how far this node's clock is from the median of the voters'. Three
// clocks are needed, so that a single liar moves nothing.
func (c *Connection) ClockSkew() (time.Duration, bool) {
	gossip := c.gossip.Load()
	if gossip == nil {
		return 0, false
	}
	ahead, clocks := gossip.ClockOffset()
	return -ahead, clocks >= 3
}

// ClockIsOff reports whether this node's clock is so far from the others that a date
// may be wrong.
func (m *Member) ClockIsOff() bool {
	c := m.Connection()
	if c == nil {
		return false
	}
	by, known := c.ClockSkew()
	return known && by.Abs() > time.Hour
}

// askVersionsDaily asks the others which program they run. Each question opens a connection, so once a day must do,
// and after a start, when all may be dialling all, it goes by what they state of their health.
// A member that states another version than it last answered is asked at once.
func (c *Connection) askVersionsDaily() {
	var askedAll time.Time
	for loop.Pause(c.done, 10*c.retryInterval(), nil) {
		first, due := askedAll.IsZero(), time.Since(askedAll) >= 24*time.Hour || c.cfg.Tuning.GossipInterval != 0
		if due {
			askedAll = time.Now()
		}
		said := c.healthOfOthers()
		for _, p := range c.peers() {
			h := said[p.ID]
			stated := h.holds(p.Signed) && h.Vitals != nil && h.Vitals.Version != ""
			switch {
			case p.State == federation.Away:
			case first && stated:
				c.versions.LoadOrStore(p.ID, h.Vitals.Version)
			case due || stated && h.Vitals.Version != c.versionOf(ledger.NodeID(p.ID)):
				c.askVersion(c.done, p.ID, 5*time.Second)
			}
		}
	}
}

// askVersion keeps the last known version of a member that does not answer in time.
func (c *Connection) askVersion(ctx context.Context, code string, within time.Duration) (answered bool) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	at, err := c.client.Ping(ctx, code)
	if err != nil {
		return false
	}
	c.versions.Store(code, at.Version)
	c.positions.Store(code, toldPosition{event: at.Event, at: c.clock()})
	return true
}

// versionOf is the version of a member's program as it last said, or empty.
func (c *Connection) versionOf(code ledger.NodeID) string {
	if code == c.id.Code {
		return c.cfg.Version
	}
	if v, told := c.versions.Load(string(code)); told {
		return v.(string)
	}
	return ""
}

// Gossip returns the gossip for package directory, or nil until the node is admitted.
func (m *Member) Gossip() directory.Gossip {
	if c := m.Connection(); c != nil {
		return directoryGossip{c.gossip.Load()}
	}
	return nil
}

type directoryGossip struct{ *federation.Gossip }

func (g directoryGossip) Entries() (list []directory.Entry) {
	for _, e := range g.Directory() {
		list = append(list, directory.Entry{
			Owner:   domain.BalaiCode(e.Owner),
			Version: e.Version,
			Body:    e.Body,
			Sig:     e.Sig,
		})
	}
	return list
}
