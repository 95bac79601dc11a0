package link

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
)

// ErrStranger says that a peer is no active member, or that no member has that
// name.
var ErrStranger = errors.New("not an active member")

// connsPerPeer is how many connections one peer may hold open to us. A healthy
// one holds about five; a hostile one is not given our file descriptors.
const connsPerPeer = 64

// A Peer is one line of the registry.
type Peer struct {
	ID     string   // balai code
	Certs  [][]byte // DER certificates of its TLS keys; two while a key is replaced
	Addr   string   // host:port where others dial it; may be empty
	Active bool     // false: suspended or revoked
	Voter  bool     // may lead the ledger
	RaftID string   // its id in the raft group, random for each incarnation
}

// Registry is the only source of trust. It follows the ledger: the node calls
// Set after each change of members. Use it from any goroutine.
type Registry struct {
	mu      sync.Mutex // guards all below
	byID    map[string]Peer
	active  []Peer         // in the order of their codes
	byKey   map[Key]string // active members only
	pool    *x509.CertPool // certificates of active members
	conns   map[*Conn]struct{}
	changed chan struct{} // closed by the next Set
	retired bool          // see DistrustAll
}

// NewRegistry returns a registry without members: it trusts nobody.
func NewRegistry() *Registry {
	return &Registry{
		byID: map[string]Peer{}, byKey: map[Key]string{}, pool: x509.NewCertPool(),
		conns: map[*Conn]struct{}{}, changed: make(chan struct{}),
	}
}

// Set replaces the whole registry. It takes effect before it returns: the keys
// that are gone or inactive get no new connection, and their open ones are cut.
//
// A line or certificate that is not well formed is left out, and so is a key
// that an earlier code holds already; the error names all of them. The others
// take effect all the same.
func (r *Registry) Set(peers []Peer) error {
	defer r.takeEffect()
	if r.holdsAlready(peers) {
		return nil
	}
	byID, byKey, pool, err := index(peers, r.checkedCertificate)
	active := activeByCode(byID)

	r.mu.Lock()
	if !r.retired {
		r.byID, r.active, r.byKey, r.pool = byID, active, byKey, pool
	}
	r.mu.Unlock()
	return err
}

// DistrustAll empties the registry for good, and cuts the connections of all members. Set has no effect afterwards.
func (r *Registry) DistrustAll() {
	r.mu.Lock()
	r.retired = true
	r.byID, r.active, r.byKey, r.pool = nil, nil, nil, x509.NewCertPool()
	r.mu.Unlock()
	r.takeEffect()
}

func activeByCode(byID map[string]Peer) []Peer {
	active := slices.DeleteFunc(slices.Collect(maps.Values(byID)), func(p Peer) bool { return !p.Active })
	slices.SortFunc(active, func(a, b Peer) int { return cmp.Compare(a.ID, b.ID) })
	return active
}

// allows reports whether an open connection may stay.
func (r *Registry) allows(c *Conn) bool {
	switch {
	case c.via != "" && !r.byID[c.via].Active:
		return false
	case c.standInFor != "":
		return r.byID[c.standInFor].Active
	}
	return forStrangers(c.proto) || r.byKey[c.key] == c.peer
}

// takeEffect cuts the connections that the registry does not allow, and tells whoever waits for a change.
func (r *Registry) takeEffect() {
	r.mu.Lock()
	var cut []*Conn
	for c := range r.conns {
		if !r.allows(c) {
			cut = append(cut, c)
			delete(r.conns, c)
		}
	}
	close(r.changed)
	r.changed = make(chan struct{})
	r.mu.Unlock()

	for _, c := range cut {
		c.cut()
	}
}

// holdsAlready reports whether peers are the lines that are in force, in the order of their codes. A node
// sets them every second, and reading all certificates again would be most of what an idle one does.
func (r *Registry) holdsAlready(peers []Peer) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, p := range peers {
		held, known := r.byID[p.ID]
		same := held.Addr == p.Addr && held.Active == p.Active && held.Voter == p.Voter && held.RaftID == p.RaftID
		if !known || !same || !slices.EqualFunc(held.Certs, p.Certs, bytes.Equal) || i > 0 && peers[i-1].ID >= p.ID {
			return false
		}
	}
	return len(peers) == len(r.byID)
}

// checkedCertificate is parseCertificate, but does not check again what the registry holds for this member.
func (r *Registry) checkedCertificate(id string, der []byte) (*x509.Certificate, error) {
	r.mu.Lock()
	held := slices.ContainsFunc(r.byID[id].Certs, func(c []byte) bool { return bytes.Equal(c, der) })
	r.mu.Unlock()
	if held {
		return x509.ParseCertificate(der)
	}
	return parseCertificate(id, der)
}

// index checks peers line by line, in the order of their codes so that every
// node decides alike.
func index(
	peers []Peer, parse func(id string, der []byte) (*x509.Certificate, error),
) (byID map[string]Peer, byKey map[Key]string, pool *x509.CertPool, err error) {
	byID, byKey, pool = map[string]Peer{}, map[Key]string{}, x509.NewCertPool()
	peers = slices.Clone(peers)
	slices.SortStableFunc(peers, func(a, b Peer) int { return cmp.Compare(a.ID, b.ID) })
	var faults []error
	for _, p := range peers {
		if _, twice := byID[p.ID]; twice {
			faults = append(faults, fmt.Errorf("member %s is listed twice", p.ID))
			continue
		}
		if err := CheckID(p.ID); err != nil {
			faults = append(faults, fmt.Errorf("member %q: %w", p.ID, err))
			continue
		}
		certs := p.Certs
		p.Certs = nil
		for _, der := range certs {
			leaf, err := parse(p.ID, der)
			if err != nil {
				faults = append(faults, err)
				continue
			}
			if other, taken := byKey[keyOf(leaf)]; taken && other != p.ID {
				faults = append(faults, fmt.Errorf("members %s and %s share a key", other, p.ID))
				continue
			}
			p.Certs = append(p.Certs, bytes.Clone(der))
			if p.Active {
				byKey[keyOf(leaf)] = p.ID
				pool.AddCert(leaf)
			}
		}
		byID[p.ID] = p
	}
	return byID, byKey, pool, errors.Join(faults...)
}

// Find returns the active member called id.
func (r *Registry) Find(id string) (Peer, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	p, ok := r.byID[id]
	return p, ok && p.Active
}

// Peers returns all active members in the order of their codes.
func (r *Registry) Peers() []Peer {
	r.mu.Lock()
	defer r.mu.Unlock()
	return append([]Peer(nil), r.active...)
}

// Changed returns a channel that is closed by the next Set. Take it before you
// read, and no change is missed.
func (r *Registry) Changed() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.changed
}

// Identify says which active member a finished handshake was with. It asks the
// registry as it is now, so servers call it for every request.
//
// The error is ErrStranger, also for connections of the Join protocol.
func (r *Registry) Identify(cs tls.ConnectionState) (Peer, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.identify(cs)
}

func (r *Registry) identify(cs tls.ConnectionState) (Peer, error) {
	switch cs.NegotiatedProtocol {
	case GRPC, Raft, Gossip, Carry, Visit, Former:
	default:
		return Peer{}, fmt.Errorf("protocol %q is not for members: %w", cs.NegotiatedProtocol, ErrStranger)
	}
	if len(cs.PeerCertificates) != 1 {
		return Peer{}, fmt.Errorf("%d certificates: %w", len(cs.PeerCertificates), ErrStranger)
	}
	p, ok := r.byID[r.byKey[keyOf(cs.PeerCertificates[0])]]
	if !ok || !p.Active {
		return Peer{}, ErrStranger
	}
	return p, nil
}

func (r *Registry) trusted() *x509.CertPool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.pool
}

var errTooMany = errors.New("peer holds too many connections")

// admit enters c, unless its peer was revoked since the handshake.
func (r *Registry) admit(c *Conn) error {
	cs := c.ConnectionState()
	r.mu.Lock()
	defer r.mu.Unlock()
	c.proto = cs.NegotiatedProtocol
	if c.standInFor != "" && !r.allows(c) {
		return ErrStranger
	}
	if c.standInFor == "" && !forStrangers(c.proto) {
		p, err := r.identify(cs)
		if err != nil {
			return err
		}
		c.peer, c.key = p.ID, keyOf(cs.PeerCertificates[0])
	}
	if c.inbound && r.inbound(c.peer) >= connsPerPeer {
		return errTooMany
	}
	r.conns[c] = struct{}{}
	return nil
}

// inbound counts what a peer holds open to us; all who ask to join count as one
// peer. Hundreds of connections are walked in microseconds.
func (r *Registry) inbound(peer string) (n int) {
	for c := range r.conns {
		if c.inbound && c.peer == peer && c.proto != Visit { // strangers must not use up a member's places
			n++
		}
	}
	return n
}

func (r *Registry) forget(c *Conn) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.conns, c)
}

// connsOf returns the open connections of one port.
func (r *Registry) connsOf(p *Endpoint) (all []*Conn) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for c := range r.conns {
		if c.endpoint == p {
			all = append(all, c)
		}
	}
	return all
}
