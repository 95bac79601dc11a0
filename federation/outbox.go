package federation

import (
	"math/rand/v2"
	"sync/atomic"
	"time"

	"serasi/federation/link"
)

const (
	outboxSize = 128 // packets that wait for one peer
	afterFault = time.Second
)

// peerOutbox holds the packets for one peer. They go through one connection that stays
// open. What does not fit is dropped, as UDP would: a dead peer never blocks
// memberlist.
type peerOutbox struct {
	id   string
	q    chan frame
	quit chan struct{} // closed by prune

	connected atomic.Bool
}

func (t *transport) isConnected(id string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	x := t.boxes[id]
	return x != nil && x.connected.Load()
}

// post puts a frame into the outbox of a member; a beat is signed when it leaves. The send never waits, so it
// may happen under the lock; that way no packet enters a box that was
// forgotten.
func (t *transport) post(id string, f frame) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return
	}
	x := t.boxes[id]
	if x == nil {
		x = &peerOutbox{id: id, q: make(chan frame, outboxSize), quit: make(chan struct{})}
		t.boxes[id] = x
		t.wg.Go(func() { t.pump(x) })
	}
	select {
	case x.q <- f:
	default:
	}
}

// prune forgets the outboxes of former members.
func (t *transport) prune() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for id, x := range t.boxes {
		if _, ok := t.endpoint.Registry().Find(id); !ok {
			close(x.quit)
			delete(t.boxes, id)
		}
	}
}

// forget takes away a box that has been idle, unless a packet came just now.
func (t *transport) forget(x *peerOutbox) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(x.q) > 0 {
		return false
	}
	if t.boxes[x.id] == x {
		delete(t.boxes, x.id)
	}
	return true
}

// pump empties one outbox until it is forgotten or all ends.
func (t *transport) pump(x *peerOutbox) {
	var w outboxConn
	defer func() { w.drop() }()
	beat := time.NewTicker(1 + rand.N(t.timing.Beat)) // boxes that were made together do not beat together for ever
	defer beat.Stop()
	idle := time.NewTimer(t.timing.Idle)
	defer idle.Stop()
	for used := time.Now(); ; {
		x.connected.Store(w.conn != nil)
		select {
		case <-t.ctx.Done():
			return
		case <-x.quit:
			return
		case <-w.gone:
			w.drop()
		case <-beat.C:
			beat.Reset(t.view.pace(t.timing.Beat))
			// It dates from before that member had a go-between, and would carry only beats for an hour.
			if time.Since(used) > t.timing.Beat/5 && t.gossip.GoBetween(x.id) != "" && t.forget(x) {
				return
			}
			if w.conn != nil {
				t.send(&w, frameBeat, t.gossip.freshMeta())
			}
		case <-idle.C:
			if t.forget(x) {
				return
			}
			idle.Reset(t.timing.Idle)
		case f := <-x.q:
			idle.Reset(t.timing.Idle)
			used = time.Now()
			fresh := w.conn == nil
			if fresh {
				t.open(&w, x.id)
			}
			switch {
			case w.conn == nil:
			case f.kind != frameBeat:
				t.send(&w, f.kind, f.body)
			case !fresh: // a new connection begins with a beat
				t.send(&w, frameBeat, t.gossip.freshMeta())
			}
		}
	}
}

// outboxConn is the connection of one pump, or none.
type outboxConn struct {
	conn      *link.Conn
	gone      chan struct{} // closed when the other side has closed
	notBefore time.Time     // of the next dial
}

func (w *outboxConn) drop() {
	if w.conn != nil {
		_ = w.conn.Close()
	}
	w.conn, w.gone = nil, nil
}

// open dials the peer of w, unless that failed a moment ago, and begins with a
// beat: a peer that sees us again knows at once where we are.
func (t *transport) open(w *outboxConn, id string) {
	if time.Now().Before(w.notBefore) {
		return
	}
	c, err := t.dial(t.ctx, id, kindPackets, t.timing.Patience)
	w.notBefore = time.Now().Add(min(afterFault, t.timing.Patience))
	if err != nil {
		t.gossip.between.missed(id)
		t.log.Debug("gossip does not reach a member", "member", id, "err", err)
		return
	}
	w.conn, w.gone = c, make(chan struct{})
	gone := w.gone
	t.wg.Go(func() {
		// Nothing is ever sent this way: whatever Read returns is the end.
		_, _ = c.Read(make([]byte, 1))
		_ = c.Close()
		close(gone)
	})
	t.send(w, frameBeat, t.gossip.freshMeta())
}

func (t *transport) send(w *outboxConn, kind byte, b []byte) {
	_ = w.conn.SetWriteDeadline(time.Now().Add(t.timing.Patience))
	if err := writeFrame(w.conn, kind, b); err != nil {
		w.drop()
	}
}
