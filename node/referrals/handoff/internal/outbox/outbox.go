// Package outbox queues this node's ledger commands on disk, signs them, and sends them until the ledger commits or refuses them.
package outbox

import (
	"sync"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Thaw(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error)
}

// Config is what a Queue needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Ledger        replica.Log
	Cases         Cases
	Realign       func(tx domain.Tx, id domain.CaseID) error // makes a case stand as the ledger says
	OfferToSeal   func(tx domain.Tx, rec record.Record, sum referral.Summary) (record.SealedOffer, error)
	MessageToSeal func(tx domain.Tx, row Row) (record.Message, error)
	Sign          func(ledger.Command) (ledger.Signed, error)
	NewTimedID    func() ledger.ID
	Letters       func() Letters
	Notify        func(tx domain.Tx, n access.Notice, to ...domain.UserID) error
	Releases      peer.SupportFunc
	Preconnect    func(domain.BalaiCode)
	TraceStep     func(handoff domain.HandoffID, name string) (end func(error))
	Poll          time.Duration
	Backoff       time.Duration
	MaxBackoff    time.Duration
	AnswerWithin  time.Duration

	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *mayleave.Policy

	// SendRefusedDeparture tells the destination of a departure that it will never find in the ledger.
	SendRefusedDeparture func(tx domain.Tx, id domain.HandoffID) error

	// FailPoint is a test hook. See handoff.TestHooks.
	FailPoint func(name string)
}

// A Queue is the durable outbox of this node. A caller adds an unsigned row in its own database transaction.
// Run signs the row's command, and sends it until the ledger has committed or refused it. Its methods may be called concurrently.
type Queue struct {
	cfg Config

	wake chan struct{} // A send on this channel makes Run look for rows that are due.

	open rowcache.Rows[Row] // Run looks at all open rows in every round, and decodes only those that have changed.

	mu       sync.Mutex          // mu guards progress.
	progress map[string]progress // This holds the tries and backoff of each pending row, by the row's id.
}

// New returns a Queue that sends nothing until Run is called.
func New(cfg Config) *Queue {
	return &Queue{cfg: cfg, wake: make(chan struct{}, 1), progress: map[string]progress{}}
}
