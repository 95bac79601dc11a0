package member

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/upgrade/releases"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/replication"
	"serasi/replication/ledger"
)

// Invite lets one balai ask to join. The node does not keep the text.
func (m *Member) Invite(
	ctx context.Context, by domain.Actor, code domain.BalaiCode, hours int,
) (membership.Invitation, error) {
	c, err := m.connected()
	if err != nil {
		return membership.Invitation{}, err
	}
	if !ledger.NodeID(code).Valid() {
		return membership.Invitation{}, domain.JoinFieldErrors(domain.FieldError{
			Field: "code",
			Words: "must be 3 to 8 capital letters and digits, a letter first",
		})
	}
	expires := m.clock().Add(time.Duration(hours) * time.Hour).Truncate(time.Minute)
	self, err := m.id.TLSKey()
	if err != nil {
		return membership.Invitation{}, err
	}
	standIn := c.standInFor(string(code), self.Key())
	if standIn == nil && c.address.stranded() {
		return membership.Invitation{}, domain.Unavailable.Because("nobody can dial this node and no balai relays for it, so a newcomer would not reach it: invite at another balai")
	}
	isNeeded := c.checkMajorityWithout(code)
	if isNeeded != nil && (standIn != nil || c.ledger.Status().Leader == "") {
		return membership.Invitation{}, isNeeded
	}
	dialledAt := c.endpoint.Advertised()
	if c.closed() {
		dialledAt = ""
	}
	inv := rpc.Invitation{
		Federation: m.id.Federation,
		Inviter:    string(m.id.Code),
		Endpoints:  []string{c.endpoint.Advertised()},
		Pin:        self.Key(),
		Seed:       rpc.NewSeed(),
		Code:       string(code),
		Expires:    expires,
		StandIn:    standIn,
	}
	if standIn == nil {
		inv.Relays = relaysToName(c.endpoint.Registry(), dialledAt, c.endpoint.Relays(), c.gossip.Load().Relays())
	}
	var needs string
	err = c.ledger.View(func(v ledger.View) error {
		inv.Ledger, needs = neededToJoin(v)
		return nil
	})
	if err != nil {
		return membership.Invitation{}, err
	}
	text, err := inv.Encode()
	if err != nil {
		return membership.Invitation{}, fmt.Errorf("write the invitation: %w", err)
	}
	body := &ledger.InviteBody{Key: inv.Key(), Expires: ledger.At(expires)}
	if err := m.record(ctx, by, "invite"); err != nil {
		return membership.Invitation{}, err
	}
	if standIn != nil {
		err = c.deferInvitation(ctx, inv)
	} else {
		err = c.announce(ctx, ledger.NodeID(code), ledger.Invite, body)
	}
	if err != nil {
		return membership.Invitation{}, errors.Join(isNeeded, err)
	}
	return membership.Invitation{Code: code, Text: text, Expires: expires, Needs: needs}, nil
}

// neededToJoin returns the ledger version that an invitation demands, and the earliest release that can join.
//
// A program that lacks the version of the genesis would skip every event without a word, so it must be kept out.
// One that only lacks a later version stops at the switch, says so, and goes on after its upgrade.
func neededToJoin(v ledger.View) (version uint16, release string) {
	state, _ := v.Realm()
	if foundingVersion(v) > ledger.Common {
		return state.Version, releases.FirstToReadDemands
	}
	if state.Version > ledger.Common {
		return 0, releases.FirstToFollow(int(state.Version))
	}
	return 0, ""
}

// foundingVersion is the ledger version with which the federation began, or 0 while this node has no event.
func foundingVersion(v ledger.View) uint16 {
	for _, genesis := range v.Since(0, 1) {
		if cmd, err := genesis.Command(); err == nil {
			return cmd.Version
		}
	}
	return 0
}

// ParseInvitation reads the text of an invitation. The error is Invalid, or Conflict if this program is too old for it.
func ParseInvitation(text string) (rpc.Invitation, error) {
	inv, err := rpc.ParseInvitation(text)
	if err != nil {
		return inv, domain.JoinFieldErrors(domain.FieldError{
			Field: "invitation",
			Words: "is not an invitation, or not a whole one",
		})
	}
	if inv.Ledger > ledger.Version {
		return inv, domain.Conflict.Because(
			"this federation uses ledger version %d, and this program knows versions up to %d: upgrade it first, then use the same invitation",
			inv.Ledger, ledger.Version)
	}
	return inv, nil
}

// joinEntry is what a newcomer sends: its entry, and the one-time key's
// signature that every member will check in the ledger.
func joinEntry(inv rpc.Invitation, entry ledger.MemberIdentity) []byte {
	sig := inv.Sign(ledger.RequestBytes(inv.Federation, entry))
	return append(sig[:], entry.Encode()...)
}

func splitJoinEntry(b []byte) (sig [ed25519.SignatureSize]byte, entry ledger.MemberIdentity, err error) {
	if len(b) < len(sig) {
		return sig, entry, ledger.ErrMalformed
	}
	copy(sig[:], b)
	entry, err = ledger.DecodeMemberIdentity(b[len(sig):])
	return sig, entry, err
}

// joinService answers newcomers at the node that invited them.
type joinService struct {
	ledger  *replication.Replica
	propose func(context.Context, ledger.Command) (ledger.Result, error)
	clock   func() time.Time

	refuseWithdrawn func(rpc.JoinRequest) error
	proposeDeferred func(context.Context, rpc.JoinRequest) error
	missing         func() noMajority // may be nil
}

// Join files a request in the ledger, which judges it. The newcomer gets the same
// kind of error for every final refusal.
func (s joinService) Join(ctx context.Context, r rpc.JoinRequest) (rpc.JoinReply, error) {
	sig, entry, err := splitJoinEntry(r.Entry)
	if err != nil || string(entry.Code) != r.Code {
		return rpc.JoinReply{}, rpc.Invalid.Because("the entry is malformed")
	}
	if _, err := link.CheckCertificate(r.Code, entry.TLS); err != nil || string(entry.TLS) != string(r.Certificate) {
		return rpc.JoinReply{}, rpc.Invalid.Because("the entry carries another certificate")
	}
	reply, filed, err := s.standing(entry.Code, entry)
	if err != nil || filed {
		return reply, err
	}
	if err := s.refuseWithdrawn(r); err != nil {
		return rpc.JoinReply{}, err
	}
	if err := s.proposeDeferred(ctx, r); err != nil {
		return rpc.JoinReply{}, err
	}
	res, err := s.propose(ctx, ledger.Command{
		Act:     ledger.Request,
		Subject: ledger.MemberSubject(entry.Code),
		Body:    &ledger.RequestBody{Entry: entry, Key: r.Invitation, Sig: sig},
	})
	if err != nil {
		return rpc.JoinReply{}, toPeer(err)
	}
	reply, filed, err = s.standing(entry.Code, entry)
	if res.Refused != ledger.NotRefused && !filed { // else an earlier try got through meanwhile
		return rpc.JoinReply{}, rpc.Forbidden.Because("the ledger refused: %s", res.Refused)
	}
	return reply, err
}

// Progress says how a request stands.
func (s joinService) Progress(_ context.Context, r rpc.JoinRequest) (rpc.JoinReply, error) {
	var found ledger.MemberIdentity
	err := s.ledger.View(func(v ledger.View) error {
		m, ok := v.Member(ledger.NodeID(r.Code))
		switch {
		case ok && m.Pending != nil && string(m.Pending.TLS) == string(r.Certificate):
			found = *m.Pending
		case ok && m.Standing == ledger.Active && len(m.TLS) > 0 && string(m.TLS[0]) == string(r.Certificate):
			found = ledger.MemberIdentity{Code: m.Code, TLS: m.TLS[0]}
		default:
			return rpc.NotFound.Because("no such request")
		}
		return nil
	})
	if err != nil {
		return rpc.JoinReply{}, err
	}
	reply, _, err := s.standing(ledger.NodeID(r.Code), found)
	if err != nil || reply.State != rpc.JoinWaiting || s.missing == nil {
		return reply, err
	}
	if s.missing() != "" { // then it is not the officers for whom the newcomer waits
		return rpc.JoinReply{}, rpc.Unavailable.Because("not ready")
	}
	return reply, nil
}

// invited says whether a newcomer holds an invitation that is still good, or has used one; and
// the address that it has filed.
func (s joinService) invited(r rpc.JoinRequest) (addr string, ok bool) {
	_ = s.ledger.View(func(v ledger.View) error { // nothing in it fails
		m, _ := v.Member(ledger.NodeID(r.Code))
		_, _, now := v.Head()
		now = max(now, ledger.At(s.clock())) // the time of a quiet ledger stands still
		switch code, expires, open := v.Invitation(r.Invitation[:]); {
		case m.Pending != nil && bytes.Equal(m.Pending.TLS, r.Certificate):
			addr, ok = m.Pending.Addr, true
		case m.Standing == ledger.Active && len(m.TLS) > 0 && bytes.Equal(m.TLS[0], r.Certificate):
			addr, ok = m.Addr, true
		default:
			ok = open && string(code) == r.Code && expires > now
		}
		return nil
	})
	return addr, ok
}

// standing says how the request of one newcomer stands, and whether it is filed.
func (s joinService) standing(code ledger.NodeID, entry ledger.MemberIdentity) (reply rpc.JoinReply, filed bool, err error) {
	err = s.ledger.View(func(v ledger.View) error {
		state, ok := v.Realm()
		if !ok {
			return rpc.Unavailable.Because("not ready")
		}
		reply.Genesis, reply.Needed, reply.State = state.ID, int(state.K), rpc.JoinWaiting
		m, _ := v.Member(code)
		if m.Pending != nil && string(m.Pending.Encode()) == string(entry.Encode()) {
			filed = true
			reply.Approved = approvalsToJoin(v, m)
			return nil
		}
		if m.Standing == ledger.Active && len(m.TLS) > 0 && string(m.TLS[0]) == string(entry.TLS) {
			filed, reply.State = true, rpc.JoinAdmitted
			reply.Peers = activePeers(v.Members())
		}
		return nil
	})
	return reply, filed, err
}

// approvalsToJoin counts the officers who have signed the pending request of m.
func approvalsToJoin(v ledger.View, m ledger.Member) int {
	content := ledger.ContentOf(&ledger.ActivateBody{Entry: *m.Pending})
	return len(v.Approvals(v.MotionFor(ledger.Activate, ledger.MemberSubject(m.Code), content)))
}

// AwaitAdmission asks the inviter about this node's request until the officers have
// admitted it, and then connects. For an admitted node it returns at once.
func (m *Member) AwaitAdmission(ctx context.Context) error {
	if m.Connection() != nil || m.IsReplaced() {
		return nil
	}
	inv, err := rpc.ParseInvitation(m.id.Invitation)
	if err != nil {
		return errors.New("this node was never admitted and holds no invitation: make it anew")
	}
	self, err := m.id.TLSKey()
	if err != nil {
		return err
	}
	reply := m.awaitOfficers(ctx, rpc.Newcomer{Self: self, Invitation: inv, Proxy: m.cfg.Proxy(), Network: m.cfg.Network()}, nil)
	if reply.State != rpc.JoinAdmitted {
		return nil
	}
	return m.admitted(ctx, reply)
}

// awaitOfficers returns the reply that admits this node, or an empty one when ctx ends. hindered, unless it is nil,
// is told when the officers cannot approve for lack of a majority.
func (l *local) awaitOfficers(ctx context.Context, newcomer rpc.Newcomer, hindered func(error)) rpc.JoinReply {
	var told noMajority
	for {
		reply, err := newcomer.Progress(ctx)
		switch {
		case err != nil && ctx.Err() == nil:
			l.log.Info("the inviting balai cannot be asked", "err", err)
		case err == nil && reply.State == rpc.JoinAdmitted:
			return reply
		}
		missing := missingAtInviter(err)
		isNews := missing != "" && missing != told
		if isNews && hindered != nil {
			hindered(missing.refusal())
		}
		told = missing
		if !loop.Pause(ctx, l.retryInterval(), nil) {
			return rpc.JoinReply{}
		}
	}
}

// admitted stores the members that the inviter named, and connects to them.
func (m *Member) admitted(ctx context.Context, reply rpc.JoinReply) error {
	id := m.id
	id.Admitted, id.Invitation, id.Introduced = true, "", storedPeers(reply.Peers)
	if err := m.folder.SaveIdentity(ctx, id); err != nil {
		return err
	}
	m.log.Info("admitted to the federation", "members", len(reply.Peers))
	return m.connect(id)
}

// ReadInvitation says for which balai an invitation is, and until when. It asks
// nobody.
func ReadInvitation(text string) (membership.Invitation, error) {
	inv, err := ParseInvitation(text)
	return membership.Invitation{Code: domain.BalaiCode(inv.Code), Text: text, Expires: inv.Expires,
		Federation: ledger.Hash(inv.Federation).String()}, err
}
