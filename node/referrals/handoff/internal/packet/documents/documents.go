// Package documents sends and fetches the documents that follow a case's record, and confirms their arrival.
package documents

import (
	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/recipients"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/packet/sealkeys"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
)

// Cases is what this package needs of local cases.
type Cases interface {
	LostDocuments() lostdocs.Service
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Cases   Cases
	Files   packet.Files
	Peers   fetch.Peers
	Courier *peerqueue.Courier
	Relayed func(domain.BalaiCode) bool

	Packets    *packet.Store
	Records    *record.Store
	Replica    *replica.Ledger
	SealKeys   *sealkeys.Rotator
	Fetches    *fetch.Queue
	Recipients *recipients.Rules

	// FailPoint is a test hook. See handoff.TestHooks.
	FailPoint func(name string)
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	pace documentPace
}

// New returns a Service that has joined the courier.
func New(cfg Config) *Service {
	svc := &Service{cfg: cfg}
	svc.join()
	return svc
}
