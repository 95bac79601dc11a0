package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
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

// erasedTracesRow is the row of Settings with the ids of the traces that went with an erasure.
func erasedTracesRow(erasure string) string { return "erased traces " + erasure }

// CaseNoes repeats what only the room of the cases may write. Each changes nothing the second time.
type CaseNoes interface {
	Hide(domain.Tx, domain.CaseID) error
	RepeatWithdrawal(domain.Tx, domain.CaseID, domain.ConsentID) error
	CloseForErasure(domain.Tx, domain.CaseID) error
}

// repeatedWhy stands where the reason stood, which no revocation carries.
const repeatedWhy = "Diulang oleh server sesudah pemulihan"

// Repeat does again what n says, if this store is from before it. It opens nothing. The error is
// Unavailable while an erasure waits for the ledger to say where a case is.
func (p *Privacy) Repeat(ctx context.Context, n revocation.Effect, cases CaseNoes) error {
	if n.Table == table.Erasures {
		return p.repeatErasure(ctx, n, cases)
	}
	return p.store.Update(ctx, func(tx domain.Tx) error {
		if now, _, err := RevocationRules(nil).Read(tx, n); err != nil || n.Says == "" || now.Says == n.Says {
			return err
		}
		var err error
		if n.Owner == domain.NodeOwner {
			err = p.repeatEnd(tx, n)
		} else {
			err = p.repeatInCase(tx, n, cases)
		}
		if errors.Is(err, domain.NotFound) { // it began after this store was copied
			return nil
		}
		return err
	})
}

func (p *Privacy) repeatInCase(tx domain.Tx, n revocation.Effect, cases CaseNoes) error {
	c, err := domain.CaseOf(tx, domain.CaseID(n.Owner))
	if err != nil {
		return err
	}
	line := domain.Line{Via: "node", Case: c.ID, Outcome: domain.Done, Why: repeatedWhy}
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
	case table.Limits:
		line.Act, line.What = string(domain.KeepPrivacy), "restriction"
		if n.Says == revocation.Ended {
			err = tx.Put(table.Limits, n.Owner, n.Owner, Restriction{Case: c.ID, Since: p.clock().UTC(), Why: repeatedWhy})
			if err != nil {
				return err
			}
		} else { // as this balai's own it would stop care
			err = TakeRestriction(tx, c.ID, domain.BalaiCode(n.Says), p.clock())
			if err != nil {
				return err
			}
		}
	case table.Teams:
		line.Act, line.What = string(domain.Assign), "team"
		err = leaveTeam(tx, domain.UserID(n.ID), c.ID, p.clock())
		if err != nil {
			return err
		}
	default:
		return nil
	}
	return p.trail.Record(tx, line)
}

// hideAgain puts a case into all groups, because a revocation says only in how many it was. During a transfer the
// other balai can tell which, so that number is kept.
func hideAgain(tx domain.Tx, id domain.CaseID, groups int, cases CaseNoes) error {
	if err := cases.Hide(tx, id); err != nil {
		return err
	}
	c, err := domain.CaseOf(tx, id)
	if err != nil || c.State != domain.OnOffer && c.State != domain.Arriving {
		return err
	}
	c.LostGroups = groups
	return tx.Put(table.Cases, string(id), string(id), c)
}

func (p *Privacy) repeatEnd(tx domain.Tx, n revocation.Effect) (err error) {
	missing, now, what := domain.NotFound.Because("there is no such record"), p.clock().UTC(), ""
	switch n.Table {
	case table.Tokens:
		var t Token
		if t, err = stored.Need[Token](tx, n.Table, domain.NodeOwner, n.ID, missing); err == nil {
			t.Revoked, what = true, "token:"+t.ID
			err = putRow(tx, n.Table, n.ID, t)
		}
	case table.AppTokens:
		what, err = "app-token:"+n.ID[:min(len(n.ID), 16)], tx.Put(n.Table, domain.NodeOwner, n.ID, "")
	case table.Grants:
		var g Grant
		if g, err = stored.Need[Grant](tx, n.Table, domain.NodeOwner, n.ID, missing); err == nil {
			g.Ended, what = now, "grant:"+g.ID
			err = putRow(tx, n.Table, n.ID, g)
		}
	case table.Assignments:
		var s StaffAssignment
		if s, err = stored.Need[StaffAssignment](tx, n.Table, domain.NodeOwner, n.ID, missing); err == nil {
			what, err = "assignment:"+s.ID, s.remove(tx)
		}
	case table.Users:
		what, err = p.repeatOnAccount(tx, n)
	case table.PartnerUsers:
		what, err = p.repeatOnAccount(partnerTx{tx}, n)
	}
	if err != nil || what == "" {
		return err
	}
	return p.trail.Record(tx, lineOf(domain.Actor{Via: "node"}, "end access", domain.Done, what))
}

// repeatOnAccount closes it, or ends its sessions. Its roles are left to the review: without
// the new ones nobody might be able to do that.
func (p *Privacy) repeatOnAccount(tx domain.Tx, n revocation.Effect) (what string, err error) {
	row, err := getAccount(tx, domain.UserID(n.ID))
	era, _ := strconv.ParseUint(n.Says, 10, 64)
	switch {
	case err != nil || row.Disabled:
		return "", err
	case n.Says == revocation.Ended:
		list, now := entranceList{facts: p.facts}, p.clock().UTC()
		return "account:" + row.Login, list.shutOut(row.ID, func(row *account) { row.Disabled, row.Left = true, now })(tx)
	case row.Era < era:
		row.Era = era
		return "", putAccount(tx, row)
	}
	return "", nil
}

var errCaseMoves = domain.Unavailable.Because("an erased case is still on its way here; it is erased once the ledger has been heard")

// repeatErasure destroys only what was heard while access was suspended. Any other node only hides the cases,
// because whoever has stolen an old disk can write such a line.
func (p *Privacy) repeatErasure(ctx context.Context, n revocation.Effect, cases CaseNoes) error {
	var what revocation.Erased
	if err := json.Unmarshal([]byte(n.Says), &what); err != nil {
		return fmt.Errorf("repeat an erasure: %w", err)
	}
	e, moves, due := Erasure{ID: n.ID, Reason: repeatedWhy, Asked: p.clock().UTC()}, false, false
	err := p.store.Update(ctx, func(tx domain.Tx) error {
		asked, err := tx.Get(table.Erasures, domain.NodeOwner, n.ID, &e)
		if err != nil || !e.Done.IsZero() {
			return err
		}
		if err := awaitReviewOfRevert(tx); err != nil {
			return err
		}
		restored, err := mayEraseAgain(tx, what.Cases)
		if err != nil {
			return err
		}
		if !restored {
			return hideAll(tx, what.Cases, cases)
		}
		for _, id := range what.Cases {
			c, err := domain.CaseOf(tx, id)
			switch {
			case errors.Is(err, domain.NotFound):
				continue
			case err != nil:
			case c.State == domain.OnOffer || c.State == domain.Arriving:
				if moves = true; len(c.Groups()) < len(domain.Secrecies) {
					err = cases.Hide(tx, id)
				}
			default:
				err = cases.CloseForErasure(tx, id)
			}
			if err != nil {
				return err
			}
			if !slices.Contains(e.Numbers, c.Number) {
				e.Numbers = append(e.Numbers, c.Number)
			}
		}
		if due = !moves && (asked || len(e.Numbers) > 0); !due {
			return nil
		}
		e.Cases, e.Shown, e.Spared, e.Confirmed = what.Cases, what.Traces, nil, p.clock().UTC()
		return putErasure(tx, e)
	})
	switch {
	case err == nil && moves:
		err = errCaseMoves
	case err == nil && due:
		_, err = p.finishErasure(ctx, e)
	}
	return err
}

func hideAll(tx domain.Tx, ids []domain.CaseID, cases CaseNoes) error {
	for _, id := range ids {
		if err := cases.Hide(tx, id); err != nil && !errors.Is(err, domain.NotFound) {
			return err
		}
	}
	return nil
}

// keepErasedTraces notes which traces go with e, for whoever must repeat it.
func keepErasedTraces(tx domain.Tx, e Erasure) error {
	gone := slices.DeleteFunc(slices.Clone(e.Shown), func(id string) bool { return slices.Contains(e.Spared, id) })
	if len(gone) == 0 {
		return nil
	}
	return putRow(tx, table.Settings, erasedTracesRow(e.ID), gone[:min(len(gone), 1000)])
}
