package integration_test

import (
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// shortSilence stands for the time after which a member is reported as silent.
const shortSilence = 35 * time.Second

// impatient makes a node report faults at once.
func impatient(cfg *datadir.Config) {
	cfg.Tuning.Patience, cfg.Tuning.Silence = time.Millisecond, shortSilence
}

// findingOf returns what a node finds under a code about a balai, or about itself.
func findingOf(c health.Checkup, code string, about domain.BalaiCode) (health.Finding, bool) {
	i := slices.IndexFunc(c.Findings, func(a health.Finding) bool { return a.Code == code && a.Balai == about })
	if i < 0 {
		return health.Finding{}, false
	}
	return c.Findings[i], true
}

func contactOf(c health.Checkup, code domain.BalaiCode) health.Contact {
	if i := slices.IndexFunc(c.Balais, func(b health.Contact) bool { return b.Balai == code }); i >= 0 {
		return c.Balais[i]
	}
	return health.Contact{}
}

// waitShown waits until a page of a node has all these words.
func waitShown(t *testing.T, c *nodetest.Cluster, b *nodetest.Balai, path string, words ...string) {
	t.Helper()
	c.WaitFor(b.Code+path+" to show "+strings.Join(words, ", "), func() bool {
		page := ""
		if path == "/metrics" {
			page = string(b.Metrics())
		} else {
			page = adminPage(t, b, path)
		}
		return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(page, w) })
	})
}

func TestAGraveFindingIsKnownToTheOthers(t *testing.T) {
	virtual.Test(t, testAGraveFindingIsKnownToTheOthers)
}

func testAGraveFindingIsKnownToTheOthers(t *testing.T) {
	var full atomic.Bool
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		impatient(cfg)
		sick := filepath.Base(cfg.Dir) == "MGL"
		cfg.Tuning.System.Room = func(string) (free, total uint64, _ error) {
			if sick && full.Load() {
				return 0, 100e9, nil
			}
			return 50e9, 100e9, nil
		}
	}, "SRK", "MGL")
	srk := c.Of("SRK")
	const metric = `serasi_peer_finding{balai="MGL",code="disk.full"} 1`

	full.Store(true)
	c.WaitFor("SRK to know of the disk", func() bool {
		found := srk.Checkup()
		return slices.Contains(found.Titles(), "MGL reports “The disk is full: nothing is written”") && contactOf(found, "MGL").Lamp != health.Healthy
	})
	title := domain.Indonesian.Words("The disk is full: nothing is written")
	waitShown(t, c, srk, "/pantau", "<p>Server Antasena mengalami gangguan", title)
	waitShown(t, c, srk, "/pantau/MGL", title)
	waitShown(t, c, srk, "/metrics", metric)

	full.Store(false)
	c.WaitFor("MGL to be well again at SRK", func() bool {
		found := srk.Checkup()
		return !found.Has("peer.ill") && contactOf(found, "MGL").Lamp == health.Healthy && !strings.Contains(string(srk.Metrics()), metric)
	})
}

// A node that nobody can dial is ill at all others while nobody carries for it, and well,
// and said to be carried, as soon as somebody does.
func TestWhoCannotBeReachedIsIllUntilItIsCarried(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testWhoCannotBeReachedIsIllUntilItIsCarried)
}

func testWhoCannotBeReachedIsIllUntilItIsCarried(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) { impatient(cfg); cfg.NoCarry = true }, "SRK", "MGL", "GWA", "BKS")
	srk, bks := c.Of("SRK"), c.Of("BKS")
	bks.Stop()
	bks.Adjust(func(cfg *datadir.Config) { cfg.RefuseDials = true })
	bks.Start()
	for _, b := range c.Balai[:3] {
		c.WaitFor(b.Code+" to find BKS ill", func() bool {
			found := b.Checkup()
			_, reported := findingOf(found, "peer.ill", "BKS")
			seen := contactOf(found, "BKS")
			return reported && found.Has("peer.torn") && seen.Astray && seen.Lamp != health.Healthy
		})
	}
	c.WaitFor("the leader's dials to fail", func() bool { return c.Leader().Checkup().Has("peer.unreached") })
	c.WaitFor("advice that names the router", func() bool {
		a, _ := findingOf(bks.Checkup(), "address.lost", "")
		return strings.Contains(a.Step, "at the router") && a.Command == ""
	})

	srk.Stop()
	srk.Adjust(func(cfg *datadir.Config) { cfg.NoCarry = false })
	srk.Start()
	for _, b := range c.Balai[:3] {
		c.WaitFor(b.Code+" to find BKS carried and well", func() bool {
			seen := contactOf(b.Checkup(), "BKS")
			return seen.Lamp == health.Healthy && seen.WayIn != nil && slices.Equal(seen.WayIn.Relays, []domain.BalaiCode{"SRK"})
		})
	}
	c.WaitFor("BKS to say how it is reached", func() bool {
		s, err := bks.Status()
		return err == nil && strings.HasSuffix(s.Reached, " SRK.") && !bks.Checkup().Has("address.lost")
	})
	waitShown(t, c, bks, "/pantau/BKS", "jadi dijangkau lewat", "Semuanya bergantung pada", "Prof. Dr. Soeharso")
	waitShown(t, c, srk, "/pantau", "Lewat Prof. Dr. Soeharso")
	waitShown(t, c, srk, "/pantau/SRK", "Diteruskan untuk balai lain")
	metrics, relayed := string(srk.Metrics()), `serasi_carried_bytes_total{balai="BKS"} `
	if !strings.Contains(metrics, relayed) || strings.Contains(metrics, relayed+"0") {
		t.Error("the carrier counts no bytes")
	}

	c.Cut("BKS")
	c.WaitFor("advice that names the line, and not the router", func() bool {
		found := bks.Checkup()
		return found.Has("wan.cut") && !found.Has("address.lost")
	})
	c.Heal("BKS")

	srk.Stop()
	srk.Adjust(func(cfg *datadir.Config) { cfg.CarryPerDay = 1 })
	srk.Start()
	c.WaitFor("the carrier to say that a day is spent", func() bool { return srk.Checkup().Has("carry.spent") })
}

func TestALeaderThatTakesNothingIsGrave(t *testing.T) {
	virtual.Test(t, testALeaderThatTakesNothingIsGrave)
}

func testALeaderThatTakesNothingIsGrave(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) { impatient(cfg); cfg.NoCarry = true }, "SRK", "MGL")
	mgl := c.Of("MGL")
	file := mgl.Open("Tidak Dijawab", nil)
	c.CutOneWay("MGL", "SRK")
	h := mgl.Offer(file.ID, "SRK", nil)
	c.WaitFor("MGL to say that the leader takes nothing", func() bool {
		a, _ := findingOf(mgl.Checkup(), "group.unanswered", "SRK")
		return a.Severity == health.Grave
	})
	c.Heal("MGL")
	mgl.WaitStage(h.ID, "offered")
	c.WaitFor("MGL to say so no more", func() bool { return !mgl.Checkup().Has("group.unanswered") })
}

// Nothing is tuned here, so the log has the delay with the shipped timings.
func TestIllnessSpreadsAtTheCountrysPace(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.Test(t, testIllnessSpreadsAtTheCountrysPace)
}

func testIllnessSpreadsAtTheCountrysPace(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.NoCarry = true }, "SRK", "MGL", "GWA", "BKS")
	others := c.Balai[:3]
	allSee := func(well bool) func() bool {
		return func() bool {
			return !slices.ContainsFunc(others, func(b *nodetest.Balai) bool {
				found := b.Checkup()
				return (contactOf(found, "BKS").Lamp == health.Healthy) != well || !well && !contactOf(found, "BKS").Astray
			})
		}
	}
	c.Leader()
	c.WaitFor("BKS to be well", allSee(true))
	c.Shut("BKS")
	shut := time.Now()
	c.Of("SRK").Offer(c.Of("SRK").Open("Paimin", nil).ID, "MGL", nil) // for BKS to miss
	c.WaitFor("all others to find that BKS does not follow", allSee(false))
	t.Logf("after %.0f s all others show that a balai which they still hear does not follow the ledger", time.Since(shut).Seconds())
}
