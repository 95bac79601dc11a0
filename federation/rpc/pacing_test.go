package rpc_test

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

var uplink = hosts.Quality{Delay: fibre.Delay, UpKbit: 2000}

// The document is sent before, during and after a disturbance. It is larger than what the uplink can take in that time.
const (
	duringDisturbance = 90 * time.Second
	afterDisturbance  = 15 * time.Second
	documentSize      = 30 << 20
)

const maxAddedDelay = 200 * time.Millisecond

// A pacingTrial is an office that sends a document over its uplink.
type pacingTrial struct {
	*tcpWorld
	office, receiver tcpNode
	sender           tcpNode // the office, unless that relays
	upKbit           int     // of the office
	received         byteCounter
	website          hosts.Namespace
	websiteAddress   string
}

type byteCounter struct{ atomic.Int64 }

func (c *byteCounter) Write(b []byte) (int, error) {
	c.Add(int64(len(b)))
	return len(b), nil
}

// A disturbance lasts until ctx ends.
type disturbance func(ctx context.Context, p *pacingTrial)

// TestBulkDataBesideOtherDelays logs the figures of the performance page, and fails if the office has to wait.
func TestBulkDataBesideOtherDelays(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	for name, disturb := range map[string]disturbance{
		"nothing":                      func(context.Context, *pacingTrial) {},
		"download at 10 Mbit":          officeDownloads(10_000),
		"download at 4 Mbit":           officeDownloads(4000),
		"receiver uploads at 2 Mbit":   receiverUploads(2000),
		"receiver uploads at 512 kbit": receiverUploads(512),
		"mobile":                       jitter,
		"longer route":                 longerRoute,
		"uplink slows to 500 kbit":     uplinkSlows,
	} {
		t.Run(name, func(t *testing.T) { newPacingTrial(t).expectShortQueues(disturb) })
	}
	t.Run("relay downloads at 4 Mbit", func(t *testing.T) { newRelayTrial(t).expectShortQueues(officeDownloads(4000)) })
	t.Run("office uploads", func(t *testing.T) { // which also slows the document until gRPC's keepalives are late
		if during, _ := newPacingTrial(t).measure(officeUploads); during.share > 0.1 {
			t.Errorf("the document takes %.0f %% of the uplink from the office", 100*during.share)
		}
	})
}

// The package link tries more faults of the clock, with a simulated modem.
func TestBulkDataBesideAFalseClock(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	began := time.Now()
	for name, fault := range map[string]func(context.Context, *pacingTrial) time.Time{
		"jumps back": func(context.Context, *pacingTrial) time.Time {
			return time.Now().Add(-time.Since(began).Truncate(7 * time.Second))
		},
		"runs slow": func(context.Context, *pacingTrial) time.Time { return time.Now().Add(-time.Since(began) / 10) },
		"hides the queue": func(_ context.Context, p *pacingTrial) time.Time {
			return time.Now().Add(-p.queue())
		},
		"never answers": func(ctx context.Context, _ *pacingTrial) time.Time {
			<-ctx.Done()
			return time.Time{}
		},
	} {
		t.Run(name, func(t *testing.T) {
			during, _ := newPacingTrial(t).measure(func(ctx context.Context, p *pacingTrial) {
				p.receiver.clock.fault.Store(new(func(call context.Context) time.Time { return fault(call, p) }))
				context.AfterFunc(ctx, func() { p.receiver.clock.fault.Store(nil) })
			})
			if during.p95Queue > 3*maxAddedDelay {
				t.Errorf("the office's packets wait %v in the modem", during.p95Queue)
			}
		})
	}
}

func newPacingTrial(t *testing.T) *pacingTrial {
	w := newTCPWorld(t)
	p := &pacingTrial{tcpWorld: w, office: w.add("MGL", uplink), receiver: w.add("GWA", fibre), upKbit: uplink.UpKbit}
	p.sender = p.office
	p.website, p.websiteAddress = w.Server()
	return p
}

// newRelayTrial is an office that relays another balai's document over its uplink.
func newRelayTrial(t *testing.T) *pacingTrial {
	p := newPacingTrial(t)
	p.sender = p.addWith("BTR", fibre, link.Config{Network: link.ForMembers(nil), RefuseDirect: true})
	p.office.endpoint.SetOffer(link.Offer{Calls: true, ControlConns: true, PerDay: 1 << 30})
	p.receiver.endpoint.SetReachabilitySource(relayedBy{p.sender.id, p.office.id})
	p.sender.endpoint.SeekRelays(true)
	wait.For(t, "a relay", func() bool { return len(p.sender.endpoint.Relays()) > 0 })
	return p
}

func (p *pacingTrial) expectShortQueues(disturb disturbance) {
	during, after := p.measure(disturb)
	if queue := max(during.medianQueue, after.medianQueue); queue > maxAddedDelay {
		p.t.Errorf("the office's packets wait %v in the modem", queue)
	}
}

func (p *pacingTrial) bytesPerSecond() float64 { return float64(p.upKbit * 125) }

// queue is how long a packet waits in the office's modem now.
func (p *pacingTrial) queue() time.Duration {
	return time.Duration(float64(p.office.Queued.Load())/p.bytesPerSecond()*1000) * time.Millisecond
}

func (p *pacingTrial) measure(disturb disturbance) (during, after observation) {
	var running sync.WaitGroup
	defer running.Wait()
	sending, stopSending := context.WithCancel(link.WithBulk(p.t.Context()))
	defer stopSending()
	running.Go(func() { p.send(sending) })
	wait.For(p.t, "a connection that has seen the empty network", func() bool { return p.received.Load() > 1<<20 })

	disturbed, stop := context.WithCancel(sending)
	defer stop()
	disturb(disturbed, p)
	during = p.observe("during", duringDisturbance)
	stop()
	return during, p.observe("after", afterDisturbance)
}

func (p *pacingTrial) send(ctx context.Context) {
	name := hex.EncodeToString([]byte(p.receiver.id))
	p.sender.back.put(name, p.receiver.id, make([]byte, documentSize))
	_, err := p.receiver.client.FetchPacket(ctx, p.sender.id, name, 0, &p.received, func(rpc.PacketInfo) error { return nil })
	if ctx.Err() == nil {
		p.t.Errorf("the document ended early: %v", err)
	}
}

type observation struct {
	share       float64       // of the uplink, that the document's content used
	medianQueue time.Duration // in the buffer of the office's modem
	p95Queue    time.Duration
}

func (p *pacingTrial) observe(phase string, span time.Duration) observation {
	var queues, trips []time.Duration
	before, began := p.received.Load(), time.Now()
	for time.Since(began) < span {
		<-time.After(100 * time.Millisecond)
		trips = append(trips, p.roundTrip())
		queues = append(queues, p.queue())
	}
	share := float64(p.received.Load()-before) / time.Since(began).Seconds() / p.bytesPerSecond()
	slices.Sort(queues)
	slices.Sort(trips)
	median, p95 := len(trips)/2, len(trips)*95/100
	p.t.Logf("%s: %.0f %% of the uplink; its queue: median %v, p95 %v; the office's round trip: median %v, p95 %v",
		phase, 100*share, queues[median], queues[p95], trips[median], trips[p95])
	return observation{share: share, medianQueue: queues[median], p95Queue: queues[p95]}
}

// roundTrip is the time until the website refuses a connection. Unlike RoundTrips, it crosses the office's downlink.
func (p *pacingTrial) roundTrip() time.Duration {
	began := time.Now()
	if _, err := p.office.Host.Dial(p.websiteAddress + ":80"); !errors.Is(err, syscall.ECONNREFUSED) {
		p.t.Errorf("the website answers with %v", err)
	}
	return time.Since(began).Round(time.Millisecond)
}

// flood sends plain TCP as fast as it can, until ctx ends.
func (p *pacingTrial) flood(ctx context.Context, from hosts.Namespace, to *hosts.Modem) {
	ln, err := inNamespace{link.OrSystem(nil), to.Host}.Listen("tcp", to.Address+":0")
	p.must(err)
	defer ln.Close()
	out, err := from.Dial(ln.Addr().String())
	p.must(err)
	in, err := ln.Accept()
	p.must(err)
	p.must(out.(*net.TCPConn).SetLinger(0)) // so that closing discards what is unsent
	go func() { _, _ = io.Copy(io.Discard, in) }()
	go func() { _, _ = io.Copy(out, rand.NewChaCha8([32]byte{})) }()
	context.AfterFunc(ctx, func() {
		_ = out.Close()
		_ = in.Close()
	})
}

// officeDownloads fills the office's downlink. A modem limits only what leaves, so the downlink is that of a router
// through which the receiver and the website reach the office.
func officeDownloads(kbit int) disturbance {
	return func(ctx context.Context, p *pacingTrial) {
		provider := p.ServerBehindModem(hosts.Quality{UpKbit: kbit})
		p.Run(provider.Host, `cd /proc/sys/net/ipv4; echo 1 >ip_forward
			echo 0 >conf/all/send_redirects; echo 0 >conf/wan/send_redirects`)
		for _, host := range []hosts.Namespace{p.website, p.receiver.Host} {
			p.Run(host, "ip route add %s via %s congctl cubic", p.office.Address, provider.Address)
		}
		p.flood(ctx, p.website, p.office.Modem)
	}
}

func receiverUploads(kbit int) disturbance {
	return func(ctx context.Context, p *pacingTrial) {
		p.receiver.Set(hosts.Quality{Delay: fibre.Delay, UpKbit: kbit})
		p.flood(ctx, p.receiver.Host, p.ServerBehindModem(fibre))
	}
}

func officeUploads(ctx context.Context, p *pacingTrial) {
	p.flood(ctx, p.office.Host, p.ServerBehindModem(fibre))
}

// jitter varies the round trip between 30 and 330 ms, about once for each packet. Packets keep their order.
func jitter(ctx context.Context, p *pacingTrial) {
	go func() {
		defer p.office.Set(uplink)
		for ctx.Err() == nil {
			p.office.Set(hosts.Quality{Delay: 3*time.Millisecond + rand.N(150*time.Millisecond), UpKbit: uplink.UpKbit})
			<-time.After(5 * time.Millisecond)
		}
	}()
}

// longerRoute raises the round trip to 300 ms.
func longerRoute(ctx context.Context, p *pacingTrial) {
	p.receiver.Set(hosts.Quality{Delay: 138 * time.Millisecond})
	context.AfterFunc(ctx, func() { p.receiver.Set(fibre) })
}

// uplinkSlows lasts until the trial ends.
func uplinkSlows(_ context.Context, p *pacingTrial) {
	p.upKbit = 500
	p.office.Set(hosts.Quality{Delay: uplink.Delay, UpKbit: p.upKbit})
}
