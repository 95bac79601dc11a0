// Package admin holds the use cases of whoever runs a node: its status, log, backups and audit trail, and the members of
// the federation. REST and the pages both call them, and check no permission themselves.
package admin

import (
	"context"
	"io"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// Config is what a Service needs. All fields are required.
type Config struct {
	// Allow returns nil if by may do act. It writes a refusal to the audit trail before it returns it.
	Allow func(ctx context.Context, by domain.Actor, act domain.Action) error

	// The node also calls these for itself, so they check no permission. The Service does that before it calls them.
	Monitor     Monitor
	Federation  Federation
	Trail       Trail
	LogTail     func(ctx context.Context) []string
	WriteBackup func(ctx context.Context, by domain.Actor, recipient string, w io.Writer) error

	// These are use cases that check their own permission. The Service offers their methods unchanged.
	ClusterHealth ClusterHealth
	Uptime        staffapi.Uptime
	Backups       LocalBackups
	Membership    staffapi.Own
}

// Monitor reports the state of this node.
type Monitor interface {
	Status(ctx context.Context) (staffapi.Status, error)
	Health(ctx context.Context) staffapi.Health
	Checkup(ctx context.Context) health.Checkup
}

// ClusterHealth reports the state of all balai, and what this node has used.
type ClusterHealth interface {
	Watch(ctx context.Context, by domain.Actor) (health.ClusterHealth, error)
	Watching(ctx context.Context, by domain.Actor) (access.Watching, error)
	SetWatching(ctx context.Context, by domain.Actor, w access.Watching) (access.Watching, error)
	Footprint(ctx context.Context, by domain.Actor) (health.Footprint, error)
}

// LocalBackups are the backup files on this machine.
type LocalBackups interface {
	Backups(ctx context.Context, by domain.Actor) (health.Backups, error)
	BackUp(ctx context.Context, by domain.Actor) error
	SetBackupKey(ctx context.Context, by domain.Actor, recipient string) (waits bool, err error)
}

// Service holds the admin's use cases. Each method that takes an actor returns Forbidden if the actor lacks the permission.
type Service struct {
	ClusterHealth
	staffapi.Uptime
	LocalBackups
	staffapi.Own

	cfg Config
}

// New returns the use cases of one node.
func New(cfg Config) *Service {
	return &Service{ClusterHealth: cfg.ClusterHealth, Uptime: cfg.Uptime, LocalBackups: cfg.Backups, Own: cfg.Membership, cfg: cfg}
}

// Health answers a load balancer. It reveals nothing confidential, so it needs no account.
func (s *Service) Health(ctx context.Context) staffapi.Health { return s.cfg.Monitor.Health(ctx) }

// Status returns the state of Raft, the disk, the clock and the outbox.
func (s *Service) Status(ctx context.Context, by domain.Actor) (staffapi.Status, error) {
	if err := s.cfg.Allow(ctx, by, domain.ReadStatus); err != nil {
		return staffapi.Status{}, err
	}
	return s.cfg.Monitor.Status(ctx)
}

// Checkup returns the findings of the health checks to anybody who may read the status.
func (s *Service) Checkup(ctx context.Context, by domain.Actor) (health.Checkup, error) {
	return s.checkup(ctx, by, domain.ReadStatus)
}

// CheckupAsAdmin is Checkup for the pages that are only for whoever manages the node.
func (s *Service) CheckupAsAdmin(ctx context.Context, by domain.Actor) (health.Checkup, error) {
	return s.checkup(ctx, by, domain.ManageNode)
}

func (s *Service) checkup(ctx context.Context, by domain.Actor, permission domain.Action) (health.Checkup, error) {
	if err := s.cfg.Allow(ctx, by, permission); err != nil {
		return health.Checkup{}, err
	}
	return s.cfg.Monitor.Checkup(ctx), nil
}

// Tail returns the last lines of the log, oldest first.
func (s *Service) Tail(ctx context.Context, by domain.Actor) ([]string, error) {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return nil, err
	}
	return s.cfg.LogTail(ctx), nil
}

// ExportBackup returns a function that writes a backup, encrypted for recipient or else for the node's recovery key.
// The permission is checked now, so that a caller can refuse the request before it begins a download.
func (s *Service) ExportBackup(ctx context.Context, by domain.Actor, recipient string) (write func(io.Writer) error, err error) {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return nil, err
	}
	return func(w io.Writer) error { return s.cfg.WriteBackup(ctx, by, recipient, w) }, nil
}
