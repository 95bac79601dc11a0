package member

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// The inviter's side of restoring the only balai that can be dialled. Without that balai the voters do not
// reach each other, so the invitation cannot enter the ledger when it is made. The inviter saves it, and
// proposes it once the new machine relays between them.

// deferredRow, followed by the code of the invited balai, is the row of Settings that holds []deferredInvitation.
var deferredRow = stored.Setting[[]deferredInvitation]{ID: datadir.NotKeptRow + "deferred invitations "}

// A deferredInvitation holds no secret, only what the ledger will.
type deferredInvitation struct {
	Key     [32]byte  `json:"key"`
	Expires time.Time `json:"expires"`
}

// standInFor returns what the replacement of a member needs if nobody else could relay for this node, or else nil.
func (rt *FederationRuntime) standInFor(code string, self link.Key) *rpc.StandIn {
	lost, member := rt.endpoint.Registry().Find(code)
	otherRelay := slices.ContainsFunc(rt.endpoint.Relays(), func(relay string) bool { return relay != code })
	if !member || !rt.closed() || otherRelay || rt.isClosed(ledger.NodeID(code)) {
		return nil
	}
	var voters, others []link.Host
	for _, p := range rt.endpoint.Registry().Peers() {
		if p.ID == code || p.ID == rt.endpoint.Self() || len(p.Certs) == 0 {
			continue
		}
		pin, _ := link.CheckCertificate(p.ID, p.Certs[0]) // the registry has checked it
		if p.Voter {
			voters = append(voters, link.Host{ID: p.ID, Pin: pin})
		} else {
			others = append(others, link.Host{ID: p.ID, Pin: pin})
		}
	}
	all := slices.Concat([]link.Host{{ID: rt.endpoint.Self(), Pin: self}}, voters, others)
	return &rpc.StandIn{Addr: lost.Addr, Members: all[:min(len(all), rpc.MaxStandInMembers)]}
}

// checkMajorityWithout says what to do first if the other voters cannot decide without a balai.
func (rt *FederationRuntime) checkMajorityWithout(code domain.BalaiCode) error {
	voters := rt.votesNow().voters
	if !slices.Contains(voters, code) || 2*(len(voters)-1) > len(voters) {
		return nil
	}
	if err := rt.majorityNotice().Refusal(); err != nil {
		return err
	}
	return noMajority(code).refusal()
}

// deferInvitation saves an invitation for proposeDeferred.
func (rt *FederationRuntime) deferInvitation(ctx context.Context, inv rpc.Invitation) error {
	rt.deferring.Lock()
	defer rt.deferring.Unlock()
	var all []deferredInvitation
	if err := rt.folder.Setting(deferredRow.Of(inv.Code), &all); err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(d deferredInvitation) bool { return d.Expires.Before(rt.clock()) })
	return rt.folder.SaveSetting(ctx, deferredRow.Of(inv.Code), append(all, deferredInvitation{inv.Key(), inv.Expires}))
}

func findDeferred(f *datadir.Folder, r rpc.JoinRequest) (saved deferredInvitation, found bool, err error) {
	var all []deferredInvitation
	if err := f.Setting(deferredRow.Of(r.Code), &all); err != nil {
		return saved, false, err
	}
	saved, found = domain.First(all, func(d deferredInvitation) bool { return d.Key == r.Invitation })
	return saved, found, nil
}

// proposeDeferred brings the invitation of a request into the ledger, if this node has deferred it.
func (rt *FederationRuntime) proposeDeferred(ctx context.Context, r rpc.JoinRequest) error {
	saved, found, err := findDeferred(rt.folder, r)
	if !found {
		return err
	}
	if !saved.Expires.After(rt.clock()) {
		return rpc.Forbidden.Because("the invitation has expired")
	}
	expires := min(ledger.At(saved.Expires), ledger.At(rt.clock().Add(24*time.Hour))) // the ledger takes no longer term
	err = rt.announce(ctx, ledger.NodeID(r.Code), ledger.Invite, &ledger.InviteBody{Key: saved.Key, Expires: expires})
	if errors.Is(err, domain.Invalid) { // the ledger has it from an earlier try, and judges the request by that
		return nil
	}
	return toPeer(err)
}
