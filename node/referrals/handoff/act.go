package handoff

import (
	"context"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// Act takes a step of a handoff, such as "accept", in the name of this balai. The step is checked against the events that
// this node has pulled, and is written to the outbox. It takes effect when the ledger commits it. Until then, the
// returned handoff shows it as Pending.
//
// A "receive" waits in the outbox until the case file has arrived and was checked. A "withdraw"
// of an offer that was never sent ends the offer at once.
//
// The steps "withdraw", "cancel" and "confirm-cancel" take a handoff back. Nothing happens unless all of this holds:
//
//   - act is a step that people take, and not one that the node takes by itself (else Invalid)
//   - unless the step takes back, this node's ledger has not diverged and has caught up after a restore (else Unavailable)
//   - the handoff is known at this node, and is not confidential to the user (else NotFound)
//   - the user has the right that permission.RightFor names for the step (else Forbidden)
//   - unless the step only ends the handoff or protects the person, the person has not objected (else Forbidden or Invalid)
//   - an offer that the step answers is not from a member that must upgrade (else Conflict)
//   - unless the step takes back, no other step of the handoff waits in the outbox (else Conflict)
//   - the ledger's table of moves allows this balai the step at the current stage (else Conflict)
//   - for a "receive", the case file is not known to be lost (else Conflict)
//   - input is well formed, including its day and its worker (else Invalid, with the fields)
//   - a step that parts a child from their carer states why (else Invalid, with the field "separation")
func (svc *Service) Act(
	ctx context.Context, by domain.Actor, id domain.HandoffID, act string, input referral.StepInput,
) (referral.Handoff, error) {
	return svc.act(ctx, by, id, act, input, func(*domain.GuardedTx) error { return nil })
}

// act implements Act. It calls alsoWrite inside the transaction of the step, so that SignPrepared can
// mark a draft as sent in the same commit.
func (svc *Service) act(
	ctx context.Context, by domain.Actor, id domain.HandoffID, name string, input referral.StepInput, alsoWrite func(*domain.GuardedTx) error,
) (referral.Handoff, error) {
	act, isKnown := ledger.ParseAct(name)
	right, isForPeople := permission.RightFor[act]
	if !isKnown || !isForPeople {
		return referral.Handoff{}, domain.Invalid.Because("there is no such step of a handoff")
	}
	// The access check lets a user take a handoff back even while their access is suspended after a restore.
	// That exception must not decide what they see afterwards, so viewer keeps the user's ordinary rights.
	viewer := by
	by.TakesBack = outbox.TakesBack(act)
	// Taking back is allowed even while this node cannot trust its ledger. The step then waits in the outbox.
	if !by.TakesBack {
		if err := svc.replica.Writable(); err != nil {
			return referral.Handoff{}, err
		}
	}
	if err := svc.steps.WaitUntilPulled(ctx, id); err != nil {
		return referral.Handoff{}, err
	}

	var shown referral.Handoff
	endSpan := svc.cfg.TraceStep(id, "decide "+name)
	err := svc.cfg.WriteVia(ctx, by, right, name, func(tx *domain.GuardedTx) error {
		rec, err := svc.openForStep(tx, by, id, act, input)
		if err != nil {
			return err
		}
		if err := svc.steps.QueueAct(tx, by, rec, act, input); err != nil {
			return err
		}
		if err := alsoWrite(tx); err != nil {
			return err
		}
		shown, err = svc.finishStep(tx, by, rec, act, input)
		if err != nil {
			return err
		}
		if by.TakesBack {
			shown, err = svc.views.ViewAfterTakingBack(tx, viewer, rec)
		}
		return err
	})
	endSpan(err)
	if err != nil {
		return referral.Handoff{}, err
	}
	svc.cfg.FailPoint("act.queued")
	return shown, nil
}

// openForStep returns the record of a handoff, if the user has the right to take the step and the person has not objected to it.
func (svc *Service) openForStep(
	tx *domain.GuardedTx, by domain.Actor, id domain.HandoffID, act ledger.Act, input referral.StepInput,
) (record.Record, error) {
	rec, err := permission.NamedRecord(tx, id)
	if err != nil {
		return record.Record{}, err
	}
	if err := svc.permissions.Open(tx, by, permission.RightFor[act], rec); err != nil {
		return record.Record{}, err
	}
	hasText := strings.TrimSpace(input.Text) != ""
	if err := svc.disclosure.MayTake(tx, rec, act, hasText); err != nil {
		return record.Record{}, err
	}
	return rec, nil
}

// finishStep writes what follows from a step that was just queued, and returns the handoff as the user now sees it.
// It ends the drafts that the step overrules, reports differences in the handover record, and writes the official letter.
func (svc *Service) finishStep(
	tx *domain.GuardedTx, by domain.Actor, rec record.Record, act ledger.Act, input referral.StepInput,
) (referral.Handoff, error) {
	if err := svc.drafts.EndOverruled(tx, by, rec, act, input.Worker); err != nil {
		return referral.Handoff{}, err
	}
	if err := svc.notes.TellDifferences(tx, rec.ID, input.Form); err != nil {
		return referral.Handoff{}, err
	}
	shown, err := svc.views.View(tx, by, rec.ID)
	if err != nil {
		return referral.Handoff{}, err
	}
	if err := svc.steps.WriteLetter(tx, by, shown, act.String(), input); err != nil {
		return referral.Handoff{}, err
	}
	return shown, nil
}

// TryNow retries at once all commands and downloads that are waiting for their next try.
// The node would retry them later anyway, so every user who may see the outbox may ask for it.
func (svc *Service) TryNow(ctx context.Context, by domain.Actor) error {
	// The empty transaction checks the user's right and writes the audit entry.
	err := svc.cfg.Write(ctx, by, domain.ReadStatus, "try now", func(*domain.GuardedTx) error { return nil })
	if err != nil {
		return err
	}
	svc.retryAll()
	return nil
}

// retryAll ends the backoff of all commands and downloads.
func (svc *Service) retryAll() {
	svc.outbox.EndAllBackoffs()
	svc.outbox.Wake()
	svc.fetches.RetryAll()
}
