package upgrade_test

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/upgrade"
	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

// A night is the clock and the ledger of a balai that installs releases from 01:00.
type night struct {
	now      atomic.Pointer[time.Time]
	isNeeded atomic.Bool // the ledger cannot spare the node
	officers string
}

var arrival = time.Date(2027, 2, 1, 10, 0, 0, 0, time.UTC)

func (f *federation) newNight() *night {
	n := &night{officers: f.council.Fingerprint()}
	n.now.Store(&arrival)
	return n
}

func (n *night) attach(c *upgrade.Config) {
	c.Night = upgrade.Night{
		Choice:   func() (upgrade.NightChoice, bool) { return upgrade.NightChoice{Hour: 1, Officers: n.officers}, true },
		Pace:     upgrade.RealPace,
		Now:      func() time.Time { return *n.now.Load() },
		Voters:   func() []domain.BalaiCode { return nil },
		CanSpare: func() bool { return !n.isNeeded.Load() },
	}
}

func (f *federation) buildInSeries(n, series int) built {
	r := f.build(n)
	r.text += fmt.Sprintf("also series %d\n", series)
	return r
}

func (b *balai) awaitNight(want health.NightState) {
	b.f.t.Helper()
	wait.For(b.f.t, "the state "+string(want), func() bool {
		all, err := b.Known()
		return err == nil && all.Night != nil && all.Night.State == want
	})
}

func TestAReleaseIsDueAfterItsNoticeAlsoAcrossARestart(t *testing.T) {
	f := newFederation(t)
	n := f.newNight()
	b := f.start("SRK", n.attach)
	r := f.buildInSeries(1, upgrade.Series)
	b.awaitNight(health.NightIdle)
	b.release(r, 1, 2)
	b.awaitNight(health.NightNotice)

	stored, err := os.ReadFile(filepath.Join(b.cfg.Dir, "releases", "dates.json"))
	f.must(err)
	golden, err := os.ReadFile("testdata/dates-1.json")
	f.must(err)
	if want := strings.Replace(strings.TrimSpace(string(golden)), "CHECKSUM", upgrade.Checksum([]byte(r.text)), 1); string(stored) != want {
		t.Errorf("it stores %s, want %s", stored, want)
	}

	n.now.Store(new(arrival.Add(39 * time.Hour))) // 01:00
	b.stop()
	b = f.start("SRK", n.attach, func(c *upgrade.Config) { c.Dir = b.cfg.Dir })
	b.awaitNight(health.NightNotice)
	n.now.Store(new(arrival.Add(49 * time.Hour)))
	b.awaitNight(health.NightAwaitsTurn)
	n.isNeeded.Store(true)
	n.now.Store(new(arrival.Add(63 * time.Hour)))
	b.awaitNight(health.NightAwaitsMajority)
	n.isNeeded.Store(false)
	b.awaitNight(health.NightDue)
	f.must(b.say(3, withdraws, r))
	b.awaitNight(health.NightIdle)
}

func TestSomeReleasesAreLeftToTheAdmin(t *testing.T) {
	f := newFederation(t)
	b := f.start("SRK", f.newNight().attach)
	b.release(f.build(1), 1, 2)
	b.awaitNight(health.NightByHand)
	b.release(f.buildInSeries(2, upgrade.Series+1), 1, 2)
	b.awaitNight(health.NightByHand)
	f.elect(1, 2, 4)
	b.release(f.buildInSeries(3, upgrade.Series), 1, 4)
	b.awaitNight(health.NightNewOfficers)
}

// A new format without a new series would be installed at night, where nobody can undo its migration.
func TestAChangedFormatBeginsANewSeries(t *testing.T) {
	const root = "../../.."
	declaration := regexp.MustCompile(`(?m)^(?:const |\t)(\w*[fF]ormat[A-Za-z]*)(?: Format)? += (\d+)\b`)
	found := map[string]string{}
	for _, folder := range []string{"node", "replication", "federation"} {
		err := filepath.WalkDir(filepath.Join(root, folder), func(path string, _ fs.DirEntry, err error) error {
			isProduct := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") && !strings.HasSuffix(path, "_templ.go")
			if err != nil || !isProduct {
				return err
			}
			source, err := os.ReadFile(path)
			for _, match := range declaration.FindAllSubmatch(source, -1) {
				found[filepath.Base(filepath.Dir(path))+"."+string(match[1])] = string(match[2])
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	page, err := os.ReadFile(root + "/deploy/guide/reference/formats.md")
	if err != nil {
		t.Fatal(err)
	}
	_, upgrades, _ := strings.Cut(string(page), "## Upgrades of stored data")
	found["upgrades of stored data"] = fmt.Sprint(len(regexp.MustCompile(`(?m)^\| \d+ \| `).FindAllString(upgrades, -1)))
	got, _ := json.MarshalIndent(found, "", "  ")
	want, _ := os.ReadFile(fmt.Sprintf("testdata/series-%d.json", upgrade.Series))
	if string(got) != strings.TrimSpace(string(want)) {
		t.Errorf("the formats are not those of series %d. If that series is released, raise upgrade.Series. Then save this in testdata:\n%s",
			upgrade.Series, got)
	}
}
