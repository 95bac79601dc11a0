package member

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"sync/atomic"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/telemetry"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/handoff"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// A Member is the balai of a running node, admitted or still waiting.
type Member struct {
	local
	ledger *pendingLedger
	conn   atomic.Pointer[FederationRuntime] // nil until admitted

	replaced chan struct{} // see Replaced

	departure atomic.Pointer[departure] // nil while this incarnation is a member
	leaving   atomic.Int32              // calls of Leave that have passed their checks

	history historyCache
}

// local is what a Member and its FederationRuntime know of their own node.
type local struct {
	folder *datadir.Folder
	cfg    datadir.Config
	id     datadir.Identity // fixed: the node opens again to use a new key
	clock  func() time.Time
	log    *slog.Logger
	deps   Deps
}

// Deps are the parts of the node that a member calls.
type Deps struct {
	Handoffs          *handoff.Service
	Directory         *directory.Directory
	Courier           *peerqueue.Courier
	Tracer            *telemetry.Tracer
	Fetchable         []Fetchable
	CountCases        func() (map[domain.State]int, error)                               // counts the local cases
	UnfinishedWork    func() ([]table.Work, error)                                       // by the fates of the tables
	AnswerBackupCall  func(context.Context, peer.Caller, []byte) ([]byte, error)         // answers a balai that this one keeps
	AnswerRelayedCall func(context.Context, domain.BalaiCode, io.Reader) ([]byte, error) // answers a central counter
	ServerPlan        func() health.ServerPlan                                           // when this server is planned to be off
	Majority          func() health.MajorityNotice
	CannotStore       func() bool                // the disk is full or hangs
	MayRejoin         func(context.Context) bool // after a recovery; nothing suggests that the folder is an old copy
	OnLedgerFailure   func(error)                // the replicated log stopped for good
	StopNode          func(error)                // the node cannot go on
}

// ErrAgain asks whoever runs the node to close it and open it again.
var ErrAgain = errors.New("node: must be opened again")

// New returns the member of a folder. It talks to nobody before Open, so that the
// caller can first build the features that need its ledger.
func New(f *datadir.Folder) *Member {
	id := f.ID
	// An established member keeps its address until another balai has tried the new one.
	if !id.Admitted || id.Renew || id.Advertise == "" {
		applyAddress(&id, f.Config.Advertise)
	}
	return &Member{
		local:    local{folder: f, cfg: f.Config, id: id, clock: f.Clock, log: f.Log},
		ledger:   &pendingLedger{arrived: make(chan struct{})},
		replaced: make(chan struct{}),
	}
}

// Open connects a member that is admitted. AwaitAdmission connects any other.
func (m *Member) Open(deps Deps) error {
	m.deps = deps
	if err := m.recallDeparture(); err != nil {
		return err
	}
	if err := m.recallReplacement(); err != nil {
		return err
	}
	if !m.id.Admitted || m.IsReplaced() {
		return nil
	}
	return m.connect(m.id)
}

// Close ends the connection, if there is one.
func (m *Member) Close() error {
	if c := m.Connection(); c != nil {
		return c.close()
	}
	return nil
}

// Ledger returns the ledger, which is empty until the node is admitted.
func (m *Member) Ledger() handoff.Ledger { return m.ledger }

// Connection returns the connection, or nil until the node is admitted.
func (m *Member) Connection() *FederationRuntime { return m.conn.Load() }

// connected returns the connection, or why there is none.
func (m *Member) connected() (*FederationRuntime, error) {
	if m.IsReplaced() {
		return nil, domain.Unavailable.Because("this server was replaced and is no part of the federation any more")
	}
	if c := m.Connection(); c != nil {
		return c, nil
	}
	return nil, domain.Unavailable.Because("this node waits for the federation officers to admit it; local work goes on")
}

// authorize returns the connection if by may do act.
func (m *Member) authorize(ctx context.Context, by domain.Actor, act domain.Action) (*FederationRuntime, error) {
	if err := m.folder.Allow(ctx, by, act); err != nil {
		return nil, err
	}
	return m.connected()
}

// view reads the ledger of an admitted node.
func (m *Member) view(read func(*FederationRuntime, ledger.View) error) error {
	c, err := m.connected()
	if err != nil {
		return err
	}
	return c.ledger.View(func(v ledger.View) error { return read(c, v) })
}

// record writes the audit line of an act on members, before the act.
func (m *Member) record(ctx context.Context, by domain.Actor, act string) error {
	return m.folder.Record(ctx, by.Did(domain.Action(act), ""))
}

// retryInterval is how long the node waits before it asks the same again.
func (l *local) retryInterval() time.Duration {
	return cmp.Or(max(l.cfg.Tuning.GossipInterval, 0), 5*time.Second)
}
