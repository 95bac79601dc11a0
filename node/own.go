package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/federation/link"
	"serasi/node/api"
	"serasi/node/casework"
	"serasi/replication/ledger"
)

// own is what this balai does about its own membership.
type own struct{ n *Node }

func (o own) Membership(ctx context.Context, by casework.Actor) (api.Membership, error) {
	if err := door(o).Allow(ctx, by, casework.ManageNode); err != nil {
		return api.Membership{}, err
	}
	return o.look(ctx)
}

func (o own) look(ctx context.Context) (out api.Membership, err error) {
	b, err := o.n.bonded()
	if err != nil {
		return out, err
	}
	var id identity
	if id, err = readIdentity(o.n.db); err != nil {
		return out, err
	}
	out = api.Membership{Code: casework.BalaiCode(id.Code), Advertise: id.Advertise}
	states, err := o.n.cases.States()
	if err != nil {
		return out, err
	}
	for state, n := range states {
		if state != casework.Closed && state != casework.HandedOver {
			out.Files += n
		}
	}
	desk, err := o.n.desk.Status()
	if err != nil {
		return out, err
	}
	out.Waiting = desk.Pending
	err = b.log.View(func(v ledger.View) error {
		realm, _ := v.Realm()
		m, known := v.Member(id.Code)
		if !known {
			return casework.Unavailable.Because("this node has not caught up with its own admission yet")
		}
		out.Standing, out.Voter, out.Address = m.Standing.String(), m.Voter, m.Addr
		out.Cases, out.Handoffs = burden(v, id.Code)
		out.Keys = keysOf(v, m, id)
		for _, why := range []struct {
			is   bool
			word string
		}{
			{out.Cases > 0, "cases"}, {out.Files > 0, "files"}, {out.Handoffs > 0, "handoffs"}, {out.Waiting > 0, "outbox"},
			{soleVoter(v, m), "voter"}, {realm.Version < ledger.Least(ledger.Leave, ledger.OfMember), "version"},
		} {
			if why.is {
				out.Stays = append(out.Stays, why.word)
			}
		}
		return nil
	})
	return out, err
}

// keysOf lists the keys that are in force.
func keysOf(v ledger.View, m ledger.Member, id identity) []api.MemberKey {
	sign := api.MemberKey{Use: "sign"}
	if key := m.SignKey(); key != nil {
		sign.Fingerprint = ledger.KeyIDOf(key).String()
	}
	if len(m.Sign) > 0 {
		if e, ok := v.Event(m.Sign[len(m.Sign)-1].From); ok {
			sign.Since = e.Time.Time()
		}
	}
	tls := api.MemberKey{Use: "tls", Since: id.tlsSince()}
	for i, cert := range m.TLS {
		if fingerprint := ledger.KeyIDOf(cert).String(); i == 0 {
			tls.Fingerprint = fingerprint
		} else {
			tls.Before = fingerprint
		}
	}
	return []api.MemberKey{sign, tls, {Use: "seal", Fingerprint: m.SealKey().String(), Since: m.SealSince.Time()}}
}

func (id identity) tlsSince() time.Time {
	if id.TLSSince.IsZero() {
		return id.Created
	}
	return id.TLSSince
}

// said proposes a command about this balai itself.
func (n *Node) said(ctx context.Context, act ledger.Act, body ledger.Body) error {
	res, err := n.propose(ctx, ledger.Command{Act: act, Subject: ledger.MemberOf(n.id.Code), Body: body})
	if err != nil {
		return err
	}
	if res.Refused != ledger.NotRefused {
		return refusal(res.Refused)
	}
	return nil
}

// Relocate has another balai dial the new address before it counts. A node that is cut
// off, because the others have a wrong address, reaches them from its own side.
func (o own) Relocate(ctx context.Context, by casework.Actor, address string) (api.Membership, error) {
	var out api.Membership
	if err := door(o).Allow(ctx, by, casework.ManageNode); err != nil {
		return out, err
	}
	if err := link.CheckAddr(address); err != nil {
		return out, casework.Faulty(casework.Fault{Field: "address", Words: "is not host:port that other balai can dial"})
	}
	out, err := o.look(ctx)
	if err != nil {
		return out, err
	}
	b := o.n.current()
	if out.Address == address && b.port.Advertised() == address {
		return out, casework.Conflict.Because("the federation has this address already")
	}
	if err := o.n.tried(ctx, b, address); err != nil {
		return out, err
	}
	if err := roll(o).record(ctx, by, "relocate"); err != nil {
		return out, err
	}
	before := b.port.Advertised()
	if !o.n.moved(b, address, func(id *identity) { id.Given, id.Overruled = "", o.n.cfg.Advertise }) {
		return out, casework.Unavailable.Because("the address could not be kept on this node")
	}
	if _, err = o.n.tellAddress(ctx, b); err != nil && !errors.Is(err, casework.Unavailable) { // it can never be told
		o.n.moved(b, before, func(*identity) {})
		return out, err
	}
	o.n.openAgain(b, "others dial it at another address now") // what the ledger has not heard yet it hears then
	return o.look(ctx)
}

func (o own) Leave(ctx context.Context, by casework.Actor, code casework.BalaiCode) (api.Membership, error) {
	var out api.Membership
	if err := door(o).Allow(ctx, by, casework.LeaveGroup); err != nil {
		return out, err
	}
	if ledger.NodeID(code) != o.n.id.Code {
		return out, casework.Faulty(casework.Fault{Field: "code", Words: "is not that of this node"})
	}
	out, err := o.look(ctx)
	if err != nil {
		return out, err
	}
	switch {
	case out.Cases+out.Handoffs+out.Waiting+out.Files > 0: // nobody else could take over what stays here alone
		return out, casework.Conflict.Because("this balai still answers for cases or handoffs; hand them on first")
	case len(out.Stays) > 0 && out.Stays[0] == "voter":
		return out, casework.Conflict.Because("this balai is the only voter: the ledger would end with it")
	case len(out.Stays) > 0:
		return out, refusal(ledger.NotInForce)
	}
	if err := roll(o).record(ctx, by, "leave"); err != nil {
		return out, err
	}
	if err := o.n.said(ctx, ledger.Leave, &ledger.LeaveBody{}); err != nil {
		return out, err
	}
	return o.look(ctx)
}

// changeIdentity changes the row that says who this node is.
func (n *Node) changeIdentity(ctx context.Context, change func(*identity)) error {
	return n.db.Update(ctx, func(tx casework.Tx) error {
		var id identity
		if _, err := tx.Get(casework.Settings, casework.NodeOwner, identityID, &id); err != nil {
			return err
		}
		change(&id)
		return tx.Put(casework.Settings, casework.NodeOwner, identityID, id)
	})
}

// openAgain ends this life of the node once whoever asked has an answer and the
// others know what is new, so that nobody turns it away.
func (n *Node) openAgain(b *bond, why string) {
	if !n.leaving.CompareAndSwap(false, true) {
		return
	}
	event := b.log.Status().Event
	n.forgetStart()
	b.following.Go(func() {
		const atMost = 10 * time.Second
		tick := time.NewTicker(n.patience() / 5)
		defer tick.Stop()
		deadline := time.After(atMost)
		for {
			select {
			case <-b.done.Done():
				return
			case <-deadline:
				n.fail(fmt.Errorf("%s: %w", why, ErrAgain))
				return
			case <-tick.C:
			}
			if n.knownToOthers(b, event) {
				n.fail(fmt.Errorf("%s: %w", why, ErrAgain))
				return
			}
		}
	})
}

// forgetStart has this life count as none: it ends as people want it, or because
// the disk is back, which has a check of its own.
func (n *Node) forgetStart() {
	err := n.db.Update(context.Background(), func(tx casework.Tx) error {
		return tx.Put(casework.Settings, casework.NodeOwner, startsID, n.starts[:max(0, len(n.starts)-1)])
	})
	if err != nil {
		n.log.Warn("a start is counted that is no sign of trouble", "err", err)
	}
}

// knownToOthers reports whether all members that are heard have an event.
func (n *Node) knownToOthers(b *bond, event uint64) bool {
	gossip := b.gossip.Load()
	if gossip == nil {
		return true
	}
	heard := roll{n}.heard(b)
	for _, p := range gossip.Peers() {
		if heard[ledger.NodeID(p.ID)] && p.Position.Event < event {
			return false
		}
	}
	return true
}

// adopt makes the keys that wait this node's own as soon as the ledger, as this
// node knows it, has them.
func (n *Node) adopt(b *bond, members []ledger.Member) error {
	if n.leaving.Load() {
		return nil
	}
	var self ledger.Member
	for _, m := range members {
		if m.Code == n.id.Code {
			self = m
		}
	}
	if len(self.TLS) == 0 || bytes.Equal(self.SignKey(), b.public) && bytes.Equal(self.TLS[0], b.cert) {
		return nil
	}
	id, err := readIdentity(n.db)
	if err != nil {
		return err
	}
	if id.take(self, n.clock()) {
		err = n.changeIdentity(context.WithoutCancel(b.done), func(id *identity) { id.take(self, n.clock()) })
	}
	if err == nil && !(bytes.Equal(id.public(), b.public) && bytes.Equal(id.certificate(), b.cert)) { // also if it died before it could
		n.openAgain(b, "it has a new key")
	}
	return err
}
