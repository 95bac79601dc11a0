package link

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"sync"
	"time"
)

const (
	maxControlConns = 64 // members that one relay carries
	dialBackTimeout = 8 * time.Second
)

// relayServer is this port in the middle: it holds the control connections of members that nobody can dial,
// and joins the connection of a caller to one that the called member makes.
type relayServer struct {
	accounts accounts

	mu        sync.Mutex // guards what follows
	offer     Offer
	hosts     Hosts
	controls  map[string]*controlConn
	awaited   map[string]chan struct{} // closed when that member opens a control connection
	dialBacks map[uint64]pendingDialBack
	tickets   uint64
	calls     map[*call]struct{}
}

// An Offer is what a port does for others. The zero value does nothing.
type Offer struct {
	Calls        bool   // it connects callers to members that it reaches
	ControlConns bool   // it holds control connections, which is of use only if it can be dialled
	PerDay       uint64 // bytes that the calls of one member may move in a day
}

// A controlConn is the connection that a relayed member keeps open to its relay, so that the relay can ask it to dial back.
type controlConn struct {
	conn *Conn
	over chan struct{} // closed when it has ended
}

// A pendingDialBack is a request to a relayed member to dial this port, which the member has not answered yet.
type pendingDialBack struct {
	control  *controlConn
	answered chan net.Conn // has room for the one answer
}

// A call is two connections that are joined.
type call struct {
	from, to string
	origin   string // for whom from, itself a relay, says that it calls; or empty
	guest    bool
	bulk     bool
	end      context.CancelFunc
}

// SetOffer says what the port does for others from now on, and ends what goes beyond it.
func (e *Endpoint) SetOffer(o Offer) {
	k := &e.relayServer
	k.mu.Lock()
	defer k.mu.Unlock()
	k.offer = o
	k.accounts.setLimit(o.PerDay)
	for _, l := range k.controls {
		if !o.ControlConns {
			l.conn.cut()
		}
	}
	for c := range k.calls {
		if !o.Calls {
			c.end()
		}
	}
}

func (s *relayServer) controlConnOf(id string) *controlConn {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.controls[id]
}

// awaitControlConn returns the control connection of a member. If it has none, the channel is closed when it opens one.
func (s *relayServer) awaitControlConn(id string) (*controlConn, <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.awaited == nil {
		s.awaited = map[string]chan struct{}{}
	}
	if s.awaited[id] == nil {
		s.awaited[id] = make(chan struct{})
	}
	return s.controls[id], s.awaited[id]
}

// serveRelayRequest answers a connection of Carry or Guest, until all that follows from it has ended.
func (e *Endpoint) serveRelayRequest(c *Conn) {
	ctx, cancel := context.WithTimeout(e.ctx, handshakeTimeout)
	defer cancel()
	var asked relayRequest
	if within(ctx, c, func() (err error) { asked, err = readRelayRequest(c); return err }) != nil {
		return
	}
	var err error
	switch {
	case c.proto == Guest:
		err = e.serveGuest(c, asked)
	case asked.want == wantControl:
		err = e.serveControlConn(c)
	case asked.want == wantAnswer:
		err = e.relayServer.takeAnswer(c, asked.ticket)
	case asked.want == wantCall && asked.to == e.Self():
		if err = writeControl(c, granted); err == nil {
			e.handleIncoming(c.bare(), c.peer)
		}
	case asked.want == wantCall:
		err = e.serveCall(c, &call{from: c.peer, to: asked.to, origin: e.originOf(asked), bulk: asked.ticket&bulkFlag != 0}, asked.onward)
	default:
		err = ErrNotCarrying
	}
	if err == nil {
		return
	}
	if no := Refusal(0); errors.As(err, &no) {
		_ = writeControl(c, byte(no))
	}
	e.log.Debug("not carried", "for", c.peer, "to", asked.to, "err", err)
	_ = c.Close()
}

// serveControlConn holds the control connection of a member until it ends. A new one from the same member ends the old one,
// because the member's router may have another address now.
func (e *Endpoint) serveControlConn(c *Conn) error {
	k, l := &e.relayServer, &controlConn{conn: c, over: make(chan struct{})}
	k.mu.Lock()
	old := k.controls[c.peer]
	var err error
	switch {
	case !k.offer.ControlConns:
		err = ErrNotCarrying
	case old == nil && len(k.controls) >= maxControlConns:
		err = ErrOverLimit
	default:
		err = writeControl(c, granted) // before any request to dial back; one byte on a new connection does not wait
	}
	if err != nil {
		k.mu.Unlock()
		return err
	}
	if k.controls == nil {
		k.controls = map[string]*controlConn{}
	}
	k.controls[c.peer] = l
	if opened := k.awaited[c.peer]; opened != nil {
		close(opened)
		delete(k.awaited, c.peer)
	}
	k.mu.Unlock()
	if old != nil {
		old.conn.cut()
	}
	defer context.AfterFunc(e.ctx, c.cut)()
	for b := make([]byte, 1); err == nil; {
		_ = c.SetReadDeadline(time.Now().Add(controlTimeout))
		if _, err = io.ReadFull(c, b); err == nil {
			err = writeControl(c, controlPulse)
		}
	}
	c.cut()
	k.mu.Lock()
	if k.controls[c.peer] == l {
		delete(k.controls, c.peer)
	}
	k.mu.Unlock()
	close(l.over)
	return err
}

// requestDialBack has a relayed member dial this port, and returns that connection. It is closed when the member's control
// connection ends, which is how a connection to an address that is gone ends in time.
func (e *Endpoint) requestDialBack(ctx context.Context, id string) (net.Conn, error) {
	k := &e.relayServer
	k.mu.Lock()
	r := pendingDialBack{control: k.controls[id], answered: make(chan net.Conn, 1)}
	if r.control == nil {
		k.mu.Unlock()
		return nil, ErrNoPath
	}
	if k.dialBacks == nil {
		k.dialBacks = map[uint64]pendingDialBack{}
	}
	k.tickets++
	ticket := k.tickets
	k.dialBacks[ticket] = r
	k.mu.Unlock()

	ctx, cancel := context.WithTimeout(ctx, dialBackTimeout)
	defer cancel()
	if writeControl(r.control.conn, binary.BigEndian.AppendUint64([]byte{controlDialBack}, ticket)...) == nil {
		select {
		case c := <-r.answered:
			return endingWith(c, r.control.over), nil
		case <-r.control.over:
		case <-ctx.Done():
		}
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	delete(k.dialBacks, ticket)
	if len(r.answered) > 0 { // a moment too late
		_ = (<-r.answered).Close()
	}
	return nil, ErrNoPath
}

// takeAnswer gives a connection to the requestDialBack that waits for it. Only the member that was asked can answer.
func (s *relayServer) takeAnswer(c *Conn, ticket uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	r, waits := s.dialBacks[ticket]
	if !waits || r.control.conn.peer != c.peer {
		return errors.New("nobody waits for this answer")
	}
	delete(s.dialBacks, ticket)
	r.answered <- c.bare()
	return nil
}

// dialBackConn is a connection that does not outlive the control connection on which it was requested.
type dialBackConn struct {
	net.Conn
	closed func()
}

func endingWith(c net.Conn, over <-chan struct{}) net.Conn {
	closed := make(chan struct{})
	go func() { // ends with the control connection at the latest, and so with the port
		select {
		case <-over:
			_ = c.Close()
		case <-closed:
		}
	}()
	return &dialBackConn{c, sync.OnceFunc(func() { close(closed) })}
}

func (c *dialBackConn) Close() error {
	c.closed()
	return c.Conn.Close()
}

// serveCall connects the caller at c to a member, and copies bytes until either hangs up.
func (e *Endpoint) serveCall(c *Conn, one *call, onward bool) error {
	ctx, cancel := context.WithCancel(e.ctx)
	defer cancel()
	one.end = cancel
	if one.bulk {
		ctx = WithBulk(ctx) // for the next relay
	}
	if err := e.relayServer.begin(one); err != nil {
		return err
	}
	defer e.relayServer.finish(one)
	e.registry.forget(c) // calls have a limit of their own
	far, err := e.reach(ctx, one, onward)
	if err != nil {
		e.currentGuide().NoteUnreachable(one.to)
		return errors.Join(ErrNoPath, err)
	}
	if err := writeControl(c, granted); err != nil {
		return errors.Join(err, far.Close())
	}
	near := c.bare()
	if one.guest {
		defer time.AfterFunc(guestCall, cancel).Stop()
	}
	var both sync.WaitGroup
	both.Go(func() {
		defer cancel()
		e.pass(one, near, far, one.from)
	})
	both.Go(func() {
		defer cancel()
		e.pass(one, far, near, one.to)
	})
	<-ctx.Done()
	_, _ = near.Close(), far.Close()
	both.Wait()
	return nil
}

// reach returns a bare connection to a member: by its control connection, by its address, or by its relays.
// Whoever is dialled proves its key first, so that no member can have a relay open a way to
// another machine by naming that as its address.
func (e *Endpoint) reach(ctx context.Context, one *call, onward bool) (net.Conn, error) {
	if _, isMember := e.registry.Find(one.to); !isMember {
		return nil, ErrStranger
	}
	held, opened := e.relayServer.awaitControlConn(one.to)
	if held != nil {
		return e.requestDialBack(ctx, one.to)
	}
	// A member that has just moved opens a control connection, while the dial of its old address would hang until its time-out.
	dial, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-opened:
			cancel()
		case <-dial.Done():
		}
	}()
	c, err := e.dialOnward(dial, one, onward)
	if err != nil && e.relayServer.controlConnOf(one.to) != nil {
		return e.requestDialBack(ctx, one.to)
	}
	return c, err
}

// dialOnward is reach for a member that has no control connection to this node.
func (e *Endpoint) dialOnward(ctx context.Context, one *call, onward bool) (net.Conn, error) {
	id := one.to
	ctx, cancel := context.WithTimeout(ctx, dialBackTimeout)
	defer cancel()
	told := e.currentGuide().ReachabilityTo(id)
	var through []string
	if !told.Closed {
		through = append(through, id)
	}
	if onward {
		through = append(through, told.Relays...)
	}
	err := error(ErrNoPath)
	for i, code := range through {
		if code == e.Self() {
			continue
		}
		deadline, _ := ctx.Deadline()
		ctx, cancel := context.WithTimeout(ctx, time.Until(deadline)/time.Duration(len(through)-i))
		var c net.Conn
		c, err = e.callThrough(ctx, code, relayRequest{want: wantCall, to: id, proof: []byte(one.from)}, func() {})
		cancel()
		if err == nil {
			return c, nil
		}
	}
	return nil, err
}

// pass copies the direction of a call that leads to the member receiver, as long as the caller's limit allows.
func (e *Endpoint) pass(one *call, to, from net.Conn, receiver string) {
	counted := e.counters.bytes[Carry]
	var out io.Writer = to
	if one.bulk {
		out = e.newBulkWriter(to, receiver)
	}
	for b := make([]byte, 16<<10); ; {
		n, err := from.Read(b)
		if n > 0 {
			counted.in.Add(uint64(n))
			if !e.relayServer.accounts.charge(one, uint64(n)) {
				return
			}
			if _, err := out.Write(b[:n]); err != nil {
				return
			}
			counted.out.Add(uint64(n))
		}
		if err != nil {
			return
		}
	}
}

// begin enters a call, if the limits allow it.
func (s *relayServer) begin(one *call) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	limit := callsAMember
	if one.guest {
		limit = callsAGuest
	}
	open, passedOn := 0, 0
	for other := range s.calls {
		if other.payer() == one.payer() && other.guest == one.guest {
			open++
		}
		if other.from == one.from && other.origin != "" && one.origin != "" {
			passedOn++
		}
	}
	switch {
	case !s.offer.Calls:
		return ErrNotCarrying
	case open >= limit || passedOn >= originsARelay*limit || !s.accounts.charge(one, 0):
		return ErrOverLimit
	}
	if s.calls == nil {
		s.calls = map[*call]struct{}{}
	}
	s.calls[one] = struct{}{}
	return nil
}

func (s *relayServer) finish(one *call) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.calls, one)
}

// dropStrangers ends the calls of those who stop being members, until the port closes.
func (e *Endpoint) dropStrangers() {
	for k := &e.relayServer; ; {
		changed := e.registry.Changed()
		k.mu.Lock()
		for one := range k.calls {
			_, from := e.registry.Find(one.from)
			if _, to := e.registry.Find(one.to); !to || !from && !one.guest {
				one.end()
			}
		}
		k.mu.Unlock()
		select {
		case <-e.ctx.Done():
			return
		case <-changed:
		}
	}
}
