package link_test

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

var generous = link.Offer{Calls: true, ControlConns: true, PerDay: 1 << 30}

// says is a guide that knows the ways of some members.
type says map[string]link.Reachability

func (s says) ReachabilityTo(id string) link.Reachability { return s[id] }
func (says) Relays() []string                             { return nil }
func (says) NoteUnreachable(string)                       {}

// carried opens a caller, a relay, and a member that is reached through that one alone.
func carried(t *testing.T) (caller, relay, shut *node, all []*node) {
	t.Helper()
	all = start(t, "ANT", "SOE", "GAU")
	caller, relay, shut = all[0], all[1], all[2]
	shut.reopen(t, link.Config{RefuseDirect: true})
	for _, n := range all {
		set(t, n, peers(all))
	}
	relay.endpoint.SetOffer(generous)
	caller.endpoint.SetReachabilitySource(says{"GAU": {Closed: true, Relays: []string{"SOE"}}})
	shut.endpoint.SeekRelays(true)
	wait.For(t, "a line", func() bool { return slices.Equal(shut.endpoint.Relays(), []string{"SOE"}) })
	echo(t, shut, link.GRPC)
	return caller, relay, shut, all
}

func (n *node) reopen(t *testing.T, c link.Config) {
	t.Helper()
	c.Listen, c.Identity, c.Registry = cmp.Or(c.Listen, "127.0.0.1:0"), n.self, n.reg
	c.Network = virtual.Host(t)
	endpoint, err := link.Listen(c)
	if err != nil {
		t.Fatal(err)
	}
	n.endpoint = endpoint
	t.Cleanup(func() { _ = endpoint.Close() })
}

// The two ends prove their own keys to each other, and the relay counts what it passes on.
func TestRelayConnectsToAMemberBehindNAT(t *testing.T) {
	virtual.Test(t, testRelayConnectsToAMemberBehindNAT)
}

func testRelayConnectsToAMemberBehindNAT(t *testing.T) {
	caller, relay, shut, _ := carried(t)
	c := dial(t, caller, "GAU", link.GRPC)
	roundTrip(t, c)
	if c.Peer() != "GAU" || c.Via() != "SOE" || !bytes.Equal(c.PeerCertificate(), shut.self.Certificate()) {
		t.Errorf("connected to %s through %q, want GAU with its own certificate through SOE", c.Peer(), c.Via())
	}
	loads := relay.endpoint.Loads()
	if len(loads) != 2 || loads[0].Line || !loads[1].Line || loads[1].ID != "GAU" || loads[1].Bytes == 0 {
		t.Errorf("the relay's loads are %+v, want the caller, and GAU with a control connection and traffic", loads)
	}
	wait.For(t, "ANT to say no", func() bool { return slices.Equal(shut.endpoint.Declined(), []string{"ANT"}) })
}

// Newcomers have heard no offer yet. By chance, eight take the same two of eight once in ten thousand million runs.
func TestNewcomersDoNotAllChooseTheSameRelays(t *testing.T) {
	virtual.Test(t, testNewcomersDoNotAllChooseTheSameRelays)
}

func testNewcomersDoNotAllChooseTheSameRelays(t *testing.T) {
	all := start(t, "C1", "C2", "C3", "C4", "C5", "C6", "C7", "C8", "N1", "N2", "N3", "N4", "N5", "N6", "N7", "N8")
	for _, n := range all[:8] {
		n.endpoint.SetOffer(generous)
	}
	taken := map[string]bool{}
	for _, n := range all[8:] {
		n.endpoint.SeekRelays(true)
		wait.For(t, "two lines", func() bool { return len(n.endpoint.Relays()) == 2 })
		for _, code := range n.endpoint.Relays() {
			taken[code] = true
		}
	}
	if len(taken) <= 2 {
		t.Errorf("all newcomers chose the relays %v", taken)
	}
}

// A relay that answers in the place of the member that was wanted is found out.
func TestRelayedMemberMustProveItsKey(t *testing.T) {
	virtual.Test(t, testRelayedMemberMustProveItsKey)
}

func testRelayedMemberMustProveItsKey(t *testing.T) {
	caller, relay, _, all := carried(t)
	echo(t, relay, link.GRPC)
	forged := peers(all)
	forged[2].Certs = [][]byte{identity(t, "GAU").Certificate()} // so the one that the relay rings is not GAU
	set(t, caller, forged)
	if _, err := caller.endpoint.Dial(t.Context(), "GAU", link.GRPC); err == nil {
		t.Error("Dial through the relay accepted another key as GAU's")
	}
}

func TestRelayEnforcesItsLimits(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		change func(t *testing.T, relay *node, all []*node)
		want   error
	}{
		"the operator says no": {func(_ *testing.T, k *node, _ []*node) { k.endpoint.SetOffer(link.Offer{}) }, link.ErrNotCarrying},
		"the day is used up": {func(_ *testing.T, k *node, _ []*node) {
			k.endpoint.SetOffer(link.Offer{Calls: true, ControlConns: true, PerDay: 100})
		}, link.ErrOverLimit},
		"the caller is revoked": {func(t *testing.T, k *node, all []*node) { set(t, k, peers(all[1:])) }, nil},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			caller, relay, _, all := carried(t)
			c := dial(t, caller, "GAU", link.GRPC)
			roundTrip(t, c)
			tt.change(t, relay, all)
			wait.For(t, "the call to end", func() bool { return tryRoundTrip(c) != nil })
			if _, err := caller.endpoint.Dial(t.Context(), "GAU", link.GRPC); err == nil || tt.want != nil && !errors.Is(err, tt.want) {
				t.Errorf("a call beyond the relay's limit returned %v, want a refusal", err)
			}
		})
	}
}

// Whoever names another machine as its address gets no connection to it from a relay.
func TestRelayConnectsOnlyToMembers(t *testing.T) { virtual.Test(t, testRelayConnectsOnlyToMembers) }

func testRelayConnectsOnlyToMembers(t *testing.T) {
	all := start(t, "ANT", "SOE", "GAU")
	printer := virtual.Serve(t, http.NotFoundHandler())
	named := peers(all)
	named[2].Addr = strings.TrimPrefix(printer, "http://")
	for _, n := range all {
		set(t, n, named)
	}
	all[1].endpoint.SetOffer(generous)
	all[0].endpoint.SetReachabilitySource(says{"GAU": {Relays: []string{"SOE"}}})
	if _, err := all[0].endpoint.Dial(t.Context(), "GAU", link.GRPC); !errors.Is(err, link.ErrNoPath) {
		t.Errorf("Dial returned %v, want ErrNoWay", err)
	}
}

func TestOnlyInvitedNewcomersAreRelayed(t *testing.T) {
	virtual.Test(t, testOnlyInvitedNewcomersAreRelayed)
}

func testOnlyInvitedNewcomersAreRelayed(t *testing.T) {
	_, relay, shut, _ := carried(t)
	echo(t, shut, link.Join)
	relay.endpoint.SetHosts(func(_ *link.Conn, proof []byte) (string, string, bool) { return "BUD", "", string(proof) == "undangan" })
	host := func(n *node) link.Host {
		return link.Host{ID: n.id, Addrs: []string{n.endpoint.Advertised()}, Pin: n.self.Key()}
	}
	showing := func(proof string) link.Newcomer {
		prove := func(*link.Conn) ([]byte, error) { return []byte(proof), nil }
		return link.Newcomer{Network: virtual.Host(t), Self: identity(t, "BUD"), Prove: prove}
	}
	if _, err := showing("tebakan").Join(t.Context(), host(shut), host(relay)); !errors.Is(err, link.ErrNotInvited) {
		t.Errorf("Join without an invitation returned %v, want ErrNotInvited", err)
	}
	c, err := showing("undangan").Join(t.Context(), host(shut), host(relay))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	roundTrip(t, c)
	for _, closed := range []bool{true, false} {
		if at, err := showing("undangan").Trial(t.Context(), host(relay), "127.0.0.1:0", closed); err != nil || (at == "") != closed {
			t.Errorf("a port that is shut (%v) was found at %q: %v", closed, at, err)
		}
	}
}

// An address that only the proxy can dial is reached through it, with the proxy's password.
func TestDialThroughAProxy(t *testing.T) { virtual.Test(t, testDialThroughAProxy) }

func testDialThroughAProxy(t *testing.T) {
	all := start(t, "ANT", "SOE")
	echo(t, all[1], link.GRPC)
	var open atomic.Bool
	proxy := virtual.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodConnect || r.Header.Get("Proxy-Authorization") != "Basic YW5pOnNhbmRp" || !open.Load() {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		far, err := virtual.Dial(t, all[1].endpoint.Advertised())
		near, _, err2 := http.NewResponseController(w).Hijack()
		if err := errors.Join(err, err2); err != nil {
			t.Error(err)
			return
		}
		io.WriteString(near, "HTTP/1.0 200 Connection established\r\n\r\n")
		go func() { io.Copy(far, near); far.Close() }()
		io.Copy(near, far)
		near.Close()
	}))
	at, err := link.ParseProxy("http://ani:sandi@" + strings.TrimPrefix(proxy, "http://"))
	if err != nil {
		t.Fatal(err)
	}
	all[0].reopen(t, link.Config{Proxy: func(string) *url.URL { return at }})
	known := peers(all)
	known[1].Addr = all[0].endpoint.Advertised() // whoever dials this directly meets the wrong key
	set(t, all[0], known)
	var no *link.ProxyRefusal
	if _, err := all[0].endpoint.Dial(t.Context(), "SOE", link.GRPC); !errors.As(err, &no) || no.Status != http.StatusForbidden {
		t.Errorf("Dial through a refusing proxy returned %v, want status 403", err)
	}
	open.Store(true)
	roundTrip(t, dial(t, all[0], "SOE", link.GRPC))
}
