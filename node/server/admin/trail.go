package admin

import (
	"context"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
)

// Trail reads and verifies the audit trail.
type Trail interface {
	// Lines returns only the entries that by may see, so the Service adds no check to it.
	staffapi.Trail
	// VerifyTrail recomputes the chain of hashes, and records that by did so.
	VerifyTrail(ctx context.Context, by domain.Actor) (lines uint64, head string, err error)
}

// Lines returns a page of the audit entries that by may see, newest first. The read is itself recorded.
func (s *Service) Lines(
	ctx context.Context, by domain.Actor, f staffapi.LineFilter, cursor string, limit int,
) (domain.Page[domain.AuditEntry], error) {
	return s.cfg.Trail.Lines(ctx, by, f, cursor, limit)
}

// VerifyTrail recomputes the chain of the audit trail, and compares it with the ledger. It is for whoever manages the
// node or may read the whole trail.
func (s *Service) VerifyTrail(ctx context.Context, by domain.Actor) (lines uint64, head string, err error) {
	permission := domain.ReadAudit
	if (access.Authorizer{}).Ever(by, domain.ManageNode) {
		permission = domain.ManageNode
	}
	if err := s.cfg.Allow(ctx, by, permission); err != nil {
		return 0, "", err
	}
	return s.cfg.Trail.VerifyTrail(ctx, by)
}

// StoredTrail is the Trail in a node's data folder.
type StoredTrail struct {
	Folder *datadir.Folder
	// Anchors returns the hashes of the trail that this balai has published in the ledger.
	Anchors func() ([]access.Anchor, error)
}

// Lines implements Trail. It returns only after the entry about this read is durable.
func (t StoredTrail) Lines(
	ctx context.Context, by domain.Actor, f staffapi.LineFilter, cursor string, limit int,
) (domain.Page[domain.AuditEntry], error) {
	return t.Folder.Trail().ListFor(ctx, t.Folder.DB, by, access.Filter{Case: f.Case, User: f.User}, cursor, limit)
}

// VerifyTrail implements Trail.
func (t StoredTrail) VerifyTrail(ctx context.Context, by domain.Actor) (lines uint64, head string, err error) {
	anchors, err := t.Anchors()
	if err != nil {
		return 0, "", err
	}
	lines, head, err = t.Folder.Trail().VerifyAgainst(t.Folder.DB, anchors...)
	if err != nil {
		return lines, head, err
	}
	return lines, head, t.Folder.Record(ctx, by.Did("verify audit", ""))
}
