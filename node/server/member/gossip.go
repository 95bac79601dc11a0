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

func (rt *FederationRuntime) startGossip() error {
	conf := federation.Config{
		Endpoint:    rt.endpoint,
		Incarnation: rt.id.Incarnation,
		Profile:     federation.Profile(rt.cfg.Profile),
		Position:    rt.position,
		Sign:        rt.id.SignBytes,
		Verify:      rt.verify,
		HasKey:      func(node string) bool { return rt.signingKey(node) != nil },
		Founded:     rt.founded,
		Now:         rt.clock,
		Clock:       rt.askClock,
		Missing:     rt.missingVoters,
		Island:      func(id string) string { return rt.voting.islands()[domain.BalaiCode(id)] },
		Statements:  keptStatements(rt.folder),
		Timing:      rt.cfg.Tuning.Gossip,
		Log:         rt.log,
	}
	if every := rt.cfg.Tuning.GossipInterval; every > 0 {
		conf.Timing = quickGossip(every)
	}
	kept, err := rt.deps.Directory.Known()
	if err != nil {
		return err
	}
	for _, e := range kept {
		conf.Known = append(conf.Known, federation.Statement{
			Owner:   string(e.Owner),
			Version: e.Version,
			Body:    e.Body,
			Sig:     e.Sig,
		})
	}
	rt.rollCall.bell = make(chan struct{}, 1)
	gossip, err := federation.Open(conf)
	if err != nil {
		return fmt.Errorf("start the gossip: %w", err)
	}
	rt.gossip.Store(gossip)
	rt.stateWay(gossip)
	rt.workers.Go(func() { rt.keepStatements(gossip, conf.Statements) })
	rt.workers.Go(func() { rt.followGossip(gossip) })
	rt.workers.Go(rt.askVersionsDaily)
	rt.workers.Go(rt.keepSightings)
	rt.workers.Go(func() { rt.rollCall.run(rt) })
	rt.workers.Go(func() { rt.spreadRelays(gossip) })
	return nil
}

// spreadRelays looks soon after a start, when a node has taken the first relays that answered, and then hourly.
func (rt *FederationRuntime) spreadRelays(gossip *federation.Gossip) {
	for wait := 5 * time.Minute; loop.Pause(rt.done, wait, nil); wait = time.Hour {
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
func (rt *FederationRuntime) paceWhileUnsettled(quick time.Duration) time.Duration {
	const settledAfter = time.Minute
	missesAny := slices.ContainsFunc(rt.peers(), func(p federation.Peer) bool { return p.State != federation.Connected })
	if missesAny || rt.closed() || time.Since(rt.since) < settledAfter {
		return quick
	}
	return 10 * quick
}

// peers returns what gossip knows of the other members; nothing before it starts.
func (rt *FederationRuntime) peers() []federation.Peer {
	if gossip := rt.gossip.Load(); gossip != nil {
		return gossip.Peers()
	}
	return nil
}

func (rt *FederationRuntime) peersByCode() map[ledger.NodeID]federation.Peer {
	all := map[ledger.NodeID]federation.Peer{}
	for _, p := range rt.peers() {
		all[ledger.NodeID(p.ID)] = p
	}
	return all
}

// reachable says which members this node hears now, itself included. Gossip is a
// hint: it warns people and decides nothing.
func (rt *FederationRuntime) reachable() map[ledger.NodeID]bool {
	all := map[ledger.NodeID]bool{}
	for _, p := range rt.peers() {
		all[ledger.NodeID(p.ID)] = p.State == federation.Connected
	}
	all[rt.id.Code] = true
	return all
}

// position is what this node says of itself in gossip.
func (rt *FederationRuntime) position() federation.Position {
	st := rt.ledger.Status()
	p := federation.Position{Event: st.Event, Hash8: [8]byte(st.Head[:8]), Applied: st.Applied}
	isReturning := rt.id.Renew && st.Abstains == replication.NewInstance
	if rt.deps.Handoffs.IsRestoring() || isReturning {
		p.Flags |= federation.Restored
	}
	// At its start no carried node has a line yet, and what it says then stands for minutes.
	stranded := rt.gossip.Load() != nil && rt.address.stranded()
	if st.Halted != "" || st.Diverge || st.Skewed || st.Leap > 0 || rt.deps.CannotStore() || stranded {
		p.Flags |= federation.Degraded
	}
	return p
}

// followGossip tells the log which history the others claim, and package handoff
// which balai it can reach again.
func (rt *FederationRuntime) followGossip(gossip *federation.Gossip) {
	reached := map[string]bool{}
	var leaderSaid uint64
	for {
		select {
		case <-rt.done.Done():
			return
		case <-gossip.Changed():
		}
		rt.folder.News.Ring()
		leaderSaid = rt.followHandover(gossip, leaderSaid)
		peers := gossip.Peers()
		for _, p := range peers {
			rt.ledger.CompareAt(p.ID, p.Position.Applied, p.Position.Event, p.Position.Hash8)
			if is := p.State != federation.Away; is != reached[p.ID] {
				reached[p.ID] = is
				if is {
					rt.deps.Handoffs.Reached(domain.BalaiCode(p.ID))
				}
			}
		}
		// News of each member makes a pass over all, so in a large federation some of it is let gather.
		loop.Pause(rt.done, time.Duration(len(peers)/federation.Large)*time.Second, nil)
	}
}

// missingVoters returns for how long this node has not heard voters that it should
// hear every few seconds. The leader hears all voters, and so does a voter that looks
// for a leader.
func (rt *FederationRuntime) missingVoters() map[string]time.Duration {
	patience := health.Facts{Silence: rt.cfg.Tuning.Silence, Local: rt.cfg.Profile == replication.LAN}.SilenceLimit()
	st := rt.ledger.Status()
	if st.Leader == "" {
		loop.Wake(rt.rollCall.bell)
	}
	gossip := rt.gossip.Load()
	if gossip == nil || st.Role != replication.Leader && !(st.Voter && st.Leader == "") || time.Since(rt.since) < patience {
		return nil
	}
	heard := rt.peersByCode()
	out := map[string]time.Duration{}
	for _, p := range st.Peers {
		g, member := heard[p.Code]
		age := p.Age
		if age < 0 {
			age = time.Since(rt.since)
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
func (rt *FederationRuntime) askClock(ctx context.Context, id string) (time.Time, error) {
	at, err := rt.client.Ping(ctx, id)
	return at.Wall, err
}

// ClockSkew is how far this node's clock is ahead of the median of the voters', and whether enough of them agree to judge that.
func (rt *FederationRuntime) ClockSkew() (time.Duration, bool) {
	gossip := rt.gossip.Load()
	if gossip == nil {
		return 0, false
	}
	ahead, isJudged := gossip.JudgeClock()
	return -ahead, isJudged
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
func (rt *FederationRuntime) askVersionsDaily() {
	var askedAll time.Time
	for loop.Pause(rt.done, 10*rt.retryInterval(), nil) {
		first, due := askedAll.IsZero(), time.Since(askedAll) >= 24*time.Hour || rt.cfg.Tuning.GossipInterval != 0
		if due {
			askedAll = time.Now()
		}
		said := rt.healthOfOthers()
		for _, p := range rt.peers() {
			h := said[p.ID]
			stated := h.holds(p.Signed) && h.Vitals != nil && h.Vitals.Version != ""
			switch {
			case p.State == federation.Away:
			case first && stated:
				rt.versions.LoadOrStore(p.ID, h.Vitals.Version)
			case due || stated && h.Vitals.Version != rt.versionOf(ledger.NodeID(p.ID)):
				rt.askVersion(rt.done, p.ID, 5*time.Second)
			}
		}
	}
}

// askVersion keeps the last known version of a member that does not answer in time.
func (rt *FederationRuntime) askVersion(ctx context.Context, code string, within time.Duration) (answered bool) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	at, err := rt.client.Ping(ctx, code)
	if err != nil {
		return false
	}
	rt.versions.Store(code, at.Version)
	rt.positions.Store(code, toldPosition{event: at.Event, at: rt.clock()})
	return true
}

// versionOf is the version of a member's program as it last said, or empty.
func (rt *FederationRuntime) versionOf(code ledger.NodeID) string {
	if code == rt.id.Code {
		return rt.cfg.Version
	}
	if v, told := rt.versions.Load(string(code)); told {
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
