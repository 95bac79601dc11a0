package integration_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// slowDisk makes each write of a balai's ledger take long enough for a warning, and not for a critical fault.
func slowDisk(b *nodetest.Balai) {
	b.At("wal.append", func() { virtual.Sleep(700 * time.Millisecond) })
}

// A playedFault is a time in which a balai really was out of order.
type playedFault struct {
	balai       string
	from, until time.Time
}

// checkNoFalseFault reads the history of every running node. Each critical entry about a balai must overlap a played fault of it.
func checkNoFalseFault(t *testing.T, c *nodetest.Cluster, since time.Time, played []playedFault) {
	t.Helper()
	for _, watcher := range c.Balai {
		if !watcher.Alive() {
			continue
		}
		for _, e := range historyOf(watcher, since) {
			isCritical := e.Balai != "" && slices.Contains([]string{"fault", "outage", "partition"}, e.Kind)
			wasPlayed := slices.ContainsFunc(played, func(f playedFault) bool {
				return f.balai == e.Balai && e.Start.Before(f.until) && cmp.Or(e.End, time.Now()).After(f.from)
			})
			if isCritical && !wasPlayed {
				t.Errorf("%s records a critical entry for a balai that was well: %+v", watcher.Code, e)
			}
		}
	}
}

func historyOf(watcher *nodetest.Balai, since time.Time) (all []client.HealthEvent) {
	first := "/watch/events?from=" + since.UTC().Format(time.RFC3339)
	for path := first; ; {
		var page client.Page[client.HealthEvent]
		watcher.Must("admin", http.MethodGet, path, nil, &page)
		all = append(all, page.Items...)
		if page.Next == "" {
			return all
		}
		path = fmt.Sprintf("%s&cursor=%s", first, page.Next)
	}
}

// criticalAt returns the balai that one node shows as critical.
func criticalAt(watcher *nodetest.Balai) (codes []string) {
	var all struct {
		Balais []struct{ Balai, Condition string }
	}
	watcher.Must("admin", http.MethodGet, "/watch", nil, &all)
	for _, b := range all.Balais {
		if b.Condition == "critical" {
			codes = append(codes, b.Balai)
		}
	}
	return codes
}

// Three of five voters lose their power again and again, while the two others have slow disks. MAJORITIES and SEED choose
// other runs.
func TestLostMajoritiesLeaveNoFalseFaultInAnyHistory(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	rounds, _ := strconv.Atoi(cmp.Or(os.Getenv("MAJORITIES"), "5"))
	seed, _ := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)
	virtual.Test(t, func(t *testing.T) {
		random := rand.New(rand.NewPCG(seed, 145))
		lost := []string{"MGL", "BTR", "BKS"}
		c := nodetest.Start(t, nil, slices.Concat([]string{"SRK", "GWA"}, lost)...)
		survivors := c.Balai[:2]
		for _, b := range survivors {
			slowDisk(b)
		}
		given(c, c.Of("MGL"), c.Of("BTR"), c.Of("MGL").Open("Paimin", nil).ID)
		c.WaitFor("the warning", func() bool { return survivors[0].Checkup().Has("disk.slow") })
		began := time.Now()
		var played []playedFault
		for range rounds {
			from := time.Now()
			c.Kill(lost...)
			virtual.Sleep(time.Duration(100+random.IntN(200)) * time.Second)
			for _, b := range survivors {
				if critical := criticalAt(b); !slices.Equal(slices.Sorted(slices.Values(critical)), slices.Sorted(slices.Values(lost))) {
					t.Errorf("without a majority %s shows %v as critical", b.Code, critical)
				}
			}
			for _, code := range lost {
				c.Of(code).Start()
				played = append(played, playedFault{code, from, time.Now()})
			}
			virtual.Sleep(time.Duration(150+random.IntN(120)) * time.Second)
		}
		checkNoFalseFault(t, c, began, played)
	})
}

// timeUntilWell fills the disk of a balai that has used up the statements that it may make in a row. It returns the
// simulated time for which another node shows it as critical after the disk has room again.
func timeUntilWell(c *nodetest.Cluster, watcher, ill *nodetest.Balai) time.Duration {
	for change := range 14 {
		hours := client.ServerHours{Days: []int{1, 2, 3, 4, 5, 6, 7}, From: "00:00", Until: fmt.Sprintf("23:%02d", 40+change)}
		ill.Must("admin", http.MethodPut, "/node/plan/hours", hours, nil)
		virtual.Sleep(6 * time.Second)
	}
	ill.Must("admin", http.MethodPut, "/node/plan/hours", client.ServerHours{}, nil)
	isCritical := func() bool { return slices.Contains(criticalAt(watcher), ill.Code) }
	ill.SetDiskFull(true)
	c.WaitFor(watcher.Code+" to hear of the fault", isCritical)
	ill.SetDiskFull(false)
	mended := time.Now()
	c.WaitFor(watcher.Code+" to hear of its end", func() bool { return !isCritical() })
	return time.Since(mended)
}

func TestARecoveredBalaiIsSoonWellAtTheOthers(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 3, nil, "SRK", "MGL", "GWA")
		if took := timeUntilWell(c, c.Of("SRK"), c.Of("GWA")); took > 30*time.Second {
			t.Errorf("GWA stayed critical at SRK for %v of simulated time", took)
		}
	})
}
