package bench

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"serasi/federation/link"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/replication"
	"serasi/replication/ledger"
)

// Ledger measures commits of signed offers with 1 KiB sealed beside them: five
// voters in this process, each with its own port, log and disk files, over TLS
// on loopback. Every node verifies every signature. Proposers stand at the
// leader.
func (b Bench) Ledger(ctx context.Context, proposers []int) error {
	return b.inGroup(ctx, func(*replication.Config) {}, func(g *group) error {
		for _, n := range proposers {
			if err := b.measure(ctx, "ledger commit, 5 nodes", n, g.commit); err != nil {
				return err
			}
		}
		return nil
	})
}

// inGroup runs a benchmark on five new voters that have a leader.
func (b Bench) inGroup(ctx context.Context, tune func(*replication.Config), run func(*group) error) error {
	return b.inScratch(func(dir string) error {
		g, err := newGroup(dir, 5, tune)
		if err == nil {
			err = g.awaitLeader(ctx)
		}
		if err == nil {
			err = run(g)
		}
		return errors.Join(err, g.close())
	})
}

// A group is the founders of a federation, with ledgers but without nodes.
type group struct {
	ids     []datadir.Identity
	links   []link.Config
	ports   []*link.Endpoint
	confs   []replication.Config
	logs    []*replication.Replica
	leader  *replication.Replica
	signer  datadir.Identity
	to      ledger.Member
	offered atomic.Uint64 // bytes of all offers
}

func newGroup(dir string, n int, tune func(*replication.Config)) (*group, error) {
	g := &group{}
	charter := ledger.Charter{Nonce: ledger.ID{1}, K: 1, Seats: uint8(n), Daily: math.MaxUint32}
	officer, _, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return g, err
	}
	charter.Officers = [][]byte{officer}
	registry := link.NewRegistry()
	var peers []link.Peer
	for i := range n {
		id, err := member.NewIdentity(ledger.NodeID(fmt.Sprintf("BN%d", i)), "WIB", "127.0.0.1:1", time.Now())
		if err != nil {
			return g, err
		}
		self, err := id.TLSKey()
		if err != nil {
			return g, err
		}
		conf := link.Config{
			Listen:    "127.0.0.1:0",
			Identity:  self,
			Registry:  registry,
			Overrides: filepath.Join(dir, string(id.Code)+".peers"),
		}
		endpoint, err := link.Listen(conf)
		if err != nil {
			return g, err
		}
		id.Advertise = endpoint.Addr().String()
		conf.Listen = id.Advertise
		g.ports, g.links = append(g.ports, endpoint), append(g.links, conf)
		own, err := id.Entry(sealStub(i))
		if err != nil {
			return g, err
		}
		charter.Founders = append(charter.Founders, own)
		peers = append(peers, link.Peer{
			ID:     string(id.Code),
			Certs:  [][]byte{self.Certificate()},
			Addr:   id.Advertise,
			Active: true,
			Voter:  true,
			RaftID: id.Raft.String(),
		})
		g.ids = append(g.ids, id)
	}
	if err := registry.Set(peers); err != nil {
		return g, err
	}
	return g, g.open(dir, charter, tune)
}

// sealStub is a well-formed public sealing key that nobody opens: the payloads
// of the benchmark are random bytes.
func sealStub(i int) []byte {
	b := make([]byte, 1216)
	b[0] = byte(i + 1)
	return b
}

func (g *group) open(dir string, charter ledger.Charter, tune func(*replication.Config)) error {
	core := charter.Encode()
	body := &ledger.GenesisBody{Core: core}
	for i := range g.ids {
		g.ids[i].Federation = charter.Federation()
		body.Sigs = append(body.Sigs, [ed25519.SignatureSize]byte(g.ids[i].SignBytes(ledger.CharterBytes(core))))
	}
	genesis, err := g.ids[0].SignCommand(ledger.Command{Act: ledger.Genesis, Subject: ledger.FederationSubject(), Body: body})
	if err != nil {
		return err
	}
	for i, id := range g.ids {
		conf := replication.Config{
			Dir:        filepath.Join(dir, string(id.Code)),
			Self:       id.Code,
			Federation: id.Federation,
			Raft:       id.Raft,
			Profile:    replication.LAN,
			Network:    member.RaftNetwork{Endpoint: g.ports[i]},
			Sign:       id.SignCommand,
			Budget:     replication.Budget{PerSecond: 1e9, Burst: 1e9},
		}
		tune(&conf)
		if err := replication.Found(conf, genesis); err != nil {
			return err
		}
		g.confs = append(g.confs, conf)
		log, err := replication.Open(conf)
		if err != nil {
			return err
		}
		g.logs = append(g.logs, log)
	}
	return nil
}

// awaitLeader waits for a leader that has applied the genesis.
func (g *group) awaitLeader(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	return until(ctx, "a leader of the benchmark's group", func() bool {
		for i, log := range g.logs {
			if log.Status().Role != replication.Leader {
				continue
			}
			ready := false
			err := log.View(func(v ledger.View) error {
				g.to, ready = v.Member(g.ids[(i+1)%len(g.ids)].Code)
				return nil
			})
			if err == nil && ready {
				g.leader, g.signer = log, g.ids[i]
				return true
			}
		}
		return false
	})
}

// commit signs one offer and has it committed.
func (g *group) commit(ctx context.Context, _, _ int) error {
	var caseID ledger.ID
	_, _ = rand.Read(caseID[:])
	payload := make([]byte, 1024)
	_, _ = rand.Read(payload)
	signed, err := g.signer.SignCommand(ledger.Command{
		Act:     ledger.Offer,
		Subject: ledger.HandoffOf(datadir.NewTimedID()),
		Payload: sha256.Sum256(payload),
		Body: &ledger.OfferBody{
			Kind:     ledger.Transfer,
			To:       g.to.Code,
			Case:     caseID,
			Content:  ledger.Hash{1},
			SealKey:  g.to.SealKey(),
			AnswerIn: 7 * 24 * 3600,
			ArriveIn: 7 * 24 * 3600,
		},
	})
	if err != nil {
		return err
	}
	for at := g.leader; ; {
		res, err := at.Propose(ctx, ledger.Proposal{Signed: signed, Payload: payload})
		if err == nil {
			g.offered.Add(uint64(len(signed.Bytes) + len(signed.Sig) + len(payload)))
		}
		if errors.Is(err, replication.ErrUnknown) && ctx.Err() == nil { // on a disk that hangs another may lead by now
			err = until(ctx, "somebody to lead", func() bool {
				i := slices.IndexFunc(g.logs, func(l *replication.Replica) bool { return l.Status().Role == replication.Leader })
				if i >= 0 {
					at = g.logs[i]
				}
				return i >= 0
			})
			if err == nil {
				continue
			}
		}
		if err == nil && res.Refused != ledger.NotRefused {
			err = fmt.Errorf("refused: %s", res.Refused)
		}
		return err
	}
}

func (g *group) close() error {
	var errs []error
	for _, l := range g.logs {
		errs = append(errs, l.Close())
	}
	for _, p := range g.ports {
		errs = append(errs, p.Close())
	}
	return errors.Join(errs...)
}
