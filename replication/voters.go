package replication

import (
	"slices"
	"time"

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
func (rep *Replica) VoterHistory() (history ledger.VoterHistory, err error) {
	err = rep.View(func(v ledger.View) error {
		state, _ := v.Realm()
		known := rep.reachability.voterHistory.Load()
		if known == nil || known.Head != state.SeatHead {
			known = new(v.VoterHistory())
			rep.reachability.voterHistory.Store(known)
		}
		history = *known
		return nil
	})
	return history, err
}

// A Promotion is a member that the leader will make a voter, if it keeps following the log.
type Promotion struct {
	Code ledger.NodeID
	At   time.Time // by the machine's clock
}

type promotionPlan struct {
	term uint64
	all  []Promotion
}

// Promotions returns who will join the voters, the earliest first. Only the leader knows any.
func (rep *Replica) Promotions() []Promotion {
	plan := rep.reachability.promotions.Load()
	isCurrent := plan != nil && plan.term == rep.raft.CurrentTerm()
	if !isCurrent || !rep.leads() {
		return nil
	}
	return slices.Clone(plan.all)
}

// planPromotions foresees the growth of the voters by the rule that will decide it.
func (rep *Replica) planPromotions(r *fsm.Roster, all []candidate) {
	plan := &promotionPlan{term: rep.housekeeping.term}
	defer rep.reachability.promotions.Store(plan)
	if len(all) == 0 || len(r.Voters()) >= int(r.Realm.Seats) {
		return
	}
	history, err := rep.VoterHistory()
	if err != nil { // then no voter is seated either, and that is logged
		return
	}
	codes, due := codesOf(all)
	for _, step := range rep.situation(r, history, codes).Growth(due) {
		for _, code := range slices.Sorted(slices.Values(step.Added)) {
			plan.all = append(plan.all, Promotion{Code: code, At: all[step.After].due})
		}
	}
}

// situation gathers what the next change of voters depends on.
func (rep *Replica) situation(r *fsm.Roster, history ledger.VoterHistory, candidates []ledger.NodeID) voting.Situation[ledger.NodeID] {
	sites, servers := rep.conf.Sites(), map[ledger.NodeID]voting.Server{}
	for code, m := range r.Members {
		if m.Standing == ledger.Active || m.Voter {
			site, off := sites[code], voting.TimesOf(rep.conf.Week(code))
			servers[code] = voting.Server{Off: off, NeedsRelay: rep.conf.Closed(code), IsRelay: site.IsRelay, Island: site.Island}
		}
	}
	others := slices.DeleteFunc(r.Voters(), func(code ledger.NodeID) bool { return code == rep.conf.Self })
	s := voting.Situation[ledger.NodeID]{
		Federation:    voting.NewFederation(servers),
		Seats:         int(r.Realm.Seats),
		Voters:        append(slices.Clone(others), rep.conf.Self), // last, because the leader's own vote costs an election
		Candidates:    candidates,
		Chosen:        history.Chosen,
		ChosenIsLimit: history.ChosenIsLimit,
		MayExchange:   rep.clock.stamp() >= r.Realm.Seated.Add(ledger.SeatCooldown),
	}
	for _, code := range others {
		if rep.astray(rep.transport.Peers.Get(string(code))) > rep.conf.Timing.AwayAfter && !rep.mayBeAway(code, servers) {
			s.Failed = append(s.Failed, code)
		}
	}
	s.HasUnknown = slices.ContainsFunc(slices.Concat(others, candidates), func(code ledger.NodeID) bool { return sites[code].IsUnknown })
	s.IsUnsettled = slices.ContainsFunc(s.Voters, func(code ledger.NodeID) bool {
		return servers[code].NeedsRelay && rep.reachability.closedFor(code) <= rep.conf.Timing.AwayAfter
	})
	return s
}

// mayBeAway reports whether a plan explains the absence of a member: its own, or those of all the relays.
func (rep *Replica) mayBeAway(code ledger.NodeID, servers map[ledger.NodeID]voting.Server) bool {
	if _, mayBeOff := rep.conf.Hours(code); mayBeOff || !servers[code].NeedsRelay {
		return mayBeOff
	}
	hasRelay := false
	for relay, s := range servers {
		if !s.IsRelay {
			continue
		}
		if _, mayBeOff := rep.conf.Hours(relay); !mayBeOff {
			return false
		}
		hasRelay = true
	}
	return hasRelay
}
