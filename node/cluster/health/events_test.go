package health_test

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

func (l *lookout) events() []health.HealthEvent {
	return l.Events.Select(health.EventQuery{TimeSpan: health.TimeSpan{From: noon.Add(-aDay), Until: l.now}})
}

// expectEvents compares all recorded events as "balai kind cause minutes".
func (l *lookout) expectEvents(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for _, e := range l.events() {
		if e.Cause != health.CauseNoRecord {
			got = append(got, fmt.Sprint(e.Balai, " ", e.Kind, " ", e.Cause, " ", int(e.Duration(l.now).Minutes())))
		}
		if id, en := e.In(domain.Indonesian), e.In(domain.English); id.Title == en.Title || e.Cause != "" && id.Reason == en.Reason {
			t.Errorf("not in Indonesian: %+v", id)
		}
	}
	if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func goldenEvents(t testing.TB) []byte {
	t.Helper()
	body, err := os.ReadFile("testdata/events-1.json")
	if err != nil {
		t.Fatal(err)
	}
	return body
}

func TestTheHistoryGoesOnAfterAPowerCut(t *testing.T) {
	l := newLookout()
	if err := l.Events.Load(goldenEvents(t)); err != nil {
		t.Fatal(err)
	}
	l.pass(time.Minute, func(f *health.Facts) { f.Peers[4].Incarnation = 2 })
	always := []string{"SRK outage power 180", " unknown not-watching 180", "LMP upgrade  0", "LMP restore  0"}
	l.expectEvents(t, append(always, "LMP outage no-answer 60")...)
	if l.daysOf("SRK") != "G" {
		t.Errorf("the day of the power cut is %q", l.daysOf("SRK"))
	}
	l.pass(time.Minute, func(f *health.Facts) { // LMP knows the cause and the end, and can blame nobody else
		e := health.HealthEvent{Balai: "MGL", Kind: health.EventPartition, Cause: health.CauseNetwork}
		e.Start, e.End = noon.Add(-200*time.Minute), noon.Add(-2*time.Hour)
		f.Peers[4].Said.Events = []health.HealthEvent{e}
	})
	l.expectEvents(t, append(always, "LMP partition network 120")...)
}

func TestEventsHaveTheirCauseAndAreKeptForThirteenMonths(t *testing.T) {
	l := newLookout()
	l.pass(5*time.Minute, faulty["backup.failed"])
	l.pass(10*time.Minute, diskOfLMP)
	l.pass(4*time.Minute, faulty["quorum.lost"])
	l.pass(time.Minute, func(f *health.Facts) { f.Group.Leader = "BKS" })
	l.expectEvents(t, "SRK backup-failed backup.failed 5", "LMP fault disk.full 10", " no-majority voters 4", "BKS leader election 0")
	for _, days := range []int{-1, 1} {
		l.now = noon.AddDate(0, 13, days)
		l.pass(time.Minute, nil)
		if slices.ContainsFunc(l.events(), func(e health.HealthEvent) bool { return e.Kind == health.EventFault }) != (days < 0) {
			t.Errorf("%d days after 13 months: %v", days, l.events())
		}
	}
}

func FuzzEventLog(f *testing.F) {
	f.Add(goldenEvents(f))
	f.Add([]byte(`{"v":1,"events":[{"kind":"fault","start":"9999-12-31T23:00:00-05:00"},{"kind":"later","start":"2026-11-22T01:00:00Z"}]}`))
	f.Fuzz(func(t *testing.T, body []byte) {
		l := newLookout()
		_ = l.Events.Load(body) // a node goes on with what it gets
		l.pass(time.Minute, nil)
		if _, err := json.Marshal(l.events()); err != nil {
			t.Fatal(err)
		}
		for name, file := range l.Events.Changes() {
			if err := new(health.EventLog).Load(file); file != nil && err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	})
}
