package member

import (
	"context"
	"io"
	"slices"
	"time"

	"serasi/federation/rpc"
	"serasi/node/cluster/health"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/replication"
	"serasi/replication/ledger"
)

// A Fetchable is a call that fetches by name, and the feature that answers it.
type Fetchable struct {
	Call peer.Call
	Give peer.Handler
}

// Handler returns the handler of the call for the port.
func (f Fetchable) Handler() rpc.Handler {
	return rpc.HandleFetch(rpc.Name(f.Call), func(ctx context.Context, caller rpc.Caller, name string) ([]byte, error) {
		content, err := f.Give(ctx, callerOf(caller), name)
		return content, toPeer(err)
	})
}

func callerOf(c rpc.Caller) peer.Caller {
	return peer.Caller{Balai: domain.BalaiCode(c.Member), Incarnation: c.Incarnation, MayAct: c.MayAct}
}

// handlers connects each call between balai to the feature that answers it.
func (rt *FederationRuntime) handlers() []rpc.Handler {
	all := slices.Concat(
		rpc.HandleLedger(ledgerService{rt.ledger, rt.deps.Tracer}),
		rpc.HandleCourier(func(ctx context.Context, caller rpc.Caller, envelope []byte) error {
			return toPeer(rt.deps.Courier.Hear(ctx, callerOf(caller).Balai, envelope))
		}),
	)
	all = append(all,
		rpc.HandlePing(statusService{rt.ledger, rt.clock, rt.cfg.Version}.Position),
		rpc.HandlePackets(packetService{rt.deps.Handoffs, rt.deps.Tracer}.OpenPacket),
		rpc.HandleBackupPeer(func(ctx context.Context, caller rpc.Caller, request []byte) ([]byte, error) {
			answer, err := rt.deps.AnswerBackupCall(ctx, callerOf(caller), request)
			return answer, toPeer(err)
		}),
		rpc.HandleRelay(func(ctx context.Context, caller rpc.Caller, request io.Reader) ([]byte, error) {
			answer, err := rt.deps.AnswerRelayedCall(ctx, callerOf(caller).Balai, request)
			return answer, toPeer(err)
		}),
	)
	for _, f := range rt.deps.Fetchable {
		all = append(all, f.Handler())
	}
	return all
}

// Fetch implements peer.Fetcher.
func (m *Member) Fetch(ctx context.Context, from domain.BalaiCode, call peer.Call, name string, offset int64) ([]byte, error) {
	c := m.Connection()
	if c == nil {
		return nil, errNotAdmitted
	}
	answer, err := c.client.Fetch(withPriority(ctx), string(from), rpc.Name(call), name, offset)
	return answer, fromPeer(err)
}

// ledgerIncarnations tells the port how a caller's incarnation stands.
type ledgerIncarnations struct {
	log *replication.Replica
	own ledger.RaftID
}

func (i ledgerIncarnations) Own() string { return i.own.String() }
func (i ledgerIncarnations) CatchUp()    { i.log.Learn() }

func (i ledgerIncarnations) Standing(member, incarnation string) rpc.Standing {
	var id ledger.RaftID
	switch {
	case id.UnmarshalText([]byte(incarnation)) != nil:
		return rpc.Pending
	case i.log.IsCurrent(ledger.NodeID(member), id):
		return rpc.Current
	case i.log.IsFormer(ledger.NodeID(member), id):
		return rpc.Former
	}
	return rpc.Pending
}

// callBudget charges calls to the budget that the courier charges messages to.
type callBudget struct{ budget *peer.Budget }

func (b callBudget) Affords(member string, bytes int64) bool {
	return b.budget.Check(domain.BalaiCode(member), peer.Cost{Bytes: bytes}) == nil
}

func (b callBudget) Charge(member string, bytes int64) {
	b.budget.Charge(domain.BalaiCode(member), peer.Cost{Bytes: bytes})
}

func (rt *FederationRuntime) budgetOf(member domain.BalaiCode, now time.Time) health.Budget {
	used := rt.deps.Courier.Budget().Of(member)
	return health.Budget{
		Rows: used.Rows, MaxRows: peer.MaxRows, Bytes: uint64(used.Bytes), MaxBytes: peer.MaxBytes,
		Spent: !used.Refused.IsZero() && domain.Elapsed(now, used.Refused) < 24*time.Hour,
	}
}
