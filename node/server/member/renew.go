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
func (c *Connection) renew() {
	body := &ledger.RenewBody{Raft: c.id.Raft, TLS: c.tlsCert, Seal: c.id.Seal, Addr: c.id.Advertise}
	for ; c.done.Err() == nil; loop.Pause(c.done, c.retryInterval(), nil) {
		if _, replaced := c.ledger.Replaced(); replaced {
			return
		}
		// This comes first, while the messages of others are still sealed to keys that are in force.
		err, done := c.resendLost(), false
		if err == nil {
			done, err = c.renewOnce(body)
		}
		if err != nil {
			c.log.Info("the ledger does not have this instance yet", "err", err)
		}
		if done {
			renewed := func(id *datadir.Identity) { id.Renew, id.Seal, id.Succeeds = false, nil, nil }
			if err := c.folder.ChangeIdentity(context.WithoutCancel(c.done), renewed); err != nil {
				c.deps.StopNode(fmt.Errorf("note that this incarnation is in the ledger: %w", err))
			}
			return
		}
	}
}

// renewOnce tries once. It is done if the ledger has this incarnation.
func (c *Connection) renewOnce(body *ledger.RenewBody) (done bool, err error) {
	cmd := ledger.Command{
		Act:     ledger.Renew,
		Subject: ledger.MemberOf(c.id.Code),
		Body:    body,
		Minute:  c.clock().Unix() / 60,
	}
	var listed ledger.RaftID
	known := c.ledger.Present(func(v ledger.View) {
		m, _ := v.Member(c.id.Code)
		listed = m.Raft
		cmd.Prev = v.HeadFor(cmd.Act, cmd.Subject)
	})
	done = listed == c.id.Raft
	if done || !known {
		return done, nil
	}
	if !c.ledger.MayFollow(listed) {
		c.ledger.Learn()
		return false, errors.New("it lists another machine of this balai; only serasi restore takes its place")
	}
	signed, err := c.id.SignCommand(cmd)
	if err != nil {
		return false, err
	}
	res, err := c.proposeAtLeader(ledger.Proposal{Signed: signed})
	if err != nil {
		return false, err
	}
	c.ledger.Learn()
	if res.Refused != ledger.NotRefused {
		return false, fmt.Errorf("refused: %s", res.Refused)
	}
	return true, nil
}

// resendLost sends the commands that the federation lost when it was recovered without
// this node. It skips those of a balai that is back already and has sent its own.
func (c *Connection) resendLost() error {
	taken, refused, err := handoff.ReplayLost(c.done, c.folder.DB, func(p ledger.Proposal) (r ledger.Result, err error) {
		cmd, err := ledger.DecodeCommand(p.Bytes)
		if err != nil {
			return r, err
		}
		isBack := false
		if !c.ledger.Present(func(v ledger.View) {
			m, _ := v.Member(cmd.Actor)
			isBack = cmd.Actor != c.id.Code && m.Raft != (ledger.RaftID{})
		}) {
			return r, domain.Unavailable.Because("the members are not known yet")
		}
		if isBack {
			return ledger.Result{Refused: ledger.NotYours}, nil
		}
		return c.proposeAtLeader(p)
	})
	if taken+refused > 0 {
		c.log.Info("told the federation what it had lost", "taken", taken, "not", refused)
	}
	return err
}

// proposeAtLeader asks one member after another until the leader takes the proposal.
func (c *Connection) proposeAtLeader(p ledger.Proposal) (ledger.Result, error) {
	ask := []string{}
	for _, peer := range c.port.Registry().Peers() {
		if peer.ID != string(c.id.Code) {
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
		ctx, cancel := context.WithTimeout(c.done, 10*time.Second+replication.Carrying(len(p.Bytes)+len(p.Payload)))
		var answer []byte
		answer, err = c.client.Propose(ctx, next, p.Encode())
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
