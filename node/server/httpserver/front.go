package httpserver

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"serasi/node/platform/loop"
)

const (
	helloWithin = 10 * time.Second // for the first message of TLS, and again for a member to take the visitor
	maxHello    = 16 << 10         // bytes
	maxPassed   = 128              // visitors of one other balai at once
)

// A front is the socket at the setting public. It gives a visitor to this node's pages or, by the
// server name that TLS sends in the clear, to another balai. It opens nothing that it passes on.
type front struct {
	ln    net.Listener
	port  *Public
	stop  context.CancelFunc
	all   sync.WaitGroup
	mute  *crowd   // have not said a name yet
	crowd sync.Map // the *crowd of each balai's visitors
}

func openFront(p *Public) (*front, error) {
	ln, err := p.folder.Config.Network().Listen("tcp", p.folder.Config.Public.Listen)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(context.Background())
	f := &front{ln: ln, port: p, stop: stop, mute: newCrowd(maxPublicConns)}
	f.all.Go(func() { f.accept(ctx) })
	return f, nil
}

func (f *front) close() {
	f.stop()
	_ = f.ln.Close()
	f.all.Wait()
}

func (f *front) accept(ctx context.Context) {
	for ctx.Err() == nil {
		switch c, err := f.ln.Accept(); {
		case err != nil: // out of file descriptors, or closed
			loop.Pause(ctx, 50*time.Millisecond, nil)
		case len(*f.port.passed.Load()) == 0:
			f.port.welcome(c)
		default:
			f.mute.follow(c, http.StateNew)
			f.all.Go(func() { f.sort(ctx, c) })
		}
	}
}

func (f *front) sort(ctx context.Context, c net.Conn) {
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	name, again := readServerName(c)
	f.mute.follow(c, http.StateClosed)
	code := (*f.port.passed.Load())[name]
	if code == "" {
		f.port.welcome(again)
		return
	}
	kept, _ := f.crowd.LoadOrStore(code, newCrowd(maxPassed))
	visitors := kept.(*crowd)
	visitors.follow(c, http.StateNew)
	defer visitors.follow(c, http.StateClosed)
	f.pass(ctx, again, code)
}

// pass copies bytes until either end hangs up. The pages at the other end have the deadlines.
func (f *front) pass(ctx context.Context, visitor net.Conn, code string) {
	defer func() { _ = visitor.Close() }()
	between := f.port.link()
	if between == nil {
		return
	}
	soon, cancel := context.WithTimeout(ctx, helloWithin)
	defer cancel()
	member, err := between.PassVisitor(soon, code, networkOf(parseAddress(visitor.RemoteAddr().String())))
	if err != nil {
		return // strangers cause it, so it is not logged
	}
	defer context.AfterFunc(ctx, func() { _ = member.Close() })()
	var back sync.WaitGroup
	back.Go(func() {
		_, _ = io.Copy(timedWriter{visitor}, member)
		_, _ = visitor.Close(), member.Close()
	})
	_, _ = io.Copy(member, visitor)
	_ = member.Close()
	back.Wait()
}

// A timedWriter gives up on a visitor who reads nothing.
type timedWriter struct{ to net.Conn }

func (w timedWriter) Write(b []byte) (int, error) {
	_ = w.to.SetWriteDeadline(time.Now().Add(standstill))
	return w.to.Write(b)
}

// readServerName has package tls read the first message of c, and no more. It returns the name in
// it, or "", and c with those bytes still to be read.
func readServerName(c net.Conn) (name string, again net.Conn) {
	var read bytes.Buffer
	_ = c.SetReadDeadline(time.Now().Add(helloWithin))
	listening := &replayed{Conn: c, from: io.TeeReader(io.LimitReader(c, maxHello), &read), mute: true}
	_ = tls.Server(listening, &tls.Config{GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		name = strings.ToLower(hello.ServerName)
		return nil, errors.ErrUnsupported
	}}).Handshake()
	_ = c.SetReadDeadline(time.Time{})
	return name, &replayed{Conn: c, from: io.MultiReader(&read, c)}
}

// replayed is a connection that is read through something else.
type replayed struct {
	net.Conn
	from io.Reader
	mute bool
}

func (r *replayed) Read(b []byte) (int, error) { return r.from.Read(b) }

func (r *replayed) Write(b []byte) (int, error) {
	if r.mute {
		return 0, io.ErrClosedPipe
	}
	return r.Conn.Write(b)
}

// A lobby is the listener of the public pages. Its visitors come from the front and from a relay.
type lobby struct {
	addr     net.Addr
	visitors chan net.Conn
	ctx      context.Context
	end      context.CancelFunc
}

func newLobby() *lobby {
	l := &lobby{visitors: make(chan net.Conn)}
	l.ctx, l.end = context.WithCancel(context.Background())
	return l
}

func (l *lobby) Accept() (net.Conn, error) {
	select {
	case c := <-l.visitors:
		return c, nil
	case <-l.ctx.Done():
		return nil, net.ErrClosed
	}
}

func (l *lobby) Close() error   { l.end(); return nil }
func (l *lobby) Addr() net.Addr { return l.addr }

// welcome gives c to the public pages, or hangs up if they are closed.
func (p *Public) welcome(c net.Conn) {
	if l := p.lobby.Load(); l != nil {
		select {
		case l.visitors <- c:
			return
		case <-l.ctx.Done():
		}
	}
	_ = c.Close()
}
