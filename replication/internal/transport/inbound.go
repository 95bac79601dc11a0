package transport

import (
	"bytes"
	"errors"
	"fmt"
	"net"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
)

// inbound is what one peer sends.
type inbound struct {
	net   *raft.NetworkTransport
	conns *peerListener
}

// Start begins to accept connections.
func (t *Transport) Start() {
	t.wg.Go(func() {
		for {
			c, err := t.conf.Listener.Accept()
			if err != nil {
				if t.ctx.Err() == nil && !errors.Is(err, net.ErrClosed) {
					t.conf.Logger.Error("accepting connections ended", "error", err)
				}
				return
			}
			t.wg.Go(func() { t.receive(c) })
		}
	})
}

// receive takes one connection to the transport of its peer.
func (t *Transport) receive(c net.Conn) {
	known, ok := c.(interface{ Peer() string })
	if !ok || known.Peer() == "" || !t.track(c) {
		_ = c.Close() // it was never used
		return
	}
	if err := t.acceptHandshake(c, known.Peer()); err != nil {
		t.conf.Logger.Warn("connection refused", "peer", known.Peer(), "error", err)
		t.drop(c)
		return
	}
	t.inboundFrom(known.Peer()).conns.hand(&dedupConn{Conn: &trackedConn{c, t}, called: true})
}

// inboundFrom returns the transport for what a peer sends.
func (t *Transport) inboundFrom(peer string) *inbound {
	t.mu.Lock()
	defer t.mu.Unlock()
	in := t.inbound[peer]
	if in == nil {
		conns := newPeerListener(peer)
		in = &inbound{t.network(&outbound{conns, nil}), conns}
		t.inbound[peer] = in
		t.wg.Go(func() { t.forward(peer, in.net.Consumer()) })
	}
	return in
}

// forward passes the calls of one peer on, or refuses them.
func (t *Transport) forward(peer string, calls <-chan raft.RPC) {
	for {
		select {
		case <-t.ctx.Done():
			return
		case call := <-calls:
			t.handleCall(peer, call)
		}
	}
}

func (t *Transport) handleCall(peer string, call raft.RPC) {
	if part := partIn(call.Command); part != nil {
		t.wg.Go(func() { t.takePart(peer, call, part) }) // heartbeats do not wait for it
		return
	}
	if err := expandBatch(call.Command); err != nil {
		t.refuse(peer, call, err)
		return
	}
	if err := t.guard.verifyEntries(call.Command); err != nil {
		t.refuse(peer, call, err)
		return
	}
	select {
	case t.gate <- struct{}{}:
	case <-t.ctx.Done():
		call.Respond(nil, fsm.ErrStopped)
		return
	}
	defer func() { <-t.gate }()
	if t.confirmSnapshot(peer, call) {
		return
	}
	after, err := t.guard.check(peer, call.Command)
	if err != nil {
		t.refuse(peer, call, err)
		return
	}
	t.Peers.heard(peer, 0)
	data, drop := call.Reader, func() {}
	if req, ok := call.Command.(*raft.InstallSnapshotRequest); ok && bytes.Equal(req.Peers, inParts) {
		arrived, err := t.arriving.take(req.Size)
		if err != nil {
			t.refuse(peer, call, err)
			return
		}
		defer func() { _ = arrived.Close() }() // it is only read
		data, drop = arrived, t.arriving.drop
	}
	answer := make(chan raft.RPCResponse, 1)
	select {
	case t.calls <- raft.RPC{Command: call.Command, Reader: data, RespChan: answer}:
	case <-t.ctx.Done():
		call.Respond(nil, fsm.ErrStopped)
		return
	}
	select {
	case r := <-answer:
		drop()
		t.installed.note(call.Command, r)
		after(r)
		call.Respond(r.Response, r.Error)
	case <-t.ctx.Done():
		call.Respond(nil, fsm.ErrStopped)
	}
}

// refused begins the answer to a call that the guard refused. Peers match this text: never
// change it.
const refused = "refused: "

func (t *Transport) refuse(peer string, call raft.RPC, err error) {
	if errors.Is(err, errRaftStopped) {
		<-t.ctx.Done()
		call.Respond(nil, fsm.ErrStopped)
		return
	}
	log := t.conf.Logger.Warn
	if errors.Is(err, errNotAddedYet) {
		log = t.conf.Logger.Info
	}
	log("call refused", "peer", peer, "error", err)
	call.Respond(nil, fmt.Errorf(refused+"%w", err))
}
