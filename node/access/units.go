package access

import (
	"context"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// OneUnitRow is the id of the setting by which all accounts and cases without a unit form one unit. A new balai
// has it. Up to release 0.5 a supervisor without a unit read no case, so an older balai gets it only from its head.
const OneUnitRow = "one unit"

type oneUnit struct {
	Since time.Time `json:"since,omitzero"`
}

// HasOneUnit reports whether accounts and cases without a unit form one unit.
func HasOneUnit(tx casework.Tx) (bool, error) {
	row, err := stored.Row[oneUnit](tx, table.Settings, casework.NodeOwner, OneUnitRow)
	return !row.Since.IsZero(), err
}

// SupervisesNoUnit reports whether u is an active supervisor without a unit. Only their access depends on OneUnitRow.
func SupervisesNoUnit(u casework.User) bool {
	return !u.Disabled && u.Unit == "" && slices.Contains(u.Roles, casework.Supervisor)
}

// supervises reports whether by is a supervisor of the unit that has c. An actor that was made from a colleague's
// account lacks OneUnit, so the setting is read for them.
func supervises(tx casework.Tx, by casework.Actor, c *casework.Case) (bool, error) {
	switch {
	case c.Unit != by.Unit || !slices.Contains(by.Roles, casework.Supervisor):
		return false, nil
	case c.Unit != "" || by.OneUnit:
		return true, nil
	case tx == nil:
		return false, nil
	}
	return HasOneUnit(tx)
}

// supervisorsAnd returns the active supervisors of the unit of c, and the other accounts that also picks.
func supervisorsAnd(tx casework.Tx, c casework.Case, also func(account) bool) ([]casework.UserID, error) {
	one, err := HasOneUnit(tx)
	if err != nil {
		return nil, err
	}
	return activeAccounts(tx, func(row account) bool {
		return also(row) || slices.Contains(row.Roles, casework.Supervisor) && row.Unit == c.Unit && (one || c.Unit != "")
	})
}

// noteIfNewBalai must be called before an account is stored. The first account makes the balai one unit.
func (a *Accounts) noteIfNewBalai(tx casework.Tx) error {
	old, err := anyAccount(tx)
	if err != nil || old {
		return err
	}
	return putRow(tx, table.Settings, OneUnitRow, oneUnit{Since: a.clock().UTC()})
}

// UnitRule says what a supervisor without a unit may open.
type UnitRule struct {
	OneUnit     bool                 `json:"oneUnit" doc:"Accounts and cases without a unit form one unit"`
	Supervisors []casework.Colleague `json:"supervisors" doc:"Those without a unit. With oneUnit, they supervise the cases without one"`
}

func unitRuleOf(tx casework.Tx) (UnitRule, error) {
	one, err := HasOneUnit(tx)
	if err != nil {
		return UnitRule{}, err
	}
	rule := UnitRule{OneUnit: one, Supervisors: []casework.Colleague{}}
	err = eachAccount(tx, func(row account) bool {
		if SupervisesNoUnit(row.User) {
			rule.Supervisors = append(rule.Supervisors, *colleagueOf(row))
		}
		return true
	})
	return stored.UnlessFailed(rule, err)
}

// UnitRule returns the rule and whom it concerns. Everybody who works here may know.
func (a *Accounts) UnitRule(_ context.Context, by casework.Actor) (rule UnitRule, err error) {
	err = a.view(by, a.right(casework.ReadStatus), func(tx casework.Tx) error {
		rule, err = unitRuleOf(tx)
		return err
	})
	return rule, err
}

// ConfirmOneUnit lets supervisors without a unit supervise the cases without one. Confidential cases still need
// their grant. Only the kepala balai may, after a fresh proof. A second call changes nothing.
func (a *Accounts) ConfirmOneUnit(ctx context.Context, by casework.Actor) (rule UnitRule, err error) {
	err = a.write(ctx, by, a.right(casework.GrantSecrecy), "confirm one unit", func(r *casework.Reader) error {
		rule, err = unitRuleOf(r)
		if err != nil {
			return err
		}
		if rule.OneUnit {
			return errUndone
		}
		rule.OneUnit = true
		return putRow(r, table.Settings, OneUnitRow, oneUnit{Since: a.clock().UTC()})
	})
	return stored.UnlessFailed(rule, err)
}
