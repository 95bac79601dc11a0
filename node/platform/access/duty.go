package access

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// Duty lists the staff who look after anybody who arrives while nobody else is there. They see that
// a case waits for a worker, whatever it is about, and give it one.
type Duty struct {
	Users []domain.UserID `json:"users" doc:"Ids of accounts"`

	Unreached []Unreached `json:"unreached,omitempty" doc:"Those of them whom an alert may not reach; the node sets it"`
}

// dutyRow is the id of the one Duty among the Settings.
var dutyRow = stored.Setting[Duty]{ID: "duty"}

// DutyOf reads who is on duty.
func DutyOf(tx domain.Tx) (Duty, error) {
	return dutyRow.Value(tx)
}

// Put writes who is on duty.
func (d Duty) Put(tx domain.Tx) error {
	return dutyRow.Put(tx, Duty{Users: d.Users})
}

// maxDuty is how many may be on duty at once.
const maxDuty = 50

// Duty returns who is on duty. Everybody who works here may know whom to call. Whoever
// has left is not on duty any more.
func (a *Accounts) Duty(_ context.Context, by domain.Actor) (d Duty, err error) {
	err = a.view(by, a.right(domain.ReadStatus), func(tx domain.Tx) error {
		if d, err = DutyOf(tx); err != nil {
			return err
		}
		here, err := activeAccounts(tx, func(row account) bool { return slices.Contains(d.Users, row.ID) })
		d.Users = slices.DeleteFunc(d.Users, func(id domain.UserID) bool { return !slices.Contains(here, id) })
		if err == nil {
			d.Unreached, err = a.unreached(tx, d.Users)
		}
		return err
	})
	return d, err
}

// SetDuty says who is on duty. The kepala balai and the supervisors may. The error is
// Invalid with the field "users", or Forbidden.
func (a *Accounts) SetDuty(ctx context.Context, by domain.Actor, d Duty) (Duty, error) {
	fault := func(words string) error {
		return domain.JoinFieldErrors(domain.FieldError{Field: "users", Words: words})
	}
	if len(d.Users) > maxDuty {
		return d, fault("are more than 50")
	}
	err := a.guard.Write(ctx, by, domain.SetDuty, "duty", func(tx *domain.GuardedTx) error {
		able, err := activeAccounts(tx, func(row account) bool {
			return a.authorizer.Rule(domain.Actor{User: row.ID, Roles: row.Roles}, domain.Entrust, OnDuty) == nil
		})
		if err != nil {
			return err
		}
		for i, id := range d.Users {
			if !slices.Contains(able, id) || slices.Contains(d.Users[:i], id) {
				return fault("holds somebody twice, or who does not work with cases here")
			}
		}
		if d.Unreached, err = a.unreached(tx, d.Users); err != nil {
			return err
		}
		return d.Put(tx)
	})
	return d, err
}
