package member

import (
	"context"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/federation"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// List returns the balai of the federation as this node knows them.
func (m *Member) List(ctx context.Context) ([]membership.Member, error) {
	c, err := m.connected()
	if err != nil {
		return nil, err
	}
	c.refreshPeers(ctx)
	heard := c.peersByCode()
	leader := c.ledger.Status().Leader
	var all []membership.Member
	err = c.ledger.View(func(v ledger.View) error {
		state, _ := v.Realm()
		for _, x := range v.Members() {
			one := describeMember(v, state, x, heard[x.Code], leader, m.id.Code)
			one.Version, one.Carried, one.NoCases = c.lastProgram(x.Code), c.isClosed(x.Code), m.HoldsNoCases(one.Code)
			relays, told := heard[x.Code].Relays, c.positionOf(heard[x.Code])
			if x.Code == m.id.Code {
				relays, told.at = c.endpoint.Relays(), c.clock()
				told.event, _, _ = v.Head()
			}
			one.Applied, one.AppliedAt = told.event, told.at.UTC().Truncate(time.Second)
			for _, code := range relays {
				one.Relays = append(one.Relays, domain.BalaiCode(code))
			}
			all = append(all, one)
		}
		return nil
	})
	return all, err
}

func describeMember(
	v ledger.View, state ledger.FederationState, x ledger.Member, p federation.Peer, leader, self ledger.NodeID,
) membership.Member {
	out := membership.Member{
		Code:      domain.BalaiCode(x.Code),
		Standing:  x.Standing.String(),
		Voter:     x.Voter,
		Leader:    x.Code == leader,
		Address:   x.Addr,
		Reachable: p.State == federation.Connected || x.Code == self,
		Successor: domain.BalaiCode(x.Successor),
	}
	out.Since, out.Until, out.Heard = timeOrZero(x.Since), timeOrZero(x.Until), timeOrZero(v.Heard(x.Code))
	if key := x.SignKey(); key != nil {
		out.Key = ledger.KeyIDOf(key).String()
	}
	if x.Pending != nil {
		out.Approvals = approvalsToJoin(v, x)
		out.Needed = int(state.K)
	}
	return out
}

// timeOrZero keeps the ledger's "never" from becoming the year 1970.
func timeOrZero(t ledger.Time) time.Time {
	if t == 0 {
		return time.Time{}
	}
	return t.Time()
}

// Codes are the balai that have a node now, without the members that hold no cases.
func (m *Member) Codes() (codes []domain.BalaiCode) {
	err := m.ledger.View(func(v ledger.View) error {
		for _, balai := range v.Members() {
			if balai.Standing == ledger.Active || balai.Standing == ledger.Suspended {
				codes = append(codes, domain.BalaiCode(balai.Code))
			}
		}
		return nil
	})
	if err != nil {
		m.log.Debug("the members cannot be read", "err", err)
	}
	return slices.DeleteFunc(codes, m.HoldsNoCases)
}

// Realm describes the federation as a whole.
func (m *Member) Realm(context.Context) (out membership.Realm, err error) {
	c, err := m.connected()
	if err != nil {
		return out, err
	}
	names, err := c.officerNames()
	if err != nil {
		return out, err
	}
	votes, next := c.votesNow(), c.nextVoters(c.healthOfOthers())
	err = c.ledger.View(func(v ledger.View) error {
		state, _ := v.Realm()
		out = membership.Realm{
			ID:      state.ID.String(),
			Version: int(state.Version),
			Knows:   int(ledger.Version),
			K:       int(state.K),
			Seats:   int(state.Seats),
			Daily:   state.Daily,
			Voters:  votersOf(v),
		}
		out.Counted, out.Quorum, out.NextVoters = votes.voters, votes.quorum(), next
		for _, o := range state.Officers {
			public := hex.EncodeToString(o)
			out.Officers = append(out.Officers, membership.Officer{
				ID:         ledger.KeyIDOf(o).String(),
				Public:     public,
				Name:       names[public].Name,
				SignedName: names[public].Signed,
			})
		}
		for motion, approvals := range v.Motions() {
			open := membership.OpenMotion{
				Act:     motion.Act.String(),
				Kind:    kindOf(motion.Subject.Kind),
				Subject: motion.Subject.Name,
				Content: motion.Content.String(),
				Need:    int(state.K),
			}
			if motion.Subject.Kind != ledger.OfMember {
				open.Subject = motion.Subject.String()
			}
			if motion.Act == ledger.Suspend {
				open.Need = min(2, open.Need)
			}
			for _, a := range approvals {
				open.Signed = append(open.Signed, a.Officer.String())
			}
			out.Open = append(out.Open, open)
		}
		slices.SortFunc(out.Open, func(a, b membership.OpenMotion) int {
			return strings.Compare(a.Act+" "+a.Subject+" "+a.Content, b.Act+" "+b.Subject+" "+b.Content)
		})
		return nil
	})
	return out, err
}

func kindOf(k ledger.SubjectKind) string {
	return map[ledger.SubjectKind]string{
		ledger.OfFederation: "federation",
		ledger.OfMember:     "member",
		ledger.OfHandoff:    "handoff",
		ledger.OfCase:       "case",
	}[k]
}

var errLedgerGap = domain.Unavailable.Because("the ledger's file lacks an event, and the node repairs it; try again later, and have the disk checked")

// Events returns at most limit events, beginning with number from.
func (m *Member) Events(_ context.Context, from uint64, limit int) (out []membership.Event, err error) {
	err = m.view(func(_ *FederationRuntime, v ledger.View) error {
		events, err := v.EventsSince(max(from, 1)-1, limit)
		if err != nil {
			return errors.Join(errLedgerGap, err)
		}
		for _, e := range events {
			out = append(out, describeEvent(v, e))
		}
		return nil
	})
	return out, err
}

func describeEvent(v ledger.View, e ledger.Event) membership.Event {
	x := membership.Event{
		Index: e.N,
		Time:  e.Time.Time(),
		Act:   e.Act.String(),
		Actor: domain.BalaiCode(e.Actor),
		Stage: e.Outcome.Stage.String(),
		Epoch: e.Outcome.Epoch,
		Hash:  e.Hash.String(),
	}
	switch e.Subject.Kind {
	case ledger.OfMember:
		x.Kind, x.Subject = "member", e.Subject.Name
	case ledger.OfHandoff:
		x.Kind, x.Subject = "handoff", e.Subject.String()
		if hf, ok := v.Handoff(e.Subject.ID()); ok {
			x.From, x.To = domain.BalaiCode(hf.From), domain.BalaiCode(hf.To)
			if !hf.Case.IsZero() {
				x.Handle = hf.Case.String()
			}
		}
	case ledger.OfCase:
		x.Kind, x.Subject, x.Handle = "case", e.Subject.String(), e.Subject.String()
		x.To = domain.BalaiCode(e.Outcome.Owner)
	default:
		x.Kind = "federation"
	}
	if !e.Derived() {
		if c, err := e.Command(); err == nil {
			x.Command = c.ID.String()
			if admitted, ok := c.Body.(*ledger.ActivateBody); ok {
				x.Fingerprint = fingerprint(admitted.Entry)
			}
		}
	}
	return x
}

// Head says how far this node has followed the ledger.
func (m *Member) Head(context.Context) (membership.Head, error) {
	head := membership.Head{Federation: m.id.Federation.String()}
	c := m.Connection()
	if c == nil {
		return head, nil
	}
	err := c.ledger.View(func(v ledger.View) error {
		n, hash, t := v.Head()
		head.Index, head.Hash, head.Time = n, hash.String(), timeOrZero(t)
		return nil
	})
	return head, err
}

// SinceLeader returns how long ago this node heard the ledger's leader, or a negative time if it has not since its start.
func (m *Member) SinceLeader() time.Duration {
	c := m.Connection()
	if c == nil {
		return -1
	}
	return c.ledger.Status().LastContact
}

// IsCatchingUp reports whether this node may not know all members yet.
func (m *Member) IsCatchingUp() bool {
	c := m.Connection()
	return c == nil || c.ledger.IsCatchingUp()
}

// checkMembers runs a check on the ledger. While that is known to be old, a refusal proves nothing.
func (rt *FederationRuntime) checkMembers(check func(ledger.View) error) error {
	isCatchingUp := rt.ledger.IsCatchingUp()
	return rt.ledger.View(func(v ledger.View) error {
		err := check(v)
		if err != nil && isCatchingUp {
			return membership.ErrCatchingUp
		}
		return err
	})
}
