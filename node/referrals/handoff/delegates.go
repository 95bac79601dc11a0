package handoff

import (
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/sealkeys"
)

// The packages under internal implement these, and describe their conditions and errors.

// States of an outbox row. They are stored and shown.
const (
	Pending   = outbox.Pending
	Committed = outbox.Committed
	Rejected  = outbox.Rejected
	Undecided = outbox.Undecided
)

// ErrLost means that a part was here and will never be again.
var ErrLost = packet.ErrLost

// IsSealingKey reports whether a row holds a private sealing key, which no backup may hold.
func IsSealingKey(t table.Name, owner, id string) bool { return sealkeys.IsSealingKey(t, owner, id) }

// NewSealKey makes a sealing key, keeps its private half in the store, and returns the public half.
func NewSealKey(ctx context.Context, store domain.Store, now time.Time) (public []byte, err error) {
	return sealkeys.NewSealKey(ctx, store, now)
}

// Restoring reports whether the node was restored and has yet to compare its cases with the ledger.
func (svc *Service) Restoring() bool {
	return svc.replica.Restoring()
}

// OpenHandoffs lists the open handoffs of this balai for those who run its node, the oldest first.
func (svc *Service) OpenHandoffs(
	ctx context.Context, by domain.Actor, cursor string, limit int,
) (page domain.Page[referral.OpenHandoff], err error) {
	return svc.views.OpenHandoffs(ctx, by, cursor, limit)
}

// HandoffChanges implements referral.Feed.
func (svc *Service) HandoffChanges(ctx context.Context, by domain.Actor, q referral.ChangeQuery) (referral.HandoffChanges, error) {
	return svc.views.HandoffChanges(ctx, by, q)
}

// RequestAwaitedDocuments makes sure that every awaited document of a case is being fetched.
func (svc *Service) RequestAwaitedDocuments(tx domain.Tx, id domain.CaseID) error {
	return svc.documents.RequestAwaitedDocuments(tx, id)
}

// Reached tells the service that the node of a balai answers again: what was to be fetched from there is tried at once.
func (svc *Service) Reached(balai domain.BalaiCode) {
	svc.fetches.Reached(balai)
}

// ForwardEntry sends an entry that was just added to a handed-over case on to the balai that has the case now.
func (svc *Service) ForwardEntry(tx domain.Tx, c domain.Case) error {
	return svc.changes.ForwardEntry(tx, c)
}

// Group returns the handoffs of a group that by may see.
func (svc *Service) Group(ctx context.Context, by domain.Actor, id string) (g referral.HandoffGroup, err error) {
	return svc.groups.Group(ctx, by, id)
}

// ActOnGroup takes a step for several people in one transaction, so a crash leaves it done for all or for none.
func (svc *Service) ActOnGroup(
	ctx context.Context, by domain.Actor, id string, phase referral.Phase, in referral.GroupStep,
) (referral.HandoffGroup, error) {
	return svc.groups.ActOnGroup(ctx, by, id, phase, in)
}

// shares say who holds the file of a case, and who an offer.
func (svc *Service) shares() []feature.Share {
	return svc.holders.Shares()
}

// RotateKey queues a new sealing key for the ledger, however old the one in force is.
func (svc *Service) RotateKey(ctx context.Context) error {
	return svc.sealKeys.RotateKey(ctx)
}

// Went returns the balai that has got the addenda written here since a case went on offer, or "" while they are on their way.
func (svc *Service) Went(tx domain.Tx, c domain.Case) domain.BalaiCode {
	return svc.changes.Went(tx, c)
}

// RequestLostDocuments asks every balai that had one of these cases for its copy, and takes from it the documents that are lost here.
func (svc *Service) RequestLostDocuments(tx domain.Tx, cases []domain.Case) error {
	return svc.documents.RequestLostDocuments(tx, cases)
}

// MergerTransfers returns the transfers of a merger with another balai that are under way, and how many have arrived.
func (svc *Service) MergerTransfers(other domain.BalaiCode) (open []domain.HandoffID, arrived int, err error) {
	return svc.views.MergerTransfers(other)
}

// CaseObstacles returns what stands against any referral of a case, before a destination is chosen.
func (svc *Service) CaseObstacles(c domain.Case) ([]referral.Obstacle, error) {
	return svc.obstacles.CaseObstacles(c)
}

// Prepare keeps an offer, a letter to a partner or an answer for the head of the balai to decide.
func (svc *Service) Prepare(ctx context.Context, by domain.Actor, in referral.NewDraft) (referral.Draft, error) {
	return svc.drafts.Prepare(ctx, by, in)
}

// ChangePrepared replaces what was prepared and was seen at version.
func (svc *Service) ChangePrepared(
	ctx context.Context, by domain.Actor, id string, version uint64, in referral.NewDraft,
) (referral.Draft, error) {
	return svc.drafts.ChangePrepared(ctx, by, id, version, in)
}

// Prepared returns one preparation, brought up to date with its cases.
func (svc *Service) Prepared(ctx context.Context, by domain.Actor, id string) (p referral.Draft, err error) {
	return svc.drafts.Prepared(ctx, by, id)
}

// Preparations returns what waits for somebody and by may see, oldest first, without what was written in it.
func (svc *Service) Preparations(ctx context.Context, by domain.Actor) (list []referral.Draft, err error) {
	return svc.drafts.Preparations(ctx, by)
}

// ReturnPrepared sends back what waits, with a note for its author.
func (svc *Service) ReturnPrepared(
	ctx context.Context, by domain.Actor, id string, version uint64, text string,
) (referral.Draft, error) {
	return svc.drafts.ReturnPrepared(ctx, by, id, version, text)
}

// DropPrepared ends what was prepared: it will not be sent.
func (svc *Service) DropPrepared(ctx context.Context, by domain.Actor, id string, version uint64) (referral.Draft, error) {
	return svc.drafts.DropPrepared(ctx, by, id, version)
}

// Level reports whether the cases and the ledger here are no older than they have been: they are after a restore, and
// while the ledger is read anew.
func (svc *Service) Level() bool {
	return svc.replica.Level()
}

// FollowStanding ends what a person has stopped, and tells the balai before of somebody who has gone into hiding.
func (svc *Service) FollowStanding(ctx context.Context) error {
	return svc.protective.FollowStanding(ctx)
}

// List returns the handoffs that by may read, in the order of the query, with a glance of whom they are about and
// without what was said in them.
func (svc *Service) List(
	ctx context.Context, by domain.Actor, f referral.HandoffQuery,
) (page domain.Page[referral.Handoff], err error) {
	return svc.views.List(ctx, by, f)
}

// Outbox returns the commands of this node on their way to the ledger, newest first: those in one state (Pending,
// Committed, Rejected, Undecided), or all.
func (svc *Service) Outbox(
	ctx context.Context, by domain.Actor, state, cursor string, limit int,
) (page domain.Page[referral.Queued], err error) {
	return svc.outbox.Outbox(ctx, by, state, cursor, limit)
}
