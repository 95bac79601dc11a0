// Package documents sends and fetches the documents that follow a case's record, and confirms their arrival.
package documents

import (
	"serasi/node/casework"
	"serasi/node/courier"
	"serasi/node/handoff/internal/fetch"
	"serasi/node/handoff/internal/packet"
	"serasi/node/handoff/internal/recipients"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/handoff/internal/sealkeys"
	"serasi/node/internal/lostdocs"
	"serasi/node/room"
)

// Cases is what this package needs of local cases.
type Cases interface {
	LostDocuments() lostdocs.Service
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Cases   Cases
	Files   packet.Files
	Peers   fetch.Peers
	Courier *courier.Courier
	Relayed func(casework.BalaiCode) bool
	Point   func(name string)

	Packets    *packet.Store
	Records    *record.Store
	Replica    *replica.Ledger
	SealKeys   *sealkeys.Rotator
	Fetches    *fetch.Queue
	Recipients *recipients.Rules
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
