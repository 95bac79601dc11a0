package member

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/replication/ledger"
)

// slowGate is an inviter whose ledger does not answer in time at first.
type slowGate struct {
	rpc.Gate
	asked atomic.Int32
}

func (g *slowGate) Join(context.Context, rpc.JoinRequest) (rpc.JoinReply, error) {
	if g.asked.Add(1) == 1 {
		return rpc.JoinReply{}, errors.New("the ledger has not answered")
	}
	return rpc.JoinReply{State: rpc.JoinWaiting, Genesis: [32]byte{1}, Needed: 1}, nil
}

// The test is internal because a real ledger keeps a newcomer waiting for twenty seconds first.
func TestANewcomerAsksAgainWithTheSameKeys(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	keyOf := func(code ledger.NodeID) link.Identity {
		id, err := NewIdentity(code, "WIB", "127.0.0.1:1", time.Now())
		must(err)
		key, err := id.TLSKey()
		must(err)
		return key
	}
	inviter, gate := keyOf("SRK"), &slowGate{}
	endpoint, err := link.Listen(link.Config{Listen: "127.0.0.1:0", Identity: inviter, Registry: link.NewRegistry()})
	must(err)
	defer endpoint.Close()
	server, err := rpc.ServeJoin(rpc.JoinConfig{Endpoint: endpoint, Gate: gate})
	must(err)
	defer server.Close()
	must(askPatiently(t.Context(), rpc.Newcomer{Self: keyOf("MGL"), Invitation: rpc.Invitation{
		Federation: [32]byte{1}, Inviter: "SRK", Endpoints: []string{endpoint.Advertised()}, Pin: inviter.Key(),
		Seed: rpc.NewSeed(), Code: "MGL", Expires: time.Now().Add(time.Hour).Truncate(time.Minute),
	}}, []byte("entry")))
	if asked := gate.asked.Load(); asked != 2 {
		t.Errorf("it asked %d times", asked)
	}
}

// The test is internal so that it dials none of these addresses.
func TestAnUnansweredNewcomerLearnsOfAPrivateAddress(t *testing.T) {
	for addr, private := range map[string]bool{"192.168.10.10:7400": true, "srk.example:7400": false} {
		err := unanswered(rpc.Invitation{Inviter: "SRK", Endpoints: []string{addr}}, context.DeadlineExceeded)
		if strings.Contains(err.Error(), "serasi address") != private {
			t.Errorf("%s: %v", addr, err)
		}
	}
}
