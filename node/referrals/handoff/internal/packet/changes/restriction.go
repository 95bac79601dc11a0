package changes

import (
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// A new referral ends a restriction that its sender had told of and has lifted. The offer alone does not prove that,
// because a restriction from a third balai stops no transfer. So the sender says it with its changes.

func isUnrestricted(tx domain.Tx, rec record.Record, c domain.Case) (bool, error) {
	if rec.Box != referral.Out || c.Hidden {
		return false, nil
	}
	person, err := disclosure.Of(tx, c.ID)
	return err == nil && !person.Restricted, err
}

// liftEarlierRestriction keeps the restrictions of this balai and of any third, and those that came during rec.
func (svc *Service) liftEarlierRestriction(tx domain.Tx, rec record.Record, set changeSet) error {
	isIncoming := rec.Box == referral.In && rec.SharesChanges()
	isLiftedThere := set.Unrestricted && rec.Stop != disclosure.Restricted
	if !isIncoming || !isLiftedThere {
		return nil
	}
	limit, err := privacy.LimitsTable.Row(tx, rec.Case, rec.Case)
	isFromBefore := limit.From == rec.From && limit.Since.Before(rec.Created)
	if err != nil || !isFromBefore {
		return err
	}
	if err := tx.Delete(table.Limits, string(rec.Case), string(rec.Case)); err != nil {
		return err
	}
	return svc.cfg.Records.Audit(tx, domain.KeepPrivacy, "restriction lifted", rec)
}
