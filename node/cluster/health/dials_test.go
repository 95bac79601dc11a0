package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// stranded are the facts of a node whose every dial ends in one way.
func stranded(outcome health.DialOutcome) health.Facts {
	f := ready()
	faulty["wan.cut"](&f)
	f.Address.PeersFile = "/var/lib/serasi/addresses"
	for i := range f.Peers {
		f.Peers[i].Phone = "0271 111"
		f.Peers[i].Attempts = []health.DialAttempt{{Address: "203.0.113.7:7400", Outcome: outcome}}
	}
	return f
}

func TestAFindingSaysWhatEachDialMet(t *testing.T) {
	const file = "/var/lib/serasi/addresses"
	for outcome, advice := range map[health.DialOutcome]string{
		health.DialSilence: file, health.DialRefused: file, health.DialUnknownName: "DNS", health.DialNotTheMember: file,
		health.DialNoRoute: "IPv6", health.DialProxyFailed: "dial-proxy", health.DialHandshakeHung: "MTU",
		health.DialUnknownKey: "rejoin --invitation", health.DialKeyRefused: "serasi restore",
	} {
		f := stranded(outcome)
		c := new(health.History).Examine(f)
		a := c.Findings[0]
		told(t, a)
		if a.Code != "wan.cut" || len(a.Dials) != len(f.Peers) {
			t.Fatalf("%s: %+v", outcome, a)
		}
		if said := c.Title + c.NoMajority + a.Step; strings.Contains(said, "majority") {
			t.Errorf("a node that hears nobody says %q", said)
		}
		en, id := a.Dials[0], a.In(domain.Indonesian).Dials[0]
		if en.Address != "203.0.113.7:7400" || en.Phone == "" || !strings.Contains(en.Step, advice) {
			t.Errorf("%s: %+v", outcome, en)
		}
		if id.Words == en.Words || strings.Contains(id.Step, " the ") || !strings.Contains(id.Step, advice) {
			t.Errorf("%s in Indonesian: %+v", outcome, id)
		}
	}
}

func TestANodeThatMissedTheNewKeysIsToldSo(t *testing.T) {
	f := stranded(health.DialUnknownKey)
	f.Group.Applied = 450 * 24 * time.Hour
	c := new(health.History).Examine(f)
	if !slices.Equal(c.Codes(), []string{"member.out"}) {
		t.Fatalf("it finds %v", c.Codes())
	}
	told(t, c.Findings[0])
}

func TestReadinessAsksForOneStableAddress(t *testing.T) {
	for name, c := range map[string]struct {
		change change
		want   health.ItemState
	}{
		"only IP addresses":   {func(*health.Facts) {}, health.ItemTodo},
		"declared here":       {func(f *health.Facts) { f.Address.Fixed = true }, health.ItemOK},
		"declared by another": {func(f *health.Facts) { f.Peers[4].Said.FixedAddress = true }, health.ItemOK},
		"another has a name":  {func(f *health.Facts) { f.Peers[0].Address = "mgl.example:7400" }, health.ItemOK},
		"a name behind NAT":   {func(f *health.Facts) { f.Peers[0].Address, f.Peers[0].Closed = "mgl.example:7400", true }, health.ItemTodo},
	} {
		f := ready()
		f.Address.At, f.Peers[0].Address = "203.0.113.7:7400", "[2001:db8::1]:7400"
		c.change(&f)
		h := new(health.History)
		checkup := h.Examine(f)
		if item := itemOf(checkup, health.ItemAddress); item.State != c.want {
			t.Errorf("%s: %+v", name, item)
		}
		if h.Statement(f, checkup).FixedAddress != f.Address.Fixed {
			t.Errorf("%s: the others are told something else", name)
		}
	}
}
