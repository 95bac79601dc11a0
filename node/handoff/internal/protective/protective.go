// Package protective tells the other balai of a transfer when the person withdraws consent, or the case becomes restricted,
// confidential or marked as in danger.
package protective

import (
	"sync"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/danger"
	"serasi/node/casework/follow"
	"serasi/node/courier"
	"serasi/node/handoff/internal/changes"
	"serasi/node/handoff/internal/disclosure"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/handoff/internal/steps"
	"serasi/node/room"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Hide(tx casework.Tx, id casework.CaseID) error
	TakeSigns(tx casework.Tx, id casework.CaseID, signs []danger.Sign) error
	AskLeadToCall(tx casework.Tx, id casework.CaseID, balai casework.BalaiCode) error
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Cases   Cases
	Courier *courier.Courier
	Poll    time.Duration

	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *disclosure.Policy
	Changes    *changes.Service
	Steps      *steps.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	standings *courier.Post
	dangers   *courier.Post

	standingMu    sync.Mutex    // held by FollowStanding, and guards the two below
	standingSeen  follow.Moment // up to which writes were followed
	standingBegun bool          // all handoffs were looked at once
}

// New returns a Service that has joined the courier.
func New(cfg Config) *Service {
	svc := &Service{cfg: cfg}
	svc.joinDangers()
	svc.joinStandings()
	return svc
}
