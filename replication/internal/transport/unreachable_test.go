package transport

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// What entries do while a peer is away shows through the front door only as
// seconds of raft's patience, so it is asked of the transport itself.

// deadLine is a network on which every call fails, and is counted.
type deadLine struct {
	ln      net.Listener
	dialled atomic.Int64
}

func (d *deadLine) Listener() net.Listener { return d.ln }

func (d *deadLine) Dial(context.Context, string) (net.Conn, error) {
	d.dialled.Add(1)
	return nil, errors.New("cut")
}

type quietListener struct{ net.Listener }

func (quietListener) Close() error { return nil }

// Without a pipeline one failed append holds up no other.
func TestOneCallInFlight(t *testing.T) { virtual.Test(t, testOneCallInFlight) }

func testOneCallInFlight(t *testing.T) {
	tr := bareTransport(&deadLine{ln: quietListener{}}, Config{})
	if _, err := tr.AppendEntriesPipeline("b", "BBB"); !errors.Is(err, raft.ErrPipelineReplicationNotSupported) {
		t.Errorf("a pipeline: %v", err)
	}
	if err := tr.Close(); err != nil {
		t.Error(err)
	}
}

func TestEntriesWaitForAHeartbeat(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*Transport, *atomic.Bool){
		"the peer answers":    func(tr *Transport, _ *atomic.Bool) { tr.unreachable.note("BBB", true) },
		"another leads":       func(_ *Transport, leads *atomic.Bool) { leads.Store(false) },
		"the node is closing": func(tr *Transport, _ *atomic.Bool) { tr.stop() },
	} {
		virtual.Run(t, name, func(t *testing.T) {
			line := &deadLine{ln: quietListener{}}
			timing := Config{Timeout: time.Second, Heartbeat: 10 * time.Millisecond}
			tr := bareTransport(line, timing)
			var leads atomic.Bool
			leads.Store(true)
			tr.checks = uncheckedAnswers{isLeader: leads.Load}
			beat := func() error {
				return tr.AppendEntries("b", "BBB", &raft.AppendEntriesRequest{Term: 1}, &raft.AppendEntriesResponse{})
			}
			if beat() == nil {
				t.Fatal("a heartbeat went through a cut line")
			}
			done := make(chan error, 2)
			go func() {
				done <- tr.AppendEntries("b", "BBB", &raft.AppendEntriesRequest{Term: 1, PrevLogEntry: 7}, &raft.AppendEntriesResponse{})
			}()
			go func() {
				done <- tr.InstallSnapshot("b", "BBB", &raft.InstallSnapshotRequest{Term: 1}, &raft.InstallSnapshotResponse{}, nil)
			}()
			for range 20 { // heartbeats go on and find nobody
				if beat() == nil {
					t.Fatal("a heartbeat went through a cut line")
				}
			}
			select {
			case err := <-done:
				t.Fatalf("entries or a snapshot did not wait: %v", err)
			default:
			}
			if n := line.dialled.Load(); n != 21 {
				t.Errorf("%d calls for 21 heartbeats", n)
			}
			again := time.NewTicker(10 * time.Millisecond) // the failure of one is news to the other
			defer again.Stop()
			deadline := time.After(wait.Minute())
			for left := 2; left > 0; {
				select {
				case err := <-done:
					left--
					if err == nil {
						t.Error("something went through a cut line")
					}
				case <-again.C:
					end(tr, &leads)
				case <-deadline:
					t.Fatal("they wait for ever")
				}
			}
			if err := tr.Close(); err != nil {
				t.Error(err)
			}
		})
	}
}

// A short cut is over as soon as the line is back: raft's own pause would be half of
// what a peer waits before it stands for election.
func TestAHeartbeatIsTriedAgainAtOnce(t *testing.T) {
	virtual.Test(t, testAHeartbeatIsTriedAgainAtOnce)
}

func testAHeartbeatIsTriedAgainAtOnce(t *testing.T) {
	line := &deadLine{ln: quietListener{}}
	timing := Config{Timeout: time.Second, Heartbeat: 200 * time.Millisecond}
	tr := bareTransport(line, timing)
	defer func() { _ = tr.Close() }()
	beat := func() int64 {
		before := line.dialled.Load()
		if tr.AppendEntries("b", "BBB", &raft.AppendEntriesRequest{Term: 1}, &raft.AppendEntriesResponse{}) == nil {
			t.Error("a heartbeat went through a cut line")
		}
		return line.dialled.Load() - before
	}
	tr.Peers.follows("BBB", 1, time.Now())
	if n := beat(); n < 3 {
		t.Errorf("%d tries after a peer was there", n)
	}
	if n := beat(); n != 1 {
		t.Errorf("%d tries when it has been away", n)
	}
}

type network interface {
	Listener() net.Listener
	Dial(context.Context, string) (net.Conn, error)
}

// bareTransport is the transport of a leader without Raft, which believes every answer.
func bareTransport(n network, c Config) *Transport {
	c.Listener, c.Dial, c.Logger = n.Listener(), n.Dial, hclog.NewNullLogger()
	t := New(c, Node{Self: "AAA"})
	t.checks = uncheckedAnswers{isLeader: func() bool { return true }}
	return t
}

type uncheckedAnswers struct{ isLeader func() bool }

func (u uncheckedAnswers) leads() bool                { return u.isLeader() }
func (uncheckedAnswers) mayLead() bool                { return true }
func (uncheckedAnswers) hello() preamble              { return preamble{} }
func (uncheckedAnswers) isRaftVoter(_, _ string) bool { return true }

func (uncheckedAnswers) notePromise(raft.ServerID, string, uint64, uint64) {}

func (uncheckedAnswers) checkedCall(_ raft.ServerID, _ uint64, _ raft.WithRPCHeader, call func() error) error {
	return call()
}

func (uncheckedAnswers) commitToAnnounce(uint64, uint64) uint64 { return 0 }
