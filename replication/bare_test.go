package replication

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"

	"serasi/node/tests/nodetest/wait"
)

// BenchmarkBareRaft is what BenchmarkPropose is measured beside: the same
// libraries on the same disk with a state machine that does nothing, no
// signatures and no guards.
func BenchmarkBareRaft(b *testing.B) {
	data := make([]byte, 1500)
	measureRaft(b, func() []byte { return data }, func() raft.FSM { return noState{} })
}

// BenchmarkSignedRaft shows what the libraries and the signatures leave for a ledger: each entry is
// signed once and checked on each node, and then thrown away.
func BenchmarkSignedRaft(b *testing.B) {
	pub, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		b.Fatal(err)
	}
	measureRaft(b, func() []byte {
		data := make([]byte, 1500)
		_, _ = rand.Read(data[ed25519.SignatureSize:][:16])
		digest := sha256.Sum256(data[ed25519.SignatureSize:])
		copy(data, ed25519.Sign(key, digest[:]))
		return data
	}, func() raft.FSM { return &onlyChecks{pub: pub} })
}

type onlyChecks struct {
	noState
	pub ed25519.PublicKey
}

func (c *onlyChecks) Apply(e *raft.Log) any {
	digest := sha256.Sum256(e.Data[ed25519.SignatureSize:])
	if !ed25519.Verify(c.pub, digest[:], e.Data[:ed25519.SignatureSize]) {
		panic("a signature of the benchmark is bad")
	}
	return nil
}

func measureRaft(b *testing.B, entry func() []byte, state func() raft.FSM) {
	for _, proposers := range []int{1, 16, 64, 256} {
		b.Run(fmt.Sprint(proposers), func(b *testing.B) {
			leader := bareGroup(b, 5, state)
			b.ResetTimer()
			var next atomic.Int64
			var wg sync.WaitGroup
			for range proposers {
				wg.Go(func() {
					for next.Add(1) <= int64(b.N) {
						if err := leader.Apply(entry(), 10*time.Second).Error(); err != nil {
							b.Error(err)
						}
					}
				})
			}
			wg.Wait()
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "commits/s")
		})
	}
}

type noState struct{}

func (noState) Apply(*raft.Log) any                 { return nil }
func (noState) Snapshot() (raft.FSMSnapshot, error) { return nil, io.EOF }
func (noState) Restore(io.ReadCloser) error         { return io.EOF }

func bareGroup(b *testing.B, n int, state func() raft.FSM) *raft.Raft {
	b.Helper()
	var conf raft.Configuration
	var nets []*raft.NetworkTransport
	for i := range n {
		net, err := raft.NewTCPTransport("127.0.0.1:0", nil, 3, 5*time.Second, io.Discard)
		if err != nil {
			b.Fatal(err)
		}
		nets = append(nets, net)
		conf.Servers = append(conf.Servers, raft.Server{ID: raft.ServerID(fmt.Sprint(i)), Address: net.LocalAddr()})
	}
	var all []*raft.Raft
	for i, net := range nets {
		meta := &metadb.BoltMetaDB{}
		log, err := wal.Open(b.TempDir(), wal.WithMetaStore(meta))
		if err != nil {
			b.Fatal(err)
		}
		cache, err := raft.NewLogCache(1024, log)
		if err != nil {
			b.Fatal(err)
		}
		c := raft.DefaultConfig()
		c.LocalID, c.LogOutput, c.MaxAppendEntries = conf.Servers[i].ID, io.Discard, 256
		snaps := raft.NewInmemSnapshotStore()
		if err := raft.BootstrapCluster(c, cache, log, snaps, net, conf); err != nil {
			b.Fatal(err)
		}
		r, err := raft.NewRaft(c, state(), cache, log, snaps, net)
		if err != nil {
			b.Fatal(err)
		}
		all = append(all, r)
		b.Cleanup(func() {
			_, _, _ = r.Shutdown().Error(), log.Close(), meta.Close()
			net.CloseStreams()
		})
	}
	var leader *raft.Raft
	wait.For(b, "a leader", func() bool {
		for _, r := range all {
			if r.State() == raft.Leader {
				leader = r
			}
		}
		return leader != nil
	})
	return leader
}
