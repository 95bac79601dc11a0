// Package views builds the handoffs and lists that a user may see.
package views

import (
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/packet/changes"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps/drafts"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/node/referrals/handoff/internal/steps/notes"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Releases  peer.SupportFunc
	Outage    func(domain.BalaiCode) referral.Outage
	BalaiName func(domain.BalaiCode) string

	Records     *record.Store
	Replica     *replica.Ledger
	Disclosure  *mayleave.Policy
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

	listed rowcache.Extracts[record.Record, listEntry]
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg}
}
