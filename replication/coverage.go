package replication

import (
	"slices"

	"serasi/replication/ledger"
)

// A Week says in which quarters of an hour a member is off by its declared hours, from Monday 00:00 UTC.
// The zero value stays on.
type Week [7 * 24 * 4]bool

// worthAChange is how many quarters of an hour a week other voters must gain.
const worthAChange = 4

// coverage counts the quarters of an hour in which a majority of some voters is on.
func (l *Log) coverage(voters []ledger.NodeID) (quarters int) {
	var off [len(Week{})]int
	for _, code := range voters {
		for i, isOff := range l.conf.Week(code) {
			if isOff {
				off[i]++
			}
		}
	}
	for _, n := range off {
		if 2*n < len(voters) {
			quarters++
		}
	}
	return quarters
}

// betterByHours returns the voters, one step away, that have a majority for the longest time of the week; or nil.
// It goes by declared hours alone, so no single stop changes anything. The leader keeps its vote, and all
// that remain must follow now: a smaller group with an absent voter could not finish its own change.
func (l *Log) betterByHours(r *roster, free []ledger.NodeID) (best []ledger.NodeID) {
	voters := r.voters()
	if r.realm.VotersAreChosen() || !slices.ContainsFunc(voters, l.isPartTime) {
		return nil
	}
	slices.SortStableFunc(voters, func(a, b ledger.NodeID) int { return l.compareAsVoters(b, a) }) // among equals, the worst go
	isAbsent := func(code ledger.NodeID) bool { return code != l.conf.Self && !l.caughtUp(string(code)) }
	isDialable := func(code ledger.NodeID) bool { return !l.conf.Closed(code) }
	most := l.coverage(voters) + worthAChange - 1
	for _, next := range oneStepFrom(voters, free, r.realm.Version >= ledger.ShrinkVersion) {
		if !slices.Contains(next, l.conf.Self) || slices.ContainsFunc(next, isAbsent) || !slices.ContainsFunc(next, isDialable) {
			continue
		}
		if quarters := l.coverage(next); quarters > most {
			best, most = next, quarters
		}
	}
	return best
}

// oneStepFrom lists each exchange of one voter, and then each way to do with two fewer.
func oneStepFrom(voters, free []ledger.NodeID, mayShrink bool) (steps [][]ledger.NodeID) {
	for i := range voters {
		for _, code := range free {
			steps = append(steps, slices.Concat(voters[:i], []ledger.NodeID{code}, voters[i+1:]))
		}
	}
	if !mayShrink || len(voters)-2 < ledger.FewestByRule {
		return steps
	}
	for i := range voters {
		for j := i + 1; j < len(voters); j++ {
			steps = append(steps, slices.Concat(voters[:i], voters[i+1:j], voters[j+1:]))
		}
	}
	return steps
}
