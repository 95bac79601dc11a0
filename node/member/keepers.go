package member

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/casework"
	"serasi/node/folder"
	"serasi/node/handoff"
	"serasi/replication/ledger"
)

// keepingTopic is the topic under which members state whose copies they keep.
const keepingTopic = "keeping"

// keeperService answers a balai that this one keeps.
type keeperService func(context.Context, casework.BalaiCode, []byte) ([]byte, error)

func (s keeperService) Keep(ctx context.Context, caller string, request []byte) ([]byte, error) {
	if s == nil {
		return nil, rpc.NotFound.Because("this node keeps no copies")
	}
	answer, err := s(ctx, casework.BalaiCode(caller), request)
	return answer, toPeer(err)
}

// AskKeeper carries a request to a balai that keeps this one.
func (m *Member) AskKeeper(ctx context.Context, keeper casework.BalaiCode, request []byte) ([]byte, error) {
	c := m.Connection()
	if c == nil {
		return nil, errNotAdmitted
	}
	answer, err := c.client.AskKeeper(ctx, string(keeper), request)
	return answer, fromPeer(err)
}

// StateKeeping signs what this node says as a keeper, and spreads it.
func (m *Member) StateKeeping(body []byte) error {
	c := m.Connection()
	if c == nil {
		return errNotAdmitted
	}
	return c.gossip.Load().State(keepingTopic, body)
}

// KeepingStatements returns what the members say as keepers.
func (m *Member) KeepingStatements() map[casework.BalaiCode][]byte {
	all := map[casework.BalaiCode][]byte{}
	if c := m.Connection(); c != nil {
		for _, e := range c.gossip.Load().Statements(keepingTopic) {
			all[casework.BalaiCode(e.Owner)] = e.Body
		}
	}
	return all
}

// Admission returns the event by which the officers admitted the present keys of a balai, or those that it
// has replaced by itself since. It is 0 for a founder.
func (m *Member) Admission(code casework.BalaiCode) (event uint64) {
	_ = m.view(func(_ *Connection, v ledger.View) error { // without a ledger nobody is admitted
		balai, _ := v.Member(ledger.NodeID(code))
		for _, key := range balai.Sign {
			if e, found := v.Event(key.From); found && e.Act == ledger.Activate {
				event = e.N
			}
		}
		return nil
	})
	return event
}

// HasLeft reports whether a balai has left or was merged. One that was revoked may still return.
func (m *Member) HasLeft(code casework.BalaiCode) (left bool) {
	_ = m.view(func(_ *Connection, v ledger.View) error { // without a ledger nobody has left
		balai, _ := v.Member(ledger.NodeID(code))
		left = balai.Standing == ledger.Left || balai.Standing == ledger.Merged
		return nil
	})
	return left
}

// IsSuspended reports whether the officers have suspended a balai.
func (m *Member) IsSuspended(code casework.BalaiCode) (suspended bool) {
	_ = m.view(func(_ *Connection, v ledger.View) error { // without a ledger nobody is
		balai, _ := v.Member(ledger.NodeID(code))
		suspended = balai.Standing == ledger.Suspended
		return nil
	})
	return suspended
}

// An Applicant is the new keys of a balai that has lost its node, before there is a store for them.
type Applicant struct {
	ID folder.Identity `json:"id"`
}

// NewApplicant draws keys for the balai of an invitation.
func NewApplicant(cfg folder.Config, invitation string) (a Applicant, err error) {
	inv, err := ParseInvitation(invitation)
	if err != nil {
		return a, err
	}
	if a.ID, err = NewIdentity(ledger.NodeID(inv.Code), "", advertised(cfg), time.Time{}); err != nil {
		return a, err
	}
	a.ID.Federation, a.ID.Invitation = inv.Federation, invitation
	a.ID.Seal, err = handoff.PassingSealKey()
	return a, err
}

// Apply files the request, tells waiting the fingerprint, and returns when the officers have admitted
// the keys. It can be repeated.
func (a *Applicant) Apply(ctx context.Context, cfg folder.Config, waiting func(fingerprint string)) error {
	inv, err := ParseInvitation(a.ID.Invitation)
	if err != nil {
		return err
	}
	entry, err := a.ID.Entry(a.ID.Seal)
	if err != nil {
		return err
	}
	f := folder.Unopened(cfg)
	made, err := fileRequest(ctx, f, &a.ID, inv, entry)
	if err != nil {
		return err
	}
	if waiting != nil {
		waiting(made.Fingerprint)
	}
	l := local{cfg: cfg, id: a.ID, log: f.Log}
	reply, err := l.awaitOfficers(ctx, inv)
	a.ID.Introduced = storedPeers(reply.Peers)
	return errors.Join(err, ctx.Err())
}

// ComeBack makes a restored folder a new incarnation under the admitted keys.
func (a Applicant) ComeBack(ctx context.Context, f *folder.Folder) (Made, error) {
	id := f.ID
	if id.Code != a.ID.Code || id.Federation != a.ID.Federation {
		return Made{}, notInvited(id.Code)
	}
	id.Sign, id.TLS, id.TLSSince, id.Next = a.ID.Sign, a.ID.TLS, f.Clock().UTC(), nil
	id.Admitted, id.Invitation, id.Advertise, id.Given, id.Closed = true, "", a.ID.Advertise, "", a.ID.Closed
	return reincarnate(ctx, f, id, a.ID.Introduced, "")
}

// ComeBack makes a restored folder a new incarnation, as Restore does.
func ComeBack(ctx context.Context, f *folder.Folder, invitation string) (Made, error) {
	return reincarnate(ctx, f, f.ID, nil, invitation)
}

// A Caller asks the members that a stopped node was introduced to. Nobody can dial it.
type Caller struct {
	Members []casework.BalaiCode

	port   *link.Port
	client *rpc.Client
}

// Call opens a Caller with the keys of id.
func Call(cfg folder.Config, id folder.Identity) (*Caller, error) {
	registry := link.NewRegistry()
	if err := registry.Set(linkPeers(id.Introduced)); err != nil {
		return nil, err
	}
	cfg.Listen = "127.0.0.1:0"
	port, err := listen(folder.Unopened(cfg), id, registry)
	if err != nil {
		return nil, err
	}
	c := &Caller{port: port, client: rpc.NewClient(port)}
	var others anyCarrier
	for _, p := range id.Introduced {
		if p.Code != string(id.Code) {
			c.Members, others = append(c.Members, casework.BalaiCode(p.Code)), append(others, p.Code)
		}
	}
	port.SetGuide(others)
	return c, nil
}

// anyCarrier leads to a member directly, or else through any other: without gossip nobody says who carries whom.
type anyCarrier []string

func (g anyCarrier) WayTo(string) link.Way { return link.Way{Carriers: slices.Clone(g)} }
func (anyCarrier) Carriers() []string      { return nil }
func (anyCarrier) Missed(string)           {}

// AskKeeper is that of a Member.
func (c *Caller) AskKeeper(ctx context.Context, keeper casework.BalaiCode, request []byte) ([]byte, error) {
	answer, err := c.client.AskKeeper(ctx, string(keeper), request)
	return answer, fromPeer(err)
}

// Close ends all calls.
func (c *Caller) Close() error { return errors.Join(c.client.Close(), c.port.Close()) }
