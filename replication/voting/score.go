// Package voting scores sets of Raft voters, and finds the leader's next change of voters.
// It is pure, so that the leader and cluster health can share it.
package voting

import (
	"cmp"
	"math/bits"
	"slices"
)

const (
	// QuartersInWeek is the number of quarters of an hour in a week.
	QuartersInWeek = 7 * 24 * 4
	// WorthAsking is how many quarters of an hour a week fewer voters must gain before the officers are asked.
	WorthAsking = 4
	// Fewest is the smallest number of voters of which one may fail.
	Fewest = 3
)

// Times is a set of the quarters of an hour in a week. The zero value is empty.
type Times [(QuartersInWeek + 63) / 64]uint64

// TimesOf returns the quarters that are true.
func TimesOf(week [QuartersInWeek]bool) (t Times) {
	for i, isIn := range week {
		if isIn {
			t[i/64] |= 1 << (i % 64)
		}
	}
	return t
}

// WholeWeek returns all quarters.
func WholeWeek() (t Times) {
	for i := range t {
		t[i] = 1<<min(64, QuartersInWeek-64*i) - 1
	}
	return t
}

func (t Times) with(other Times) Times {
	for i := range t {
		t[i] |= other[i]
	}
	return t
}

func (t Times) without(other Times) Times {
	for i := range t {
		t[i] &^= other[i]
	}
	return t
}

func (t Times) count() (n int) {
	for _, word := range t {
		n += bits.OnesCount64(word)
	}
	return n
}

// A Server is what a member declares about itself. The zero value stays on and can be dialled.
type Server struct {
	Off        Times
	NeedsRelay bool   // nobody can dial it
	IsRelay    bool   // it can be dialled, and relays for others
	Island     string // all that name none count as one island
}

// A Federation is the servers of all members, by their codes.
type Federation[Code ~string] struct {
	servers map[Code]Server
	noRelay Times // when all relays are off
}

// NewFederation needs the members without a vote too, because they may be relays.
// To have no relay at all is a fault and no plan, so it takes no hours away.
func NewFederation[Code ~string](servers map[Code]Server) Federation[Code] {
	f, hasRelay, relayed := Federation[Code]{servers: servers}, false, Times{}
	for _, s := range servers {
		if s.IsRelay {
			hasRelay = true
			relayed = relayed.with(WholeWeek().without(s.Off))
		}
	}
	if hasRelay {
		f.noRelay = WholeWeek().without(relayed)
	}
	return f
}

// unreachable returns when a member is off, or needs a relay while all are off.
func (f Federation[Code]) unreachable(code Code) Times {
	s := f.servers[code]
	if s.NeedsRelay {
		return s.Off.with(f.noRelay)
	}
	return s.Off
}

// Majority counts the quarters of an hour a week in which a majority of some voters can be reached.
func (f Federation[Code]) Majority(voters []Code) (quarters int) {
	atLeast := make([]Times, len(voters)/2+2) // when at least so many can be reached
	atLeast[0] = WholeWeek()
	for _, code := range voters {
		away := f.unreachable(code)
		for n := len(atLeast) - 1; n > 0; n-- {
			atLeast[n] = atLeast[n].with(atLeast[n-1].without(away))
		}
	}
	return atLeast[len(atLeast)-1].count()
}

// A Score ranks sets of voters of equal size. An earlier field outweighs all later ones.
type Score struct {
	Majority    int // quarters of an hour a week; more is better
	OnOneIsland int // the most voters on any one island; fewer is better
	Direct      int // voters that can be dialled; more is better

	// Reachable adds up the quarters of all voters; more is better. It leaves a spare voter at night. It also
	// lets the first of two exchanges pass where only both together gain a majority.
	Reachable int
}

// Compare is positive if s is better than other.
func (s Score) Compare(other Score) int {
	return cmp.Or(s.Majority-other.Majority, other.OnOneIsland-s.OnOneIsland, s.Direct-other.Direct, s.Reachable-other.Reachable)
}

// Score depends only on what members declare, and not on who leads or is on now.
func (f Federation[Code]) Score(voters []Code) Score {
	score, onIsland := Score{Majority: f.Majority(voters)}, map[string]int{}
	for _, code := range voters {
		s := f.servers[code]
		onIsland[s.Island]++
		score.OnOneIsland = max(score.OnOneIsland, onIsland[s.Island])
		score.Reachable += QuartersInWeek - f.unreachable(code).count()
		if !s.NeedsRelay {
			score.Direct++
		}
	}
	return score
}

// Best returns the voters together with those n of the others that give the highest score, or nil if there are too few.
// Among equals it takes the earlier of the others.
func (f Federation[Code]) Best(voters, others []Code, n int) []Code {
	if n == 0 {
		return voters
	}
	var sets [][]Code
	for i, code := range others {
		if set := f.Best(append(slices.Clone(voters), code), others[i+1:], n-1); set != nil {
			sets = append(sets, set)
		}
	}
	return f.bestOf(sets)
}

// bestOf returns the first set with the highest score, or nil.
func (f Federation[Code]) bestOf(sets [][]Code) (best []Code) {
	var highest Score
	for _, set := range sets {
		if score := f.Score(set); best == nil || score.Compare(highest) > 0 {
			best, highest = set, score
		}
	}
	return best
}

// MayFail is how many of so many voters may fail while a majority remains.
func MayFail(voters int) int { return max(0, (voters-1)/2) }
