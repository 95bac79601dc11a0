package integration_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/server/monitor"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func watchAt(b *nodetest.Balai) (w health.ClusterHealth) {
	b.Must("admin", http.MethodGet, "/watch", nil, &w)
	return w
}

// disksThatFill gives every node a disk of which the one of a balai can be filled.
func disksThatFill(code string, free *atomic.Uint64) func(*datadir.Config) {
	free.Store(50e9)
	return func(cfg *datadir.Config) {
		sick := filepath.Base(cfg.Dir) == code
		cfg.Tuning.System.Room = func(string) (_, total uint64, _ error) {
			if sick {
				return free.Load(), 100e9, nil
			}
			return 50e9, 100e9, nil
		}
	}
}

// Nothing is tuned, and the log says how long the country would take.
func TestDiskBackupAndClockAreKnownAtEveryOtherNode(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.Test(t, testDiskBackupAndClockAreKnownAtEveryOtherNode)
}

func testDiskBackupAndClockAreKnownAtEveryOtherNode(t *testing.T) {
	var free atomic.Uint64
	c := nodetest.Start(t, disksThatFill("BKS", &free), "SRK", "MGL", "GWA", "BKS")
	bks, others, began := c.Of("BKS"), c.Balai[:3], time.Now()
	allKnow := func(what string, is func(health.MemberHealth) bool) {
		t.Helper()
		for _, b := range others {
			c.WaitFor(b.Code+" to know "+what, func() bool {
				seen, _ := watchAt(b).Of("BKS")
				return seen.Vitals != nil && is(seen)
			})
		}
		t.Logf("after %.0f s all others know %s", time.Since(began).Seconds(), what)
	}
	allKnow("that there is no backup", func(b health.MemberHealth) bool { return b.Condition == health.Ailing && b.Finds("backup.old") != "" })
	bks.Backup()

	folder := filepath.Join(bks.Dir, "backups")
	if err := errors.Join(os.RemoveAll(folder), os.WriteFile(folder, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	if bks.Do("admin", http.MethodPost, "/node/backups", nil, nil) == nil {
		t.Fatal("a backup succeeds without its folder")
	}
	free.Store(1e9)
	bks.SetClock(4 * time.Minute)
	began = time.Now()
	allKnow("that a backup failed", func(b health.MemberHealth) bool { return b.Finds("backup.failed") != "" })
	allKnow("that the disk fills", func(b health.MemberHealth) bool { return b.Finds("disk.low") == health.Grave && b.Vitals.Disk == 99 })
	allKnow("that the clock is wrong", func(b health.MemberHealth) bool {
		return b.Finds("clock.off") == health.Grave && b.Vitals.Clock != nil && *b.Vitals.Clock > 200
	})
	waitShown(t, c, c.Of("GWA"), "/metrics", `serasi_balai_disk_used_ratio{balai="BKS"} 0.99`, `serasi_balai_condition{balai="BKS",condition="critical"} 1`)

	free.Store(50e9)
	bks.SetClock(0)
	allKnow("that disk and clock are right again", func(b health.MemberHealth) bool { return b.Finds("clock.", "disk.", "backup.old") == "" })
	if err := os.Remove(folder); err != nil {
		t.Fatal(err)
	}
	c.Check()
}

func TestAWatcherIsToldOnceAndReadsNothingElse(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAWatcherIsToldOnceAndReadsNothingElse)
}

func testAWatcherIsToldOnceAndReadsNothingElse(t *testing.T) {
	calls := make(chan string, 100)
	gateway := virtual.Serve(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var call map[string]string
		if json.NewDecoder(r.Body).Decode(&call) == nil {
			calls <- call["text"]
		}
	}))
	var free atomic.Uint64
	disks := disksThatFill("MGL", &free)
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		disks(cfg)
		cfg.Alerts = alert.Settings{Gateway: gateway, SignIn: "https://balai.test"}
	}, "SRK", "MGL", "GWA")
	gwa := c.Of("GWA")
	gwa.Hire("pantau", staffing.Watcher, "read", "stepup")
	for _, path := range []string{"/node/status", "/health", "/members", "/directory", "/directory/own", "/colleagues", "/cases", "/ledger/events"} {
		if err := gwa.Do("pantau", http.MethodGet, path, nil, nil); !client.IsStatus(err, http.StatusForbidden) {
			t.Errorf("a watcher reads %s: %v", path, err)
		}
	}
	if page := pageOf(t, gwa, "pantau", "/"); !strings.Contains(page, "Server pemimpin") {
		t.Errorf("the first page of a watcher is another: %s", page)
	}
	var own, all access.Watching
	gwa.Must("admin", http.MethodGet, "/me/watching", nil, &own)
	gwa.Must("pantau", http.MethodGet, "/me/watching", nil, &all)
	if !all.All || own.All || !slices.Equal(own.Balai, []domain.BalaiCode{"GWA"}) {
		t.Errorf("at first the admin watches %v, and the watcher %v", own, all)
	}
	if err := gwa.Do("pantau", http.MethodPut, "/me/watching", access.Watching{Balai: []domain.BalaiCode{"MGK"}}, nil); !client.IsStatus(err, http.StatusUnprocessableEntity) {
		t.Errorf("a slip of the finger: %v", err)
	}
	gwa.Must("pantau", http.MethodPut, "/me/watching", access.Watching{Balai: []domain.BalaiCode{"MGL", "SRK"}}, nil)
	gwa.Must("pantau", http.MethodPut, "/me/alerts", access.AlertAddress{Phone: "+6280000000001"}, nil)
	expect := func(text string) {
		t.Helper()
		c.WaitFor(text, func() bool { return len(calls) > 0 })
		if got := <-calls; got != text+". Masuk di https://balai.test" {
			t.Fatalf("want %q, got %q", text, got)
		}
	}
	expect(trialCall)

	free.Store(0)
	expect("SERASI: gangguan kritis pada Sentra Antasena (disk penuh)")
	gwa.Stop()
	gwa.Start()
	c.WaitFor("GWA to know again", func() bool { return watchAt(gwa).Balais[0].Finds("disk.full") != "" })
	free.Store(50e9)
	expect("SERASI: Sentra Antasena sudah pulih")
	if days, err := os.ReadFile(filepath.Join(gwa.Dir, monitor.DaysFile)); err != nil || !strings.Contains(string(days), `G"`) {
		t.Errorf("the day is not kept: %s, %v", days, err)
	}

	c.Cut("GWA")
	expect("SERASI: gangguan kritis pada sambungan Sentra Gau Mabaji ke balai lain (jaringan terputus)")
	c.Heal("GWA")
	expect("SERASI: sambungan Sentra Gau Mabaji ke balai lain sudah pulih")
	c.Check()
}

// A third balai sees that an offer has not arrived, and nothing else of it.
func TestLateHandoffsAreSeenByAll(t *testing.T) { virtual.Test(t, testLateHandoffsAreSeenByAll) }

func testLateHandoffsAreSeenByAll(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, gwa := c.Of("SRK"), c.Of("GWA")
	c.Kill("MGL")
	offer := srk.Offer(srk.Open("Paimin", nil).ID, "MGL", nil)
	srk.WaitStage(offer.ID, "offered")
	if late := watchAt(gwa).Late; len(late) > 0 {
		t.Fatalf("late at once: %v", late)
	}
	gwa.SetClock(90 * time.Minute)
	c.WaitFor("GWA to find the offer late", func() bool { return len(watchAt(gwa).Late) == 1 })
	w := watchAt(gwa)
	told, _ := json.Marshal(w)
	mgl, _ := w.Of("MGL")
	if l := w.Late[0]; l.From != "SRK" || l.To != "MGL" || l.Why != health.Undelivered || mgl.Late != 1 || strings.Contains(string(told), string(offer.ID)) {
		t.Errorf("%s", told)
	}
	c.Of("MGL").Start()
	c.WaitFor("the offer to arrive", func() bool { return len(watchAt(gwa).Late) == 0 })
	gwa.SetClock(0)
	c.Check()
}
