package voting_test

import (
	"flag"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"serasi/replication/voting"
	"serasi/testdata/long"
)

var federations = flag.Int("federations", 300, "how many random federations are tried")

const quartersInDay = 24 * 4

type (
	servers   = map[string]voting.Server
	situation = voting.Situation[string]
	week      = [voting.QuartersInWeek]bool
)

// offOutside returns when a server is off that runs between two hours on the first days of the week.
func offOutside(days, from, until int) (off week) {
	for q := range off {
		off[q] = q/quartersInDay >= days || q%quartersInDay < 4*from || q%quartersInDay >= 4*until
	}
	return off
}

// server reads traits: o has office hours, n needs a relay, r is a relay, and a digit is its island.
func server(traits string) (s voting.Server) {
	if strings.Contains(traits, "o") {
		s.Off = voting.TimesOf(offOutside(5, 7, 17))
	}
	s.NeedsRelay, s.IsRelay, s.Island = strings.Contains(traits, "n"), strings.Contains(traits, "r"), strings.Trim(traits, "-onr")
	return s
}

// federation names its servers A, B, C and so on.
func federation(traits string) voting.Federation[string] {
	all := servers{}
	for i, t := range strings.Fields(traits) {
		all[string(rune('A'+i))] = server(t)
	}
	return voting.NewFederation(all)
}

func codes(letters string) []string { return strings.Split(letters, "") }

func letters(codes []string) string { return strings.Join(slices.Sorted(slices.Values(codes)), "") }

func TestAMajorityNeedsItsRelays(t *testing.T) {
	const office, always = 5 * 10 * 4, voting.QuartersInWeek
	for traits, want := range map[string]int{
		"- - o": always, "- o o": office, "n n or": office, "n n or r": always, "n r o": always, "n n -": always,
	} {
		if got := federation(traits).Majority(codes("ABC")); got != want {
			t.Errorf("%s: %d quarters, want %d", traits, got, want)
		}
	}
}

func TestTheNextChange(t *testing.T) {
	limit := func(s *situation) { s.ChosenIsLimit = true }
	unknown := func(s *situation) { s.HasUnknown = true }
	failed := func(s *situation) { s.Failed = codes("C") }
	for _, tt := range []struct {
		name, servers              string
		seats                      int
		voters, candidates, chosen string
		also                       func(*situation)
		want                       string
	}{
		{"one grows to five", "- - - - - -", 5, "A", "BCDEF", "", nil, "ABCDE"},
		{"one grows to three at any cost", "- o o", 5, "A", "BC", "", nil, "ABC"},
		{"two are never seated", "- -", 5, "A", "B", "", nil, ""},
		{"the same hours give five", "o o o o o", 5, "ABC", "DE", "", nil, "ABCDE"},
		{"five never shrink", "- - o o o", 5, "ABCDE", "", "", nil, ""},
		{"three that gain hours stay", "- - o o o", 5, "ABC", "DE", "", nil, ""},
		{"three that gain nothing without relays grow", "n n or or or", 5, "ABC", "DE", "", nil, "ABCDE"},
		{"a vacancy is filled", "- - o o o", 5, "ABCD", "E", "", nil, "ABCDE"},

		{"hours outweigh islands", "1 o2 o3 1", 3, "ABC", "D", "", nil, "ACD"},
		{"islands outweigh routers", "r1 1 2 n3", 3, "ABC", "D", "", nil, "BCD"},
		{"a direct member is preferred", "r n - -", 3, "ABC", "D", "", nil, "ACD"},
		{"but not at the cost of hours", "r n o o", 3, "ABC", "D", "", nil, ""},
		{"the first of two exchanges passes", "o o o - -", 3, "ABC", "DE", "", nil, "BCD"},
		{"equals stay", "- - - -", 3, "ABC", "D", "", nil, ""},
		{"an absent member is not seated", "- o o -", 3, "ABC", "", "", nil, ""},
		{"an exchange waits for the ledger", "- o o -", 3, "ABC", "D", "", func(s *situation) { s.MayExchange = false }, ""},
		{"and for a router to settle", "r n - -", 3, "ABC", "D", "", func(s *situation) { s.IsUnsettled = true }, ""},
		{"a failed voter is replaced by the best", "1 2 3 1 4", 3, "ABC", "DE", "", failed, "ABE"},

		{"the officers' voters stay", "- o o -", 3, "ABC", "D", "ABC", nil, ""},
		{"their number stays", "- - - - -", 5, "ABC", "DE", "ABC", limit, ""},
		{"unless they left nobody out", "- - - - -", 5, "ABC", "DE", "ABC", nil, "ABCDE"},
		{"their five come back", "- - o o o", 5, "ABC", "DE", "ABCDE", nil, "ABCDE"},
		{"their failed voter is replaced", "- - - -", 3, "ABC", "D", "ABC", failed, "ABD"},
		{"their restored voter fills its vacancy", "- - o -", 5, "AB", "DC", "ABC", limit, "ABC"},
		{"or takes its seat back", "- - o -", 5, "ABD", "C", "ABC", limit, "ABC"},

		{"an unknown member holds back growth with hours", "n n or or or", 5, "ABC", "DE", "", unknown, ""},
		{"and an exchange", "r1 1 2 n3", 3, "ABC", "D", "", unknown, ""},
		{"but not growth with members that stay on", "- - - - -", 5, "ABC", "DE", "", unknown, "ABCDE"},
	} {
		s := situation{
			Federation: federation(tt.servers), Seats: tt.seats, MayExchange: true,
			Voters: codes(tt.voters), Candidates: codes(tt.candidates), Chosen: codes(tt.chosen),
		}
		if tt.also != nil {
			tt.also(&s)
		}
		if got := letters(s.Next()); got != tt.want {
			t.Errorf("%s: %q, want %q", tt.name, got, tt.want)
		}
	}
}

// A country is a random federation whose hours and routers stay the same.
type country struct {
	situation
	servers servers
	off     map[string]week
	members []string
}

func randomCountry(random *rand.Rand) country {
	c := country{servers: servers{}, off: map[string]week{}}
	withHours, behindNAT, islands := random.Float64(), random.Float64()*0.7, 1+random.IntN(6)
	for i := range []int{3, 4, 5, 6, 7, 9, 12, 20, 41}[random.IntN(9)] {
		code, zone := string(rune('A'+i)), random.IntN(3)
		s := voting.Server{Island: string(rune('1' + random.IntN(islands))), NeedsRelay: i > 0 && random.Float64() < behindNAT}
		s.IsRelay = i == 0 || !s.NeedsRelay && random.IntN(5) > 0
		if random.Float64() < withHours {
			c.off[code] = offOutside(5+random.IntN(3), 6+random.IntN(3)-zone, 15+random.IntN(8)-zone)
		}
		s.Off = voting.TimesOf(c.off[code])
		c.servers[code] = s
	}
	c.members = slices.Sorted(maps.Keys(c.servers))
	random.Shuffle(len(c.members), func(i, j int) { c.members[i], c.members[j] = c.members[j], c.members[i] })
	c.Federation, c.Seats = voting.NewFederation(c.servers), 3+2*random.IntN(2)
	c.Voters = slices.Clone(c.members[:(min(1+2*random.IntN(3), c.Seats, len(c.members))-1)|1])
	if len(c.Voters) > 1 && random.IntN(5) == 0 {
		c.Chosen, c.ChosenIsLimit = slices.Clone(c.Voters), random.IntN(2) == 0
	}
	return c
}

// reachableAt shares no code with the score.
func (c country) reachableAt(quarter int) []string {
	isOff := func(code string) bool { return c.off[code][quarter%voting.QuartersInWeek] }
	hasRelay := slices.ContainsFunc(c.members, func(code string) bool { return c.servers[code].IsRelay && !isOff(code) })
	return slices.DeleteFunc(slices.Clone(c.members), func(code string) bool { return isOff(code) || c.servers[code].NeedsRelay && !hasRelay })
}

func outside(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(code string) bool { return slices.Contains(some, code) })
}

// faultOf says what is wrong with a change, or "".
func (c country) faultOf(next []string) string {
	gained, lost := outside(next, c.Voters), outside(c.Voters, next)
	switch {
	case len(next) < len(c.Voters), len(next)%2 == 0, len(next) > c.Seats, len(lost) > 1:
		return "the ledger would refuse it, or the voters become fewer"
	case len(outside(gained, c.Candidates)) > 0:
		return "it seats an absent member"
	case len(outside(c.Chosen, next)) > 0, c.ChosenIsLimit && len(next) > len(c.Chosen):
		return "it overrides the officers"
	case len(lost) > 0 && c.Score(next).Compare(c.Score(c.Voters)) <= 0:
		return "it does not raise the score"
	}
	return ""
}

// The first day is a Monday, so that every member is on for a part of it.
func TestVotersSettleOnTheFirstDay(t *testing.T) {
	long.Test(t)
	changes := 0
	for seed := range uint64(*federations) {
		random := rand.New(rand.NewPCG(seed, 0))
		c, changed, withMajority := randomCountry(random), -4, 0
		settled := map[string]bool{} // with these candidates, the present voters stay
		for q := range quartersInDay + voting.QuartersInWeek {
			reachable := c.reachableAt(q)
			if 2*len(outside(c.Voters, reachable)) > len(c.Voters) {
				continue
			}
			if q >= quartersInDay {
				withMajority++
			}
			random.Shuffle(len(c.Voters), func(i, j int) { c.Voters[i], c.Voters[j] = c.Voters[j], c.Voters[i] }) // as another leader would
			c.Candidates, c.MayExchange = outside(reachable, c.Voters), q >= changed+4
			present := letters(c.Candidates)
			if settled[present] {
				continue
			}
			next := c.Next()
			if next == nil {
				settled[present] = c.MayExchange
				continue
			}
			if fault := c.faultOf(next); fault != "" || q >= quartersInDay {
				t.Errorf("seed %d, day %d: %s become %s. %s", seed, 1+q/quartersInDay, letters(c.Voters), letters(next), fault)
			}
			c.Voters, changed = next, q
			clear(settled)
			changes++
		}
		if want := c.Majority(c.Voters); withMajority != want {
			t.Errorf("seed %d: a majority in %d quarters, and the score says %d", seed, withMajority, want)
		}
	}
	if t.Logf("%d changes in %d federations", changes, *federations); changes == 0 {
		t.Error("nothing was tried")
	}
}

func TestTheGrowthOfTheVotersIsForeseen(t *testing.T) {
	for name, tt := range map[string]struct {
		traits, candidates string
		qualified          int
		want               string // who is added, and after whom
	}{
		"two at a time":                {"- - - - -", "BCDE", 0, "BC after C, DE after E"},
		"an even number never votes":   {"- - - -", "BCD", 0, "BC after C"},
		"one alone stays out":          {"- -", "B", 0, ""},
		"those who qualify come first": {"- - - - -", "BCDE", 3, "BC after D, DE after E"},
		"five would cost hours":        {"- - o o o", "BCDE", 0, "BC after C"},
	} {
		s := situation{Federation: federation(tt.traits), Seats: 5, Voters: codes("A"), Candidates: codes(tt.candidates)}
		var got []string
		for _, step := range s.Growth(tt.qualified) {
			got = append(got, letters(step.Added)+" after "+s.Candidates[step.After])
		}
		if strings.Join(got, ", ") != tt.want {
			t.Errorf("%s: %q, want %q", name, got, tt.want)
		}
	}
}
