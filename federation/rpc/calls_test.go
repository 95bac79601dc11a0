package rpc_test

import (
	"bytes"
	"context"
	"encoding/json"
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
	"serasi/node/tests/nodetest/wait"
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
			switch {
			case name == "large":
				return make([]byte, rpc.MaxMessage+1), nil
			case call == rpc.CircularsFetch && strings.HasPrefix(name, "bb"):
				return nil, rpc.NotFound.Because("that is a release")
			}
			return o.note(call, name)
		}))
	}
	return append(all,
		rpc.HandleKeeper(o.Propose),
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
	c := rpc.NewClient(o.ant.port, incarnation)
	o.t.Cleanup(func() { c.Close() })
	return c
}

// try makes a call with a well-formed request, and returns what its handler saw.
func (o *office) try(c *rpc.Client, call rpc.Name) (served string, err error) {
	first := "ab" // every request that needs a field has bytes or a string as its first
	if call == rpc.InquiriesTell {
		first = `{"courier":"1"}`
	}
	return o.tryWith(c, call, first)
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
		_, err := rpc.Serve(rpc.ServerConfig{Port: o.soe.port, Handlers: append(o.handlers(), rpc.HandleFetch(call, nil))})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", call, err)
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
				t.Errorf("told that it was replaced: %v", told)
			}
		})
	}
}

func TestAnEarlierReleaseActsUnlessTheCurrentIncarnationIsConnected(t *testing.T) {
	virtual.Test(t, testAnEarlierReleaseActsUnlessTheCurrentIncarnationIsConnected)
}

func testAnEarlierReleaseActsUnlessTheCurrentIncarnationIsConnected(t *testing.T) {
	o := newOffice(t)
	earlier, current := o.client(""), o.client("now")
	earlier.AsEarlierRelease()
	acts := func(c *rpc.Client) bool {
		_, err := o.try(c, rpc.InquiriesTell)
		return err == nil
	}
	if got := fmt.Sprint(acts(earlier), acts(current), acts(earlier)); got != "true true false" {
		t.Errorf("alone, the current one, and beside it: %s", got)
	}
	current.Close()
	wait.For(t, "a node that went back to the earlier release to act", func() bool { return acts(earlier) })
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
			t.Errorf("%s takes more than %d bytes", call, limit)
		}
	}
	for _, call := range byName {
		if got, err := c.Fetch(within(t), "SOE", call, "large", 0); !errors.Is(err, rpc.Invalid) || len(got) > 0 {
			t.Errorf("%s brought %d bytes: %v", call, len(got), err)
		}
	}
}

func TestASpentBudgetStopsNoEssentialCall(t *testing.T) {
	virtual.Test(t, testASpentBudgetStopsNoEssentialCall)
}

func testASpentBudgetStopsNoEssentialCall(t *testing.T) {
	o := newOffice(t)
	c := o.client("now")
	for call := range rpc.Table() {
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
	if _, err := o.tryWith(c, rpc.PacketsFetch, "6e61733a"); !errors.Is(err, rpc.TooMany) {
		t.Errorf("a released name gets around the budget: %v", err)
	}
}

func TestReleasedNamesWorkBothWays(t *testing.T) { virtual.Test(t, testReleasedNamesWorkBothWays) }

func testReleasedNamesWorkBothWays(t *testing.T) {
	o := newOffice(t)
	id, sum, piece := strings.Repeat("1", 32), strings.Repeat("a", 64), strings.Repeat("b", 64)
	c := o.client("now")
	for _, tt := range []struct {
		call           rpc.Name
		name, released string
	}{
		{rpc.CustodyWitness, id, "637573746f6479" + id},
		{rpc.TracingEvaluation, id, "747261636521" + id},
		{rpc.MonthsFetch, "", "6e61733a"},
		{rpc.MonthsFetch, "2026-01", "6e61733a323032362d3031"},
		{rpc.MonthsFetch, "2026-01" + id[:20], "6e61733a323032362d3031" + strings.Repeat("31", 20)},
		{rpc.CircularsFetch, sum, sum},
		{rpc.ReleasesFetch, piece, piece},
		{rpc.PacketsFetch, id + "02", id + "02"},
		{rpc.PacketsFetch, "6e61733a" + id[:24], "6e61733a" + id[:24]},
	} {
		served, err := o.tryWith(c, rpc.PacketsFetch, tt.released)
		if want := strings.TrimSpace(string(tt.call) + " " + tt.name); err != nil || served != want {
			t.Errorf("%s reached %q, want %q: %v", tt.released, served, want, err)
		}
		if got := rpc.ToReleasedName(tt.call, tt.name); got != tt.released {
			t.Errorf("%s %s leaves as %s", tt.call, tt.name, got)
		}
	}
}

func FuzzReleasedShapes(f *testing.F) {
	for _, seed := range []string{`{"late":"ab"}`, `{"id":"ab","end":{}}`, `{"courier":"ab","kind":"order","body":1}`, "6e61733a", "[]"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		meant, name := rpc.FromReleasedName(text)
		if len(meant) > 0 && !strings.EqualFold(rpc.ToReleasedName(meant[0], name), text) {
			t.Errorf("%q is read as %v %q", text, meant, name)
		}
		envelope, err := rpc.FromReleasedMessage([]byte(text))
		if err != nil || string(envelope) == text {
			return
		}
		var sent, back any
		json.Unmarshal([]byte(text), &sent)
		json.Unmarshal(rpc.ToReleasedMessage(envelope), &back)
		if fmt.Sprint(sent) != fmt.Sprint(back) {
			t.Errorf("%q comes back as %v", text, back)
		}
	})
}
