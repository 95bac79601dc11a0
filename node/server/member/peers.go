package member

import (
	"bytes"
	"context"
	"errors"
	"io"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/platform/telemetry"
	"serasi/node/referrals/handoff"
	"serasi/replication"
	"serasi/replication/ledger"
)

var errNotAdmitted = errors.New("this node is not a member yet")

// FetchPacket copies a sealed packet from another node.
func (m *Member) FetchPacket(
	ctx context.Context, from domain.BalaiCode, name string, offset int64, w io.Writer,
	accept func(int64, [32]byte) error,
) (int64, error) {
	c := m.Connection()
	if c == nil {
		return 0, errNotAdmitted
	}
	n, err := c.client.FetchPacket(withPriority(ctx), string(from), name, offset, w, func(i rpc.PacketInfo) error {
		return accept(i.Size, i.Digest)
	})
	if errors.Is(err, rpc.Lost) {
		err = errors.Join(handoff.ErrLost, err)
	}
	return n, fromPeer(err)
}

// withPriority passes the mark of peer.WithBulk on to the network, which features may not import.
func withPriority(ctx context.Context) context.Context {
	if peer.IsBulk(ctx) {
		return link.WithBulk(ctx)
	}
	return ctx
}

// Preconnect begins to dial a member for a call that will follow.
func (m *Member) Preconnect(to domain.BalaiCode) {
	if c := m.Connection(); c != nil {
		c.client.Connect(string(to))
	}
}

// Tell sends a message to another node.
func (m *Member) Tell(ctx context.Context, to domain.BalaiCode, text []byte) error {
	c := m.Connection()
	if c == nil {
		return errNotAdmitted
	}
	return fromPeer(c.client.Tell(ctx, string(to), text))
}

// peerKinds are the kinds of error that travel between nodes.
var peerKinds = map[rpc.Kind]domain.ErrorKind{
	rpc.NotFound:    domain.NotFound,
	rpc.Forbidden:   domain.Forbidden,
	rpc.Invalid:     domain.Invalid,
	rpc.TooMany:     domain.TooMany,
	rpc.Unavailable: domain.Unavailable,
}

// fromPeer turns the error of another node into one of ours. An error without a kind
// stays as it is: the outcome is unknown, and the caller tries again.
func fromPeer(err error) error {
	if missing := missingAtInviter(err); missing != "" {
		return errors.Join(missing.refusal(), err)
	}
	for theirs, ours := range peerKinds {
		if errors.Is(err, theirs) && theirs == rpc.Unavailable { // also the kind of a line that is down
			return errors.Join(ours.Because("the other balai's node cannot be reached, or cannot answer now"), err)
		} else if errors.Is(err, theirs) {
			return errors.Join(ours.Because("the other balai's node answered: %s", theirs), err)
		}
	}
	return err
}

// toPeer turns an error of ours, or nil, into what another node may know of it.
func toPeer(err error) error {
	kind, words := domain.Explain(err)
	for theirs, ours := range peerKinds {
		if kind == ours && err != nil {
			return theirs.Because("%s", words)
		}
	}
	var not replication.NotLeader
	if errors.As(err, &not) {
		return &rpc.NotLeader{Leader: not.Leader}
	}
	return err
}

// forwarder calls other nodes for the replicated log.
type forwarder struct {
	client   *rpc.Client
	endpoint *link.Endpoint
}

func (f forwarder) Propose(ctx context.Context, leader string, proposal []byte) ([]byte, error) {
	b, err := f.client.Propose(ctx, leader, proposal)
	return b, fromLeader(err)
}

func (f forwarder) ReadIndex(ctx context.Context, leader string) (replication.ReadPoint, error) {
	r, err := f.client.ReadIndex(ctx, leader)
	return replication.ReadPoint{Index: r.Index, Event: r.Event}, fromLeader(err)
}

func (f forwarder) Events(ctx context.Context, peer string, from uint64) ([]byte, error) {
	parts, err := f.client.FetchEvents(ctx, peer, from, lessonLimit)
	if err != nil && f.endpoint.RejectsOurKey(peer) {
		return f.client.FetchAsFormer(ctx, peer, from)
	}
	if err != nil || len(parts) == 0 {
		return nil, err
	}
	return parts[0], nil
}

// Evidence shares the call Ledger/Fetch with Events. See ledgerService.Fetch.
func (f forwarder) Evidence(ctx context.Context, peer string, from uint64, signed int) ([]byte, error) {
	parts, err := f.client.FetchEvents(ctx, peer, from, lessonLimit+signed)
	if err != nil {
		return nil, err
	}
	return bytes.Join(parts, nil), nil
}

func fromLeader(err error) error {
	var not *rpc.NotLeader
	if errors.As(err, &not) {
		return replication.NotLeader{Leader: not.Leader}
	}
	return err
}

// ledgerService answers other nodes for the replicated log.
type ledgerService struct {
	log    *replication.Replica
	tracer *telemetry.Tracer
}

func (s ledgerService) Propose(ctx context.Context, caller rpc.Caller, entry []byte) ([]byte, error) {
	end := s.order(entry)
	b, err := s.log.Receive(ctx, caller.Member, entry)
	end(err)
	return b, toPeer(err)
}

// order begins the span in which the leader orders another balai's command about a
// handoff.
func (s ledgerService) order(entry []byte) (end func(error)) {
	p, err := ledger.DecodeProposal(entry)
	if err == nil && s.tracer != nil {
		if c, err := ledger.DecodeCommand(p.Bytes); err == nil && c.Subject.Kind == ledger.OfHandoff {
			return s.tracer.Step(c.Subject.ID().String(), "order "+c.Act.String())
		}
	}
	return func(error) {}
}

func (s ledgerService) ReadIndex(ctx context.Context, _ rpc.Caller) (rpc.ReadIndex, error) {
	r, err := s.log.ReadIndex(ctx)
	return rpc.ReadIndex{Term: s.log.Status().Term, Index: r.Index, Event: r.Event}, toPeer(err)
}

// lessonLimit is the limit with which every release asks Ledger/Fetch for the changes of members.
const lessonLimit = 1

// Fetch answers a higher limit with evidence, of as many signed events as the limit is higher. Release 1.0 ignores the
// limit. A machine that was replaced gets only the changes of members, because it may be in other hands.
func (s ledgerService) Fetch(_ context.Context, caller rpc.Caller, from uint64, limit int) ([][]byte, error) {
	// A member that a recovery has left out needs the events too, to see that a rejoin loses none of its own.
	maySeeEvents := caller.MayAct || s.log.AwaitsReturn(ledger.NodeID(caller.Member))
	if limit > lessonLimit && maySeeEvents {
		b, err := s.log.Evidence(from, limit-lessonLimit)
		return [][]byte{b}, toPeer(err)
	}
	b, err := s.log.Events(from)
	if err != nil || len(b) == 0 {
		return nil, toPeer(err)
	}
	return [][]byte{b}, nil
}

// packetService opens sealed packets for other nodes.
type packetService struct {
	handoffs *handoff.Service
	tracer   *telemetry.Tracer
}

func (s packetService) OpenPacket(ctx context.Context, caller rpc.Caller, name string) (rpc.Packet, error) {
	end := s.tracer.Step(name, "give packet")
	content, size, digest, err := s.handoffs.OpenPacket(ctx, callerOf(caller).Balai, name)
	if errors.Is(err, handoff.ErrLost) {
		err = rpc.Lost.Because("the packet of this handoff is not here any more")
	}
	if err != nil {
		end(err)
		return rpc.Packet{}, toPeer(err)
	}
	return rpc.Packet{Content: tracedPacket{content, end}, Size: size, Digest: digest}, nil
}

// tracedPacket is a packet on its way out. Closing it ends its span.
type tracedPacket struct {
	io.ReadSeekCloser
	end func(error)
}

func (p tracedPacket) Close() error {
	err := p.ReadSeekCloser.Close()
	p.end(err)
	return err
}

// statusService tells other nodes where this one stands.
type statusService struct {
	log     *replication.Replica
	clock   func() time.Time
	version string
}

func (s statusService) Position(context.Context) rpc.Position {
	st := s.log.Status()
	term, entry := s.log.End()
	return rpc.Position{
		Event:   st.Event,
		Hash:    st.Head[:],
		Wall:    s.clock(),
		Term:    term,
		Entry:   entry,
		Version: s.version,

		Abstains: st.Abstains != "",
	}
}
