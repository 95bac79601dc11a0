package health_test

import (
	"testing"
	"time"

	"serasi/node/cluster/health"
)

func TestAFailedReleaseIsNotRecommended(t *testing.T) {
	for title, release := range map[string]health.Release{
		"The upgrade of this node failed":                        {Fetched: "v2", Waits: true, Failures: 1, Failed: "v2"},
		"The new version of the program failed at another balai": {Fetched: "v2", Waits: true, Failures: 1},
		"A new version of the program has arrived":               {Fetched: "v3", Waits: true, Failed: "v2"},
	} {
		f := well()
		f.Release = &release
		due := new(health.History).Examine(f).Reminders
		if len(due) != 1 || due[0].Title != title {
			t.Fatalf("want %q: %+v", title, due)
		}
		told(t, due[0])
	}
}

func TestAFailedUpgradeIsInTheHistoryOfEveryBalai(t *testing.T) {
	l := newLookout()
	l.pass(5*time.Minute, func(f *health.Facts) { f.Release = &health.Release{Failed: "v2", FailedAt: noon} })
	l.expectEvents(t, "SRK upgrade-failed  0")
	other := newLookout()
	other.pass(5*time.Minute, func(f *health.Facts) { f.Peers[4].Said.Events = l.Events.ToState("SRK") })
	other.expectEvents(t, "LMP upgrade-failed  0")
}
