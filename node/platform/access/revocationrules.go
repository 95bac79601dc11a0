package access

import (
	"context"
	"errors"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// What a node does again that has come back from an older state: see package revocation.

// IsUnderReview reports whether this node was restored or copied, and the review is still open. It is false if only
// other balai have told the node that it was reverted, because the thief of an old disk can forge their evidence.
func IsUnderReview(tx domain.Tx) (bool, error) {
	s, on, err := suspensionOf(tx)
	return on && s.Cause != AfterRevert, err
}

// CaseRevocations repeats what only the feature of the cases may write. Each changes nothing the second time.
type CaseRevocations interface {
	Hide(domain.Tx, domain.CaseID) error
	RepeatWithdrawal(domain.Tx, domain.CaseID, domain.ConsentID) error
}

// RepeatedWhy stands where the reason stood, which no revocation carries.
const RepeatedWhy = "Diulang oleh server sesudah pemulihan"

// RepeatRevocation does again what n says, if this store is from before it. It opens nothing.
func (a *Accounts) RepeatRevocation(ctx context.Context, n revocation.Effect, cases CaseRevocations) error {
	return a.store.Update(ctx, func(tx domain.Tx) error {
		if now, _, err := RevocationRules(nil).Read(tx, n); err != nil || n.Says == "" || now.Says == n.Says {
			return err
		}
		var err error
		if n.Owner == domain.NodeOwner {
			err = a.repeatEnd(tx, n)
		} else {
			err = a.repeatInCase(tx, n, cases)
		}
		if errors.Is(err, domain.NotFound) { // it began after this store was copied
			return nil
		}
		return err
	})
}

func (a *Accounts) repeatInCase(tx domain.Tx, n revocation.Effect, cases CaseRevocations) error {
	c, err := domain.CaseOf(tx, domain.CaseID(n.Owner))
	if err != nil {
		return err
	}
	switch groups, _ := strconv.Atoi(n.Says); n.Table {
	case table.Cases:
		if len(c.Groups()) >= groups {
			return nil
		}
		if err := noteHiddenAgain(tx, c); err != nil {
			return err
		}
		return hideAgain(tx, c.ID, groups, cases)
	case table.Consents:
		return cases.RepeatWithdrawal(tx, c.ID, domain.ConsentID(n.ID))
	case table.Teams:
		if err := leaveTeam(tx, domain.UserID(n.ID), c.ID, a.clock()); err != nil {
			return err
		}
		line := domain.AuditEntry{Via: "node", Case: c.ID, Act: string(domain.Assign), What: "team", Outcome: domain.Done, Why: RepeatedWhy}
		return a.trail.Record(tx, line)
	}
	return nil
}

// hideAgain puts a case into all groups, because a revocation says only in how many it was. During a transfer the
// other balai can tell which, so that number is kept.
func hideAgain(tx domain.Tx, id domain.CaseID, groups int, cases CaseRevocations) error {
	if err := cases.Hide(tx, id); err != nil {
		return err
	}
	c, err := domain.CaseOf(tx, id)
	if err != nil || c.State != domain.OnOffer && c.State != domain.Arriving {
		return err
	}
	c.LostGroups = groups
	return domain.CasesTable.Put(tx, id, id, c)
}

func (a *Accounts) repeatEnd(tx domain.Tx, n revocation.Effect) (err error) {
	missing, now, what := domain.NotFound.Because("there is no such record"), a.clock().UTC(), ""
	switch n.Table {
	case table.Tokens:
		var t Token
		if t, err = TokensTable.Need(tx, domain.NodeOwner, n.ID, missing); err == nil {
			t.Revoked, what = true, "token:"+t.ID
			err = TokensTable.Put(tx, domain.NodeOwner, n.ID, t)
		}
	case table.AppTokens:
		what, err = "app-token:"+n.ID[:min(len(n.ID), 16)], AppTokensTable.Put(tx, domain.NodeOwner, n.ID, "")
	case table.Grants:
		var g Grant
		if g, err = GrantsTable.Need(tx, domain.NodeOwner, n.ID, missing); err == nil {
			g.Ended, what = now, "grant:"+g.ID
			err = GrantsTable.Put(tx, domain.NodeOwner, n.ID, g)
		}
	case table.Assignments:
		var s StaffAssignment
		if s, err = AssignmentsTable.Need(tx, domain.NodeOwner, n.ID, missing); err == nil {
			what, err = "assignment:"+s.ID, s.remove(tx)
		}
	case table.Users:
		what, err = a.repeatOnAccount(tx, n)
	case table.PartnerUsers:
		what, err = a.repeatOnAccount(partnerTx{tx}, n)
	}
	if err != nil || what == "" {
		return err
	}
	return a.trail.Record(tx, lineOf(domain.Actor{Via: "node"}, "end access", domain.Done, what))
}

// repeatOnAccount closes it, or ends its sessions. Its roles have a rule of their own: see StaffRules.
func (a *Accounts) repeatOnAccount(tx domain.Tx, n revocation.Effect) (what string, err error) {
	row, err := getAccount(tx, domain.UserID(n.ID))
	era, _ := strconv.ParseUint(n.Says, 10, 64)
	switch {
	case err != nil || row.Disabled:
		return "", err
	case n.Says == revocation.Ended:
		list, now := entranceList{facts: a.facts}, a.clock().UTC()
		return "account:" + row.Login, list.shutOut(row.ID, func(row *account) { row.Disabled, row.Left = true, now })(tx)
	case row.Era < era:
		row.Era = era
		return "", putAccount(tx, row)
	}
	return "", nil
}
