package member

import (
	"context"
	"encoding/hex"
	"slices"

	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// No ledger version has an act that ends an invitation early: only a request signed with its secret uses it up, and
// the inviter does not keep that secret. So a withdrawal is stored only at the inviter, which is the one node that an
// invitation leads to. Other members still hold the invitation as open until it expires.

// withdrawnRow, followed by the code of the invited balai, is the row of Settings with the keys of withdrawn invitations, in hex.
var withdrawnRow = stored.Setting[[]string]{ID: datadir.NotKeptRow + "withdrawn invitations "}

// WithdrawInvitations makes this node refuse all unused invitations that it has made for a balai so far.
// The error is NotFound if there is none. A repeat succeeds until they expire.
func (m *Member) WithdrawInvitations(ctx context.Context, by domain.Actor, code domain.BalaiCode) error {
	c, err := m.connected()
	if err != nil {
		return err
	}
	c.deferring.Lock()
	defer c.deferring.Unlock()
	keys, err := c.unusedInvitations(code)
	if err != nil {
		return err
	}
	if len(keys) == 0 {
		return domain.NotFound.Because("this node has no unused invitation for that balai; only the balai that invited can withdraw one")
	}
	if err := m.record(ctx, by, "withdraw invitation"); err != nil {
		return err
	}
	return c.folder.SaveSetting(ctx, withdrawnRow.Of(code), keys)
}

// unusedInvitations returns the keys of this node's invitations for a balai, including those that it has withdrawn before.
func (rt *FederationRuntime) unusedInvitations(code domain.BalaiCode) (keys []string, err error) {
	var deferred []deferredInvitation
	if err := rt.folder.Setting(deferredRow.Of(code), &deferred); err != nil {
		return nil, err
	}
	for _, d := range deferred {
		if d.Expires.After(rt.clock()) {
			keys = append(keys, hex.EncodeToString(d.Key[:]))
		}
	}
	err = rt.ledger.View(func(v ledger.View) error {
		for _, key := range v.OpenInvitations(ledger.NodeID(rt.id.Code), ledger.NodeID(code)) {
			keys = append(keys, hex.EncodeToString(key))
		}
		return nil
	})
	return keys, err
}

func (rt *FederationRuntime) refuseWithdrawn(r rpc.JoinRequest) error {
	var withdrawn []string
	if err := rt.folder.Setting(withdrawnRow.Of(r.Code), &withdrawn); err != nil {
		return err
	}
	if slices.Contains(withdrawn, hex.EncodeToString(r.Invitation[:])) {
		return rpc.Forbidden.Because("the invitation was withdrawn")
	}
	return nil
}
