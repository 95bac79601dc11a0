package integration_test

import (
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// An address counts once another balai has reached the node there. A mistyped address changes
// nothing, and the node replaces an outdated one by itself.
func TestAddressIsTriedBeforeItCounts(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAddressIsTriedBeforeItCounts)
}

func testAddressIsTriedBeforeItCounts(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Listen = nodetest.FreePort(t) // on loopback, which has a second name
		cfg.Tuning.Patience = time.Millisecond
	}, "SRK", "MGL", "BKS")
	mgl := c.Of("MGL")
	nowhere := nodetest.FreePort(t)
	relocate := func(to string) error {
		return mgl.Do("admin", http.MethodPut, "/membership/address", map[string]any{"address": to}, nil)
	}
	address := func(from string) string {
		var list struct{ Items []membership.Member }
		if err := c.Of(from).Do("admin", http.MethodGet, "/members", nil, &list); err != nil {
			t.Log(err)
		}
		for _, m := range list.Items {
			if m.Code == "MGL" {
				return m.Address
			}
		}
		return ""
	}
	good := address("SRK")
	if err := relocate(nowhere); err == nil || !strings.Contains(err.Error(), "does not lead here") {
		t.Errorf("a mistyped address: %v", err)
	}
	if err := relocate(address("BKS")); err == nil { // control: nothing has changed
		t.Error("the address in force was taken for a new one")
	}
	_, port, err := net.SplitHostPort(good)
	if err != nil {
		t.Fatal(err)
	}
	other := net.JoinHostPort("localhost", port)
	if err := relocate(other); err != nil {
		t.Fatalf("an address that leads there: %v", err)
	}
	c.WaitFor("all to have the new address", func() bool { return address("SRK") == other && address("BKS") == other })

	// The node reports a wrong address in its settings, and keeps the one in force.
	mgl.Stop()
	mgl.Adjust(func(cfg *datadir.Config) { cfg.Advertise = nowhere })
	mgl.Start()
	c.WaitFor("the settings to be found wrong", func() bool { return slices.Contains(mgl.Checkup().Codes(), "address.refused") })
	if at := address("SRK"); at != other {
		t.Errorf("others dial %s, want %s", at, other)
	}

	// The node now listens where nobody would look for it, and is carried.
	mgl.Stop()
	mgl.Adjust(func(cfg *datadir.Config) { cfg.Listen = net.JoinHostPort("127.0.0.2", port) })
	mgl.Start()
	c.WaitFor("the node to be carried", func() bool { m := c.Of("SRK").Member("MGL"); return m.Carried && len(m.Relays) == 2 })

	// The machine moves while the node is off: the node finds its new address.
	mgl.Stop()
	moved := nodetest.FreePort(t)
	mgl.Adjust(func(cfg *datadir.Config) { cfg.Advertise, cfg.Listen = "", moved })
	mgl.Start()
	c.WaitFor("the others to know where it went", func() bool { return address("SRK") == moved && address("BKS") == moved })
	mgl.WaitLevel()
	c.WaitFor("the node to be dialled again", func() bool { return !c.Of("SRK").Member("MGL").Carried })
	if found := mgl.Checkup(); found.Has("address.lost") {
		t.Errorf("it is found, and says %v", found.Codes())
	}
}

// Each start and each hour tries the former address again. With the other relay off, only a relayed member can be asked.
func TestARelayKeepsItsNewAddressWhileTheOtherIsOff(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, func(cfg *datadir.Config) {
			cfg.Listen = nodetest.FreePort(t)
			behindRouters("GWA")(cfg)
		}, "SRK", "MGL", "GWA")
		srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
		moved := nodetest.FreePort(t)
		mgl.Stop()
		mgl.Adjust(func(cfg *datadir.Config) { cfg.Advertise, cfg.Listen = "", moved })
		mgl.Start()
		c.WaitFor("the new address", func() bool { return gwa.Member("MGL").Address == moved })
		srk.Stop()
		mgl.Stop()
		mgl.Start()
		virtual.Sleep(5 * time.Minute)
		if m, err := mgl.As("admin").Membership(t.Context()); err != nil || m.Advertise != moved {
			t.Fatalf("the relay announces %s, want %s: %v", m.Advertise, moved, err)
		}
		handOver(gwa, mgl, gwa.Open("Paimin", nil).ID)
		srk.Start()
		c.Check()
	})
}
