// Package simyear simulates a year at one or more balai, for tests, benchmarks and the demo.
//
// Generate decides from a seed what happens to invented people. A Clerk enters that through the import and REST, a day
// at a time, with the delays and mistakes of real staff. Package truth counts what the reports must then say.
package simyear

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"serasi/node/server/bench/simyear/truth"
)

// A Size says how large one balai is. The scenarios that every year contains add about 30 people to the first balai.
type Size struct {
	Code       string
	Clients    int // in the register on the first day, and about as many on any later day
	Residents  int // those of them who have a bed
	Admissions int // in the year
	Workers    int // social workers, each with an account
	Staff      int // rows in the staff register
	Visitors   int // at the counter in the year
	ServiceGap int // mean days between two services to one person

	// Diligent staff assess and plan for everybody in time, and leave the forms as they are shipped.
	Diligent bool
	// Careless staff set up as the pilot page says, fill in no optional field, and refer only on paper.
	Careless bool
}

// Small returns three balai whose year is short enough for every test run.
func Small() []Size {
	return []Size{
		{Code: "TMG", Clients: 24, Residents: 10, Admissions: 36, Workers: 3, Staff: 8, Visitors: 60, ServiceGap: 40},
		{Code: "KPG", Clients: 14, Residents: 6, Admissions: 12, Workers: 2, Staff: 4, Visitors: 10, ServiceGap: 40},
		{Code: "PLU", Clients: 10, Residents: 5, Admissions: 8, Workers: 1, Staff: 4, Visitors: 5, ServiceGap: 40, Careless: true},
	}
}

// Full returns three balai, of which the first is as large as the largest real one.
func Full() []Size {
	return []Size{
		{Code: "TMG", Clients: 600, Residents: 250, Admissions: 3900, Workers: 30, Staff: 136, Visitors: 1500, ServiceGap: 14},
		{Code: "KPG", Clients: 200, Residents: 80, Admissions: 600, Workers: 10, Staff: 60, Visitors: 400, ServiceGap: 20},
		{Code: "PLU", Clients: 100, Residents: 40, Admissions: 200, Workers: 5, Staff: 30, Visitors: 150, ServiceGap: 20, Careless: true},
	}
}

// A Year is what happened, and what staff will get wrong when they enter it.
type Year struct {
	truth.History
	Mistakes map[*truth.Episode]Mistake
	seed     uint64
	lifelong map[*truth.Balai]*truth.Episode // a client who never leaves
}

type generator struct {
	*Year
	random
	sizes map[*truth.Balai]Size
	names map[string][]string // unused ones, by sex

	nameRounds map[string]int
}

// Generate returns the same year for the same arguments. The period begins with a month and has at least twelve.
// With one balai there are no transfers.
func Generate(seed uint64, period truth.Period, sizes ...Size) *Year {
	g := &generator{
		Year:   &Year{History: truth.History{Period: period}, Mistakes: map[*truth.Episode]Mistake{}, seed: seed},
		random: newRandom(seed, 1),
		sizes:  map[*truth.Balai]Size{},
		names:  map[string][]string{},

		nameRounds: map[string]int{},
	}
	g.lifelong = map[*truth.Balai]*truth.Episode{}
	for _, size := range sizes {
		b := &truth.Balai{Code: size.Code, Workers: size.Workers, OwnQuestion: truth.Never}
		b.Careless, b.ReviewsPlans = size.Careless, size.Careless || size.Diligent
		if !size.Diligent && !size.Careless {
			b.OwnQuestion = period.First.Month(4).First
		}
		g.Balai = append(g.Balai, b)
		g.sizes[b] = size
	}
	for _, b := range g.Balai {
		g.fillRegister(b)
	}
	for _, b := range g.Balai {
		for range g.sizes[b].Admissions {
			g.live(g.admit(b, g.anyDay()))
		}
		g.fillOffice(b)
	}
	g.addScenarios()
	for _, b := range g.Balai {
		if b.Careless {
			g.addCarelessScenarios(b)
		}
		assignBeds(b, g.First)
	}
	if len(sizes) > 1 && !sizes[0].Diligent {
		g.addLaterEvents()
		g.addErasuresAfterCorrections()
	}
	return g.Year
}

func (g *generator) anyDay() truth.Day { return g.between(g.First, g.Last) }

// assignBeds gives the balai as many beds as its residents need. A bed stays empty until staff have surely entered the
// departure of the last person in it.
func assignBeds(b *truth.Balai, first truth.Day) {
	const spare = 1
	freeFrom := map[string][]truth.Day{}
	episodes := slices.Clone(b.Episodes)
	slices.SortStableFunc(episodes, func(x, y *truth.Episode) int { return cmp.Compare(x.Admitted, y.Admitted) })
	for _, e := range episodes {
		if !e.Resident {
			continue
		}
		e.Ward = e.Person.Sex
		if e.Person.AgeOn(max(e.Admitted, first)) < 18 {
			e.Ward += "A"
		}
		e.Bed = slices.IndexFunc(freeFrom[e.Ward], func(d truth.Day) bool { return d <= e.Admitted })
		if e.Bed < 0 {
			e.Bed = len(freeFrom[e.Ward])
			freeFrom[e.Ward] = append(freeFrom[e.Ward], 0)
		}
		freeFrom[e.Ward][e.Bed] = e.Left + maxDelay + 1
	}
	b.Beds = map[string]int{}
	for ward := range wardNames {
		b.Beds[ward] = len(freeFrom[ward]) + spare
	}
}

type random struct{ *rand.Rand }

func newRandom(seed, stream uint64) random { return random{rand.New(rand.NewPCG(seed, stream))} }

func (r random) oneIn(n int) bool { return r.IntN(n) == 0 }

// between includes both ends.
func (r random) between(first, last truth.Day) truth.Day {
	return first + truth.Day(r.IntN(int(last-first)+1))
}

func pick[T any](r random, from ...T) T { return from[r.IntN(len(from))] }
