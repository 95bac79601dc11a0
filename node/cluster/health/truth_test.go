package health_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

func TestTheEndOfACriticalFaultIsStatedAtOnce(t *testing.T) {
	at := statementsOfADay(t, func(f *health.Facts, minute int) {
		f.Backup.Failed = minute < 100 && minute%4 < 2 // this uses up the statements for changes
		f.Disk.Full = minute >= 110 && minute < 115
	})
	if !slices.Contains(at, 111) || !slices.Contains(at, 115) {
		t.Errorf("a disk that is full from minute 110 to 115 is stated at %v", at)
	}
	at = statementsOfADay(t, func(f *health.Facts, minute int) { f.Disk.Full = minute%4 < 2 })
	if len(at) > 160 {
		t.Errorf("a critical fault that comes and goes all day is stated %d times", len(at))
	}
}

func TestOtherServersMakeNoWarningCritical(t *testing.T) {
	for name, spoil := range map[string]func(*health.Facts){
		"the majority is lost":            func(f *health.Facts) { hush(f, "MGL", "BKS", "GWA"); f.Group.Reachable = 2 },
		"it is back, and has not elected": func(*health.Facts) {},
	} {
		f := well()
		f.Group.Leader, f.Disk.WriteP99 = "", time.Second
		spoil(&f)
		c, _ := lasting(t, f, 10*time.Minute)
		slow, _ := domain.First(c.Findings, func(a health.Finding) bool { return a.Code == "disk.slow" })
		if slow.Severity != health.Mild || len(slow.Explains) > 0 {
			t.Errorf("%s: the slow disk is %q, and explains %v", name, slow.Severity, slow.Explains)
		}
		if c.Worst() != health.Grave {
			t.Errorf("%s: nothing is critical among %v", name, c.Codes())
		}
	}
}

func TestARestartKeepsTheAgeOfAFault(t *testing.T) {
	for name, tt := range map[string]struct {
		code      string
		off, late time.Duration // how long the server is off, and how long it then takes to find the fault
		keepsAge  bool
	}{
		"a silent voter":                {"voter.silent", 20 * time.Second, 0, true},
		"short memory, found late":      {"memory.low", 20 * time.Second, time.Minute, true},
		"a full disk, after a night":    {"disk.full", 14 * time.Hour, time.Minute, true},
		"a silent voter, after a night": {"voter.silent", 14 * time.Hour, 0, false},
		"a fault that ended meanwhile":  {"disk.full", 20 * time.Second, time.Hour, false},
	} {
		examine := func(h *health.History, at time.Time, isFaulty bool) health.Checkup {
			f := well()
			f.Now = at
			if isFaulty {
				faulty[tt.code](&f)
			}
			return h.Examine(f)
		}
		var before health.History
		stopped := noon.Add(18 * time.Minute)
		examine(&before, noon, true)
		examine(&before, stopped, true)

		after := &health.History{Evidence: before.Evidence, LastRan: stopped}
		started := stopped.Add(tt.off)
		examine(after, started, tt.late == 0)
		examine(after, started.Add(tt.late), true)
		c := examine(after, started.Add(tt.late+10*time.Minute), true)
		found, isFound := domain.First(c.Findings, func(a health.Finding) bool { return a.Code == tt.code })
		if !isFound || found.Since.Equal(noon) != tt.keepsAge {
			t.Errorf("%s: found %v, since %v", name, isFound, found.Since)
		}
	}
}

func TestAnUnattendedUpgradeIsAnnouncedOrExplained(t *testing.T) {
	for state, want := range map[health.NightState]string{
		health.NightNotice: "release.night", health.NightAwaitsTurn: "release.night",
		health.NightByHand: "release.waiting", health.NightNewOfficers: "release.waiting",
	} {
		f := ready()
		f.Release = &health.Release{Fetched: "2.0", Waits: true, Night: state}
		reminders := new(health.History).Examine(f).Reminders
		if len(reminders) != 1 || reminders[0].Code != want {
			t.Fatalf("%s: %+v", state, reminders)
		}
		told(t, reminders[0])
	}
}

func TestTheLedgerCanSpareAVoterOnlyWithAMajorityLeft(t *testing.T) {
	for name, tt := range map[string]struct {
		silent             []domain.BalaiCode
		votes, isLed, want bool
	}{
		"one other voter is off": {[]domain.BalaiCode{"BKS"}, true, true, true},
		"two other voters are":   {[]domain.BalaiCode{"BKS", "GWA"}, true, true, false},
		"this node has no vote":  {[]domain.BalaiCode{"BKS", "GWA"}, false, true, true},
		"no leader answers":      {[]domain.BalaiCode{"LMP"}, false, false, false},
	} {
		f := well()
		hush(&f, tt.silent...)
		f.Group.Votes = tt.votes
		if !tt.isLed {
			f.Group.Leader = ""
		}
		if got := f.CanSpareThisNode(); got != tt.want {
			t.Errorf("%s: %v", name, got)
		}
	}
	f := well()
	hush(&f, "BKS")
	f.Group.Votes, f.Peers[2].Said = true, &health.Statement{At: noon, Shutdown: &health.Shutdown{}}
	if f.CanSpareThisNode() {
		t.Error("a voter that has just said that it stops still counts")
	}
}
