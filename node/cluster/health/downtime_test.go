package health_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// wentOff is offSince with the statement that such a peer has left. A watcher that has started since never heard it.
func wentOff(since time.Time, clean bool, started time.Time, codes ...domain.BalaiCode) change {
	return func(f *health.Facts) {
		if f.Up = f.Now.Sub(started); f.Now.Before(since) {
			return
		}
		offSince(since, codes...)(f)
		for i := range f.Peers {
			p := &f.Peers[i]
			if !slices.Contains(codes, p.Code) {
				continue
			}
			if p.Said.At = since.Add(-time.Hour); clean {
				p.Said.At, p.Said.Shutdown = since, &health.Shutdown{}
			}
			if started.After(since) {
				p.Gossip = -1
			}
		}
	}
}

// restart keeps only what a node has on its disk.
func (l *lookout) restart(t *testing.T) {
	var events health.EventLog
	for _, body := range l.Events.Changes() {
		if err := events.Load(body); err != nil {
			t.Fatal(err)
		}
	}
	l.Watcher, l.history = health.Watcher{Events: events}, health.History{}
}

func (l *lookout) downtime(code domain.BalaiCode) (sum time.Duration) {
	for _, e := range l.Events.Select(health.EventQuery{TimeSpan: health.TimeSpan{From: noon, Until: l.now}}) {
		if e.Balai == code && e.Kind == health.EventOutage {
			sum += e.Duration(l.now)
		}
	}
	return sum
}

func TestLeavingEarlyOnFridayWakesNobody(t *testing.T) {
	l := newLookout()
	l.now = week(5, 16, 0)
	w := l.pass(6*time.Hour, func(f *health.Facts) {
		wentOff(week(5, 16, 20), true, noon, "GWA")(f)
		wentOff(week(5, 17, 0), true, noon, "MGL", "BKS")(f)
		if f.Now.After(week(5, 17, 0)) {
			f.Group.Leader, f.Group.Reachable, f.Group.Votes = "", 2, true
		}
	})
	if b, _ := w.Of("GWA"); len(l.alarms) > 0 || b.Condition != health.Off || l.downtime("GWA") != 40*time.Minute {
		t.Errorf("%v, %s, down for %v", l.alarms, b.Condition, l.downtime("GWA"))
	}
}

func TestACrashStaysACrashWhenItsWatcherRestarts(t *testing.T) {
	l, crash := newLookout(), week(1, 15, 0)
	l.now = week(1, 14, 50)
	l.pass(3*time.Hour, wentOff(crash, false, noon, "GWA"))
	l.restart(t)
	w := l.pass(time.Hour, wentOff(crash, false, l.now, "GWA"))
	b, _ := w.Of("GWA")
	if !slices.Equal(l.alarms, []string{"+GWA"}) || b.Condition != health.Ill || !l.Alarm("GWA").Since.Equal(crash) {
		t.Errorf("%v, %s, %+v", l.alarms, b.Condition, l.Alarm("GWA"))
	}
	if down := l.downtime("GWA"); down != 2*time.Hour {
		t.Errorf("it missed two of its hours, and counts as down for %v", down)
	}
}

func TestAServerThatNobodySawGoIsUnknown(t *testing.T) {
	for clean, want := range map[bool]health.Condition{false: health.Unheard, true: health.Off} {
		l := newLookout()
		l.now = week(1, 20, 0)
		if b, _ := l.pass(time.Hour, wentOff(week(1, 17, 0), clean, l.now, "GWA")).Of("GWA"); b.Condition != want || len(l.alarms) > 0 {
			t.Errorf("clean %t: %s, %v", clean, b.Condition, l.alarms)
		}
	}
}

func TestANightIsNoRecoveryOfTheLedger(t *testing.T) {
	l := newLookout()
	l.now = week(1, 15, 0)
	l.pass(4*time.Hour, func(f *health.Facts) {
		wentOff(week(1, 15, 0), false, noon, "GWA", "MGL", "BKS")(f)
		f.Group.Leader, f.Group.Reachable, f.Group.Votes = "", 2, true
	})
	if !l.Alarm(health.Federation).Ill || slices.Contains(l.alarms, "-federation") {
		t.Errorf("%v", l.alarms)
	}
}

// missedMinutes counts by the calendar, and shares nothing with the plan's own code.
func missedMinutes(from, until time.Time) (missed time.Duration) {
	for at := from; at.Before(until); at = at.Add(time.Minute) {
		local := at.Add(7 * time.Hour)
		isWorkday := local.Weekday() != time.Saturday && local.Weekday() != time.Sunday && local.Day() != 25
		if isWorkday && local.Hour() >= 7 && local.Hour() < 17 {
			missed += time.Minute
		}
	}
	return missed
}

func TestDowntimeIsTheMissedHoursHereAndThere(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 4))
	for range 12 {
		off := week([]int{1, 2, 5}[random.IntN(3)], 8, random.IntN(8*60+25))
		back, clean := week(1+random.IntN(2), 8, random.IntN(8*60)), random.IntN(2) == 0
		for !back.After(off.Add(time.Hour)) {
			back = back.AddDate(0, 0, 1)
		}
		there := newLookout()
		there.now = off.Add(-10 * time.Minute)
		there.pass(back.Sub(there.now), wentOff(off, clean, noon, "GWA"))

		here, withHours := newLookout(), func(f *health.Facts) { f.Plan = officeHours }
		here.now = off.Add(-10 * time.Minute)
		if here.pass(10*time.Minute, withHours); clean {
			here.Events.NoteShutdown()
		}
		here.restart(t)
		here.now = back
		here.pass(time.Minute, withHours)
		want := missedMinutes(off, back)
		if got, own := there.downtime("GWA"), here.downtime("SRK"); (got-want).Abs() > 5*time.Minute || (own-want).Abs() > 5*time.Minute {
			t.Errorf("off from %v to %v, clean %t: want %v; its watcher has %v, and itself %v", off, back, clean, want, got, own)
		}
	}
}
