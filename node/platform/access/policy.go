package access

import (
	"context"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/staffing"
)

var policyRow = stored.Setting[FactorPolicy]{ID: "second factor"}

// policyAt returns the roles that must have a second factor to use the node:
// what the balai has set, else what the node was started with.
func (a *Accounts) policyAt(tx domain.Tx) ([]domain.Role, error) {
	var p FactorPolicy
	found, err := policyRow.Get(tx, &p)
	if err != nil {
		return nil, fmt.Errorf("second factor: %w", err)
	}
	if !found {
		return a.demand, nil
	}
	return p.Roles, nil
}

// mustEnrol reports whether an account lacks the second factor that its role
// must have.
func (a *Accounts) mustEnrol(tx domain.Tx, row account) (bool, error) {
	if row.SecondFactor {
		return false, nil
	}
	roles, err := a.policyAt(tx)
	return slices.ContainsFunc(row.Roles, func(r domain.Role) bool { return slices.Contains(roles, r) }), err
}

// needSecondFactor refuses an account that lacks the second factor that its role must have.
func (a *Accounts) needSecondFactor(tx domain.Tx, row account) error {
	must, err := a.mustEnrol(tx, row)
	if err == nil && must {
		err = domain.Forbidden.Because("your role must have a second factor; set it up first")
	}
	return err
}

// FactorPolicy returns who must have a second factor. Only admin IT may.
func (a *Accounts) FactorPolicy(_ context.Context, by domain.Actor) (p FactorPolicy, err error) {
	err = a.view(by, a.right(domain.ManageUsers), func(tx domain.Tx) error {
		p.Roles, err = a.policyAt(tx)
		return err
	})
	return p, err
}

// SetFactorPolicy says who must have a second factor to use the pages and tokens.
// Those who lack it set it up at their next page, and do nothing else before;
// their tokens are good for nothing until then. Only admin
// IT may, after a fresh proof. The error is Invalid with the field "roles", or
// Forbidden.
func (a *Accounts) SetFactorPolicy(ctx context.Context, by domain.Actor, p FactorPolicy) error {
	for i, r := range p.Roles {
		if !knownRole(r) || slices.Contains(p.Roles[:i], r) {
			return domain.JoinFieldErrors(domain.FieldError{
				Field: "roles",
				Words: "holds a role that does not exist, or one twice; there are: " + domain.JoinCodes(staffing.Roles),
			})
		}
	}
	return a.write(ctx, by, a.right(domain.ManageUsers), "set second factor policy", func(r *domain.GuardedTx) error {
		if !by.StepUp {
			return errStepUp
		}
		return policyRow.Put(r, p)
	})
}
