package member

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/server/datadir"
	"serasi/replication"
	"serasi/replication/ledger"
)

// A FederationRuntime is all that an admitted node runs to work with the other members: the port between balai, the Raft
// log, the gRPC client and servers, and gossip. Member.connect starts them in that order.
type FederationRuntime struct {
	local
	signKey []byte    // the public signing key that this run uses
	tlsCert []byte    // the certificate of the TLS key that this run uses
	since   time.Time // when this run connected

	// resumed is true if an earlier start has opened the ledger of this incarnation. Missing Raft files then mean a loss.
	resumed bool

	endpoint *link.Endpoint
	ledger   *replication.Replica
	client   *rpc.Client
	server   *rpc.Server
	join     *rpc.JoinServer
	gossip   atomic.Pointer[federation.Gossip] // nil at first, because Raft starts before gossip and already asks for the others' clocks

	keys      atomic.Pointer[map[string]ed25519.PublicKey] // the signing keys of the active members, with which gossip verifies them
	charter   atomic.Pointer[ledger.Charter]
	trusted   trustedMembers
	address   addressState
	way       wayState
	voting    votingView
	rollCall  rollCall
	health    atomic.Pointer[map[string]heardHealth] // the health that each member last reported, by its code
	versions  sync.Map                               // the program version that each member last reported, by its code
	asked     sync.Map                               // when refreshPeers last called each member, by its code
	positions sync.Map                               // the toldPosition that each member last reported, by its code
	reopening atomic.Bool                            // true once the node is about to close and open again
	deferring sync.Mutex                             // held while the stored deferred or withdrawn invitations are updated

	done    context.Context // ends when close begins, and stops the workers
	stop    context.CancelFunc
	workers sync.WaitGroup
}

// Ledger returns the replicated log.
func (rt *FederationRuntime) Ledger() *replication.Replica { return rt.ledger }

// Port returns the port between balai.
func (rt *FederationRuntime) Port() *link.Endpoint { return rt.endpoint }

// connect starts the FederationRuntime of an admitted node. If one part fails to start, it closes those that have started.
func (m *Member) connect(id datadir.Identity) error {
	c := &FederationRuntime{local: m.local, since: time.Now()}
	c.id = id
	c.resumed = m.id.Admitted && !id.Renew
	c.done, c.stop = context.WithCancel(context.Background())
	steps := []func() error{c.openPort, c.openLedger, c.followMembers, c.serveMembers, c.serveNewcomers, c.startGossip}
	for _, step := range steps {
		if err := step(); err != nil {
			return errors.Join(err, c.close())
		}
	}

	c.workers.Go(func() {
		if id.Renew {
			// A node that was restored or has rejoined is a new incarnation, which the ledger must accept first.
			c.renew()
		}
		c.stayReachable()
	})
	c.workers.Go(c.watchPreviousTLSKey)
	c.workers.Go(func() { m.watchReplacement(c) })
	m.conn.Store(c)
	c.workers.Go(func() { m.rememberNewMembers(c) })

	// The features were opened before Raft and hold a placeholder for the ledger, which now gets the real one.
	m.ledger.arrive(c.ledger)
	return nil
}

// openPort opens the port between balai. Until followMembers reads the ledger, the port accepts only the members
// that are stored with this node's identity.
func (rt *FederationRuntime) openPort() (err error) {
	registry := link.NewRegistry()
	if err := registry.Set(linkPeers(rt.id.Introduced)); err != nil {
		return fmt.Errorf("the members this node was introduced to: %w", err)
	}
	rt.endpoint, err = listen(rt.folder, rt.id, registry)
	if err != nil {
		return err
	}

	// A node that nobody can dial needs relays. It starts from what its last run found out about its reachability.
	rt.address.stranded = func() bool { return rt.closed() && len(rt.endpoint.Relays()) == 0 }
	rt.way.closed.Store(rt.id.Closed)
	rt.way.surveyed = time.Now()
	rt.SetCarrying(rt.cfg)
	rt.endpoint.SeekRelays(rt.id.Closed)

	rt.signKey = rt.id.PublicKey()
	rt.tlsCert = certificateOf(rt.id.Code, rt.id.TLS)
	rt.client = rpc.NewClient(rt.endpoint, rt.id.Raft.String())
	return nil
}

// listen opens the port between balai for the members in a registry.
func listen(f *datadir.Folder, id datadir.Identity, registry *link.Registry) (*link.Endpoint, error) {
	conf, err := portConfig(f, id, registry)
	if err != nil {
		return nil, err
	}
	endpoint, err := link.Listen(conf)
	if err != nil {
		return nil, fmt.Errorf("open the port between balai: %w", err)
	}
	return endpoint, nil
}

func portConfig(f *datadir.Folder, id datadir.Identity, registry *link.Registry) (link.Config, error) {
	self, err := id.TLSKey()
	if err != nil {
		return link.Config{}, err
	}
	return link.Config{
		Listen:       f.Config.Listen,
		Advertise:    id.Advertise,
		Identity:     self,
		Registry:     registry,
		Overrides:    f.Config.Peers,
		Proxy:        f.Config.Proxy(),
		Network:      f.Config.Network(),
		RefuseDirect: f.Config.RefuseDials,
		Log:          f.Log,

		Federation:     id.Federation,
		ExtraAddresses: extraAddressesFile(f.Config),
	}, nil
}

// openLedger starts Raft on the port between balai.
func (rt *FederationRuntime) openLedger() (err error) {
	conf := rt.runningLedgerConfig()
	rt.ledger, err = replication.Open(conf)
	if errors.Is(err, replication.ErrForeign) && rt.id.Renew {
		rt.ledger, err = replaceFormerLedger(conf)
	}
	if err != nil {
		return fmt.Errorf("open the ledger: %w", err)
	}
	// If the data folder is a copy, the Raft log has now recorded that, so the folder can drop its own mark.
	return rt.folder.SettleCopy()
}

// replaceFormerLedger removes the Raft files of the former incarnation, and opens an empty log. Those files are
// still there if the node crashed after it stored its new identity and before it removed them.
func replaceFormerLedger(conf replication.Config) (*replication.Replica, error) {
	if err := replication.Wipe(conf.Dir); err != nil {
		return nil, err
	}
	return replication.Open(conf)
}

// runningLedgerConfig adds to ledgerConfig the network, and the callbacks by which Raft learns about the other members.
func (rt *FederationRuntime) runningLedgerConfig() replication.Config {
	conf := ledgerConfig(rt.folder, rt.id)
	conf.Network = RaftNetwork{rt.endpoint}
	conf.Forward = forwarder{rt.client, rt.endpoint}
	conf.Resumed = rt.resumed
	conf.Copied = rt.resumed && rt.folder.IsNewCopy()
	conf.Fatal = rt.deps.OnLedgerFailure
	conf.Log = rt.log

	// The ledger's entries carry a time, so Raft compares this node's clock with those of the other voters.
	conf.Skew = rt.ClockSkew
	conf.Foremost = rt.foremostClock
	conf.PlannedGap = rt.deps.ServerPlan().ExplainsGap

	// Raft chooses leaders and voters by whether a member can be dialled, when it is switched on, and where it is.
	rt.voting.conn = rt
	conf.Closed = rt.isClosed
	conf.Hours = rt.hoursOf
	conf.Week = rt.weekOf
	conf.Sites = rt.voting.sites
	return conf
}

// ledgerConfig returns the configuration with which a command opens the Raft log of a stopped node. It has no network.
func ledgerConfig(f *datadir.Folder, id datadir.Identity) replication.Config {
	t := f.Config.Tuning
	timing := t.Raft
	if t.PromoteAfter > 0 {
		timing.PromoteAfter = t.PromoteAfter
	}
	if t.SwapAfter > 0 {
		timing.AwayAfter = t.SwapAfter
	}
	c := replication.Config{
		Dir:               f.Config.Dir,
		Self:              id.Code,
		Federation:        id.Federation,
		Raft:              id.Raft,
		Succeeds:          id.Succeeds,
		Introduced:        introducedToRaft(id),
		Profile:           f.Config.Profile,
		Timing:            timing,
		Network:           noNetwork{},
		Sign:              id.SignCommand,
		Clock:             f.Clock,
		Budget:            t.Budget,
		SnapshotThreshold: t.SnapshotAfter,
		TrailingLogs:      t.TrailingLogs,
		WALSegment:        t.WALSegment,
	}
	if f.Config.Point != nil {
		// Crash tests stop the node at named points, some of which lie inside the Raft log.
		c.FailPoint = func(name string) error {
			f.Config.Point(name)
			return nil
		}
	}
	return c
}

// introducedToRaft converts the members that are stored with a node's identity. It skips one whose Raft id cannot be read.
func introducedToRaft(id datadir.Identity) (members []replication.Introduced) {
	for _, stored := range id.Introduced {
		var raftID ledger.RaftID
		if err := raftID.UnmarshalText([]byte(stored.Raft)); err != nil {
			continue
		}
		members = append(members, replication.Introduced{Code: ledger.NodeID(stored.Code), Raft: raftID, Voter: stored.Voter})
	}
	return members
}

// serveMembers starts the gRPC server that answers the other members.
func (rt *FederationRuntime) serveMembers() (err error) {
	rt.server, err = rpc.Serve(rpc.ServerConfig{
		Endpoint:     rt.endpoint,
		Handlers:     rt.handlers(),
		Incarnations: ledgerIncarnations{rt.ledger, rt.id.Raft},
		Budget:       callBudget{rt.deps.Courier.Budget()},
		FormerKeys:   rt.ledger.EventsForFormer,
		Log:          rt.log,
	})
	if err != nil {
		return fmt.Errorf("serve other balai: %w", err)
	}
	return nil
}

// serveNewcomers starts the gRPC server at which an invited balai asks to join.
func (rt *FederationRuntime) serveNewcomers() (err error) {
	missing := func() noMajority { return missingVoters(rt) }
	joins := joinService{rt.ledger, rt.propose, rt.clock, rt.refuseWithdrawn, rt.proposeDeferred, missing}
	rt.join, err = rpc.ServeJoin(rpc.JoinConfig{
		Endpoint:  rt.endpoint,
		Gate:      joins,
		Invited:   joins.invited,
		Hindrance: func(r rpc.JoinRequest) string { return rt.hindranceFor(joins, r) },
		Now:       rt.clock,
		Log:       rt.log,
	})
	if err != nil {
		return fmt.Errorf("serve newcomers: %w", err)
	}
	return nil
}

// close stops each part before the parts that it uses, and goes on after an error. A part is nil if connect failed before it.
func (rt *FederationRuntime) close() error {
	var errs []error
	rt.stop()
	if rt.join != nil {
		errs = append(errs, rt.join.Close())
	}
	if rt.server != nil {
		errs = append(errs, rt.server.Close())
	}
	if gossip := rt.gossip.Load(); gossip != nil {
		errs = append(errs, gossip.Close())
	}
	rt.workers.Wait() // The workers use the ledger, the client and the port, so those close only now.
	if rt.ledger != nil {
		errs = append(errs, rt.ledger.Close())
	}
	if rt.client != nil {
		errs = append(errs, rt.client.Close())
	}
	if rt.endpoint != nil {
		errs = append(errs, rt.endpoint.Close())
	}
	return errors.Join(errs...)
}

// RaftNetwork gives Raft its connections, through the port between balai.
type RaftNetwork struct{ Endpoint *link.Endpoint }

func (r RaftNetwork) Listener() net.Listener { return r.Endpoint.Listener(link.Raft) }

func (r RaftNetwork) Dial(ctx context.Context, code string) (net.Conn, error) {
	return r.Endpoint.Dial(ctx, code, link.Raft)
}

// noNetwork is the Raft network of a stopped node: it accepts no connection, and every dial fails.
type noNetwork struct{}

func (noNetwork) Listener() net.Listener                         { return nil }
func (noNetwork) Dial(context.Context, string) (net.Conn, error) { return nil, os.ErrClosed }
