package rpc_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"serasi/federation/federationpb"
	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/tests/nodetest/virtual"
)

// An office is SOE, which answers every call, and ANT, which asks. Each has the incarnations "old" and "now".
type office struct {
	t        *testing.T
	soe, ant *node
	served   chan string // what reached a handler
	spent    atomic.Bool
	charged  atomic.Int64
}

func newOffice(t *testing.T) *office {
	o := &office{t: t, served: make(chan string, 10)}
	nodes := start(t, "SOE", "ANT")
	o.soe, o.ant = nodes[0], nodes[1]
	o.soe.serves = rpc.ServerConfig{Handlers: o.handlers(), Incarnations: o, Budget: o}
	o.soe.listen(t, "")
	set(t, o.ant, nodes)
	return o
}

func (*office) Own() string                    { return "now" }
func (*office) CatchUp()                       {}
func (o *office) Affords(string, int64) bool   { return !o.spent.Load() }
func (o *office) Charge(_ string, bytes int64) { o.charged.Add(bytes) }

func (*office) Standing(_, incarnation string) rpc.Standing {
	switch incarnation {
	case "old":
		return rpc.Former
	case "now":
		return rpc.Current
	}
	return rpc.Pending
}

func (o *office) note(what ...any) ([]byte, error) {
	o.served <- strings.TrimSpace(fmt.Sprintln(what...))
	return []byte("answer"), nil
}

func (o *office) Propose(_ context.Context, c rpc.Caller, _ []byte) ([]byte, error) { return o.note(c) }

func (o *office) ReadIndex(_ context.Context, c rpc.Caller) (rpc.ReadIndex, error) {
	_, err := o.note(c)
	return rpc.ReadIndex{}, err
}

func (o *office) Fetch(_ context.Context, c rpc.Caller, _ uint64, _ int) ([][]byte, error) {
	_, err := o.note(c)
	return nil, err
}

var byName = []rpc.Name{rpc.CustodyWitness, rpc.TracingEvaluation, rpc.MonthsFetch, rpc.CircularsFetch, rpc.ReleasesFetch}

func (o *office) handlers() []rpc.Handler {
	all := slices.Concat(rpc.HandleLedger(o), rpc.HandleCourier(func(_ context.Context, c rpc.Caller, _ []byte) error {
		_, err := o.note(c)
		return err
	}))
	for _, call := range byName {
		all = append(all, rpc.HandleFetch(call, func(_ context.Context, _ rpc.Caller, name string) ([]byte, error) {
			if name == "large" {
				return make([]byte, rpc.MaxMessage+1), nil
			}
			return o.note(call, name)
		}))
	}
	return append(all,
		rpc.HandleBackupPeer(o.Propose),
		rpc.HandleRelay(func(_ context.Context, c rpc.Caller, _ io.Reader) ([]byte, error) { return o.note(c) }),
		rpc.HandlePing(func(context.Context) rpc.Position {
			o.note("ping")
			return rpc.Position{}
		}),
		rpc.HandlePackets(func(_ context.Context, _ rpc.Caller, name string) (rpc.Packet, error) {
			_, err := o.note(rpc.PacketsFetch, name)
			return rpc.Packet{Content: readSeeker{Reader: bytes.NewReader(nil)}}, err
		}),
	)
}

func (o *office) client(incarnation string) *rpc.Client {
	c := rpc.NewClient(o.ant.endpoint, incarnation)
	o.t.Cleanup(func() { c.Close() })
	return c
}

// try makes a call with a well-formed request, and returns what its handler saw.
func (o *office) try(c *rpc.Client, call rpc.Name) (served string, err error) {
	return o.tryWith(c, call, "ab") // every request that needs a field has bytes or a string as its first
}

func (o *office) tryWith(c *rpc.Client, call rpc.Name, first string) (served string, err error) {
	err = c.Send(within(o.t), "SOE", call, &federationpb.NamedRequest{Name: first})
	if len(o.served) > 0 {
		served = <-o.served
	}
	return served, err
}

// lists changes the line that n has for another member.
func lists(t *testing.T, n *node, code string, change func(*link.Peer)) {
	peers := n.reg.Peers()
	change(&peers[slices.IndexFunc(peers, func(p link.Peer) bool { return p.ID == code })])
	if err := n.reg.Set(peers); err != nil {
		t.Fatal(err)
	}
}

func TestTheTableAndTheProtoFileHaveTheSameCalls(t *testing.T) {
	var described []rpc.Name
	services := federationpb.File_serasi_proto.Services()
	for i := range services.Len() {
		service := services.Get(i)
		for j := range service.Methods().Len() {
			described = append(described, rpc.Name(service.Name()+"/"+service.Methods().Get(j).Name()))
		}
	}
	slices.Sort(described)
	if listed := slices.Sorted(maps.Keys(rpc.Table())); !slices.Equal(listed, described) {
		t.Errorf("the table has %v, and serasi.proto %v", listed, described)
	}
}

func TestACallThatIsRegisteredTwiceOrUnknownStopsTheStart(t *testing.T) {
	virtual.Test(t, testACallThatIsRegisteredTwiceOrUnknownStopsTheStart)
}

func testACallThatIsRegisteredTwiceOrUnknownStopsTheStart(t *testing.T) {
	o := newOffice(t)
	for call, want := range map[rpc.Name]string{rpc.MonthsFetch: "registered twice", "Months/Smuggle": "not in the table"} {
		_, err := rpc.Serve(rpc.ServerConfig{Endpoint: o.soe.endpoint, Handlers: append(o.handlers(), rpc.HandleFetch(call, nil))})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Serve with a wrong handler for %s returned %v, want an error that names the mistake", call, err)
		}
	}
}

func TestEveryCallChecksItsCaller(t *testing.T) {
	t.Parallel()
	every := slices.Collect(maps.Keys(rpc.Table()))
	ofARestore := []rpc.Name{rpc.LedgerFetch, rpc.LedgerPropose, rpc.LedgerReadIndex, rpc.StatusPing, rpc.KeeperKeep}
	asListed := func(*link.Peer) {}
	for who, tt := range map[string]struct {
		incarnation string
		listed      func(*link.Peer)
		expects     string
		answered    []rpc.Name
		refusal     error
	}{
		"a member":                     {"now", asListed, "now", every, nil},
		"a member whose ledger lags":   {"now", asListed, "old", every, nil},
		"a stranger":                   {"now", func(p *link.Peer) { p.Certs = nil }, "now", nil, rpc.Unavailable},
		"a suspended member":           {"now", func(p *link.Peer) { p.Active = false }, "now", nil, rpc.Unavailable},
		"a former incarnation":         {"old", asListed, "now", []rpc.Name{rpc.LedgerFetch}, rpc.Replaced},
		"an incarnation to come":       {"next", asListed, "now", ofARestore, rpc.Unavailable},
		"a machine in its restore":     {"", asListed, "old", ofARestore, rpc.Unavailable},
		"one that wants our successor": {"now", asListed, "next", ofARestore, rpc.Unavailable},
	} {
		virtual.Run(t, who, func(t *testing.T) {
			o := newOffice(t)
			lists(t, o.soe, "ANT", tt.listed)
			lists(t, o.ant, "SOE", func(p *link.Peer) { p.RaftID = tt.expects })
			c := o.client(tt.incarnation)
			for _, call := range every {
				want := tt.refusal
				if slices.Contains(tt.answered, call) {
					want = nil
				}
				served, err := o.try(c, call)
				if !errors.Is(err, want) || (served != "") != (want == nil) {
					t.Errorf("%s: %v, and its handler saw %q; want %v", call, err, served, want)
				}
				if mayAct := strings.HasSuffix(served, "true}"); call == rpc.KeeperKeep && mayAct != (tt.refusal == nil) {
					t.Errorf("the backup peer saw the caller %s", served)
				}
			}
			if told := len(c.ToldReplaced()) > 0; told != errors.Is(tt.refusal, rpc.Replaced) {
				t.Errorf("the caller was told that it was replaced: %v, want the opposite", told)
			}
		})
	}
}

func TestACallerWithoutAnIncarnationCannotAct(t *testing.T) {
	virtual.Test(t, testACallerWithoutAnIncarnationCannotAct)
}

func testACallerWithoutAnIncarnationCannotAct(t *testing.T) {
	o := newOffice(t)
	c := o.client("now")
	c.StateNoIncarnation()
	if served, err := o.try(c, rpc.CourierDeliver); !errors.Is(err, rpc.Unavailable) {
		t.Errorf("the call returned %v and the handler saw %q, want Unavailable", err, served)
	}
}

func TestSizesAreLimitedByTheTable(t *testing.T) { virtual.Test(t, testSizesAreLimitedByTheTable) }

func testSizesAreLimitedByTheTable(t *testing.T) {
	o := newOffice(t)
	c := o.client("now")
	for call, limit := range rpc.Table() {
		if call == rpc.RelayCall { // it comes in pieces
			continue
		}
		if served, err := o.tryWith(c, call, strings.Repeat("a", int(limit))); err == nil || served != "" {
			t.Errorf("%s accepted a request of more than %d bytes", call, limit)
		}
	}
	for _, call := range byName {
		if got, err := c.Fetch(within(t), "SOE", call, "large", 0); !errors.Is(err, rpc.Invalid) || len(got) > 0 {
			t.Errorf("%s returned %d bytes of an oversized answer and %v, want none and Invalid", call, len(got), err)
		}
	}
}

func TestASpentBudgetStopsNoEssentialCall(t *testing.T) {
	virtual.Test(t, testASpentBudgetStopsNoEssentialCall)
}

func testASpentBudgetStopsNoEssentialCall(t *testing.T) {
	o := newOffice(t)
	c := o.client("now")
	for _, call := range slices.Collect(maps.Keys(rpc.Table())) {
		metered := slices.Contains(byName, call) || call == rpc.RelayCall
		for _, spent := range []bool{false, true} {
			o.spent.Store(spent)
			_, err := o.try(c, call)
			charged := o.charged.Swap(0) > 0
			if errors.Is(err, rpc.TooMany) != (metered && spent) || charged != (metered && !spent) {
				t.Errorf("%s, budget spent %v: %v, charged %v", call, spent, err, charged)
			}
		}
	}
}
