package rpc

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"

	"serasi/federation/link"
)

// A Newcomer speaks to its inviter, who must prove the key in the invitation.
type Newcomer struct {
	Self       link.Identity // that its entry names
	Invitation Invitation
	Proxy      link.Proxy     // nil means none
	StandIn    *link.Endpoint // see link.Newcomer
	Network    link.Network   // nil means the operating system's
}

// ErrSilent is part of the error of a newcomer to which nobody answered.
var ErrSilent = errors.New("nobody answered")

// Ask sends the registry entry of the newcomer. Asking twice is harmless.
//
// The kinds are Forbidden (the invitation does not hold, and nobody says why),
// TooMany (wait an hour) and Unavailable (try again later; with ErrSilent if no
// address of the invitation answers).
func (n Newcomer) Ask(ctx context.Context, entry []byte) (JoinReply, error) {
	if size := len(entry); size == 0 || size > maxJoinEntry {
		return JoinReply{}, Invalid.Because("an entry has 1 to %d bytes", maxJoinEntry)
	}
	return n.exchange(ctx, wantAsk, entry)
}

// Progress asks how the request stands. The errors are those of Ask.
func (n Newcomer) Progress(ctx context.Context) (JoinReply, error) {
	return n.exchange(ctx, wantProgress, nil)
}

// Trial has a member of the invitation dial the newcomer: see link.Newcomer.Trial. A member
// of an earlier release cannot.
func (n Newcomer) Trial(ctx context.Context, listen string, shut bool) (found string, err error) {
	inviter, relays := n.hosts()
	for _, by := range append(relays, inviter) {
		if found, err = n.dialler().Trial(ctx, by, listen, shut); err == nil {
			break
		}
	}
	return found, err
}

func (n Newcomer) hosts() (inviter link.Host, relays []link.Host) {
	inv := n.Invitation
	for _, c := range inv.Relays {
		relays = append(relays, link.Host{ID: c.Code, Addrs: []string{c.Addr}, Pin: c.Pin})
	}
	return link.Host{ID: inv.Inviter, Addrs: inv.Endpoints, Pin: inv.Pin}, relays
}

// dialler proves the invitation to a relay by a question for progress.
func (n Newcomer) dialler() link.Newcomer {
	return link.Newcomer{Self: n.Self, Proxy: n.Proxy, Network: n.Network, StandIn: n.StandIn, Prove: func(c *link.Conn) ([]byte, error) {
		return n.message(c, guestLabel, wantProgress, nil)
	}}
}

// message is signed for one connection and one purpose, and of no use elsewhere.
func (n Newcomer) message(c *link.Conn, label string, want byte, entry []byte) ([]byte, error) {
	exporter, err := c.Exporter(label)
	inv := n.Invitation
	m := joinMessage{want: want, federation: inv.Federation, invitation: inv.Key(), code: inv.Code, entry: entry}
	m.signature = ed25519.Sign(inv.oneTimeKey(), joinSigned(exporter, m.body()))
	return m.encode(), err
}

func (n Newcomer) exchange(ctx context.Context, want byte, entry []byte) (JoinReply, error) {
	inv := n.Invitation
	if err := inv.Check(); err != nil {
		return JoinReply{}, fmt.Errorf("invitation: %w", err)
	}
	if n.Self.ID() != inv.Code {
		return JoinReply{}, Invalid.Because("the invitation is for %s", inv.Code)
	}
	inviter, relays := n.hosts()
	c, err := n.dialler().Join(ctx, inviter, relays...)
	if err != nil {
		return JoinReply{}, fmt.Errorf("%w: %w: %w", Unavailable.Because("%s does not answer", inv.Inviter), ErrSilent, err)
	}
	defer func() { _ = c.Close() }()
	reply, err := n.ask(ctx, c, want, entry)
	if err != nil { // it may have taken the request
		return JoinReply{}, fmt.Errorf("%w: %w", Unavailable.Because("the answer of %s did not come", inv.Inviter), err)
	}
	return outcome(inv, reply)
}

func (n Newcomer) ask(ctx context.Context, c *link.Conn, want byte, entry []byte) (JoinReply, error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()

	m, err := n.message(c, joinLabel, want, entry)
	if err == nil {
		err = writeFrame(c, m)
	}
	if err != nil {
		return JoinReply{}, err
	}
	b, err := readFrame(c, maxJoinReply)
	if err != nil {
		return JoinReply{}, err
	}
	return decodeReply(b)
}

// outcome turns a reply into what the caller wants to know.
func outcome(inv Invitation, reply JoinReply) (JoinReply, error) {
	switch reply.State {
	case JoinWaiting, JoinAdmitted:
		if reply.Genesis != inv.Federation {
			return JoinReply{}, Forbidden.Because("%s belongs to another federation than the invitation", inv.Inviter)
		}
		return reply, nil
	case joinTooMany:
		return JoinReply{}, TooMany.Because("%s", reply.reason)
	case joinRefused:
		return JoinReply{}, Forbidden.Because("%s", reply.reason)
	default:
		return JoinReply{}, Unavailable.Because("%s", reply.reason)
	}
}
