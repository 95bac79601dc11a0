package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The codes name provinces: 33 is on Java, and 73 on Sulawesi.
func TestRelaysAndBackupPeersLeaveTheIsland(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testLeavingTheIsland)
}

func testLeavingTheIsland(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		nodetest.WithBackupPeers(cfg)
		behindRouters("P33C")(cfg)
	}, "P33A", "P33B", "P33C")
	first, carried := c.Of("P33A"), c.Of("P33C")
	near := []domain.BalaiCode{"P33A", "P33B"}
	waitCarriedBy(c, first, "P33C", near...)
	carried.Backup()
	carried.WaitKept()
	carried.Must("head", http.MethodPut, "/keepers", health.BackupPeerChoice{Chosen: near}, nil)

	c.Join("P73A")
	virtual.Sleep(11 * time.Minute)
	c.WaitFor("a relay on the other island", func() bool { return slices.Contains(first.Member("P33C").Relays, "P73A") })
	c.WaitFor("the warning about the head's choice", func() bool { return carried.Checkup().Has("keeper.island") })
	if page := pageOf(t, carried, "head", "/titipan"); !strings.Contains(page, "pulau") {
		t.Errorf("the head is not warned: %s", page)
	}

	carried.Must("head", http.MethodPut, "/keepers", health.BackupPeerChoice{}, nil)
	awaitFarPeer(c, carried, island{codes: []string{"P33A", "P33B"}})
	c.WaitFor("the warning to end", func() bool { return !carried.Checkup().Has("keeper.island") })
}
