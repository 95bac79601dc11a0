package member

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"serasi/federation"
	"serasi/node/cluster/health"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/referrals/handoff"
	"serasi/replication"
	"serasi/replication/ledger"
)

// AddFacts adds the node's part in the ledger, and what it knows of the others.
func (rt *FederationRuntime) AddFacts(handoffs handoff.Status, f *health.Facts) {
	rt.addFacts(handoffs, f)
}

func (rt *FederationRuntime) addFacts(handoffs handoff.Status, f *health.Facts) voteCount {
	st := rt.ledger.Status()
	f.Disk.AppendP99, f.Disk.Hanging = st.Fsync.P99, max(f.Disk.Hanging, st.Hanging)
	ahead, known := rt.ClockSkew()
	f.Clock.Ahead, f.Clock.Known, f.Clock.Refuses = ahead, known, st.Skewed
	f.Time = rt.timeFacts(st)
	g := groupFacts(st, handoffs, f.Now)
	f.Group, f.Peers, f.Up, f.Address = g, []health.Peer{}, max(time.Since(rt.since), 1), rt.address.facts(rt.endpoint.Advertised())
	rt.addCarrying(f.Address)
	f.Address.PeersFile = cmp.Or(rt.cfg.Peers, extraAddressesFile(rt.cfg))
	f.Address.Fixed = rt.cfg.FixedAddress && cmp.Or(rt.cfg.Advertise, f.Address.At) == f.Address.At
	said := rt.healthOfOthers()
	g.NextVoters = rt.nextVoters(said)
	isNew := st.Abstains == replication.NewInstance && st.Leader == "" // it knows the voters only as it was told
	if self, _ := rt.endpoint.Registry().Find(string(rt.id.Code)); isNew {
		g.ReplacesVoter = self.Voter
	}
	reporter, report := leadersReport(said, st, f.Now)
	raft := map[ledger.NodeID]replication.Peer{}
	for _, p := range st.Peers {
		raft[p.Code] = p
	}
	for _, p := range rt.peers() {
		x := health.Peer{
			Code:      domain.BalaiCode(p.ID),
			Ledger:    -1,
			Gossip:    -1,
			Listed:    rt.listedFor(p.ID),
			Leads:     string(st.Leader) == p.ID,
			Alive:     p.State != federation.Away,
			RoundTrip: p.RoundTrip,
			Clock:     p.Clock,
			Degraded:  p.Position.Flags&federation.Degraded != 0,
			Abstains:  rt.peerAbstains(p),
			Address:   p.Addr,
			Odd:       slices.Contains(st.Odd, p.ID),
			Forgot:    slices.Contains(st.Regress, p.ID),
			Refuses:   rt.endpoint.RejectsOurKey(p.ID),
			Deserted:  rt.endpoint.NotListening(p.ID),
			Version:   rt.versionOf(ledger.NodeID(p.ID)),
			Unreached: rt.endpoint.UnreachableFor(p.ID, f.Lately()),
			Closed:    p.Closed,
			Relays:    balaiCodes(p.Relays),
			Carries:   p.Carries,
		}
		if s, has := said[p.ID]; has && s.holds(p.Signed) {
			x.Said = s.Statement
		}
		if !p.LastHeard.IsZero() {
			x.Gossip = p.Quiet
		}
		x.Attempts = dialAttempts(rt.endpoint.LastAttempts(p.ID))
		x.Incarnation = p.Incarnation
		told := rt.positionOf(p)
		x.Event, x.EventAt = told.event, told.at
		x.NeedsUpgrade = rt.supportOf(x.Code) == peer.NeedsUpgrade
		x.Budget = rt.budgetOf(x.Code, f.Now)
		x.MissedBy, x.Missed = missedBy(p, st)
		if heard, isMissed := report.Missed[x.Code]; isMissed && x.Missed == 0 {
			x.MissedBy, x.Missed = reporter, domain.Since(report.At, heard)+max(time.Second, domain.Since(f.Now, report.At))
		}
		if r, in := raft[ledger.NodeID(p.ID)]; in {
			x.Voter, x.Ledger, x.Match, x.Straying = r.Voter, r.Age, r.Match, min(r.Astray, x.Listed)
		}
		if isNew {
			introduced, _ := rt.endpoint.Registry().Find(p.ID)
			x.Voter = introduced.Voter
		}
		if x.Missed == 0 && rt.rollCall.misses(p.ID) {
			x.MissedBy, x.Missed = f.Balai, cmp.Or(p.Quiet, x.Listed)
		}
		if x.Leads && st.LastContact >= 0 {
			x.Ledger = st.LastContact
		}
		g.Newest = max(g.Newest, x.Event)
		f.Peers = append(f.Peers, x)
	}
	g.Keyless = rt.hasStaleKey()
	rt.addPhones(f)
	votes := rt.countVotes(st, *f)
	quorum := votes.quorum()
	g.Voters, g.Reachable, g.Barred = quorum.Voters, quorum.Heard, votes.barred
	f.Voting = rt.voting.facts()
	// Until the ledger lists this incarnation, the members refuse it and would still obey the old machine.
	if rt.id.Renew && !g.Keyless && g.Halted == "" && !rt.ledger.IsCurrent(rt.id.Code, rt.id.Raft) {
		g.Restoring = true
	}
	return votes
}

// peerAbstains reports whether p was restored without any event, or says that it gives no vote.
func (rt *FederationRuntime) peerAbstains(p federation.Peer) bool {
	isEmpty := p.Position.Flags&federation.Restored != 0 && p.Position.Event == 0
	return isEmpty || rt.rollCall.abstains(p.ID)
}

// groupFacts describes the ledger as this node sees it.
func groupFacts(st replication.Status, handoffs handoff.Status, now time.Time) *health.Group {
	g := &health.Group{
		Reason:     st.Reason,
		Halted:     st.Halted,
		Newer:      st.Newer,
		Diverged:   st.Diverge,
		Leader:     domain.BalaiCode(st.Leader),
		Term:       st.Term,
		Votes:      st.Voter,
		Event:      st.Event,
		Applied:    -1,
		LeaseAge:   handoffs.Lease.Age,
		LeaseOver:  handoffs.Lease.Expired,
		Restoring:  handoffs.Restoring,
		Foreign:    handoffs.Diverged,
		Unanswered: st.Unanswered,
		Repaired:   st.Repaired,
		Ahead:      domain.BalaiCode(st.Ahead),
		AheadEvent: st.AheadEvent,
	}
	if st.Time != 0 {
		g.Applied = domain.Since(now, st.Time.Time())
	}
	if st.Commit > st.Applied {
		g.Lag = st.Commit - st.Applied
	}
	return g
}

// hasStaleKey reports whether the ledger lists another signing key than the node has.
// That happens when somebody sets the disk back to a day before a rotation.
func (rt *FederationRuntime) hasStaleKey() (stale bool) {
	var self ledger.Member
	rt.ledger.Present(func(v ledger.View) {
		self, _ = v.Member(rt.id.Code)
		stale = self.SignKey() != nil && !bytes.Equal(self.SignKey(), rt.signKey)
	})
	if !stale {
		return false
	}
	// During a rotation the node has the listed key, and has yet to open again with it.
	id, err := rt.folder.Identity()
	if err != nil {
		return true
	}
	promoteKeys(&id, self, rt.clock())
	return !bytes.Equal(self.SignKey(), id.PublicKey())
}

// addPhones adds the telephone number of each balai that people may have to call.
func (rt *FederationRuntime) addPhones(f *health.Facts) {
	for i, p := range f.Peers {
		if p.MayBeCalled(*f) {
			f.Peers[i].Phone = rt.deps.Directory.Phone(p.Code)
		}
	}
}

// missedBy says who misses a voter, and for how long: the leader, which hears all
// voters, or without one the voter that heard it last.
func missedBy(p federation.Peer, st replication.Status) (by domain.BalaiCode, silent time.Duration) {
	if st.Leader != "" {
		return domain.BalaiCode(st.Leader), p.Missed[string(st.Leader)]
	}
	for who, age := range p.Missed {
		if by == "" || age < silent {
			by, silent = domain.BalaiCode(who), age
		}
	}
	return by, silent
}

// leadersReport returns the statement that names the members whom the leader misses. That of a former leader counts
// for two minutes more, until its successor or the gossip has noticed the same.
func leadersReport(said map[string]heardHealth, st replication.Status, now time.Time) (by domain.BalaiCode, report health.Statement) {
	for code, s := range said {
		if s.Statement == nil || s.Term <= report.Term || s.Term > st.Term {
			continue
		}
		leads := code == string(st.Leader) && s.Term == st.Term
		if leads || domain.Elapsed(now, s.At) < 2*time.Minute {
			by, report = domain.BalaiCode(code), *s.Statement
		}
	}
	if by == domain.BalaiCode(st.Leader) && st.Role == replication.Leader { // it knows better than what it said
		return "", health.Statement{}
	}
	return by, report
}
