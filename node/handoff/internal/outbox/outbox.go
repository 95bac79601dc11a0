// Package outbox stores signed commands and sends them to the ledger until it answers.
package outbox

import (
	"sync"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/handoff/internal/disclosure"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
	"serasi/replication/ledger"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Thaw(tx casework.Tx, id casework.CaseID, h casework.HandoffID) (casework.Case, error)
}

// Config is what a Queue needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Ledger        replica.Log
	Cases         Cases
	Realign       func(tx casework.Tx, id casework.CaseID) error // makes a case stand as the ledger says
	OfferToSeal   func(tx casework.Tx, rec record.Record, sum referral.Summary) (record.SealedOffer, error)
	MessageToSeal func(tx casework.Tx, row Row) (record.Message, error)
	Sign          func(ledger.Command) (ledger.Signed, error)
	NewTimedID    func() ledger.ID
	Letters       func() Letters
	Tell          func(tx casework.Tx, n access.Notice, to ...casework.UserID) error
	Preconnect    func(casework.BalaiCode)
	Point         func(name string)
	Step          func(handoff casework.HandoffID, name string) (end func(error))
	Poll          time.Duration
	Backoff       time.Duration
	MaxBackoff    time.Duration
	AnswerWithin  time.Duration

	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *disclosure.Policy
}

// A Queue may be used concurrently.
type Queue struct {
	cfg Config

	bell chan struct{}

	mu    sync.Mutex         // guards tries
	tries map[string]attempt // by id of the row; of rows that wait
}

// New returns a Queue.
func New(cfg Config) *Queue {
	return &Queue{cfg: cfg, bell: make(chan struct{}, 1), tries: map[string]attempt{}}
}
