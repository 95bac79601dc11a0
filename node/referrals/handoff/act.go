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

// Act takes a step of a transfer or referral, such as "accept", in the name of this balai.
// The step is checked against the ledger events that this node has applied, and is queued in the outbox.
// It takes effect when the ledger commits it. Until then, the returned handoff shows it as Pending.
//
// A "receive", which completes a transfer, stays queued until the case file has been downloaded and verified.
// A "withdraw" of an offer that was never sent to the ledger ends the offer at once.
//
// The steps "withdraw", "cancel" and "confirm-cancel" take a transfer or referral back. Nothing happens unless all of this holds:
//
//   - act is a step that people take, and not one that the node takes by itself (else Invalid)
//   - unless the step takes back, this node's copy of the ledger can be trusted, also after a restore (else Unavailable)
//   - the handoff is known at this node, and is not confidential to the user (else NotFound)
//   - the user has the right that permission.RightFor names for the step (else Forbidden)
//   - unless the step only ends the handoff or protects the person, the person has not objected (else Forbidden or Invalid)
//   - an offer that the step answers is not from a balai that must upgrade its software (else Conflict)
//   - unless the step takes back, no other step of the handoff waits in the outbox (else Conflict)
//   - the ledger's rules allow this balai the step at the current stage (else Conflict)
//   - for a "receive", the case file is not known to be lost (else Conflict)
//   - input is well formed, including its day and its worker (else Invalid, with the fields)
//   - a step that separates a child from their carer states why (else Invalid, with the field "separation")
func (svc *Service) Act(
	ctx context.Context, by domain.Actor, id domain.HandoffID, act string, input referral.StepInput,
) (referral.Handoff, error) {
	return svc.act(ctx, by, id, act, input, func(*domain.GuardedTx) error { return nil })
}

// act implements Act. It calls alsoWrite inside the transaction that queues the step, so that a caller that sends a saved draft can mark
// the draft as sent in the same commit.
func (svc *Service) act(
	ctx context.Context, by domain.Actor, id domain.HandoffID, name string, input referral.StepInput, alsoWrite func(*domain.GuardedTx) error,
) (referral.Handoff, error) {
	act, isKnown := ledger.ParseAct(name)
	right, isForPeople := permission.RightFor[act]
	if !isKnown || !isForPeople {
		return referral.Handoff{}, domain.Invalid.Because("there is no such step of a handoff")
	}
	// A user may withdraw or cancel a transfer even while their access is suspended after a restore from backup.
	// That exception must not let them read more, so the result is built for viewer, which has only the user's ordinary rights.
	viewer := by
	if act == ledger.Receive {
		by = svc.forArrival(by, id)
	}
	by.TakesBack = outbox.TakesBack(act)
	// Withdrawing or cancelling is allowed even while this node cannot trust its copy of the ledger. The command then stays queued.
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
	return shownTo(by, shown), nil
}

// openForStep loads a transfer or referral for a step such as "accept". It fails if the user lacks the right to take that step, or if the
// person has withdrawn consent or restricted the use of their data in a way that forbids it.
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

// finishStep does the follow-up work after a step such as "accept" was queued, and returns the handoff as the user now sees it.
// It closes the drafts that the step makes obsolete, reports any discrepancies on the handover form, and writes the official letter.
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

// TryNow retries at once all ledger commands and downloads that are waiting for their next try.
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

// retryAll makes all waiting ledger commands and downloads retry at once.
func (svc *Service) retryAll() {
	svc.outbox.EndAllBackoffs()
	svc.outbox.Wake()
	svc.fetches.RetryAll()
}
