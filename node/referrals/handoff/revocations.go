package handoff

import (
	"cmp"
	"context"
	"encoding/json"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/record"
)

// A restored node learns from the ledger of the cases that have arrived since its backup, and fetches them again
// under new ids. The record of an erasure names the old id, so the handoff that brought the case has a record too.

// erasedHandoffRow, followed by the id of a handoff that this node has yet to read in the ledger, is a row of Settings.
var erasedHandoffRow = stored.Setting[bool]{ID: "erased handoff "}

// RevocationRules returns the rule that keeps an erased case from arriving again. repeat carries out an erasure.
func (svc *Service) RevocationRules(repeat func(context.Context, revocation.Effect) error) revocation.Rules {
	apply := func(ctx context.Context, e revocation.Effect) error { return svc.eraseArrivalAgain(ctx, e, repeat) }
	return revocation.Rules{{Table: table.Handoffs, Topic: "erased arrival", Read: readErasedArrival, Apply: apply}}
}

// readErasedArrival gives the id that the erased case had here, if it had one.
func readErasedArrival(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	rec, _, err := record.Load(tx, domain.HandoffID(e.ID))
	if err != nil {
		return "", false, err
	}
	if !rec.Erased || rec.Box != referral.In {
		return "", false, nil
	}
	return cmp.Or(string(rec.Case), revocation.Ended), true, nil
}

func (svc *Service) eraseArrivalAgain(
	ctx context.Context, e revocation.Effect, repeat func(context.Context, revocation.Effect) error,
) error {
	var erasure revocation.Effect
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		returned, err := stopErasedArrival(tx, e)
		if err != nil {
			return err
		}
		if returned == "" {
			return nil
		}
		says, err := json.Marshal(revocation.Erased{Cases: []domain.CaseID{returned}})
		if err != nil {
			return err
		}
		erasure = revocation.Effect{Table: table.Erasures, Owner: domain.NodeOwner, ID: e.ID, Says: string(says)}
		return access.MarkHeard(tx, erasure, false)
	})
	if err != nil {
		return err
	}
	if erasure.ID == "" {
		return nil
	}
	if err := repeat(ctx, erasure); err != nil {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return revocation.Clear(tx, erasure) })
}

// stopErasedArrival keeps the file of a handoff from being fetched. If it is too late for that, it returns the case.
func stopErasedArrival(tx domain.Tx, e revocation.Effect) (returned domain.CaseID, _ error) {
	rec, found, err := record.Load(tx, domain.HandoffID(e.ID))
	switch {
	case err != nil:
		return "", err
	case !found:
		return "", erasedHandoffRow.Of(e.ID).Put(tx, true)
	case rec.Erased, rec.Box != referral.In, string(rec.Case) == e.Says: // the erasure itself knows that case
		return "", nil
	case rec.Case != "":
		c, err := domain.CasesTable.Row(tx, rec.Case, rec.Case)
		if err != nil {
			return "", err
		}
		if c.Handoff != rec.ID { // a later transfer has brought the person back
			return "", nil
		}
		return c.ID, nil
	}
	// The thief of an old disk can forge this record, so it stops no transfer at a node that works as usual.
	_, isSuspended, err := access.SuspensionOf(tx)
	if err != nil {
		return "", err
	}
	if !isSuspended {
		return "", nil
	}
	rec.Packet = record.PacketGone
	return "", record.MarkErased(tx, rec)
}

// takeErasedMark reports whether a handoff that is new here was erased in work that this node has lost.
func takeErasedMark(tx domain.Tx, id domain.HandoffID) (bool, error) {
	wasErased, err := erasedHandoffRow.Of(id).Value(tx)
	if err != nil {
		return false, err
	}
	if !wasErased {
		return false, nil
	}
	return true, erasedHandoffRow.Of(id).Delete(tx)
}
