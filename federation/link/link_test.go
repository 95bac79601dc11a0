package link_test

import (
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

func TestMain(m *testing.M) { wait.Main(m) }

// node is one balai with one open port.
type node struct {
	id       string
	self     link.Identity
	reg      *link.Registry
	endpoint *link.Endpoint
}

// start opens ports for codes, each of which knows all the others.
func start(t *testing.T, codes ...string) []*node {
	t.Helper()
	var nodes []*node
	for _, id := range codes {
		n := &node{id: id, self: identity(t, id), reg: link.NewRegistry()}
		n.open(t, "")
		nodes = append(nodes, n)
	}
	for _, n := range nodes {
		set(t, n, peers(nodes))
	}
	return nodes
}

func (n *node) open(t *testing.T, overrides string) {
	t.Helper()
	endpoint, err := link.Listen(
		link.Config{Listen: "127.0.0.1:0", Identity: n.self, Registry: n.reg, Overrides: overrides, Network: virtual.Host(t)},
	)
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

func peers(nodes []*node) (all []link.Peer) {
	for _, n := range nodes {
		all = append(all, n.peer())
	}
	return all
}

func (n *node) peer() link.Peer {
	return link.Peer{ID: n.id, Certs: [][]byte{n.self.Certificate()}, Addr: n.endpoint.Advertised(), Active: true}
}

func set(t *testing.T, n *node, peers []link.Peer) {
	t.Helper()
	if err := n.reg.Set(peers); err != nil {
		t.Fatal(err)
	}
}

func asNewcomer(t *testing.T, self link.Identity) link.Newcomer {
	return link.Newcomer{Self: self, Network: virtual.Host(t)}
}

func identity(t *testing.T, id string) link.Identity {
	t.Helper()
	i, err := link.NewIdentity(id, nil)
	if err != nil {
		t.Fatal(err)
	}
	return i
}

// echo answers with what it hears, on one protocol, until the port closes.
func echo(t *testing.T, n *node, proto string) {
	t.Helper()
	done := make(chan struct{})
	ln := n.endpoint.Listener(proto)
	go func() {
		defer close(done)
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			go func() {
				defer func() { _ = c.Close() }()
				_, _ = io.Copy(c, c)
			}()
		}
	}()
	t.Cleanup(func() { _ = ln.Close(); <-done })
}

// roundTrip proves that a connection works both ways.
func roundTrip(t *testing.T, c net.Conn) {
	t.Helper()
	if err := tryRoundTrip(c); err != nil {
		t.Fatal(err)
	}
}

func tryRoundTrip(c net.Conn) error {
	if err := c.SetDeadline(time.Now().Add(wait.Minute())); err != nil {
		return err
	}
	if _, err := c.Write([]byte("salam")); err != nil {
		return err
	}
	b := make([]byte, 5)
	if _, err := io.ReadFull(c, b); err != nil {
		return err
	}
	if string(b) != "salam" {
		return errors.New("the echo is not what was said")
	}
	return nil
}

// endsSoon says whether the other side closes c, rather than keeping it open.
func endsSoon(c net.Conn) bool {
	_ = c.SetReadDeadline(time.Now().Add(wait.Minute()))
	_, err := io.Copy(io.Discard, c)
	var timeout net.Error
	return !errors.As(err, &timeout) || !timeout.Timeout()
}

func dial(t *testing.T, from *node, to, proto string) *link.Conn {
	t.Helper()
	c, err := from.endpoint.Dial(t.Context(), to, proto)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func writeFile(t *testing.T, text string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "peers")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}
