package replication

import (
	"slices"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/voting"
)

// A Week says in which quarters of an hour a member is off by its declared hours, from Monday 00:00 UTC.
// The zero value stays on.
type Week [7 * 24 * 4]bool

// A Site is what counts about a member as a voter, besides its hours and whether it can be dialled.
type Site struct {
	IsRelay   bool   // it can be dialled, and relays for members that cannot
	Island    string // any name for members that may fail together
	IsUnknown bool   // its current statement has not arrived, so its hours are a guess
}

// VoterHistory returns the history of the voters as it is on disk here. Callers share its slices.
func (l *Log) VoterHistory() (history ledger.VoterHistory, err error) {
	err = l.View(func(v ledger.View) error {
		realm, _ := v.Realm()
		known := l.reachability.voterHistory.Load()
		if known == nil || known.Head != realm.SeatHead {
			known = new(v.VoterHistory())
			l.reachability.voterHistory.Store(known)
		}
		history = *known
		return nil
	})
	return history, err
}

// situation gathers what the next change of voters depends on.
func (l *Log) situation(r *fsm.Roster, history ledger.VoterHistory, candidates []ledger.NodeID) voting.Situation[ledger.NodeID] {
	sites, servers := l.conf.Sites(), map[ledger.NodeID]voting.Server{}
	for code, m := range r.Members {
		if m.Standing == ledger.Active || m.Voter {
			site, off := sites[code], voting.TimesOf(l.conf.Week(code))
			servers[code] = voting.Server{Off: off, NeedsRelay: l.conf.Closed(code), IsRelay: site.IsRelay, Island: site.Island}
		}
	}
	others := slices.DeleteFunc(r.Voters(), func(code ledger.NodeID) bool { return code == l.conf.Self })
	s := voting.Situation[ledger.NodeID]{
		Federation:    voting.NewFederation(servers),
		Seats:         int(r.Realm.Seats),
		Voters:        append(slices.Clone(others), l.conf.Self), // last, because the leader's own vote costs an election
		Candidates:    candidates,
		Chosen:        history.Chosen,
		ChosenIsLimit: history.ChosenIsLimit,
		MayExchange:   l.clock.stamp() >= r.Realm.Seated.Add(ledger.SeatCooldown),
	}
	for _, code := range others {
		if l.astray(l.transport.Peers.Get(string(code))) > l.conf.Timing.AwayAfter && !l.mayBeAway(code, servers) {
			s.Failed = append(s.Failed, code)
		}
	}
	s.HasUnknown = slices.ContainsFunc(slices.Concat(others, candidates), func(code ledger.NodeID) bool { return sites[code].IsUnknown })
	s.IsUnsettled = slices.ContainsFunc(s.Voters, func(code ledger.NodeID) bool {
		return servers[code].NeedsRelay && l.reachability.closedFor(code) <= l.conf.Timing.AwayAfter
	})
	return s
}

// mayBeAway reports whether a plan explains the absence of a member: its own, or those of all the relays.
func (l *Log) mayBeAway(code ledger.NodeID, servers map[ledger.NodeID]voting.Server) bool {
	if _, mayBeOff := l.conf.Hours(code); mayBeOff || !servers[code].NeedsRelay {
		return mayBeOff
	}
	hasRelay := false
	for relay, s := range servers {
		if !s.IsRelay {
			continue
		}
		if _, mayBeOff := l.conf.Hours(relay); !mayBeOff {
			return false
		}
		hasRelay = true
	}
	return hasRelay
}
