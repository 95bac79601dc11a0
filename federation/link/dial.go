package link

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	dialTimeout  = 10 * time.Second // for one path, if the caller is more patient
	maxOverrides = 1 << 20          // bytes of the file of overrides
	maxAddr      = 64               // bytes of an address; gossip has room for no more
)

// CheckAddr says whether addr is a host:port that can be dialled and told to
// others: 64 bytes at most, with a port number.
func CheckAddr(addr string) error {
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return err
	}
	n, err := strconv.ParseUint(port, 10, 16)
	if err != nil || n == 0 || host == "" || len(addr) > maxAddr || strings.ContainsFunc(addr, space) {
		return errors.New("want host:port, 64 bytes at most")
	}
	return nil
}

func space(r rune) bool { return r <= ' ' || r == 0x7f }

// SetHint gives the port one more place to look for an address: where a peer
// was last heard of. It is asked only when the registry's address does not
// answer, and returns "" if it does not know. It must not block.
func (e *Endpoint) SetHint(hint func(id string) string) { e.hint.Store(&hint) }

// Dial connects to the active member called id, over one protocol of members. It
// looks for the address in the overrides, else in the registry, and then in the hint;
// where that leads nowhere it goes through a relay. Whoever answers must hold a key of
// that member.
//
// The error is ErrStranger if there is no such member. A member that does not
// know us yet lets the handshake pass and then closes: the first Read says so.
func (e *Endpoint) Dial(ctx context.Context, id, proto string) (*Conn, error) {
	peer, ok := e.registry.Find(id)
	if !ok {
		return nil, fmt.Errorf("dial %s: %w", id, ErrStranger)
	}
	told := e.currentGuide().ReachabilityTo(id)
	carried := e.relayedPaths(id, told)
	c, won, err := e.dialFirst(ctx, id, proto, append(e.directPaths(e.addresses(peer)...), carried...))
	if err == nil {
		e.noteDialSuccess(id, won)
		e.notListening.Delete(id)
		if IsBulk(ctx) {
			c.SetBulk()
		}
		return c, nil
	}
	e.noteDialFailure(ctx, id, len(carried) > 0, err)
	if errors.Is(err, syscall.ECONNREFUSED) && !told.Closed { // the address of a carried member may be anybody's
		e.notListening.Store(id, true)
	} else if ctx.Err() == nil {
		e.notListening.Delete(id)
	}
	return nil, fmt.Errorf("dial %s: %w", id, err)
}

// dialDirect is Dial without relays.
func (e *Endpoint) dialDirect(ctx context.Context, id, proto string) (*Conn, error) {
	peer, ok := e.registry.Find(id)
	if !ok {
		return nil, ErrStranger
	}
	c, won, err := e.dialFirst(ctx, id, proto, e.directPaths(e.addresses(peer)...))
	if err == nil {
		e.noteDialSuccess(id, won)
	}
	return c, err
}

// dialFirst keeps the first connection on which the member proves itself. The path that
// did so last time is tried at once.
func (e *Endpoint) dialFirst(ctx context.Context, id, proto string, paths []path) (*Conn, path, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(e.ctx, cancel)()
	return racePaths(ctx, orderPaths(paths, e.routes.get(id).last), func(ctx context.Context, raw net.Conn, via string) (*Conn, error) {
		wire := meter(raw, e.counters.bytes[Handshakes])
		c := &Conn{wire: wire, endpoint: e, via: via}
		conf := clientConfig(e.registry, *e.self.Load(), id, proto)
		if proto == Carry && e.needsStandIn(id) {
			e.allowStandIn(conf, c, id)
		}
		c.Conn = tls.Client(wire, conf)
		if err := e.finishHandshake(ctx, c, dialTimeout); err != nil {
			return nil, err
		}
		if e.ctx.Err() != nil { // Close may have passed before c was known to it
			return nil, errors.Join(net.ErrClosed, c.Close())
		}
		return c, nil
	})
}

// addresses lists where peer may be, best first.
func (e *Endpoint) addresses(peer Peer) []string {
	if addr := e.override(peer.ID); addr != "" {
		return []string{addr} // the operator set it: try nothing else
	}
	var all []string
	if peer.Addr != "" {
		all = append(all, peer.Addr)
	}
	if hint := e.hint.Load(); hint != nil {
		if addr := (*hint)(peer.ID); addr != "" && addr != peer.Addr {
			all = append(all, addr)
		}
	}
	if addr := e.lookUp(e.extra, peer.ID); addr != "" && !slices.Contains(all, addr) {
		all = append(all, addr)
	}
	return all
}

func (e *Endpoint) override(id string) string { return e.lookUp(e.overrides, id) }

// lookUp finds id in a file of addresses. It logs and skips bad lines: a typo must not cut off
// the other peers.
func (e *Endpoint) lookUp(file, id string) string {
	if file == "" {
		return ""
	}
	f, err := os.Open(file)
	if errors.Is(err, fs.ErrNotExist) {
		return ""
	}
	if err != nil {
		e.log.Warn("peer overrides are not readable", "err", err)
		return ""
	}
	defer func() { _ = f.Close() }()
	found := ""
	lines := bufio.NewScanner(io.LimitReader(f, maxOverrides))
	for n := 1; lines.Scan(); n++ {
		words := strings.Fields(lines.Text())
		switch {
		case len(words) == 0 || strings.HasPrefix(words[0], "#"):
		case len(words) != 2 || CheckAddr(words[1]) != nil:
			e.log.Warn("peer override is not CODE host:port", "line", n)
		case words[0] == id:
			found = words[1] // the last line counts
		}
	}
	if err := lines.Err(); err != nil {
		e.log.Warn("peer overrides are not readable", "err", err)
	}
	return found
}

// ErrElsewhere means that a person told this node to dial a peer at another address, and
// that the peer is there.
var ErrElsewhere = errors.New("this node dials that member elsewhere")

// ErrUnsure means that somebody took the connection at the address in force, and was too slow
// to prove who it is.
var ErrUnsure = errors.New("whoever is at that address is slow")

// Try dials the member called id at one address, without a relay, and hangs up. The
// error is nil if it is there. Where a person named another address for it, that one is
// tried instead: ErrElsewhere says that it is there.
func (e *Endpoint) Try(ctx context.Context, id, addr, proto string) error {
	other := e.override(id)
	c, _, err := e.dialFirst(ctx, id, proto, e.directPaths(cmp.Or(other, addr)))
	if err == nil {
		if err = c.Close(); other != "" {
			err = ErrElsewhere
		}
	}
	if peer, _ := e.registry.Find(id); errors.Is(err, errSlow) && (other != "" || addr == peer.Addr) {
		err = ErrUnsure
	}
	if err != nil {
		return fmt.Errorf("try an address of %s: %w", id, err)
	}
	return nil
}
