package privacy

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// RevocationRules returns the rules for erasures and restrictions, and those of package privacy.
// In a node, apply calls Service.Repeat.
func RevocationRules(apply func(context.Context, revocation.Effect) error) revocation.Rules {
	return slices.Concat(
		revocation.Rules{{Table: table.Erasures, Apply: apply, Read: readErasure}},
		access.RevocationRules(apply),
		revocation.Rules{{Table: table.Limits, Apply: apply, Read: readRestriction}},
	)
}

// Cases applies the revocations that only package caseload may write. Each method changes nothing the second time.
type Cases interface {
	access.CaseRevocations
	CloseForErasure(domain.Tx, domain.CaseID) error
}

// Repeat applies a revocation of RevocationRules again, if this store is older than it. It never gives access.
// The error is Unavailable while an erasure waits for the ledger to say where a case is.
func (p *Service) Repeat(ctx context.Context, n revocation.Effect, cases Cases) error {
	switch n.Table {
	case table.Erasures:
		return p.repeatErasure(ctx, n, cases)
	case table.Limits:
		return p.store.Update(ctx, func(tx domain.Tx) error { return p.repeatRestriction(tx, n) })
	}
	return p.accounts.RepeatRevocation(ctx, n, cases)
}

func (p *Service) repeatRestriction(tx domain.Tx, n revocation.Effect) error {
	now, _, err := RevocationRules(nil).Read(tx, n)
	if err != nil {
		return err
	}
	if n.Says == "" || now.Says == n.Says {
		return nil
	}
	c, err := domain.CaseOf(tx, domain.CaseID(n.Owner))
	if errors.Is(err, domain.NotFound) { // the case began after this store was copied
		return nil
	}
	if err != nil {
		return err
	}
	if n.Says == revocation.Ended {
		err = LimitsTable.Put(tx, n.Owner, n.Owner, Restriction{Case: c.ID, Since: p.clock().UTC(), Why: access.RepeatedWhy})
	} else { // another balai told of it; as this balai's own it would stop care
		err = TakeRestriction(tx, c.ID, domain.BalaiCode(n.Says), p.clock())
	}
	if err != nil {
		return err
	}
	return p.trail.Record(tx, domain.AuditEntry{
		Via: "node", Case: c.ID, Act: string(domain.KeepPrivacy), What: "restriction", Outcome: domain.Done, Why: access.RepeatedWhy,
	})
}

// erasedTracesRow is the row of Settings with the ids of the traces that went with an erasure.
var erasedTracesRow = stored.Setting[[]string]{ID: "erased traces "}

var errCaseMoves = domain.Unavailable.Because("an erased case is still on its way here; it is erased once the ledger has been heard")

// repeatErasure destroys only what was heard while access was suspended. Any other node only hides the cases,
// because whoever has stolen an old disk can write such a line.
func (p *Service) repeatErasure(ctx context.Context, n revocation.Effect, cases Cases) error {
	var what revocation.Erased
	if err := json.Unmarshal([]byte(n.Says), &what); err != nil {
		return fmt.Errorf("repeat an erasure: %w", err)
	}
	e, moves, due := Erasure{ID: n.ID, Reason: access.RepeatedWhy, Asked: p.clock().UTC()}, false, false
	err := p.store.Update(ctx, func(tx domain.Tx) error {
		asked, err := ErasuresTable.Get(tx, domain.NodeOwner, n.ID, &e)
		if err != nil || !e.Done.IsZero() {
			return err
		}
		if err := access.AwaitReviewOfRevert(tx); err != nil {
			return err
		}
		restored, err := mayEraseAgain(tx, what.Cases)
		if err != nil {
			return err
		}
		if !restored {
			return hideAll(tx, what.Cases, cases)
		}
		if moves, err = closeErasedCases(tx, &e, what.Cases, cases); err != nil {
			return err
		}
		if due = !moves && (asked || len(e.Numbers) > 0); !due {
			return nil
		}
		e.Cases, e.Shown, e.Spared, e.Confirmed = what.Cases, what.Traces, nil, p.clock().UTC()
		e.AwaitsRepair = what.Incomplete // this store may have rows that were lost when the two who erased looked
		return putErasure(tx, e)
	})
	switch {
	case err == nil && moves:
		err = errCaseMoves
	case err == nil && due:
		err = p.finishRepeated(ctx, e)
	}
	return err
}

// closeErasedCases closes those of the cases that this store has, and adds their numbers to e.
// A case that is being transferred is only hidden, and moves reports whether there is one.
func closeErasedCases(tx domain.Tx, e *Erasure, ids []domain.CaseID, cases Cases) (moves bool, err error) {
	for _, id := range ids {
		c, err := domain.CaseOf(tx, id)
		switch {
		case errors.Is(err, domain.NotFound):
			continue
		case err != nil:
		case c.State == domain.OnOffer || c.State == domain.Arriving:
			moves = true
			if len(c.Groups()) < len(domain.ConfidentialityGroups) {
				err = cases.Hide(tx, id)
			}
		default:
			err = cases.CloseForErasure(tx, id)
		}
		if err != nil {
			return false, err
		}
		if !slices.Contains(e.Numbers, c.Number) {
			e.Numbers = append(e.Numbers, c.Number)
		}
	}
	return moves, nil
}

func hideAll(tx domain.Tx, ids []domain.CaseID, cases Cases) error {
	for _, id := range ids {
		if err := cases.Hide(tx, id); err != nil && !errors.Is(err, domain.NotFound) {
			return err
		}
	}
	return nil
}

// keepErasedTraces notes which traces go with e, for whoever must repeat it.
func keepErasedTraces(tx domain.Tx, e Erasure) error {
	if len(e.approved()) == 0 {
		return nil
	}
	gone, err := erasedTracesRow.Of(e.ID).Value(tx)
	if err != nil {
		return err
	}
	gone = append(gone, e.approved()...)
	return erasedTracesRow.Of(e.ID).Put(tx, gone[:min(len(gone), 1000)])
}

// mayEraseAgain reports whether the review is open, or was when the erasure of these cases was heard.
func mayEraseAgain(tx domain.Tx, cases []domain.CaseID) (bool, error) {
	for _, id := range cases {
		pending, err := revocation.PendingFor(tx, id)
		if err != nil {
			return false, err
		}
		if !pending.Has(table.Erasure) {
			return access.IsUnderReview(tx)
		}
	}
	return true, nil
}

func readErasure(tx domain.Tx, subject revocation.Effect) (string, bool, error) {
	e, err := ErasuresTable.Row(tx, domain.NodeOwner, subject.ID)
	if err != nil || e.Done.IsZero() {
		return "", false, err
	}
	traces, err := erasedTracesRow.Of(subject.ID).Value(tx)
	return erasureEffect(e, traces).Says, true, err
}

func erasureEffect(e Erasure, traces []string) revocation.Effect {
	erased := revocation.Erased{Cases: e.Cases, Traces: traces, Incomplete: e.AwaitsRepair || e.AwaitsReview()}
	text, _ := json.Marshal(erased) // only strings and a flag
	return revocation.Effect{Table: table.Erasures, Owner: domain.NodeOwner, ID: e.ID, Says: string(text)}
}

// readRestriction gives the balai that told of a restriction, if another did.
func readRestriction(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	if known, err := stored.Has(tx, table.Cases, e.Owner, e.Owner); !known || err != nil {
		return "", false, err
	}
	var source disclosure.Source
	restricted, err := disclosure.LimitSourcesTable.Get(tx, e.Owner, e.ID, &source)
	if restricted {
		says = cmp.Or(string(source.From), revocation.Ended)
	}
	return says, true, err
}
