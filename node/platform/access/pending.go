package access

import (
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// MarkHeard makes the access check obey what a backup peer has told of, until it is carried out.
// An erasure counts as one only if it is heard while access is suspended: see Privacy.repeatErasure.
func MarkHeard(tx domain.Tx, e revocation.Effect, failed bool) error {
	_, suspended, err := suspensionOf(tx)
	if err != nil {
		return err
	}
	kind := e.Table.Revokes()
	if kind == table.Erasure && !suspended || isGroupChange(e) {
		kind = table.Secrecy
	}
	return revocation.Mark(tx, revocation.Pending{Effect: e, Kind: kind, Failed: failed})
}

// MarkDeferred makes the access check obey the revocations that have waited for c, which is here under a new id.
func MarkDeferred(tx domain.Tx, c domain.Case) error {
	all, err := revocation.DeferredFor(tx, c.Handle)
	if err != nil {
		return err
	}
	for _, d := range all {
		if groups, _ := strconv.Atoi(d.Says); d.Table == table.Cases && len(c.Groups()) >= groups {
			continue // the sender has told the groups, and a pending mark would close the case to its nurse
		}
		if err := MarkHeard(tx, d.In(c.ID), false); err != nil {
			return err
		}
	}
	return nil
}

// obeyPending returns c as the authorizer must judge it. A case that is being erased looks like one that is gone,
// except to those who finish the erasure or stop what is under way.
func obeyPending(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) (*domain.Case, error) {
	if tx == nil || c == nil || c.ID == "" {
		return c, nil
	}
	pending, err := revocation.PendingFor(tx, c.ID)
	if err != nil {
		return c, err
	}
	c, err = withoutLostAccess(tx, by, c, pending)
	if err != nil {
		return c, err
	}
	if !pending.Hides() && !pending.Has(table.Retraction) { // a wrong entry may be of a confidential case
		return c, nil
	}
	if pending.Has(table.Erasure) && act != domain.Erase && !by.TakesBack {
		return c, hiddenError{ErrNeedsGrant}
	}
	hidden := *c
	hidden.Hidden = true
	return &hidden, nil
}

// isClosed reports whether an account is disabled, or that is pending.
func isClosed(tx domain.Tx, row account) bool {
	accounts := table.Users
	if partners, ok := tx.(partnerTx); ok {
		tx, accounts = partners.tx, table.PartnerUsers
	}
	return row.Disabled || revocation.IsEnding(tx, accounts, string(row.ID))
}
