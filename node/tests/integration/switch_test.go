package integration_test

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func switchTo(version int, without ...domain.BalaiCode) membership.Matter {
	return membership.Matter{Act: "switch", Terms: &membership.MotionTerms{Version: version, Without: without}}
}

func ledgerVersionAt(b *nodetest.Balai) int {
	var realm membership.Realm
	b.Must("admin", http.MethodGet, "/federation", nil, &realm)
	return realm.Version
}

func TestASwitchNamesWhoCannotFollow(t *testing.T) { virtual.Test(t, testASwitchNamesWhoCannotFollow) }

func testASwitchNamesWhoCannotFollow(t *testing.T) {
	programs := map[string]string{"SRK": "0.7+dev", "MGL": "fab82646", "GWA": "0.6+1a2b3c4d", "BKS": "0.6+48a2f042"}
	c := nodetest.StartWithSeats(t, 1, func(cfg *datadir.Config) {
		cfg.Version = programs[filepath.Base(cfg.Dir)]
		cfg.Tuning.LedgerVersion = 2
	}, "SRK", "MGL", "GWA", "BKS")
	srk := c.Of("SRK")
	isRefused := func(m membership.Matter, words string) bool {
		err := srk.Do("admin", http.MethodPost, "/motions", m, nil)
		return client.IsStatus(err, http.StatusConflict) && strings.Contains(err.Error(), words)
	}
	wantUnchecked := func(m membership.Matter, want ...domain.BalaiCode) {
		t.Helper()
		var motion membership.Motion
		srk.Must("admin", http.MethodPost, "/motions", m, &motion)
		if !slices.Equal(motion.Effect.Unchecked, want) {
			t.Errorf("version %d: unchecked are %v, want %v", m.Terms.Version, motion.Effect.Unchecked, want)
		}
	}

	c.WaitFor("the refusal to name release 0.3", func() bool { return isRefused(switchTo(4), "MGL (0.3+fab82646)") })
	if !isRefused(switchTo(4, "MGL"), "MGL") {
		t.Error("a balai that answers was taken for gone")
	}
	wantUnchecked(switchTo(3))
	c.DecideMatter(srk, switchTo(3))
	if !isRefused(switchTo(3), "3") {
		t.Error("the same switch is taken twice")
	}

	c.Of("MGL").Stop()
	srk.Stop() // it forgets the answers, and must learn MGL's release from the others
	srk.Start()
	c.WaitFor("the refusal for an absent member", func() bool { return isRefused(switchTo(5), "--without") })
	c.WaitFor("BKS to answer", func() bool {
		var motion membership.Motion
		srk.Must("admin", http.MethodPost, "/motions", switchTo(5, "MGL"), &motion)
		return !slices.Contains(motion.Effect.Unchecked, "BKS")
	})
	wantUnchecked(switchTo(5, "MGL"), "GWA", "MGL") // GWA's build may or may not know version 5
	c.DecideMatter(srk, switchTo(5, "MGL"))
	if got := ledgerVersionAt(srk); got != 5 {
		t.Errorf("version %d is in force", got)
	}
	c.Of("MGL").Start()
	c.Check()
}

func TestANewFederationNeedsNoSwitch(t *testing.T) { virtual.Test(t, testANewFederationNeedsNoSwitch) }

func testANewFederationNeedsNoSwitch(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	for _, version := range []int{3, 4, 5} {
		c.DecideMatter(srk, switchTo(version))
	}
	if got := ledgerVersionAt(srk); got != 5 {
		t.Errorf("version %d is in force", got)
	}
	for _, e := range srk.Events() {
		if e.Act == "switch" || e.Act == "approve" {
			t.Errorf("the ledger has %+v", e)
		}
	}
	c.Check()
}
