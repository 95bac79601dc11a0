package link_test

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// receive has a member wait for visitors at SOE, and serves each until the test ends.
func receive(t *testing.T, member *node, serve func(net.Conn)) {
	var all sync.WaitGroup
	t.Cleanup(all.Wait)
	all.Go(func() {
		for {
			c, err := member.endpoint.AwaitVisitor(t.Context(), "SOE", func() {})
			if err != nil {
				return
			}
			all.Go(func() { serve(c); c.Close() })
		}
	})
}

func echoVisitor(c net.Conn) { io.Copy(c, c) }

func TestAVisitorComesThroughWithTheirNetwork(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*testing.T, *node, []*node){
		"the operator says no":  func(_ *testing.T, k *node, _ []*node) { k.endpoint.SetPassages(nil) },
		"the member is revoked": func(t *testing.T, k *node, all []*node) { set(t, k, peers(all[:2])) },
	} {
		virtual.Run(t, name, func(t *testing.T) {
			other, relay, shut, all := carried(t)
			relay.endpoint.SetPassages([]string{"GAU"})
			if _, err := other.endpoint.AwaitVisitor(t.Context(), "SOE", func() {}); !errors.Is(err, link.ErrNotCarrying) {
				t.Errorf("a member that was not named waits for visitors: %v", err)
			}
			seen := make(chan string, 2)
			receive(t, shut, func(c net.Conn) { seen <- c.RemoteAddr().String(); echoVisitor(c) })
			var c net.Conn
			for network, want := range map[string]string{"192.0.2.7": "192.0.2.7:0", "2001:db8:1::": "[2001:db8:1::]:0"} {
				var err error
				if c, err = relay.endpoint.PassVisitor(t.Context(), "GAU", netip.MustParseAddr(network)); err != nil {
					t.Fatal(err)
				}
				defer c.Close()
				if roundTrip(t, c); <-seen != want {
					t.Errorf("%s came as somebody else", network)
				}
			}
			end(t, relay, all)
			wait.For(t, "the visit to end", func() bool { return tryRoundTrip(c) != nil })
		})
	}
}

// One network takes all the visits that it gets, and all the bytes.
func TestStrangersStarveNeitherTheLedgerNorEachOther(t *testing.T) {
	virtual.Test(t, testStrangersStarveNeitherTheLedgerNorEachOther)
}

func testStrangersStarveNeitherTheLedgerNorEachOther(t *testing.T) {
	caller, relay, shut, _ := carried(t)
	relay.endpoint.SetOffer(link.Offer{Calls: true, ControlConns: true, PerDay: 100 << 10})
	relay.endpoint.SetPassages([]string{"GAU"})
	greedy, began := netip.MustParseAddr("192.0.2.7"), time.Now()
	flood := make(chan struct{})
	receive(t, shut, func(c net.Conn) {
		if c.RemoteAddr().String() != "192.0.2.7:0" {
			echoVisitor(c)
			return
		}
		select {
		case <-flood:
			c.Write(make([]byte, 8<<20))
		case <-t.Context().Done():
		}
	})
	var got atomic.Int64
	for visits := 0; ; visits++ {
		c, err := relay.endpoint.PassVisitor(t.Context(), "GAU", greedy)
		if errors.Is(err, link.ErrOverLimit) && visits == 32 {
			break
		}
		if err != nil || visits == 32 {
			t.Fatalf("visit %d: %v", visits, err)
		}
		context.AfterFunc(t.Context(), func() { c.Close() })
		go func() {
			for b := make([]byte, 32<<10); ; {
				n, err := c.Read(b)
				if got.Add(int64(n)); err != nil {
					return
				}
			}
		}()
	}
	close(flood)
	wait.For(t, "the flood", func() bool { return got.Load() > 512<<10 })
	roundTrip(t, dial(t, caller, "GAU", link.GRPC)) // although more than a day's allowance has moved
	family, err := relay.endpoint.PassVisitor(t.Context(), "GAU", netip.MustParseAddr("198.51.100.1"))
	if err != nil {
		t.Fatal(err)
	}
	defer family.Close()
	roundTrip(t, family)
	if moved, most := got.Load(), int64(time.Since(began).Seconds()*(32<<10))+516<<10; moved > most {
		t.Errorf("strangers moved %d bytes, and may move %d", moved, most)
	}
}
