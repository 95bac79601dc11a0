package referral

import (
	"context"

	"serasi/node/domain"
)

// Service is what the APIs may ask about handoffs: handoff.Service knows the
// ledger, and the APIs must not. Every method decides
// about permissions itself and writes its audit line.
type Service interface {
	Preparations
	Groups
	// Offer puts cases on offer, each under a handoff of its own. It works without a network; the
	// handoffs come back as they wait in the outbox.
	Offer(ctx context.Context, by domain.Actor, o NewOffer) ([]Handoff, error)
	// Act takes a step. The error is Invalid with the fields, NotFound,
	// Forbidden, or Conflict if the step is not possible now.
	Act(ctx context.Context, by domain.Actor, id domain.HandoffID, act string, in StepInput) (Handoff, error)
	// Read notes that a person here has read the last message of the other side.
	Read(ctx context.Context, by domain.Actor, id domain.HandoffID) (Handoff, error)
	Get(ctx context.Context, by domain.Actor, id domain.HandoffID) (Handoff, error)
	List(ctx context.Context, by domain.Actor, q HandoffQuery) (domain.Page[Handoff], error)
	// Outbox returns the commands on their way to the ledger, newest first.
	// State is pending, committed, rejected, undecided or "" for all.
	Outbox(ctx context.Context, by domain.Actor, state, cursor string, limit int) (domain.Page[Queued], error)
	// TryNow tries at once what waits for its next try.
	TryNow(ctx context.Context, by domain.Actor) error
	// Decide says what becomes of a command that waited in a backup: it is sent
	// after all, or dropped. NotFound if no such command is undecided.
	Decide(ctx context.Context, by domain.Actor, outID string, send bool) error
	// Custody says who is responsible for a case. Strong asks a majority; the
	// error is Unavailable if none can be reached.
	Custody(ctx context.Context, by domain.Actor, id domain.CaseID, strong bool) (Custody, error)
}

// Preparations are the use cases on what waits for the head of the balai, and
// on what a balai does with handoffs beside the acts of the ledger.
type Preparations interface {
	// Prepare keeps an offer or an answer; nothing leaves the balai by it.
	Prepare(ctx context.Context, by domain.Actor, in NewDraft) (Draft, error)
	// ChangePrepared replaces one that was seen at version; a stale edit is a
	// Conflict with both versions.
	ChangePrepared(ctx context.Context, by domain.Actor, id string, version uint64, in NewDraft) (Draft, error)
	Prepared(ctx context.Context, by domain.Actor, id string) (Draft, error)
	// Preparations returns what waits, oldest first, without its words.
	Preparations(ctx context.Context, by domain.Actor) ([]Draft, error)
	// SignPrepared sends it in the name of the balai.
	SignPrepared(ctx context.Context, by domain.Actor, id string, version uint64) (Draft, error)
	ReturnPrepared(ctx context.Context, by domain.Actor, id string, version uint64, text string) (Draft, error)
	DropPrepared(ctx context.Context, by domain.Actor, id string, version uint64) (Draft, error)
	// SendOn offers somebody who was received here on: back, or to a third balai.
	SendOn(ctx context.Context, by domain.Actor, id domain.HandoffID, in NewOnward) (Handoff, error)
	// Assign says who here sees to handoffs; all of them or none.
	Assign(ctx context.Context, by domain.Actor, ids []domain.HandoffID, to domain.UserID) error
	// AddNote tells the other balai of the journey, or that paper and program disagree.
	AddNote(ctx context.Context, by domain.Actor, id domain.HandoffID, in NewHandoffNote) (Handoff, error)
	// LayAside ends a referral to a balai that has left, for this balai alone.
	LayAside(ctx context.Context, by domain.Actor, id domain.HandoffID) (Handoff, error)
}
