package health

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
)

// pausedFor is how long in the next week no majority of some voters plans to be on.
func pausedFor(voters []ServerPlan, now time.Time) (sum time.Duration) {
	for _, pause := range plannedPauses(voters, now) {
		sum += casework.Since(earliest(pause.Until, now.Add(7*oneDay)), pause.From)
	}
	return sum
}

// keepOn returns the voter whose server, if it stayed on, would leave no planned pause; or "". Of several it names the one
// that is on the longest already.
func keepOn(balais []Watched, now time.Time) (best casework.BalaiCode) {
	var plans []ServerPlan
	voters := slices.DeleteFunc(slices.Clone(balais), func(b Watched) bool { return !b.Voter })
	for _, b := range voters {
		plans = append(plans, b.Plan.weekly())
	}
	if pausedFor(plans, now) == 0 {
		return ""
	}
	var least time.Duration
	for i, b := range voters {
		off := pausedFor(plans[i:i+1], now)
		if pausedFor(slices.Concat(plans[:i], []ServerPlan{{}}, plans[i+1:]), now) == 0 && (best == "" || off < least) {
			best, least = b.Balai, off
		}
	}
	return best
}

// weekly is p without maintenance and holidays.
func (p ServerPlan) weekly() ServerPlan { return ServerPlan{Hours: p.Hours, UTCOffset: p.UTCOffset} }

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

// fewerVoters is for the federation officers, while the ledger cannot go down to three voters by itself.
var fewerVoters = check{
	code:     "voters.hours",
	severity: Mild,
	known:    func(f Facts) bool { return peered(f) && f.Data != nil },
	impact:   "Balai that stay on cannot refer to each other while most voters are off.",
	step:     "Ask the federation officers to put the newest ledger version in force, or to choose these three voters.",
	command:  "switch VERSION",
	find: func(f Facts, _ *History) []finding {
		const shrinks = 5
		voters := slices.DeleteFunc(slices.Clone(f.Peers), func(p Peer) bool { return !p.Voter })
		if f.Group.Votes {
			voters = append(voters, Peer{Code: f.Balai, Said: &Statement{Plan: f.Plan}})
		}
		if f.Data.Ledger >= shrinks || len(voters) <= 3 || !slices.ContainsFunc(voters, func(p Peer) bool { return p.plan().IsPartTime() }) {
			return nil
		}
		paused := func(some ...Peer) time.Duration {
			var plans []ServerPlan
			for _, p := range some {
				plans = append(plans, p.plan().weekly())
			}
			return pausedFor(plans, f.Now)
		}
		slices.SortStableFunc(voters, func(a, b Peer) int { return int((paused(a) - paused(b)) / time.Minute) })
		gain := paused(voters...) - paused(voters[:3]...)
		three := casework.Joined([]casework.BalaiCode{voters[0].Code, voters[1].Code, voters[2].Code})
		return findingIf(gain >= time.Hour, "Three voters would have a majority for more of the week",
			fmt.Sprintf("%s would gain %d hours a week", three, int(gain.Hours())))
	},
}
