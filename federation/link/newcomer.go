package link

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"sync"
	"time"
)

// trialTimeout is how long a member dials a newcomer. The person who typed join waits so
// long where a router lets nothing in.
const trialTimeout = 4 * time.Second

// A Host is a member as an invitation names it.
type Host struct {
	ID    string
	Addrs []string
	Pin   Key // which it must prove
}

// A Newcomer dials members before it is one. It needs no port. Self may be any identity;
// the key in it is what the newcomer will be known by.
type Newcomer struct {
	Self    Identity
	Proxy   Proxy   // nil means none
	Network Network // nil means the operating system's
	// Prove returns what shows a relay, on this connection alone, that the newcomer was invited.
	Prove func(*Conn) ([]byte, error)
	// StandIn is the port at which the inviter dials the newcomer, if it cannot be dialled itself; or nil.
	StandIn *Endpoint
}

// Join connects to an inviter over the Join protocol: at its addresses, or through relays.
func (n Newcomer) Join(ctx context.Context, inviter Host, relays ...Host) (*Conn, error) {
	paths := addressPaths(n.Network, n.Proxy, false, inviter.Addrs)
	if n.StandIn != nil {
		paths = []path{{open: func(ctx context.Context, _ func()) (net.Conn, error) {
			return n.StandIn.requestDialBack(ctx, inviter.ID)
		}}}
	}
	for _, relay := range relays {
		paths = append(paths, path{via: relay.ID, open: func(ctx context.Context, answered func()) (net.Conn, error) {
			c, err := n.askRelay(ctx, relay, relayRequest{want: wantCall, to: inviter.ID}, answered)
			if err != nil {
				return nil, fmt.Errorf("carrier %s: %w", relay.ID, err)
			}
			return c.bare(), nil
		}})
	}
	c, err := n.dial(ctx, inviter, Join, paths)
	if err != nil {
		return nil, fmt.Errorf("join through %s: %w", inviter.ID, err)
	}
	return c, nil
}

// Trial has a member dial the newcomer, which listens at listen meanwhile, and returns the
// address at which it was found: the one in its request, or the one that it calls from. It
// is empty if it was found at neither. After an error nothing is known.
func (n Newcomer) Trial(ctx context.Context, by Host, listen string, shut bool) (found string, err error) {
	endpoint, err := Listen(Config{Listen: listen, Identity: n.Self, Registry: NewRegistry(), RefuseDirect: shut, Network: n.Network})
	if err != nil {
		return "", err
	}
	defer func() { _ = endpoint.Close() }()
	ctx, cancel := context.WithTimeout(ctx, dialTimeout+trialTimeout)
	defer cancel()
	c, err := n.askRelay(ctx, by, relayRequest{want: wantTrial, port: endpoint.Addr().(*net.TCPAddr).AddrPort().Port()}, func() {})
	if err != nil {
		return "", fmt.Errorf("trial by %s: %w", by.ID, err)
	}
	defer func() { _ = c.Close() }()
	err = within(ctx, c, func() error {
		b, err := io.ReadAll(io.LimitReader(c, maxAddr))
		if found = string(b); err == nil && found != "" {
			err = CheckAddr(found)
		}
		return err
	})
	return found, err
}

// plead asks a member something as its guest.
func (n Newcomer) askRelay(ctx context.Context, of Host, p relayRequest, answered func()) (*Conn, error) {
	c, err := n.dial(ctx, of, Guest, addressPaths(n.Network, n.Proxy, false, of.Addrs))
	if err != nil {
		return nil, err
	}
	answered()
	if p.proof, err = n.Prove(c); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, ask(ctx, c, p)
}

func (n Newcomer) dial(ctx context.Context, to Host, proto string, paths []path) (*Conn, error) {
	if n.Self.leaf == nil {
		return nil, errors.New("identity is empty")
	}
	conf, err := joinConfig(n.Self, to.ID, to.Pin, proto)
	if err != nil {
		return nil, err
	}
	c, _, err := racePaths(ctx, paths, func(ctx context.Context, raw net.Conn, via string) (*Conn, error) {
		wire := meter(raw, &traffic{})
		c := &Conn{Conn: tls.Client(wire, conf), wire: wire, proto: proto, via: via}
		if err := c.HandshakeContext(ctx); err != nil {
			c.cut()
			return nil, err
		}
		return c, nil
	})
	return c, err
}

// Hosts judges the proof that a newcomer gave on c. It returns the code of the invited
// balai, and the address in its request to join if that is filed.
type Hosts func(c *Conn, proof []byte) (code, addr string, invited bool)

// SetHosts says who is a guest; without it nobody is.
func (e *Endpoint) SetHosts(h Hosts) {
	e.relayServer.mu.Lock()
	defer e.relayServer.mu.Unlock()
	e.relayServer.hosts = h
}

// serveGuest answers a newcomer, if it was invited.
func (e *Endpoint) serveGuest(c *Conn, asked relayRequest) error {
	e.relayServer.mu.Lock()
	hosts := e.relayServer.hosts
	e.relayServer.mu.Unlock()
	if hosts == nil {
		return ErrNotInvited
	}
	code, addr, invited := hosts(c, asked.proof)
	switch {
	case !invited:
		return ErrNotInvited
	case asked.want == wantCall:
		return e.serveCall(c, &call{from: code, to: asked.to, guest: true}, true)
	case asked.want == wantTrial:
		return e.serveTrial(c, code, addr, asked.port)
	}
	return ErrNotCarrying
}

// serveTrial dials a newcomer. It sends nothing but a handshake, only the newcomer's key
// counts, and all members will dial the address of its request anyway.
func (e *Endpoint) serveTrial(c *Conn, code, filed string, port uint16) error {
	pin, err := CheckCertificate(code, c.PeerCertificate())
	if err != nil {
		return err
	}
	addrs := []string{net.JoinHostPort(sourceOf(c).String(), strconv.Itoa(int(port)))}
	if CheckAddr(filed) == nil && filed != addrs[0] {
		addrs = []string{filed, addrs[0]}
	}
	ctx, cancel := context.WithTimeout(e.ctx, trialTimeout)
	defer cancel()
	self, found := Newcomer{Self: *e.self.Load(), Proxy: e.proxy, Network: e.network}, make([]string, len(addrs))
	var trying sync.WaitGroup
	for i, addr := range addrs {
		trying.Go(func() {
			if there, err := self.Join(ctx, Host{ID: code, Addrs: []string{addr}, Pin: pin}); err == nil {
				found[i] = addr
				there.cut()
				time.AfterFunc(nextPathDelay/4, cancel) // the better address has a moment more
			}
		})
	}
	trying.Wait()
	if err := writeControl(c, append([]byte{granted}, cmp.Or(found...)...)...); err != nil {
		return err
	}
	return c.Close()
}
