package health

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/replication/voting"
)

// Voting is how the voters came to be who they are.
type Voting struct {
	Seats         int
	Chosen        int  // how many voters the officers have named
	ChosenIsLimit bool // they also decided against more
	Changes       []VoterChange
	Islands       map[domain.BalaiCode]string
}

// A VoterChange is one event of the ledger that changed the voters.
type VoterChange struct {
	Event  uint64
	At     time.Time
	Cause  EventCause
	Voters []domain.BalaiCode // from then on
}

// majorityAt reports whether the plans leave a reachable majority at a time. That holds at least until next.
func majorityAt(balais []MemberHealth, at time.Time) (has bool, next time.Time) {
	servers, next := map[domain.BalaiCode]voting.Server{}, at.Add(oneDay)
	for _, b := range balais {
		server := voting.Server{NeedsRelay: b.Closed, IsRelay: b.isRelay}
		off, until := b.Plan.stateAt(at)
		if off != "" {
			server.Off = voting.WholeWeek() // the score is asked about a week that is all like this moment
		}
		servers[b.Balai], next = server, earliest(until, next)
	}
	voters := ClusterHealth{Balais: balais}.Voters()
	return len(voters) == 0 || voting.NewFederation(servers).Majority(voters) > 0, next
}

// plannedPauses returns the times of the next week in which the plans leave no reachable majority of the voters.
func plannedPauses(balais []MemberHealth, now time.Time) (pauses []TimeSpan) {
	paused := false
	for at := now; at.Before(now.Add(7*oneDay)) || paused && at.Before(now.Add(HolidaysAround*oneDay)); {
		hasMajority, until := majorityAt(balais, at)
		switch {
		case hasMajority:
			paused = false
		case paused:
			pauses[len(pauses)-1].Until = until
		default:
			paused = true
			pauses = append(pauses, TimeSpan{From: at, Until: until})
		}
		at = until
	}
	return pauses
}

// keepOn returns the voter whose server, if it stayed on, would leave no planned pause; or "". Of several it names the one
// that is on the longest already.
func keepOn(balais []MemberHealth) (best domain.BalaiCode) {
	servers, voters := map[domain.BalaiCode]voting.Server{}, ClusterHealth{Balais: balais}.Voters()
	for _, b := range balais {
		servers[b.Balai] = voting.Server{Off: voting.TimesOf(b.Plan.WeeklyOff()), NeedsRelay: b.Closed, IsRelay: b.isRelay}
	}
	now, longest := voting.NewFederation(servers), -1
	if now.Majority(voters) == voting.QuartersInWeek {
		return ""
	}
	for _, code := range voters {
		changed, server := maps.Clone(servers), servers[code]
		server.Off = voting.Times{}
		changed[code] = server
		on := now.Majority([]domain.BalaiCode{code})
		if voting.NewFederation(changed).Majority(voters) == voting.QuartersInWeek && on > longest {
			best, longest = code, on
		}
	}
	return best
}

// WeeklyOff says in which quarters of an hour the weekly hours keep the server off for some time, from Monday 00:00 UTC.
func (p ServerPlan) WeeklyOff() (off [7 * 24 * 4]bool) {
	const quarter = 15 * time.Minute
	for i := range off {
		off[i] = p.IsPartTime()
	}
	for _, day := range p.Hours.Days {
		from, until := p.Hours.on(day)
		for q := (from + quarter - 1) / quarter; q < until/quarter; q++ {
			off[((day-1)*24*4+int(q)-4*p.UTCOffset+len(off))%len(off)] = false
		}
	}
	return off
}

// An electorate is the members as the leader scores them.
type electorate struct {
	voting.Federation[domain.BalaiCode]
	voters, others []domain.BalaiCode
}

func electorateOf(f Facts) (e electorate) {
	self := Peer{Code: f.Balai, Voter: f.Group.Votes, Said: &Statement{Plan: f.Plan}}
	if f.Address != nil {
		self.Closed, self.Carries = f.Address.Closed, f.Address.Carries
	}
	servers := map[domain.BalaiCode]voting.Server{}
	for _, p := range append([]Peer{self}, f.Peers...) {
		off := voting.TimesOf(p.plan().WeeklyOff())
		servers[p.Code] = voting.Server{Off: off, NeedsRelay: p.Closed, IsRelay: p.Carries, Island: f.Voting.Islands[p.Code]}
		if p.Voter {
			e.voters = append(e.voters, p.Code)
		} else {
			e.others = append(e.others, p.Code)
		}
	}
	slices.Sort(e.voters) // so that every node gives the same advice
	slices.Sort(e.others)
	e.Federation = voting.NewFederation(servers)
	return e
}

// tradeOff shows both sides of a choice between two numbers of voters.
func (e electorate) tradeOff(fewer, more []domain.BalaiCode) string {
	side := func(voters []domain.BalaiCode) string {
		return fmt.Sprintf("the voters %s have a majority for %d hours a week, and %d of them may fail",
			domain.JoinCodes(slices.Sorted(slices.Values(voters))), e.Majority(voters)/4, voting.MayFail(len(voters)))
	}
	return fmt.Sprintf("fewer: %s; more: %s", side(fewer), side(more))
}

func knowsVoting(f Facts) bool { return peered(f) && f.Voting != nil }

const (
	tradeOffImpact = "Fewer voters let balai refer for more hours. More voters keep referrals going when more servers fail."
	tradeOffStep   = "Ask the federation officers to name one of the two sets of voters. Either decision ends this reminder."
)

// fewerVoters is for the federation officers, because only they may give up a tolerated failure.
var fewerVoters = check{
	code:     "voters.hours",
	severity: Mild,
	known:    knowsVoting,
	impact:   tradeOffImpact,
	step:     tradeOffStep,
	command:  "voters CODE CODE CODE --dry-run",
	find: func(f Facts, _ *History) []observation {
		if f.Voting.Chosen > voting.Fewest || f.Group.Voters <= voting.Fewest+1 { // four is a change under way
			return nil
		}
		e := electorateOf(f)
		three := e.Best(nil, e.voters, voting.Fewest)
		if e.Majority(three)-e.Majority(e.voters) < voting.WorthAsking {
			return nil
		}
		return observationIf(true, "Three voters would have a majority for more of the week, but only one could fail", e.tradeOff(three, e.voters))
	},
}

// moreVoters asks the officers about three voters that the leader does not make five.
var moreVoters = check{
	code:     "voters.few",
	severity: Mild,
	known:    knowsVoting,
	impact:   tradeOffImpact,
	step:     tradeOffStep,
	command:  "voters CODE CODE CODE CODE CODE --dry-run",
	find: func(f Facts, _ *History) []observation {
		hasRoom := f.Voting.Seats > voting.Fewest && len(f.Peers) > voting.Fewest
		if f.Group.Voters != voting.Fewest || !hasRoom {
			return nil
		}
		e := electorateOf(f)
		five := e.Best(e.voters, e.others, 2)
		costsHours := e.Majority(e.voters)-e.Majority(five) >= voting.WorthAsking
		switch {
		case five == nil:
		case costsHours && !f.Voting.ChosenIsLimit:
			return observationIf(true, "Only one voter may fail, and the officers have not decided that", e.tradeOff(e.voters, five))
		case !costsHours && f.Voting.ChosenIsLimit:
			step := "Ask the federation officers to name five voters, or to reduce the seats to three."
			return []observation{{title: "The three chosen voters gain no hours over five", evidence: e.tradeOff(e.voters, five), step: step}}
		}
		return nil
	},
}
