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

// A Connection ties an admitted node to the others: the port, the replicated log,
// the services and the gossip.
type Connection struct {
	local
	public []byte // the signing key in use
	cert   []byte // of the TLS key in use
	since  time.Time

	resumed bool // an earlier start has opened the ledger of this incarnation

	port   *link.Port
	ledger *replication.Log
	client *rpc.Client
	server *rpc.Server
	join   *rpc.JoinServer
	gossip atomic.Pointer[federation.Gossip] // nil at first: the log starts earlier, and asks it for clocks

	keys      atomic.Pointer[map[string]ed25519.PublicKey] // signing keys of active members, for gossip
	charter   atomic.Pointer[ledger.Charter]
	trusted   trustedMembers
	address   addressState
	way       wayState
	voting    votingView
	rollCall  rollCall
	health    atomic.Pointer[map[string]heardHealth] // by code
	versions  sync.Map                               // code -> version of its program, as it last said
	asked     sync.Map                               // code -> when refreshPeers last asked it
	positions sync.Map                               // code -> toldPosition
	reopening atomic.Bool                            // the node is about to open again
	deferring sync.Mutex                             // held while deferred or withdrawn invitations are read and written again

	done    context.Context // ends with close
	stop    context.CancelFunc
	workers sync.WaitGroup
}

// Ledger returns the replicated log.
func (c *Connection) Ledger() *replication.Log { return c.ledger }

// Port returns the port between balai.
func (c *Connection) Port() *link.Port { return c.port }

// connect makes the node part of its federation.
func (m *Member) connect(id datadir.Identity) error {
	c := &Connection{local: m.local, since: time.Now()}
	c.id, c.resumed = id, m.id.Admitted && !id.Renew
	c.done, c.stop = context.WithCancel(context.Background())
	for _, step := range []func() error{c.openPort, c.openLedger, c.followMembers, c.serve, c.startGossip} {
		if err := step(); err != nil {
			return errors.Join(err, c.close())
		}
	}
	c.workers.Go(func() {
		if id.Renew {
			c.renew()
		}
		c.stayReachable()
	})
	c.workers.Go(c.watchPreviousTLSKey)
	c.workers.Go(func() { m.watchReplacement(c) })
	m.conn.Store(c)
	c.workers.Go(func() { m.rememberNewMembers(c) })
	m.ledger.arrive(c.ledger)
	return nil
}

func (c *Connection) openPort() (err error) {
	registry := link.NewRegistry()
	if err := registry.Set(linkPeers(c.id.Introduced)); err != nil {
		return fmt.Errorf("the members this node was introduced to: %w", err)
	}
	if c.port, err = listen(c.folder, c.id, registry); err != nil {
		return err
	}
	c.address.stranded = func() bool { return c.closed() && len(c.port.Carriers()) == 0 }
	c.way.closed.Store(c.id.Closed)
	c.way.surveyed = time.Now()
	c.SetCarrying(c.cfg)
	c.port.SeekCarriers(c.id.Closed)
	c.public, c.cert, c.client = c.id.PublicKey(), certificateOf(c.id.Code, c.id.TLS), rpc.NewClient(c.port, c.id.Raft.String())
	return nil
}

// listen opens the port between balai for the members in a registry.
func listen(f *datadir.Folder, id datadir.Identity, registry *link.Registry) (*link.Port, error) {
	conf, err := portConfig(f, id, registry)
	if err != nil {
		return nil, err
	}
	port, err := link.Listen(conf)
	if err != nil {
		return nil, fmt.Errorf("open the port between balai: %w", err)
	}
	return port, nil
}

func portConfig(f *datadir.Folder, id datadir.Identity, registry *link.Registry) (link.Config, error) {
	self, err := id.TLSKey()
	return link.Config{
		Listen:    f.Config.Listen,
		Advertise: id.Advertise,
		Identity:  self,
		Registry:  registry,
		Overrides: f.Config.Peers,
		Proxy:     f.Config.Proxy(),
		Network:   f.Config.Network(),
		Shut:      f.Config.RefuseDials,
		Log:       f.Log,

		Federation:     id.Federation,
		ExtraAddresses: extraAddressesFile(f.Config),
	}, err
}

func (c *Connection) openLedger() (err error) {
	conf := ledgerConfig(c.folder, c.id)
	conf.Network, conf.Forward = RaftNetwork{c.port}, forwarder{c.client, c.port}
	conf.Skew, conf.Foremost, conf.Closed = c.ClockSkew, c.foremostClock, c.isClosed
	conf.Hours, conf.Week, conf.PlannedGap = c.hoursOf, c.weekOf, c.rooms.Plan().ExplainsGap
	conf.Resumed, conf.Copied = c.resumed, c.resumed && c.folder.IsNewCopy()
	c.voting.conn = c
	conf.Sites = c.voting.sites
	conf.Fatal, conf.Log = c.rooms.LedgerFailed, c.log
	c.ledger, err = replication.Open(conf)
	if errors.Is(err, replication.ErrForeign) && c.id.Renew { // reincarnate crashed before it removed the old files
		if err = replication.Wipe(c.cfg.Dir); err == nil {
			c.ledger, err = replication.Open(conf)
		}
	}
	if err != nil {
		return fmt.Errorf("open the ledger: %w", err)
	}
	return c.folder.SettleCopy()
}

// ledgerConfig describes the replicated log of a stopped node; openLedger adds what a
// running one needs.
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
		c.Point = func(name string) error { f.Config.Point(name); return nil }
	}
	for _, i := range id.Introduced {
		var r ledger.RaftID
		if r.UnmarshalText([]byte(i.Raft)) == nil {
			c.Introduced = append(c.Introduced, replication.Introduced{
				Code:  ledger.NodeID(i.Code),
				Raft:  r,
				Voter: i.Voter,
			})
		}
	}
	return c
}

// serve answers other members and newcomers.
func (c *Connection) serve() (err error) {
	c.server, err = rpc.Serve(rpc.ServerConfig{
		Port:         c.port,
		Handlers:     c.handlers(),
		Incarnations: ledgerIncarnations{c.ledger, c.id.Raft},
		Budget:       callBudget{c.rooms.Courier.Budget()},
		FormerKeys:   c.ledger.EventsForFormer,
		Log:          c.log,
	})
	if err != nil {
		return fmt.Errorf("serve other balai: %w", err)
	}
	gate := joinService{c.ledger, c.propose, c.clock, c.refuseWithdrawn, c.proposeDeferred, func() noMajority { return missingVoters(c) }}
	c.join, err = rpc.ServeJoin(rpc.JoinConfig{
		Port:      c.port,
		Gate:      gate,
		Invited:   gate.invited,
		Hindrance: func(r rpc.JoinRequest) string { return c.hindranceFor(gate, r) },
		Now:       c.clock,
		Log:       c.log,
	})
	if err != nil {
		return fmt.Errorf("serve newcomers: %w", err)
	}
	return nil
}

// close stops each part before the parts that it uses.
func (c *Connection) close() error {
	var errs []error
	c.stop()
	if c.join != nil {
		errs = append(errs, c.join.Close())
	}
	if c.server != nil {
		errs = append(errs, c.server.Close())
	}
	if gossip := c.gossip.Load(); gossip != nil {
		errs = append(errs, gossip.Close())
	}
	c.workers.Wait()
	if c.ledger != nil {
		errs = append(errs, c.ledger.Close())
	}
	if c.client != nil {
		errs = append(errs, c.client.Close())
	}
	if c.port != nil {
		errs = append(errs, c.port.Close())
	}
	return errors.Join(errs...)
}

// RaftNetwork gives the replicated log its connections.
type RaftNetwork struct{ Port *link.Port }

func (r RaftNetwork) Listener() net.Listener { return r.Port.Listener(link.Raft) }

func (r RaftNetwork) Dial(ctx context.Context, code string) (net.Conn, error) {
	return r.Port.Dial(ctx, code, link.Raft)
}

// noNetwork is the network of a stopped node.
type noNetwork struct{}

func (noNetwork) Listener() net.Listener                         { return nil }
func (noNetwork) Dial(context.Context, string) (net.Conn, error) { return nil, os.ErrClosed }
