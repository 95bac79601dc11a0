package handoff

import (
	"context"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/replication/ledger"
)

// Act takes a step of a handoff in the name of this balai. It is checked against
// what was pulled, written to the outbox, and takes effect when the ledger has
// it: until then the handoff that is returned shows it as Pending.
//
// A receive waits in the outbox until the file is here and checked. A withdraw
// of an offer that was never sent ends it at once.
//
// Nothing happens unless all of this holds:
//
//   - act is a step that people take (else Invalid)
//   - unless act takes back, the ledger of this node has not diverged and was heard since a restore (else Unavailable)
//   - the handoff is known here, and not secret to by (else NotFound)
//   - by has the right that gates names for the step (else Forbidden)
//   - unless the step only ends or protects, the person has not said "stop" (else Forbidden or Invalid)
//   - an offer that the step answers is not from a member that must upgrade (else Conflict)
//   - no other step of the handoff waits in the outbox, unless this one takes back (else Conflict)
//   - the table of moves allows the step to this balai now (else Conflict)
//   - for a receive, the file is not known to be lost (else Conflict)
//   - in is well formed, with its day and its worker (else Invalid with the fields)
//   - a step that parts a child from their carer states why (else Invalid with the field separation)
func (svc *Service) Act(
	ctx context.Context, by domain.Actor, id domain.HandoffID, act string, in referral.Said,
) (referral.Handoff, error) {
	return svc.act(ctx, by, id, act, in, func(*domain.Reader) error { return nil })
}

// act is Act with more to write in its transaction.
func (svc *Service) act(
	ctx context.Context, by domain.Actor, id domain.HandoffID, act string, in referral.Said, also func(*domain.Reader) error,
) (referral.Handoff, error) {
	a, ok := ledger.ParseAct(act)
	gate, mine := permission.Gates[a]
	if !ok || !mine {
		return referral.Handoff{}, domain.Invalid.Because("there is no such step of a handoff")
	}
	reader := by
	by.TakesBack = outbox.TakesBack(a)
	if err := svc.replica.Writable(); err != nil && !by.TakesBack { // that waits in the outbox
		return referral.Handoff{}, err
	}
	if err := svc.steps.WaitUntilPulled(ctx, id); err != nil {
		return referral.Handoff{}, err
	}
	var out referral.Handoff
	end := svc.cfg.Step(id, "decide "+act)
	err := svc.cfg.WriteVia(ctx, by, gate, act, func(r *domain.Reader) error {
		rec, err := permission.NamedRecord(r, id)
		if err != nil {
			return err
		}
		if err := svc.permissions.Open(r, by, gate, rec); err != nil {
			return err
		}
		if err := svc.disclosure.MayTake(r, rec, a, strings.TrimSpace(in.Text) != ""); err != nil {
			return err
		}
		if err := svc.steps.QueueAct(r, by, rec, a, in); err != nil {
			return err
		}
		if err := also(r); err != nil {
			return err
		}
		if err := svc.drafts.EndOverruled(r, by, rec, a, in.Worker); err != nil {
			return err
		}
		if err := svc.notes.TellDifferences(r, id, in.Form); err != nil {
			return err
		}
		if out, err = svc.views.View(r, by, id); err != nil {
			return err
		}
		if err := svc.steps.WriteLetter(r, by, out, act, in); err != nil || !by.TakesBack {
			return err
		}
		out, err = svc.views.ViewAfterTakingBack(r, reader, rec)
		return err
	})
	end(err)
	if err != nil {
		return referral.Handoff{}, err
	}
	svc.cfg.Point("act.queued")
	return out, nil
}

// TryNow tries everything at once that waits for its next try: commands on their
// way to the ledger, and packets on their way here. It does nothing that the node
// would not do by itself, so whoever may see the outbox may ask for it.
func (svc *Service) TryNow(ctx context.Context, by domain.Actor) error {
	err := svc.cfg.Write(ctx, by, domain.ReadStatus, "try now", func(*domain.Reader) error { return nil })
	if err != nil {
		return err
	}
	svc.retryAll()
	return nil
}

// retryAll ends the backoff of all commands and fetches.
func (svc *Service) retryAll() {
	svc.outbox.Hurry(true)
	svc.outbox.Kick()
	svc.fetches.RetryAll()
}
