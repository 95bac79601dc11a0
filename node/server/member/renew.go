package member

import (
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff"
	"serasi/node/server/datadir"
	"serasi/replication"
	"serasi/replication/ledger"
)

// renew puts this incarnation into the ledger. The node is not in the raft group yet,
// so it asks the members it knows for the leader, and hands the command in there.
func (rt *FederationRuntime) renew() {
	body := &ledger.RenewBody{Raft: rt.id.Raft, TLS: rt.tlsCert, Seal: rt.id.Seal, Addr: rt.id.Advertise}
	for ; rt.done.Err() == nil; loop.Pause(rt.done, rt.retryInterval(), nil) {
		if _, replaced := rt.ledger.Replaced(); replaced {
			return
		}
		// This comes first, while the messages of others are still sealed to keys that are in force.
		err, done := rt.resendLost(), false
		if err == nil {
			done, err = rt.renewOnce(body)
		}
		if err != nil {
			rt.log.Info("the ledger does not have this instance yet", "err", err)
		}
		if done {
			renewed := func(id *datadir.Identity) { id.Renew, id.Seal, id.Succeeds = false, nil, nil }
			if err := rt.folder.ChangeIdentity(context.WithoutCancel(rt.done), renewed); err != nil {
				rt.deps.StopNode(fmt.Errorf("note that this incarnation is in the ledger: %w", err))
			}
			return
		}
	}
}

// renewOnce tries once. It is done if the ledger has this incarnation.
func (rt *FederationRuntime) renewOnce(body *ledger.RenewBody) (done bool, err error) {
	cmd := ledger.Command{
		Act:     ledger.Renew,
		Subject: ledger.MemberSubject(rt.id.Code),
		Body:    body,
		Minute:  rt.clock().Unix() / 60,
	}
	var listed ledger.RaftID
	known := rt.ledger.Present(func(v ledger.View) {
		m, _ := v.Member(rt.id.Code)
		listed = m.Raft
		cmd.Prev = v.HeadFor(cmd.Act, cmd.Subject)
	})
	done = listed == rt.id.Raft
	if done || !known {
		return done, nil
	}
	if !rt.ledger.MayFollow(listed) {
		rt.ledger.Learn()
		return false, errors.New("it lists another machine of this balai; only serasi restore takes its place")
	}
	signed, err := rt.id.SignCommand(cmd)
	if err != nil {
		return false, err
	}
	res, err := rt.proposeAtLeader(ledger.Proposal{Signed: signed})
	if err != nil {
		return false, err
	}
	rt.ledger.Learn()
	if res.Refused != ledger.NotRefused {
		return false, fmt.Errorf("refused: %s", res.Refused)
	}
	return true, nil
}

// resendLost sends the commands that the federation lost when it was recovered without
// this node. It skips those of a balai that is back already and has sent its own.
func (rt *FederationRuntime) resendLost() error {
	taken, refused, err := handoff.ReplayLost(rt.done, rt.folder.DB, func(p ledger.Proposal) (r ledger.Result, err error) {
		cmd, err := ledger.DecodeCommand(p.Bytes)
		if err != nil {
			return r, err
		}
		isBack := false
		if !rt.ledger.Present(func(v ledger.View) {
			m, _ := v.Member(cmd.Actor)
			isBack = cmd.Actor != rt.id.Code && m.Raft != (ledger.RaftID{})
		}) {
			return r, domain.Unavailable.Because("the members are not known yet")
		}
		if isBack {
			return ledger.Result{Refused: ledger.NotYours}, nil
		}
		r, err = rt.proposeAtLeader(p)
		if r.Refused == ledger.PeerNotActive && !rt.mayBecomeActive(peerNamedBy(cmd)) {
			r.Refused = ledger.NoSuch // waiting would keep this node out for ever
		}
		return r, err
	})
	if taken+refused > 0 {
		rt.log.Info("told the federation what it had lost", "taken", taken, "not", refused)
	}
	return err
}

// peerNamedBy returns the balai that must be active for the ledger to accept a command of a handoff.
func peerNamedBy(cmd ledger.Command) ledger.NodeID {
	switch body := cmd.Body.(type) {
	case *ledger.OfferBody:
		return body.To
	case *ledger.StepBody:
		return body.Redirect
	}
	return ""
}

// mayBecomeActive reports whether a balai that the leader has called inactive is only suspended. If it is active for all
// that this node knows, the node first has to learn more.
func (rt *FederationRuntime) mayBecomeActive(code ledger.NodeID) bool {
	var peer ledger.Member
	rt.ledger.Present(func(v ledger.View) { peer, _ = v.Member(code) })
	rt.ledger.Learn()
	return peer.Standing == ledger.Active || peer.Standing == ledger.Suspended
}

// proposeAtLeader asks one member after another until the leader takes the proposal.
func (rt *FederationRuntime) proposeAtLeader(p ledger.Proposal) (ledger.Result, error) {
	ask := []string{}
	for _, peer := range rt.endpoint.Registry().Peers() {
		if peer.ID != string(rt.id.Code) {
			ask = append(ask, peer.ID)
		}
	}
	tried := map[string]bool{}
	err := error(domain.Unavailable.Because("no member can be reached"))
	for len(ask) > 0 {
		next := ask[0]
		ask = ask[1:]
		if tried[next] {
			continue
		}
		tried[next] = true
		ctx, cancel := context.WithTimeout(rt.done, 10*time.Second+replication.Carrying(len(p.Bytes)+len(p.Payload)))
		var answer []byte
		answer, err = rt.client.Propose(ctx, next, p.Encode())
		cancel()
		if err == nil {
			return ledger.DecodeResult(answer)
		}
		var not *rpc.NotLeader
		if errors.As(err, &not) && not.Leader != "" {
			ask = append([]string{not.Leader}, ask...)
		}
	}
	return ledger.Result{}, err
}
