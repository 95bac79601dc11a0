package batch

import (
	"context"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/programme"
)

// MaxCases is the size of the largest batch.
const MaxCases = 2000

// Subjects in the audit trail. They are stored.
const (
	ofBatch   = "batch"
	ofReceipt = "receipt list"
)

// Config is what a Service needs.
type Config struct {
	feature.Base
	Cases     *caseload.Cases
	Proposals *programme.Service
	Courses   *workshop.Service

	// Matches returns all cases that a filter of the case list finds.
	Matches func(ctx context.Context, by domain.Actor, filter string, limit int) ([]domain.CaseID, error)
	// ReferralObstacles returns what stands against any referral of a case.
	ReferralObstacles func(domain.Case) ([]referral.Obstacle, error)
	// Actor returns an account with its current roles and grants.
	Actor func(id domain.UserID, via string) (domain.Actor, error)
	// CrashPoint lets tests stop the node between two cases. It may be nil.
	CrashPoint func(name string)
}

// Service has the use cases. A batch is visible only to the user who made it.
type Service struct {
	cfg  Config
	care *caseload.Care
	wake chan struct{}
}

// New returns a Service. Long batches finish only while Run runs.
func New(cfg Config) *Service {
	return &Service{cfg: cfg, care: cfg.Cases.Care(), wake: make(chan struct{}, 1)}
}

// mayEver refuses a user, or a token, that could not do the action even to a case of their own.
func mayEver(r *domain.GuardedTx, by domain.Actor, action string) error {
	return r.May(PermissionOf(action), &domain.Case{Lead: by.User, State: domain.Open})
}
