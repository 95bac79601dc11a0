package integration_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/upgrade"
	"serasi/node/cluster/upgrade/upgradetest"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestEveryBalaiSeesHowFarAReleaseHasCome(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testEveryBalaiSeesHowFarAReleaseHasCome)
}

func testEveryBalaiSeesHowFarAReleaseHasCome(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	made := time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC)
	text, deb := upgradetest.Release(t, "v2", made, make([]byte, 300_000))
	srk.SignRelease(text, false)
	if err := srk.As("admin").HandInPackage(t.Context(), client.PackagePiece{Package: upgrade.Checksum(deb), Data: deb}); err != nil {
		t.Fatal(err)
	}
	stated := func(what string, want client.Release) {
		t.Helper()
		c.WaitFor("SRK to hear that MGL "+what, func() bool {
			w, err := srk.As("admin").Watch(t.Context())
			return err == nil && slices.ContainsFunc(w.Balais, func(b client.Watched) bool {
				return b.Balai == "MGL" && b.Vitals != nil && b.Vitals.Release != nil && *b.Vitals.Release == want
			})
		})
	}
	told := func(code string) bool {
		h, err := mgl.As("admin").Health(t.Context())
		return err == nil && slices.ContainsFunc(append(h.Ailments, h.Reminders...), func(a client.Ailment) bool { return a.Code == code })
	}
	stated("has fetched it", client.Release{Fetched: "v2", Waits: true})
	if !told("release.waiting") {
		t.Error("nobody at MGL is reminded")
	}
	mgl.Stop()
	mgl.Adjust(func(cfg *datadir.Config) { cfg.Version, cfg.Made = "v2", made })
	mgl.Start()
	stated("runs it", client.Release{Fetched: "v2", Running: "v2"})
	srk.SignRelease(text, true)
	stated("runs what was withdrawn", client.Release{Withdrawn: true})
	if !told("release.withdrawn") || told("release.waiting") {
		t.Error("MGL is not told of the withdrawal alone")
	}
	c.Check()
}
