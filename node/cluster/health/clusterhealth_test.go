package health_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

const aDay = 24 * time.Hour

// A lookout is a node in the wide profile that looks at the others while time passes.
type lookout struct {
	health.Watcher
	history health.History
	now     time.Time
	trusted bool
	alarms  []string // what has changed of Lasting: "+MGL", "-MGL"
	ill     map[domain.BalaiCode]bool
}

func newLookout() *lookout {
	return &lookout{now: noon, trusted: true, ill: map[domain.BalaiCode]bool{}}
}

// pass looks every half minute for d. All say that they are well, unless spoil changes that.
func (l *lookout) pass(d time.Duration, spoil func(*health.Facts)) health.ClusterHealth {
	for end := l.now.Add(d); l.now.Before(end); l.now = l.now.Add(30 * time.Second) {
		f := ready()
		f.Local, f.Now = false, l.now
		for i := range f.Peers {
			f.Peers[i].Said = &health.Statement{At: l.now, Vitals: &health.Vitals{Version: "1.0", Backup: &health.StatedBackup{Made: noon}}}
			f.Peers[i].Said.Ready, f.Peers[i].Said.Watches = new(true), watchesSRK
		}
		if spoil != nil {
			spoil(&f)
		}
		l.RecallAbsences(f)
		l.Look(f, l.history.Examine(f), l.trusted)
		for code, ill := range l.Lasting() {
			if ill != l.ill[code] {
				l.alarms, l.ill[code] = append(l.alarms, map[bool]string{true: "+", false: "-"}[ill]+string(code)), ill
			}
		}
	}
	return l.Watch().Completed(nil, nil)
}

func (l *lookout) daysOf(code domain.BalaiCode) string {
	b, _ := l.Watch().Of(code)
	return strings.TrimLeft(b.Days, "-")
}

func diskOfLMP(f *health.Facts) {
	f.Peers[4].Said.Grave = []health.StatedFinding{{Code: "disk.full", Title: "The disk is full: nothing is written"}}
}

func TestTheConditionOfABalai(t *testing.T) {
	for name, tt := range map[string]struct {
		spoil func(*health.Facts)
		is    health.Condition
		title string
	}{
		"well":           {nil, health.Well, "All 6 balai are well"},
		"says it is ill": {diskOfLMP, health.Ill, "The server of LMP has a critical fault"},
		"silent":         {func(f *health.Facts) { hush(f, "LMP") }, health.Ill, "The server of LMP does not answer"},
		"two are silent": {func(f *health.Facts) { hush(f, "LMP", "BKS") }, health.Ill, "The servers of BKS and LMP do not answer"},
		"just gone": {func(f *health.Facts) {
			f.Peers[4].Alive, f.Peers[4].Ledger, f.Peers[4].Gossip = false, -1, time.Minute
		}, health.Ill, "The server of LMP does not answer"},
		"an older one":    {func(f *health.Facts) { f.Peers[4].Said = nil }, health.Unstated, "No fault is known, but not every balai says how it is"},
		"never backed up": {func(f *health.Facts) { f.Peers[4].Said.Vitals.Backup.Made = time.Time{} }, health.Ailing, "The server of LMP has something to fix"},
		"keeps no cases":  {func(f *health.Facts) { f.Peers[4].Said.Vitals.Backup = nil }, health.Well, "All 6 balai are well"},
		"astray": {func(f *health.Facts) {
			f.Peers[0].Said.Term, f.Peers[0].Said.Astray = f.Group.Term, []domain.BalaiCode{"LMP"}
		}, health.Ill, "The server of LMP has a critical fault"},
		"blamed by another": {func(f *health.Facts) { f.Peers[1].Said.Grave = says("peer.odd", "LMP", "a").Grave }, health.Well, "All 6 balai are well"},
		"a check of a later program": {func(f *health.Facts) {
			f.Peers[4].Said.Mild = []health.StatedFinding{{Code: "moon.full", Title: "a"}}
		}, health.Ailing, "The server of LMP has something to fix"},
		"all find the majority lost": {func(f *health.Facts) {
			faulty["quorum.lost"](f)
			f.Peers[4].Said.Grave = says("quorum.lost", "", "a").Grave
		}, health.Well, "The majority of the voters is lost"},
		"this node is cut off": {faulty["wan.cut"], health.Unheard, "This node hears no other balai"},
	} {
		w := newLookout().pass(time.Minute, tt.spoil)
		b, _ := w.Of("LMP")
		if b.Condition != tt.is || w.Title != tt.title || w.In(domain.Indonesian).Title == w.Title {
			t.Errorf("%s: LMP is %s: %q", name, b.Condition, w.In(domain.Indonesian).Title)
		}
		if len(b.Findings) > 0 && (b.Findings[0].Step == "" || w.Balais[0].Condition != tt.is) {
			t.Errorf("%s: no step, or not the first: %+v", name, w.Balais[0])
		}
	}
}

func TestANewNodeWithoutABackupIsNotWell(t *testing.T) {
	w := newLookout().pass(time.Minute, func(f *health.Facts) { f.Backup = &health.Backup{Age: -1, Proven: -1, Lived: time.Minute} })
	if here := w.Balais[0]; here.Balai != "SRK" || here.Finds("backup.") != health.Mild || here.Findings[0].Page != "/cadangan" {
		t.Errorf("%+v", here)
	}
}

func TestAnIllnessThatComesAndGoesIsOne(t *testing.T) {
	l := newLookout()
	l.pass(15*time.Minute, nil)
	l.pass(time.Minute, diskOfLMP) // as long as a restart
	l.pass(15*time.Minute, nil)
	if len(l.alarms) > 0 || l.daysOf("LMP") != "." {
		t.Fatalf("after a blink: %v, %s", l.alarms, l.daysOf("LMP"))
	}
	for range 30 {
		l.pass(time.Minute, diskOfLMP)
		l.pass(4*time.Minute, nil)
	}
	l.pass(10*time.Minute, nil)
	if !slices.Equal(l.alarms, []string{"+LMP", "-LMP"}) || l.daysOf("LMP") != "G" {
		t.Fatalf("%v, %s", l.alarms, l.daysOf("LMP"))
	}
	for range 20 {
		l.pass(5*time.Minute, diskOfLMP)
		l.pass(15*time.Minute, nil)
	}
	if len(l.alarms) != 3 {
		t.Errorf("with a relapse every 20 minutes: %v", l.alarms)
	}
}

// The others fall silent one by one, the voters first, and come back so.
func TestAnOutageOfTheOwnLineIsOneIllness(t *testing.T) {
	l := newLookout()
	l.pass(15*time.Minute, nil)
	cut := l.now
	l.pass(time.Hour, func(f *health.Facts) {
		f.Group.Leader, f.Group.Reachable = "", 1
		for i := range f.Peers {
			quiet := f.Now.Sub(cut)
			f.Peers[i].Ledger, f.Peers[i].Gossip, f.Peers[i].Alive = quiet, quiet, quiet < time.Minute
		}
	})
	l.pass(6*time.Minute, func(f *health.Facts) { hush(f, "LMP", "KDR") })
	l.pass(time.Hour, nil)
	if !slices.Equal(l.alarms, []string{"+line", "-line"}) || l.daysOf("SRK")+l.daysOf("LMP") != "G." {
		t.Errorf("%v; days %s here, %s at LMP", l.alarms, l.daysOf("SRK"), l.daysOf("LMP"))
	}
	l.pass(5*time.Minute, func(f *health.Facts) { hush(f, "LMP") })
	if !l.ill["LMP"] {
		t.Error("silence does not count again")
	}
}

func TestDaysOfAbsenceAreLearntFromTheOthers(t *testing.T) {
	l := newLookout()
	l.pass(5*time.Minute, diskOfLMP)
	l.now = l.now.Add(4 * aDay)
	states := func(days string, wrong time.Duration) func(*health.Facts) {
		return func(f *health.Facts) {
			s := f.Peers[4].Said
			s.Days, s.At, s.Vitals.Clock = days, s.At.Add(wrong), new(int64(wrong.Seconds()))
		}
	}
	for _, step := range []struct {
		what, days string
		wrong      time.Duration
		want       string
	}{
		{"with a clock that is behind", "GGGGG", -2 * aDay, "G---."},
		{"with a clock that is ahead", "GGGGG", 2 * aDay, "G---."},
		{"with a good word for the day on which it was seen ill", "..m-.", 0, "G.m-."},
		{"restored, and without a past", ".", 0, "G.m-."},
	} {
		if l.pass(time.Minute, states(step.days, step.wrong)); l.daysOf("LMP") != step.want {
			t.Errorf("%s: %s", step.what, l.daysOf("LMP"))
		}
	}
}

func TestAWrongClockHereSpoilsNoDays(t *testing.T) {
	l := newLookout()
	l.pass(time.Minute, nil)
	for _, wrong := range []time.Duration{400 * aDay, 2 * aDay, -aDay, -20000 * aDay} {
		l.now, l.trusted = noon.Add(wrong), false
		l.pass(5*time.Minute, func(f *health.Facts) { diskOfLMP(f); f.Clock.Known = false })
	}
	l.now = noon.Add(50 * aDay)
	l.pass(time.Minute, func(f *health.Facts) { f.Clock.Ahead = 49 * aDay }) // the voters tell the day
	l.now, l.trusted = noon.Add(aDay), true
	l.pass(time.Minute, nil)
	l.now = noon.Add(2 * aDay)
	if l.pass(time.Minute, nil); l.daysOf("LMP") != "..." {
		t.Errorf("%s", l.daysOf("LMP"))
	}
}

func TestNinetyDaysAreKept(t *testing.T) {
	l := newLookout()
	for n := range 100 {
		l.now = noon.Add(time.Duration(n) * aDay)
		if n != 50 {
			l.pass(30*time.Second, nil)
		}
	}
	body, changed := l.SaveDays()
	again := newLookout()
	if err := json.Unmarshal(body, &again.Days); err != nil || !changed {
		t.Fatal(err, changed)
	}
	again.now = l.now
	again.pass(time.Minute, nil)
	want := strings.Repeat(".", 40) + "-" + strings.Repeat(".", 49)
	if _, changed := again.SaveDays(); changed || again.daysOf("LMP") != want || again.OwnDays(l.now) != want || len(body) > 1000 {
		t.Errorf("after a restart: %s, of %d bytes; changed %v", again.daysOf("LMP"), len(body), changed)
	}
}

func FuzzDays(f *testing.F) {
	f.Add(`{"v":1,"latest":"2026-11-22","balai":{"LMP":{"2026-11-22":"Gm.","2026-11-10":"-x\u0000"}}}`)
	f.Fuzz(func(t *testing.T, body string) {
		l := newLookout()
		if json.Unmarshal([]byte(body), &l.Days) != nil {
			return
		}
		if b, _ := l.pass(time.Minute, nil).Of("LMP"); len(b.Days) != health.DaysKept || strings.Trim(b.Days, "-.mG") != "" {
			t.Errorf("%q", b.Days)
		}
	})
}

// Nothing is tuned here. A node looks every five seconds, so half a minute is left for the statement to spread.
func TestAFaultIsStatedInNinetySeconds(t *testing.T) {
	for _, code := range []string{"disk.low", "disk.full", "backup.failed", "clock.off"} {
		var there health.History
		var teller health.Teller
		var said health.Statement
		for s := time.Duration(0); s <= 90*time.Second; s += 5 * time.Second {
			f := well()
			if f.Local, f.Now = false, noon.Add(s); s > 0 {
				faulty[code](&f)
			}
			if now := there.Statement(f, there.Examine(f)); teller.Due(f, now) {
				teller.Told(f, now)
				said = now
			}
		}
		w := newLookout().pass(30*time.Second, func(f *health.Facts) { f.Peers[4].Said = &said })
		if b := w.Balais[0]; b.Balai != "LMP" || b.Finds(code) == "" {
			t.Errorf("%s is not known: %+v", code, b)
		}
	}
}

func TestAMissingBackupKeepsItsBeginning(t *testing.T) {
	l := newLookout()
	l.pass(time.Hour, nil)
	began := l.now
	lacksBackup := func(f *health.Facts) { f.Peers[4].Said.Vitals.Backup.Made = time.Time{} }
	expect := func(when string, w health.ClusterHealth) {
		t.Helper()
		if len(w.Incidents) != 1 || !w.Incidents[0].Since.Equal(began) {
			t.Errorf("%s, it should have begun at %v: %+v", when, began, w.Incidents)
		}
	}
	expect("after an hour", l.pass(time.Hour, lacksBackup))
	l.pass(time.Hour, func(f *health.Facts) { hush(f, "LMP") })
	expect("after an outage", l.pass(time.Minute, lacksBackup))
	expect("once the balai states it", l.pass(time.Minute, func(f *health.Facts) {
		lacksBackup(f)
		f.Peers[4].Said.Mild = []health.StatedFinding{{Code: "backup.old", Title: "There is no backup", Since: f.Now.Add(-time.Second)}}
	}))
}
