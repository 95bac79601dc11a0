package integration_test

import (
	"net/http"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The first call to such a peer fails at once, because the reverted node does not know its relay yet.
func TestStartWaitsForBackupPeersBehindRouters(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testStartWaitsForBackupPeersBehindRouters)
}

func testStartWaitsForBackupPeersBehindRouters(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA", "PLU")
	r := &revertedBalai{Balai: c.Of("MGL"), t: t, c: c}
	peers := []string{"GWA", "PLU"}
	must(t, errOf(r.As("head").ChooseKeepers(t.Context(), client.KeeperChoice{Chosen: peers})))
	dismissed := r.Hire("dismissed", domain.Worker, "read")
	r.takeSnapshot()
	for _, code := range peers {
		peer := c.Of(code)
		peer.Stop()
		peer.Adjust(behindRouters(peers...))
		peer.Start()
		c.WaitFor(code+" to be relayed", func() bool { return r.Member(code).Carried })
	}
	r.Must("admin", http.MethodPatch, "/users/"+string(dismissed), nodetest.At{Version: 1, Body: map[string]bool{"disabled": true}}, nil)
	r.WaitKept()
	r.revert()
	refused(t, errOf(r.As("dismissed").Me(t.Context())), http.StatusUnauthorized, "")
}
