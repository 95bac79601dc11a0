package federation_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"sync"
	"testing"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

func TestMain(m *testing.M) { wait.Main(m) }

// shipped are the intervals of the country.
var shipped, _ = federation.WAN.Timing()

// node is one balai that gossips.
type node struct {
	id       string
	self     link.Identity
	key      ed25519.PrivateKey // its sign key
	reg      *link.Registry
	endpoint *link.Endpoint
	gossip   *federation.Gossip

	mu sync.Mutex // guards at
	at federation.Position
}

func (n *node) sign(msg []byte) []byte { return ed25519.Sign(n.key, msg) }

func (n *node) position() federation.Position {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.at
}

func (n *node) move(at federation.Position) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.at = at
}

// group are nodes that know each other. The sign key of a balai grows from its
// code, so that everybody can verify.
type group []*node

func keyOf(id string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(id))
	return ed25519.NewKeyFromSeed(seed[:])
}

func verify(id string, msg, sig []byte) bool {
	return ed25519.Verify(keyOf(id).Public().(ed25519.PublicKey), msg, sig)
}

// ports opens ports for codes without any gossip.
func ports(t testing.TB, codes ...string) group {
	t.Helper()
	var all group
	for _, id := range codes {
		self, err := link.NewIdentity(id, nil)
		if err != nil {
			t.Fatal(err)
		}
		n := &node{id: id, self: self, key: keyOf(id), reg: link.NewRegistry()}
		n.listen(t)
		all = append(all, n)
	}
	all.know(t)
	return all
}

// host is the machine of n; nil in a benchmark, which uses TCP.
func (n *node) host(t testing.TB) link.Network {
	if network := virtual.Network(t); network != nil {
		return network.Host(n.id)
	}
	return nil
}

func (n *node) listen(t testing.TB) {
	t.Helper()
	endpoint, err := link.Listen(link.Config{Listen: "127.0.0.1:0", Identity: n.self, Registry: n.reg, Network: n.host(t)})
	if err != nil {
		t.Fatal(err)
	}
	n.endpoint = endpoint
	t.Cleanup(func() {
		if err := endpoint.Close(); err != nil {
			t.Errorf("close %s: %v", n.id, err)
		}
	})
}

// know makes every node of g know all of g, as voters.
func (g group) know(t testing.TB) {
	t.Helper()
	for _, n := range g {
		n.knows(t, g)
	}
}

func (n *node) knows(t testing.TB, g group) {
	t.Helper()
	var peers []link.Peer
	for _, m := range g {
		peers = append(peers, link.Peer{
			ID: m.id, Certs: [][]byte{m.self.Certificate()}, Addr: m.endpoint.Advertised(), Active: true, Voter: true,
		})
	}
	if err := n.reg.Set(peers); err != nil {
		t.Fatal(err)
	}
}

func (n *node) config() federation.Config {
	return federation.Config{
		Endpoint: n.endpoint, Incarnation: 1, Profile: federation.WAN, Position: n.position, Sign: n.sign, Verify: verify,
	}
}

// open starts the gossip of n and ends it with the test.
func (n *node) open(t testing.TB, c federation.Config) {
	t.Helper()
	g, err := federation.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	n.gossip = g
	t.Cleanup(func() {
		if n.gossip == g {
			n.close(t)
		}
	})
}

func (n *node) close(t testing.TB) {
	t.Helper()
	if err := n.gossip.Close(); err != nil {
		t.Errorf("close the gossip of %s: %v", n.id, err)
	}
	n.gossip = nil
}

func start(t *testing.T, codes ...string) group {
	t.Helper()
	all := ports(t, codes...)
	for _, n := range all {
		n.open(t, n.config())
	}
	return all
}

// sees is what n knows of the member id.
func (n *node) sees(id string) federation.Peer {
	for _, p := range n.gossip.Peers() {
		if p.ID == id {
			return p
		}
	}
	return federation.Peer{}
}

func (g group) allSee(t *testing.T) {
	t.Helper()
	for _, n := range g {
		for _, m := range g {
			if m != n {
				wait.For(t, n.id+" to see "+m.id, func() bool { return n.sees(m.id).State == federation.Connected })
			}
		}
	}
}
