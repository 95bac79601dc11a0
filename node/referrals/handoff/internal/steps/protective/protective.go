// Package protective tells the other balai of a transfer when the person withdraws consent, or the case becomes restricted,
// confidential, marked as in danger or held against erasure.
package protective

import (
	"sync"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/packet/changes"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Hide(tx domain.Tx, id domain.CaseID) error
	TakeSigns(tx domain.Tx, id domain.CaseID, signs []danger.Sign) error
	AskLeadToCall(tx domain.Tx, id domain.CaseID, balai domain.BalaiCode) error
	TakeBackToldDeath(tx domain.Tx, id domain.CaseID, from domain.BalaiCode) error
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Cases   Cases
	Courier *peerqueue.Courier
	Poll    time.Duration

	DropsHolds func(domain.BalaiCode) bool
	Notify     func(tx domain.Tx, n access.Notice, to ...domain.UserID) error

	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *mayleave.Policy
	Changes    *changes.Service
	Steps      *steps.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	standings *peerqueue.Post
	dangers   *peerqueue.Post
	holds     *peerqueue.Post

	standingMu    sync.Mutex        // held by FollowStanding, and guards the two below
	follower      rowcache.Follower // of what FollowStanding has read for each handoff
	standingBegun bool              // all handoffs were looked at once
}

// New returns a Service that has joined the courier.
func New(cfg Config) *Service {
	svc := &Service{cfg: cfg, follower: rowcache.Follower{Rows: []table.Name{table.Handoffs}}}
	svc.joinDangers()
	svc.joinStandings()
	svc.joinHolds()
	return svc
}
