package integration_test

import (
	"cmp"
	"net/http"
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestThreeOutagesInHalfAnHourAreThreeEntries(t *testing.T) {
	long.ProofOnly(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "BKS", "TMG", "BTR")
		srk := c.Of("SRK")
		cutPower := func(span time.Duration, codes ...string) {
			for _, code := range codes {
				c.Kill(code)
			}
			virtual.Sleep(span)
			for _, code := range codes {
				c.Of(code).Start()
			}
			for _, code := range codes {
				awaitHealthEvent(c, srk, code, health.CausePower)
			}
			virtual.Sleep(time.Minute)
		}
		virtual.Sleep(time.Minute)
		cutPower(11*time.Minute, "MGL")
		c.Cut("SRK")
		virtual.Sleep(7 * time.Minute)
		c.Heal("SRK")
		awaitHealthEvent(c, srk, "SRK", health.CauseNetwork)
		virtual.Sleep(time.Minute)
		cutPower(4*time.Minute, "BKS", "TMG", "BTR")

		var page domain.Page[health.HealthEvent]
		srk.Must("admin", http.MethodGet, "/watch/events?group=cause", nil, &page)
		var got []string
		for _, e := range page.Items {
			if e.Balai != "" && (e.Kind == health.EventOutage || e.Kind == health.EventPartition) {
				got = append(got, cmp.Or(e.Balais, string(e.Balai))+" "+string(e.Cause))
			}
		}
		if want := []string{"BKS, BTR, TMG power", "SRK network", "MGL power"}; !slices.Equal(got, want) {
			t.Errorf("the history has %q: %+v", got, page.Items)
		}
		c.Check()
	})
}
