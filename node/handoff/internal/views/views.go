// Package views builds the handoffs and lists that a user may see.
package views

import (
	"serasi/node/casework"
	"serasi/node/casework/follow"
	"serasi/node/casework/referral"
	"serasi/node/handoff/internal/changes"
	"serasi/node/handoff/internal/disclosure"
	"serasi/node/handoff/internal/drafts"
	"serasi/node/handoff/internal/families"
	"serasi/node/handoff/internal/fetch"
	"serasi/node/handoff/internal/notes"
	"serasi/node/handoff/internal/permission"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
	"serasi/node/room"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	room.Base
	Outage    func(casework.BalaiCode) referral.Outage
	BalaiName func(casework.BalaiCode) string

	Records     *record.Store
	Replica     *replica.Ledger
	Disclosure  *disclosure.Policy
	Permissions *permission.Checker
	Fetches     *fetch.Queue
	Notes       *notes.Service
	Families    *families.Service
	Changes     *changes.Service
	Drafts      *drafts.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	listed follow.Extracts[record.Record, listEntry]
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
