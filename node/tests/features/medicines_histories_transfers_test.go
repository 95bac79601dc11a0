package features_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"serasi/node/domain/care/medchart/chartcheck"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

var transfers = flag.Int("transfers", 6, "how many random histories of a transfer to play")

const (
	peoplePerFederation = 20
	randomRounds        = 22
	closingRounds       = 8
	deliveryLimit       = 10 * time.Second
)

// Entries that the chart does not know.
const (
	noteEntry     chartcheck.Kind = "note"
	incidentEntry chartcheck.Kind = "incident"
)

var (
	substances = []string{"Fenitoin", "Glibenklamid", "Diazepam", "Metformin", "Amoksisilin"}
	zoneOffset = map[string]chartcheck.Minute{"TMG": 7 * chartcheck.Hour, "GWA": 8 * chartcheck.Hour}

	// outages are the servers that are off together. MGL, BTR and TMG vote.
	outages = [][]string{nil, nil, nil, {"TMG"}, {"GWA"}, {"MGL", "BTR"}, {"TMG", "MGL"}, {"GWA", "MGL", "BTR"}}
)

// TestCareFollowsInRandomTransfers gives each of many people a history of their own in one federation.
func TestCareFollowsInRandomTransfers(t *testing.T) {
	long.Test(t)
	people := *transfers
	for seed := 0; seed*peoplePerFederation < people; seed++ {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			virtual.TestAt(t, jan(2, 21, 0), func(t *testing.T) {
				playTransfers(t, uint64(seed), min(peoplePerFederation, people-seed*peoplePerFederation))
			})
		})
	}
}

// A country is a federation whose people each take one step in every round.
type country struct {
	*nodetest.Cluster
	*rand.Rand
	people []*traveller
	off    []string
	now    chartcheck.Minute
	tally  map[string]int
}

func playTransfers(t *testing.T, seed uint64, people int) {
	c := &country{Rand: rand.New(rand.NewPCG(seed, 0)), tally: map[string]int{}}
	c.Cluster = nodetest.StartWithSeats(t, 3, nil, "MGL", "BTR", "TMG", "GWA")
	ends := [2]resident{firstResident(t, c.Of("TMG")), firstResident(t, c.Of("GWA"))}
	c.nextMinute()
	for i := range people {
		c.people = append(c.people, c.newTraveller(i, ends[i%2], ends[1-i%2], rand.New(rand.NewPCG(seed, uint64(i+1)))))
	}
	for round := range randomRounds {
		c.round((*traveller).anyStep)
		switch {
		case round%8 == 7:
			c.skip(time.Duration(20+c.IntN(8*60)) * time.Minute)
		case c.IntN(2) == 0:
			c.switchOff(outages[c.IntN(len(outages))])
		}
	}
	c.switchOff(nil)
	for i := 0; i < closingRounds && slices.ContainsFunc(c.people, (*traveller).isUnderWay); i++ {
		c.round((*traveller).closingStep)
	}
	c.round(func(*traveller) {})
	for _, p := range c.people {
		p.checkEnd()
	}
	c.Check()
	t.Logf("%d histories: %v", people, c.tally)
}

// nextMinute waits for an odd minute. Doses are due at even ones, so the seconds of the clock decide nothing.
// Servers that have just started get at least a minute to find each other.
func (c *country) nextMinute() {
	c.now = (chartcheck.MinuteOf(time.Now()) + 2) | 1
	virtual.Sleep(time.Until(c.now.Time()))
}

func (c *country) round(step func(*traveller)) {
	c.nextMinute()
	for _, p := range c.people {
		p.wasSharing = p.isSharing()
		if !p.hasFailed {
			step(p)
		}
	}
	virtual.Sleep(time.Until(c.now.Time().Add(deliveryLimit)))
	for _, p := range c.people {
		p.checkBothEnds()
	}
}

func (c *country) switchOff(codes []string) {
	for _, b := range c.Balai {
		switch was, is := slices.Contains(c.off, b.Code), slices.Contains(codes, b.Code); {
		case is && !was:
			c.Kill(b.Code)
		case was && !is:
			b.Start()
		}
	}
	c.off = codes
	c.tally[fmt.Sprint("off ", codes)]++
}

// skip lets hours pass while all servers are off, because a running one costs processor time.
func (c *country) skip(d time.Duration) {
	before := c.off
	c.switchOff([]string{"MGL", "BTR", "TMG", "GWA"})
	virtual.Sleep(d)
	c.switchOff(before)
}
