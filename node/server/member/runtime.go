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

// A FederationRuntime is all that a node runs to work with the other balai once they have admitted it: the TLS listener
// for their connections, the Raft log, the gRPC client and servers, and gossip. Member.connect starts them in that order.
type FederationRuntime struct {
	local
	signKey []byte    // the public key with which others verify what this node signs
	tlsCert []byte    // the certificate with which this node authenticates to other balai
	since   time.Time // when this runtime was started

	// resumed is true if the node has run Raft under its current Raft id before. Missing Raft files then mean that data was lost.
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
	health    atomic.Pointer[map[string]heardHealth] // the health that each other balai last reported, by balai code
	versions  sync.Map                               // the program version that each other balai last reported, by balai code
	asked     sync.Map                               // when this node last asked each other balai for its status, by balai code
	positions sync.Map                               // the newest ledger event that each other balai has reported having, by balai code
	listed    sync.Map                               // when the registry got each member from the ledger, by its code
	reopening atomic.Bool                            // true once the node is about to close and open again
	// held while updating the stored invitations of new balai that still wait for the ledger or were withdrawn
	deferring sync.Mutex

	done    context.Context // done is cancelled when the runtime begins to close, which stops its goroutines
	stop    context.CancelFunc
	workers sync.WaitGroup
}

// Ledger returns the replicated log.
func (rt *FederationRuntime) Ledger() *replication.Replica { return rt.ledger }

// Port returns the network endpoint through which all connections with other balai go.
func (rt *FederationRuntime) Port() *link.Endpoint { return rt.endpoint }

// connect starts Raft, gRPC and gossip on a node that the other balai have admitted. If one fails to start, it closes the others.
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
			// A node that was restored from a backup or has lost its Raft files has a new Raft id, which the ledger must accept first.
			c.renew()
		}
		c.stayReachable()
	})
	c.workers.Go(c.watchPreviousTLSKey)
	c.workers.Go(func() { m.watchReplacement(c) })
	m.conn.Store(c)
	c.workers.Go(func() { m.rememberNewMembers(c) })

	// The node's features were created before Raft started, with a placeholder for the ledger. It now gets the real ledger.
	m.ledger.arrive(c.ledger)
	return nil
}

// openPort starts listening for other balai. Until the list of members has been read from the ledger, it accepts
// only the balai that are stored with this node's identity.
func (rt *FederationRuntime) openPort() (err error) {
	registry := link.NewRegistry()
	if err := registry.Set(linkPeers(rt.id.Introduced)); err != nil {
		return fmt.Errorf("the members this node was introduced to: %w", err)
	}
	rt.endpoint, err = listen(rt.folder, rt.id, registry)
	if err != nil {
		return err
	}

	// A node that nobody can dial, as behind NAT, needs other balai to relay for it. At first it assumes what its last run found out.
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

// listen opens the TLS endpoint for connections with other balai. registry lists the balai that it accepts as members.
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

// openLedger starts Raft, on the network endpoint that all connections with other balai share.
func (rt *FederationRuntime) openLedger() (err error) {
	conf := rt.runningLedgerConfig()
	rt.ledger, err = replication.Open(conf)
	if errors.Is(err, replication.ErrForeign) && rt.id.Renew {
		rt.ledger, err = replaceFormerLedger(conf)
	}
	if err != nil {
		return fmt.Errorf("open the ledger: %w", err)
	}
	// If the data folder was copied from elsewhere, Raft's files now record that, so the folder's own flag for it can be cleared.
	return rt.folder.SettleCopy()
}

// replaceFormerLedger removes the Raft files that belong to this node's previous Raft id, and opens an empty log.
// Those files are still there if the node crashed after it stored its new id and before it removed them.
func replaceFormerLedger(conf replication.Config) (*replication.Replica, error) {
	if err := replication.Wipe(conf.Dir); err != nil {
		return nil, err
	}
	return replication.Open(conf)
}

// runningLedgerConfig returns the Raft configuration of a running node: the basic settings, the network, and the
// callbacks that report on the other balai.
func (rt *FederationRuntime) runningLedgerConfig() replication.Config {
	conf := ledgerConfig(rt.folder, rt.id)
	conf.Network = RaftNetwork{rt.endpoint}
	conf.Forward = forwarder{rt.client, rt.endpoint}
	conf.Resumed = rt.resumed
	conf.Copied = rt.resumed && rt.folder.IsNewCopy()
	conf.Fatal = rt.deps.OnLedgerFailure
	conf.MayRejoin = rt.deps.MayRejoin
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

// ledgerConfig returns the basic Raft settings, without a network. Command-line tools use them to open the log of a stopped node.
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

// introducedToRaft returns the balai that this node was told of when it joined, in the form that the Raft replica
// needs. It skips one whose Raft id cannot be parsed.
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

// RaftNetwork gives Raft its connections, through the endpoint that all connections with other balai share.
type RaftNetwork struct{ Endpoint *link.Endpoint }

func (r RaftNetwork) Listener() net.Listener { return r.Endpoint.Listener(link.Raft) }

func (r RaftNetwork) Dial(ctx context.Context, code string) (net.Conn, error) {
	return r.Endpoint.Dial(ctx, code, link.Raft)
}

// noNetwork is the Raft network of a stopped node: it accepts no connection, and every dial fails.
type noNetwork struct{}

func (noNetwork) Listener() net.Listener                         { return nil }
func (noNetwork) Dial(context.Context, string) (net.Conn, error) { return nil, os.ErrClosed }
