package datadir

import (
	"context"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/durable"
	"serasi/node/platform/feature"
)

// Authorizer decides by the permission table and the node's clock.
func (f *Folder) Authorizer() access.Authorizer { return access.Authorizer{Clock: f.Clock} }

// Trail returns the audit trail.
func (f *Folder) Trail() access.AuditTrail { return access.AuditTrail{Clock: f.Clock, Zone: f.Zone} }

// Guard runs a use case with its permission check and its audit line.
func (f *Folder) Guard() domain.Guard {
	return domain.Guard{Store: f.DB, Authorizer: f.Authorizer(), Trail: f.Trail()}
}

// Base is what every feature needs.
func (f *Folder) Base() feature.Base {
	return feature.Base{
		Guard: f.Guard(), Balai: f.ID.Balai(), Zone: f.Zone, Clock: f.Clock, NewID: NewID, Shred: f.DB.Shred, Log: f.Log, Facts: f.Facts,
		Changes: f.Changes, News: f.News,
	}
}

// Record writes an audit line in a transaction of its own.
func (f *Folder) Record(ctx context.Context, line domain.AuditEntry) error {
	return f.Guard().RecordApart(ctx, line)
}

// Allow decides about an act that concerns no case, and records a denial before it
// answers.
func (f *Folder) Allow(ctx context.Context, by domain.Actor, act domain.Action) error {
	if by.Via == domain.ViaFolder && (act == domain.ReadStatus || act == domain.ManageNode || act == access.Watch) {
		return nil // REST takes the status token only for calls that change nothing
	}
	return f.Guard().Authorize(ctx, by, act, "", nil)
}

// ReplaceFile writes a file that only its owner can read. No reader sees half of it.
func ReplaceFile(path, text string) error {
	return durable.WriteFile(path, []byte(text), 0o600)
}
