package access

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// OneUnitRow is the id of the setting by which all accounts and cases without a unit form one unit. A new balai
// has it. Up to release 0.5 a supervisor without a unit read no case, so an older balai gets it only from its head.
var OneUnitRow = stored.Setting[oneUnit]{ID: "one unit"}

type oneUnit struct {
	Since time.Time `json:"since,omitzero"`
}

// HasOneUnit reports whether accounts and cases without a unit form one unit.
func HasOneUnit(tx domain.Tx) (bool, error) {
	row, err := OneUnitRow.Value(tx)
	return !row.Since.IsZero(), err
}

// SupervisesNoUnit reports whether u is an active supervisor without a unit. Only their access depends on OneUnitRow.
func SupervisesNoUnit(u domain.User) bool {
	return !u.Disabled && u.Unit == "" && slices.Contains(u.Roles, domain.Supervisor)
}

// supervises reports whether by is a supervisor of the unit that has c. An actor that was made from a colleague's
// account lacks OneUnit, so the setting is read for them.
func supervises(tx domain.Tx, by domain.Actor, c *domain.Case) (bool, error) {
	switch {
	case c.Unit != by.Unit || !slices.Contains(by.Roles, domain.Supervisor):
		return false, nil
	case c.Unit != "" || by.OneUnit:
		return true, nil
	case tx == nil:
		return false, nil
	}
	return HasOneUnit(tx)
}

// supervisorsAnd returns the active supervisors of the unit of c, and the other accounts that also picks.
func supervisorsAnd(tx domain.Tx, c domain.Case, also func(account) bool) ([]domain.UserID, error) {
	one, err := HasOneUnit(tx)
	if err != nil {
		return nil, err
	}
	return activeAccounts(tx, func(row account) bool {
		return also(row) || slices.Contains(row.Roles, domain.Supervisor) && row.Unit == c.Unit && (one || c.Unit != "")
	})
}

// noteIfNewBalai must be called before an account is stored. The first account makes the balai one unit.
func (a *Accounts) noteIfNewBalai(tx domain.Tx) error {
	old, err := anyAccount(tx)
	if err != nil || old {
		return err
	}
	return OneUnitRow.Put(tx, oneUnit{Since: a.clock().UTC()})
}

// UnitRule says what a supervisor without a unit may open.
type UnitRule struct {
	OneUnit     bool               `json:"oneUnit" doc:"Accounts and cases without a unit form one unit"`
	Supervisors []domain.Colleague `json:"supervisors" doc:"Those without a unit. With oneUnit, they supervise the cases without one"`
}

func unitRuleOf(tx domain.Tx) (UnitRule, error) {
	one, err := HasOneUnit(tx)
	if err != nil {
		return UnitRule{}, err
	}
	rule := UnitRule{OneUnit: one, Supervisors: []domain.Colleague{}}
	err = eachAccount(tx, func(row account) bool {
		if SupervisesNoUnit(row.User) {
			rule.Supervisors = append(rule.Supervisors, *colleagueOf(row))
		}
		return true
	})
	return stored.ZeroOnError(rule, err)
}

// UnitRule returns the rule and whom it concerns. Everybody who works here may know.
func (a *Accounts) UnitRule(_ context.Context, by domain.Actor) (rule UnitRule, err error) {
	err = a.view(by, a.right(domain.ReadStatus), func(tx domain.Tx) error {
		rule, err = unitRuleOf(tx)
		return err
	})
	return rule, err
}

// ConfirmOneUnit lets supervisors without a unit supervise the cases without one. Confidential cases still need
// their grant. Only the kepala balai may, after a fresh proof. A second call changes nothing.
func (a *Accounts) ConfirmOneUnit(ctx context.Context, by domain.Actor) (rule UnitRule, err error) {
	err = a.write(ctx, by, a.right(domain.GrantSecrecy), "confirm one unit", func(r *domain.GuardedTx) error {
		rule, err = unitRuleOf(r)
		if err != nil {
			return err
		}
		if rule.OneUnit {
			return errUndone
		}
		rule.OneUnit = true
		return OneUnitRow.Put(r, oneUnit{Since: a.clock().UTC()})
	})
	return stored.ZeroOnError(rule, err)
}
