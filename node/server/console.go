package server

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// console serves the operator's pages. It checks the permissions that REST checks in
// its routes.
type console struct {
	operations
	folder *datadir.Folder
	member *member.Member
}

func (c console) Checkup(ctx context.Context, by domain.Actor) (health.Checkup, error) {
	if err := c.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return health.Checkup{}, err
	}
	return c.Monitor.Checkup(ctx), nil
}

func (c console) Members(ctx context.Context, by domain.Actor) ([]membership.Member, error) {
	if err := c.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return nil, err
	}
	return c.member.List(ctx)
}

func (c console) Invite(ctx context.Context, by domain.Actor, code domain.BalaiCode) (membership.Invitation, error) {
	if err := c.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return membership.Invitation{}, err
	}
	const validHours = 24
	return c.member.Invite(ctx, by, code, validHours)
}

func (c console) Motion(ctx context.Context, by domain.Actor, m membership.Matter) (membership.Motion, error) {
	if err := cmp.Or(c.folder.Allow(ctx, by, domain.ManageNode), checkOffered(m)); err != nil {
		return membership.Motion{}, err
	}
	return c.member.Motion(ctx, m)
}

func (c console) Sign(
	ctx context.Context, by domain.Actor, m membership.Matter, typed, signature string,
) (membership.Decision, error) {
	if err := c.folder.Allow(ctx, by, domain.LeaveGroup); err != nil {
		return membership.Decision{}, err
	}
	var faults []domain.Fault
	if typed != string(m.Code) {
		faults = append(faults, domain.Fault{Field: "code", Words: "is not the code of that balai"})
	}
	var s membership.Signature
	if json.Unmarshal([]byte(signature), &s) != nil {
		faults = append(faults, domain.Fault{Field: "signature", Words: "is not a signature"})
	}
	if err := cmp.Or(domain.Faulty(faults...), checkOffered(m)); err != nil {
		return membership.Decision{}, err
	}
	return c.member.Sign(ctx, by, m, s)
}

func (c console) LedgerTime(ctx context.Context, by domain.Actor) (membership.LedgerTime, error) {
	return c.member.LedgerTime(ctx, by)
}

func (c console) ConfirmTime(ctx context.Context, by domain.Actor, now time.Time) (membership.LedgerTime, error) {
	return c.member.ConfirmTime(ctx, by, now)
}

// checkOffered refuses the acts that the pages do not offer.
func checkOffered(m membership.Matter) error {
	if !slices.Contains(membership.Sanctions, m.Act) && m != (membership.Matter{Act: membership.SetBack}) {
		return domain.NotFound.Because("federation officers do not decide that")
	}
	return nil
}

// auditTrail lets people read and verify the audit trail. Doing so is a line of its own.
type auditTrail struct {
	folder *datadir.Folder
	member *member.Member
}

// Lines returns the lines that by may see, after the line about this read is durable.
func (t auditTrail) Lines(
	ctx context.Context, by domain.Actor, f staffapi.LineFilter, cursor string, limit int,
) (domain.Page[domain.Line], error) {
	return t.folder.Trail().ListFor(ctx, t.folder.DB, by, access.Filter{Case: f.Case, User: f.User}, cursor, limit)
}

// VerifyTrail recomputes the chain of the audit trail, and compares it with the ledger. It is for whoever reads
// the whole trail or runs the node.
func (t auditTrail) VerifyTrail(ctx context.Context, by domain.Actor) (lines uint64, head string, err error) {
	act := domain.ReadAudit
	if (access.Gate{}).Ever(by, domain.ManageNode) {
		act = domain.ManageNode
	}
	if err := t.folder.Allow(ctx, by, act); err != nil {
		return 0, "", err
	}
	anchors, err := t.member.AuditAnchors()
	if err != nil {
		return 0, "", err
	}
	lines, head, err = t.folder.Trail().VerifyAgainst(t.folder.DB, anchors...)
	if err != nil {
		return lines, head, err
	}
	return lines, head, t.folder.Record(ctx, by.Did("verify audit", ""))
}
