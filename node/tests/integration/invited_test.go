package integration_test

import (
	"errors"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// SRK carries for MGL, which invites. SRK goes by its own ledger, and MGL by whether it is carried.
func TestARelayTakesOnlyAGoodInvitation(t *testing.T) {
	virtual.Test(t, testARelayTakesOnlyAGoodInvitation)
}

func testARelayTakesOnlyAGoodInvitation(t *testing.T) {
	c := nodetest.Start(t, behindRouters("MGL"), "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	waitCarriedBy(c, mgl, "MGL", "SRK")
	invite := func() (client.Invitation, error) {
		return mgl.As("admin").Invite(t.Context(), client.InviteInput{Code: "GWA", Hours: 1})
	}
	made, err := invite()
	if err != nil {
		t.Fatal(err)
	}
	good, err := rpc.ParseInvitation(made.Text)
	if err != nil || len(good.Relays) != 1 || good.Relays[0].Code != "SRK" {
		t.Fatalf("the invitation names %v: %v", good.Relays, err)
	}
	srk.WaitLevel()
	ask := func(inv rpc.Invitation) error {
		self, err := link.NewIdentity(inv.Code, nil)
		if err != nil {
			t.Fatal(err)
		}
		return errOf(rpc.Newcomer{Self: self, Invitation: inv, Network: virtual.Host(t)}.Progress(t.Context()))
	}
	if err := ask(good); !errors.Is(err, rpc.Forbidden) || errors.Is(err, rpc.ErrSilent) { // MGL's own answer: nothing is filed yet
		t.Errorf("with the invitation: %v", err)
	}
	unknown, anothers := good, good
	unknown.Seed, anothers.Code = rpc.NewSeed(), "BTR"
	for name, inv := range map[string]rpc.Invitation{"that nobody made": unknown, "for another balai": anothers} {
		if err := ask(inv); !errors.Is(err, link.ErrNotInvited) {
			t.Errorf("with an invitation %s: %v", name, err)
		}
	}
	for _, b := range c.Balai {
		b.SetClock(62 * time.Minute)
	}
	c.WaitFor("the invitation to expire at the carrier", func() bool { return errors.Is(ask(good), link.ErrNotInvited) })

	srk.StopCarrying()
	c.WaitFor("MGL to be stranded", func() bool { return len(mgl.Member("MGL").Relays) == 0 })
	if _, err := invite(); err == nil || !strings.Contains(err.Error(), "invite at another balai") {
		t.Errorf("a balai that nobody reaches invites: %v", err)
	}
}

// Nobody dials MGL, and its only way out is the proxy of its settings.
func TestABalaiDialsThroughTheProxyOfItsSettings(t *testing.T) {
	virtual.Test(t, testABalaiDialsThroughTheProxyOfItsSettings)
}

func testABalaiDialsThroughTheProxyOfItsSettings(t *testing.T) {
	only := nodetest.FreePort(t)
	proxy := virtual.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		far, err := virtual.Dial(t, only)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer far.Close()
		if near, _, err := http.NewResponseController(w).Hijack(); err == nil {
			defer near.Close()
			_, _ = io.WriteString(near, "HTTP/1.0 200 Connection established\r\n\r\n")
			go func() { _, _ = io.Copy(far, near); _ = far.Close() }()
			_, _ = io.Copy(near, far)
		}
	}))
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		if cfg.RefuseDials = filepath.Base(cfg.Dir) == "MGL"; cfg.RefuseDials {
			cfg.DialProxy = proxy
		} else {
			cfg.Listen = only
		}
	}, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	mgl.Stop()
	c.CutOneWay("MGL", "SRK")
	mgl.Start()
	handOver(srk, mgl, srk.Open("Paimin", nil).ID)
}

func TestAMemberWithoutCasesIsInNoDirectory(t *testing.T) {
	virtual.Test(t, testAMemberWithoutCasesIsInNoDirectory)
}

func testAMemberWithoutCasesIsInNoDirectory(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.NoCases = filepath.Base(cfg.Dir) == "SEWA" }, "SRK", "MGL", "SEWA")
	srk := c.Of("SRK")
	c.WaitFor("SRK to hear what SEWA is", func() bool { return srk.Member("SEWA").NoCases })
	for _, b := range []*nodetest.Balai{srk, c.Of("SEWA")} {
		page, err := b.As("head").Directory(t.Context(), client.DirectoryQuery{})
		listed := func(code string) bool {
			return slices.ContainsFunc(page.Items, func(l client.ListedBalai) bool { return l.Profile.Code == code && l.Connected })
		}
		if err != nil || listed("SEWA") || !listed("MGL") {
			t.Errorf("%s lists %+v: %v", b.Code, page.Items, err)
		}
	}
	advice, err := srk.As("head").Advice(t.Context(), string(srk.Open("Paimin", nil).ID))
	if err != nil || len(advice.Choices) == 0 || slices.ContainsFunc(advice.Choices, func(c client.Choice) bool { return c.Code == "SEWA" }) {
		t.Errorf("the advice is %+v: %v", advice.Choices, err)
	}
}

func TestABalaiSaysHourlyThatNothingHasChanged(t *testing.T) {
	virtual.Test(t, testABalaiSaysHourlyThatNothingHasChanged)
}

func testABalaiSaysHourlyThatNothingHasChanged(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	// Neither is chosen by its role: the leap of the clocks can cost the leader its lead.
	listener, other := c.Of("SRK"), c.Of("MGL")
	saidSince := func(code domain.BalaiCode, since time.Time) func() bool {
		return func() bool {
			return slices.ContainsFunc(listener.Checkup().Balais, func(b health.Contact) bool {
				return b.Balai == code && b.Said != nil && len(b.Said.Grave) == 0 && b.Said.At.After(since)
			})
		}
	}
	c.WaitFor("its first statement", saidSince(domain.BalaiCode(other.Code), time.Time{}))
	hour := time.Now().Add(time.Hour)
	for _, b := range c.Balai {
		b.SetClock(61 * time.Minute)
	}
	c.WaitFor("the same an hour later", saidSince(domain.BalaiCode(other.Code), hour))
}
