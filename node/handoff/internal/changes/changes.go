// Package changes carries what is written in a case after its file was packed to the other balai.
package changes

import (
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/courier"
	"serasi/node/handoff/internal/disclosure"
	"serasi/node/handoff/internal/documents"
	"serasi/node/handoff/internal/fetch"
	"serasi/node/handoff/internal/packet"
	"serasi/node/handoff/internal/recipients"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/handoff/internal/sealkeys"
	"serasi/node/room"
)

// Cases is what this package does to local cases. Package handoff describes the methods.
type Cases interface {
	Addenda(tx casework.Tx, r standing.Release, of caseload.Owed) (caseload.Addenda, error)
	Attach(tx casework.Tx, id casework.CaseID, from casework.BalaiCode, a caseload.Addenda, blobs map[casework.DocumentID]string) error
	Release(tx casework.Tx, id casework.CaseID, h casework.HandoffID) (casework.Case, error)
}

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Cases      Cases
	Files      packet.Files
	Courier    *courier.Courier
	Older      func(casework.BalaiCode) bool
	KeepSealed time.Duration

	Packets    *packet.Store
	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *disclosure.Policy
	SealKeys   *sealkeys.Rotator
	Fetches    *fetch.Queue
	Recipients *recipients.Rules
	Documents  *documents.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	addenda *courier.Post
}

// New returns a Service that has joined the courier.
func New(cfg Config) *Service {
	svc := &Service{cfg: cfg}
	svc.join()
	return svc
}
