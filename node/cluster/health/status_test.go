package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

func leaderMissesLMP(f *health.Facts) {
	f.Peers[0].Said.Term, f.Peers[0].Said.Astray = f.Group.Term, []domain.BalaiCode{"LMP"}
}

func lmpIsOff(f *health.Facts) {
	leaderMissesLMP(f)
	hush(f, "LMP")
}

func (l *lookout) criticalEvents() (kinds []health.EventKind) {
	for _, e := range l.Select(health.EventQuery{TimeSpan: health.TimeSpan{Until: l.now}}) {
		if e.Severity() == health.Grave {
			kinds = append(kinds, e.Kind)
		}
	}
	return kinds
}

func TestWhatIsLeftOverFromAnOutageIsNoSecondFault(t *testing.T) {
	for name, leftOver := range map[string]func(*health.Facts){
		"the leader has not reached it yet":  leaderMissesLMP,
		"it still states that it is cut off": func(f *health.Facts) { f.Peers[4].Said.Grave = says("quorum.lost", "", "a").Grave },
	} {
		l := newLookout()
		l.pass(time.Minute, nil)
		l.pass(4*time.Minute, lmpIsOff)
		if w := l.pass(time.Minute, leftOver); len(w.Those(health.Ill)) > 0 {
			t.Errorf("%s: %s", name, w.Title)
		}
		l.pass(time.Minute, nil)
		if got := l.criticalEvents(); !slices.Equal(got, []health.EventKind{health.EventOutage}) {
			t.Errorf("%s: the history has %v", name, got)
		}
	}
}

func TestABriefFaultAfterAnOutageIsNotRecorded(t *testing.T) {
	l := newLookout()
	l.pass(time.Minute, nil)
	l.pass(4*time.Minute, lmpIsOff)
	l.pass(30*time.Second, diskOfLMP)
	l.pass(time.Minute, nil)
	if got := l.criticalEvents(); !slices.Equal(got, []health.EventKind{health.EventOutage}) {
		t.Errorf("the history has %v", got)
	}
}

func TestAServerThatReturnsAndNeverFollowsIsUnhealthy(t *testing.T) {
	l := newLookout()
	l.pass(time.Minute, nil)
	l.pass(4*time.Minute, lmpIsOff)
	if b, _ := l.pass(2*time.Minute, leaderMissesLMP).Of("LMP"); b.Finds("peer.torn") != health.Grave {
		t.Errorf("after two minutes it is %s", b.Condition)
	}
	l.pass(time.Minute, lmpIsOff)
	if b, _ := l.pass(30*time.Second, leaderMissesLMP).Of("LMP"); b.Finds("peer.torn") != health.Grave {
		t.Errorf("when it is heard once more it is %s", b.Condition)
	}
}

func TestAServerThatStayedOnIsNotBlamedForALostMajority(t *testing.T) {
	statesTheLoss := func(f *health.Facts) { f.Peers[4].Said.Grave = says("quorum.lost", "", "a").Grave }
	l := newLookout()
	l.pass(3*time.Minute, func(f *health.Facts) {
		faulty["quorum.lost"](f)
		statesTheLoss(f)
	})
	electing := func(f *health.Facts) {
		f.Group.Leader = ""
		statesTheLoss(f)
	}
	if w := l.pass(15*time.Second, electing); len(w.Those(health.Ill)) > 0 {
		t.Errorf("during the election: %s", w.Title)
	}
	if w := l.pass(30*time.Second, statesTheLoss); len(w.Those(health.Ill)) > 0 {
		t.Error(w.Title)
	}
	if b, _ := l.pass(2*time.Minute, statesTheLoss).Of("LMP"); b.Condition != health.Ill {
		t.Errorf("it alone still finds no majority, and is %s", b.Condition)
	}
}

func TestADiskWithoutInodesIsFull(t *testing.T) {
	for free, want := range map[uint64][]string{0: {"disk.full"}, 5000: {"disk.low"}, 500_000: {}} {
		f := well()
		f.Disk.FreeInodes, f.Disk.Inodes, f.Backup.Failed = free, 1e6, free == 0
		c, _ := lasting(t, f, time.Hour)
		if !slices.Equal(c.Codes(), want) || f.Ready() != (free > 0) {
			t.Errorf("with %d inodes: %v, ready %v", free, c.Codes(), f.Ready())
		}
		for _, a := range c.Findings {
			told(t, a)
			if !strings.Contains(a.Evidence, "inodes") {
				t.Errorf("with %d inodes the evidence is %q", free, a.Evidence)
			}
		}
	}
}

func TestWithoutARecoveryKeyTheFirstStepIsToMakeOne(t *testing.T) {
	there := well()
	there.Backup.Age, there.Backup.Proven, there.Backup.Keyed = -1, -1, false
	c, said := lasting(t, there, time.Hour)
	if a := c.Findings[0]; a.Code != "backup.old" || a.Command != "serasi setup" {
		t.Errorf("doctor says %+v", a)
	}
	b, _ := newLookout().pass(time.Minute, func(f *health.Facts) { f.Peers[4].Said = said }).Of("LMP")
	if len(b.Findings) != 1 || !strings.Contains(b.Findings[0].Step, "recovery key") {
		t.Errorf("another balai says %+v", b.Findings)
	}
}

func TestABalaiThatHasLeftIsCheckedOnlyForItself(t *testing.T) {
	f := ready()
	f.Left, f.Group, f.Peers, f.Address = noon.Add(-time.Hour), nil, nil, nil
	f.Work.SealKey, f.Backup.Keeping = 100*24*time.Hour, keptBy()
	c, _ := lasting(t, f, time.Hour)
	if len(c.Findings)+len(c.Unready()) > 0 || !f.Ready() || c.In(domain.Indonesian).Title != "Balai ini sudah keluar dari federasi" {
		t.Errorf("%s: %v, open %v", c.Title, c.Codes(), c.Unready())
	}
	f.Disk.Full = true
	if c, _ = lasting(t, f, time.Hour); !slices.Equal(c.Codes(), []string{"disk.full"}) {
		t.Errorf("with a full disk: %v", c.Codes())
	}
}

func TestANodeThatIsNotReadySaysWhyAtOnce(t *testing.T) {
	for code, spoil := range faulty {
		f := well()
		spoil(&f)
		if f.Stranded != nil || f.Ready() {
			continue
		}
		if why := f.WhyUnready(); domain.Indonesian.Words(why) == why {
			t.Errorf("%s: %q has no translation", code, why)
		}
	}
}
